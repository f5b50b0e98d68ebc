package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.driver.DatagramTransport;
import io.grapevine.driver.NodeDriver;
import io.grapevine.driver.ReceivedDatagram;
import io.grapevine.driver.StreamTransport;
import io.grapevine.node.Datagram;
import io.grapevine.node.StreamCommand;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The gossip loop, the UDP socket and the TCP streams of one process. They carry membership and merged keys. */
final class GossipPort implements DatagramTransport, StreamTransport {

    private static final long TCP_TIMEOUT_NANOS = 15 * SECOND;
    /** The intervals of {@code SeedResolver}. */
    private static final long LOOKUP_ALONE_NANOS = 2 * SECOND;
    private static final long LOOKUP_SETTLED_NANOS = 30 * SECOND;

    private final SimulatedCluster cluster;
    private final Machine machine;
    private final NodeDriver driver;
    private final SimulatedThread streamThread;
    private final TimedLoop loop;
    private final List<ReceivedDatagram> received = new ArrayList<>();
    private final Map<Long, Stream> streams = new TreeMap<>();
    /** Accepted streams have even numbers. */
    private long lastAccepted;

    GossipPort(SimulatedCluster cluster, NodeProcess process, NodeDriver driver) {
        this.cluster = cluster;
        this.machine = process.machine();
        this.driver = driver;
        this.streamThread = new SimulatedThread(cluster.simulator, process);
        this.loop = new TimedLoop(new SimulatedThread(cluster.simulator, process), machine.clock, this::iterate);
    }

    void start() {
        driver.attach(this, this);
        driver.beginLoop();
        resolveSeeds();
        wake();
    }

    private void resolveSeeds() {
        driver.run((node, now) -> node.onResolvedSeeds(now, cluster.resolveSeeds(machine), 0));
        if (cluster.isStatefulSet) {
            boolean isAlone = driver.call((node, now) -> node.members().living().size() <= 1);
            streamThread.executeAfter(isAlone ? LOOKUP_ALONE_NANOS : LOOKUP_SETTLED_NANOS, this::resolveSeeds);
        }
    }

    /** The process has ended, and the operating system closes its connections. */
    void close() {
        List.copyOf(streams.values()).forEach(Stream::close);
    }

    // ---- datagrams

    @Override
    public boolean send(Datagram datagram) {
        Machine to = cluster.machineAt(datagram.to());
        cluster.gossipBytes += datagram.bytes().length;
        cluster.network.sendDatagram(machine, to, datagram.bytes().length, () -> {
            NodeProcess receiver = to.process();
            if (receiver != null) {
                cluster.simulator.trace.onDelivered(ByteBuffer.wrap(datagram.bytes()));
                receiver.gossip().received.add(new ReceivedDatagram(machine.address, datagram.bytes()));
                receiver.gossip().wake();
            }
        });
        return true;
    }

    @Override
    public void wake() {
        loop.wake();
    }

    @Override
    public int discardWaiting() {
        int count = received.size();
        received.clear();
        return count;
    }

    private long iterate() {
        if (!received.isEmpty()) {
            List<ReceivedDatagram> arrivals = List.copyOf(received);
            received.clear();
            driver.onDatagrams(driver.epoch(), arrivals);
        }
        return driver.onIteration();
    }

    // ---- streams

    @Override
    public void execute(StreamCommand command) {
        streamThread.execute(() -> {
            Stream stream = streams.get(command.stream());
            if (command instanceof StreamCommand.Open open) {
                new Stream(open.stream(), cluster.machineAt(open.to())).connect();
            } else if (stream != null && command instanceof StreamCommand.Send send) {
                stream.send(send.body());
            } else if (stream != null) {
                stream.close();
            }
        });
    }

    @Override
    public void closeOlderThan(long epoch) {
        streamThread.execute(() -> List.copyOf(streams.values()).stream().filter(stream -> stream.epoch < epoch).forEach(Stream::abort));
    }

    private Stream accept(Stream opener, Machine from) {
        lastAccepted += 2;
        Stream accepted = new Stream(lastAccepted, from);
        accepted.otherEnd = opener;
        accepted.whileOpen(() -> driver.onStreamAccepted(accepted.number, from.address));
        return accepted;
    }

    /** This process's end of a connection. */
    private final class Stream {

        private final long number;
        private final long epoch = driver.epoch();
        private final Machine peer;
        private final Pipe outgoing;
        private @Nullable Stream otherEnd;

        Stream(long number, Machine peer) {
            this.number = number;
            this.peer = peer;
            this.outgoing = new Pipe(cluster, machine, peer, TCP_TIMEOUT_NANOS, this::onReset);
            streams.put(number, this);
        }

        void connect() {
            if (cluster.network.rejects(peer)) {
                cluster.simulator.after(cluster.network.nextDelayNanos(), this::onRefused);
                return;
            }
            outgoing.send(0, () -> {
                NodeProcess listener = peer.process();
                if (listener == null) {
                    onRefused();
                } else {
                    Stream accepted = listener.gossip().accept(this, machine);
                    otherEnd = accepted;
                    accepted.outgoing.send(0, this::onWritable);
                }
            });
        }

        void send(byte[] body) {
            cluster.gossipBytes += body.length;
            if (cluster.network.rejects(peer)) {
                cluster.simulator.after(cluster.network.nextDelayNanos(), this::onReset);
                return;
            }
            outgoing.send(body.length, () -> {
                Stream receiver = otherEnd;
                if (receiver != null) {
                    cluster.simulator.trace.onDelivered(ByteBuffer.wrap(body));
                    receiver.onFrame(body);
                    onWritable();
                }
            });
        }

        void close() {
            streams.remove(number);
            outgoing.send(0, () -> {
                if (otherEnd != null) {
                    otherEnd.onReset();
                }
            });
        }

        void abort() {
            close();
            driver.onStreamClosed(number);
        }

        private void onFrame(byte[] body) {
            whileOpen(() -> {
                if (!driver.onFrame(epoch, number, driver.decode(body))) {
                    abort();
                }
            });
        }

        private void onWritable() {
            whileOpen(() -> driver.onStreamWritable(number));
        }

        private void onRefused() {
            whileOpen(() -> {
                close();
                driver.onStreamRefused(number);
            });
        }

        private void onReset() {
            whileOpen(this::abort);
        }

        private void whileOpen(Runnable task) {
            streamThread.execute(() -> {
                if (streams.containsKey(number)) {
                    task.run();
                }
            });
        }
    }
}
