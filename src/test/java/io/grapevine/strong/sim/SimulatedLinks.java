package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.protocol.MemberRecord;
import io.grapevine.strong.StrongService;
import io.grapevine.strong.wire.StrongTransport;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The transport of one {@link StrongService}, in place of {@code StrongLinks}: a TCP connection to each machine, which opens with the first message. A broken
 * connection loses messages in flight, and the next one may overtake the rest.
 */
final class SimulatedLinks implements StrongTransport {

    private static final long TIMEOUT_NANOS = 2 * SECOND;
    private static final int LONG_MESSAGE_BYTES = 400 << 10;
    /** A kind that no release has, and a length of zero. */
    private static final byte[] UNKNOWN_MESSAGE = {99, 0, 0, 0, 0};

    private final SimulatedCluster cluster;
    private final NodeProcess process;
    private final StrongService service;
    private final SimulatedThread thread;
    private final TimedLoop loop;
    private final Map<Machine, Link> links = new LinkedHashMap<>();
    private boolean addsUnknownMessage;

    SimulatedLinks(SimulatedCluster cluster, NodeProcess process, StrongService service) {
        this.cluster = cluster;
        this.process = process;
        this.service = service;
        this.thread = new SimulatedThread(cluster.simulator, process);
        this.loop = new TimedLoop(thread, process.machine().clock, () -> process.injector().inEngine(service::run));
    }

    @Override
    public void send(MemberRecord to, ByteBuffer message) {
        process.injector().onCall(FailureInjector.Site.TRANSPORT);
        byte[] bytes = new byte[message.remaining()];
        message.duplicate().get(bytes);
        links.computeIfAbsent(cluster.machineAt(to.gossip()), Link::new).send(bytes);
    }

    @Override
    public long backlogBytes(MemberRecord to) {
        Link link = links.get(cluster.machineAt(to.gossip()));
        return link == null ? 0 : link.pipe.inFlightBytes();
    }

    @Override
    public void wake() {
        loop.wake();
    }

    /** Adds a message of an unknown kind to the next envelope that arrives. */
    void addUnknownMessage() {
        addsUnknownMessage = true;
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

    /** The process has ended. Its operating system still sends what is left, unless the power is gone. */
    void close() {
        if (process.machine().isPoweredOn()) {
            List.copyOf(links.values()).forEach(Link::close);
        }
    }

    private final class Link {

        private final Machine to;
        private final Pipe pipe;
        /** The links of the process that has accepted the connection; null before that, and if it was refused. */
        private @Nullable SimulatedLinks receiver;

        Link(Machine to) {
            this.to = to;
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
                    target.thread.execute(() -> target.receive(bytes));
                }
            });
        }

        void close() {
            if (links.remove(to, this)) {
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
