package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.protocol.MemberRecord;
import io.grapevine.strong.StrongService;
import io.grapevine.strong.wire.Heartbeats;
import io.grapevine.strong.wire.Lane;
import io.grapevine.strong.wire.StrongTransport;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The transport of one {@link StrongService}, in place of {@code StrongLinks}: a TCP connection for each lane to each machine, which opens with the first
 * message. A broken connection loses messages in flight, and the next one may overtake the rest.
 */
final class SimulatedLinks implements StrongTransport {

    private static final long TIMEOUT_NANOS = 2 * SECOND;
    /** What the operating system has taken no longer counts as backlog. */
    private static final int SOCKET_BUFFER_BYTES = 256 << 10;
    private static final int LONG_MESSAGE_BYTES = 400 << 10;
    /** A kind that no release has, and a length of zero. */
    private static final byte[] UNKNOWN_MESSAGE = {99, 0, 0, 0, 0};

    private record Route(Machine to, Lane lane) {}

    private final SimulatedCluster cluster;
    private final NodeProcess process;
    private final StrongService service;
    private final SimulatedThread thread;
    private final TimedLoop loop;
    private final Map<Route, Link> links = new LinkedHashMap<>();
    private final Set<Lane> blocked = EnumSet.noneOf(Lane.class);
    private boolean addsUnknownMessage;
    private long largestBacklogBytes;
    private long sentBytes;
    private long longMessagePauseNanos;

    SimulatedLinks(SimulatedCluster cluster, NodeProcess process, StrongService service) {
        this.cluster = cluster;
        this.process = process;
        this.service = service;
        this.thread = new SimulatedThread(cluster.simulator, process);
        this.loop = new TimedLoop(thread, process.machine().clock, () -> process.injector().inEngine(service::run));
        scheduleHeartbeats();
    }

    /** As {@code ControlLane}, whose thread a pause stops, but not a long command. */
    private void scheduleHeartbeats() {
        cluster.simulator.after(process.machine().clock.toTrueNanos(Heartbeats.PERIOD_NANOS), () -> {
            if (process.isAlive()) {
                if (!process.isPaused() || process.isInLongCommand()) {
                    service.heartbeats().pollOverdue().forEach(heartbeat -> transmit(heartbeat.to(), Lane.CONTROL, List.of(heartbeat.envelope())));
                }
                scheduleHeartbeats();
            }
        });
    }

    @Override
    public void send(MemberRecord to, Lane lane, List<ByteBuffer> message) {
        process.injector().onCall(FailureInjector.Site.TRANSPORT);
        transmit(to, lane, message);
    }

    private void transmit(MemberRecord to, Lane lane, List<ByteBuffer> message) {
        if (blocked.contains(lane)) {
            return;
        }
        byte[] bytes = new byte[message.stream().mapToInt(ByteBuffer::remaining).sum()];
        ByteBuffer whole = ByteBuffer.wrap(bytes);
        message.forEach(part -> whole.put(part.duplicate()));
        links.computeIfAbsent(new Route(cluster.machineAt(to.gossip()), lane), Link::new).send(bytes);
        sentBytes += bytes.length;
        largestBacklogBytes = Math.max(largestBacklogBytes, backlogBytes(to, lane));
    }

    @Override
    public long backlogBytes(MemberRecord to, Lane lane) {
        Link link = links.get(new Route(cluster.machineAt(to.gossip()), lane));
        return link == null ? 0 : Math.max(0, link.pipe.inFlightBytes() - SOCKET_BUFFER_BYTES);
    }

    @Override
    public void wake() {
        loop.wake();
    }

    /** Adds a message of an unknown kind to the next envelope that arrives. */
    void addUnknownMessage() {
        addsUnknownMessage = true;
    }

    /** Pauses the process whenever a long message arrives, as a garbage collection on a starved machine does. */
    void pauseAtLongMessages(long nanos) {
        longMessagePauseNanos = nanos;
    }

    private void receive(byte[] bytes) {
        ByteBuffer envelope = addsUnknownMessage ? ByteBuffer.allocate(bytes.length + UNKNOWN_MESSAGE.length).put(bytes).put(UNKNOWN_MESSAGE).flip()
                : ByteBuffer.wrap(bytes);
        addsUnknownMessage = false;
        process.injector().inEngine(() -> {
            service.onMessage(envelope);
            return 0;
        });
        cluster.chunkCount += bytes.length > LONG_MESSAGE_BYTES && process.isLoading() ? 1 : 0;
    }

    /** Breaks all connections. Some of the messages in flight still arrive, after the given time. */
    void breakConnections(long stallNanos) {
        for (Link link : List.copyOf(links.values())) {
            link.pipe.breakOff(stallNanos);
            link.close();
        }
    }

    /** The most that has ever waited in one connection. */
    long largestBacklogBytes() {
        return largestBacklogBytes;
    }

    /** The size of all envelopes that this node has sent or relayed. */
    long sentBytes() {
        return sentBytes;
    }

    /** Stops all traffic from this node in one lane, also on later connections, as a path that drops long packets does. */
    void block(Lane lane) {
        blocked.add(lane);
    }

    /** The process has ended. Its operating system still sends what is left, unless the power is gone. */
    void close() {
        if (process.machine().isPoweredOn()) {
            List.copyOf(links.values()).forEach(Link::close);
        }
    }

    private final class Link {

        private final Route route;
        private final Pipe pipe;
        /** The links of the process that has accepted the connection; null before that, and if it was refused. */
        private @Nullable SimulatedLinks receiver;

        Link(Route route) {
            Machine to = route.to;
            this.route = route;
            this.pipe = new Pipe(cluster, process.machine(), to, TIMEOUT_NANOS, this::close);
            pipe.send(0, () -> {
                NodeProcess listener = to.process();
                receiver = listener == null ? null : listener.links();
            });
            // The handshakes of TCP and of the encryption.
            pipe.stall(4 * cluster.network.nextDelayNanos());
        }

        void send(byte[] bytes) {
            pipe.send(bytes.length, () -> {
                SimulatedLinks target = receiver;
                if (target == null || !target.process.isAlive()) {
                    cluster.simulator.after(cluster.network.nextDelayNanos(), this::close);
                } else {
                    cluster.simulator.trace.onDelivered(ByteBuffer.wrap(bytes));
                    if (bytes.length > LONG_MESSAGE_BYTES && target.longMessagePauseNanos > 0) {
                        new Faults(cluster).pause(target.process, target.longMessagePauseNanos);
                    }
                    target.thread.execute(() -> target.receive(bytes));
                }
            });
        }

        void close() {
            if (links.remove(route, this)) {
                pipe.send(0, () -> {
                    SimulatedLinks target = receiver;
                    if (target != null) {
                        target.thread.execute(() -> target.service.onDisconnected(process.driver().map().self()));
                    }
                });
            }
        }
    }
}
