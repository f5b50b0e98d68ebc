package io.grapevine.testkit;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;

/**
 * Puts nodes on loopback some milliseconds apart, as over several zones. Each node is told to others with a port of this class, which passes on all datagrams and
 * streams late, and in their order.
 */
public final class DistantNodes implements AutoCloseable {

    private static final int MAX_DATAGRAM_BYTES = 65_536;

    /** Of the nodes, in the order of {@link #told}. */
    private final List<Integer> ports;
    private final long delayNanos;
    private final List<DatagramSocket> told = new ArrayList<>();
    /** Everything that has to be closed: sockets and listening sockets. */
    private final List<Closeable> open = new ArrayList<>();
    private volatile BiPredicate<Integer, Integer> dropsDatagrams = (from, to) -> false;
    private volatile IntPredicate stallsStreams = node -> false;
    /** How many bytes a stream still passes before it stalls. */
    private volatile long passedBeforeStall;
    private volatile CountDownLatch healed = new CountDownLatch(0);

    /**
     * @param ports where the nodes listen
     * @param told the ports that their configs name as those for others ({@code gossip.advertise})
     * @param oneWayNanos how long everything is on its way
     */
    public DistantNodes(List<Integer> ports, List<Integer> told, long oneWayNanos) {
        this.ports = List.copyOf(ports);
        this.delayNanos = oneWayNanos;
        try {
            for (int port : told) {
                this.told.add(kept(new DatagramSocket(port, InetAddress.getLoopbackAddress())));
            }
            for (int i = 0; i < ports.size(); i++) {
                int node = i;
                ServerSocket accepting = kept(new ServerSocket(told.get(i), 50, InetAddress.getLoopbackAddress()));
                passDatagrams(node);
                start("accepts for " + ports.get(i), () -> {
                    while (true) {
                        connect(node, kept(accepting.accept()));
                    }
                });
            }
        } catch (IOException e) {
            close();
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Cuts some paths until {@link #heal}, as a firewall that drops packets does.
     *
     * @param datagrams by the indexes of the sender and the receiver
     * @param streams by the node that accepts them, because a port does not tell which node has connected
     */
    public void cut(BiPredicate<Integer, Integer> datagrams, IntPredicate streams) {
        healed = new CountDownLatch(1);
        passedBeforeStall = 0;
        dropsDatagrams = datagrams;
        stallsStreams = streams;
    }

    /** Stalls only the streams to a node that carry more than so many bytes from now on, as congestion does. */
    public void congest(int node, long bytes) {
        healed = new CountDownLatch(1);
        passedBeforeStall = bytes;
        stallsStreams = acceptor -> acceptor == node;
    }

    public void heal() {
        dropsDatagrams = (from, to) -> false;
        stallsStreams = node -> false;
        healed.countDown();
    }

    /** Something that arrives later. An empty one ends the stream. */
    private static final class Late {

        final byte[] bytes;
        final int from;
        private final long dueNanos;

        Late(byte[] bytes, int from, long dueNanos) {
            this.bytes = bytes;
            this.from = from;
            this.dueNanos = dueNanos;
        }

        void await() {
            for (long left = dueNanos - System.nanoTime(); left > 0; left = dueNanos - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
        }
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** Datagrams to a node come from the port that their sender is known by. */
    private void passDatagrams(int node) {
        BlockingQueue<Late> late = new LinkedBlockingQueue<>();
        DatagramSocket in = told.get(node);
        start("reads datagrams for " + ports.get(node), () -> {
            DatagramPacket packet = new DatagramPacket(new byte[MAX_DATAGRAM_BYTES], MAX_DATAGRAM_BYTES);
            while (true) {
                in.receive(packet);
                late.add(new Late(Arrays.copyOf(packet.getData(), packet.getLength()), packet.getPort(), System.nanoTime() + delayNanos));
                packet.setLength(MAX_DATAGRAM_BYTES);
            }
        });
        start("sends datagrams to " + ports.get(node), () -> {
            while (true) {
                Late next = late.take();
                next.await();
                int sender = ports.indexOf(next.from);
                if (dropsDatagrams.test(sender, node)) {
                    continue;
                }
                DatagramSocket out = sender < 0 ? in : told.get(sender);
                try {
                    out.send(new DatagramPacket(next.bytes, next.bytes.length, InetAddress.getLoopbackAddress(), ports.get(node)));
                } catch (IOException e) {
                    if (out.isClosed()) {
                        throw e;
                    }
                    // The node does not run. That is for others to notice.
                }
            }
        });
    }

    private void connect(int node, Socket from) throws IOException {
        Socket to;
        try {
            to = kept(new Socket(InetAddress.getLoopbackAddress(), ports.get(node)));
        } catch (IOException e) {
            from.setSoLinger(true, 0);
            from.close();
            return;
        }
        // Once a stream runs, it may close both sockets. An exception here would end the accepting thread.
        from.setTcpNoDelay(true);
        to.setTcpNoDelay(true);
        passStream(node, from, to);
        passStream(node, to, from);
    }

    private void passStream(int node, Socket from, Socket to) {
        BlockingQueue<Late> late = new LinkedBlockingQueue<>(1_000);
        start("reads a stream", () -> {
            byte[] buffer = new byte[MAX_DATAGRAM_BYTES];
            int count = 0;
            while (count >= 0) {
                try {
                    count = from.getInputStream().read(buffer);
                } catch (IOException e) {
                    count = -1;
                }
                late.put(new Late(Arrays.copyOf(buffer, Math.max(0, count)), 0, System.nanoTime() + delayNanos));
            }
        });
        start("writes a stream", () -> {
            try {
                long passed = 0;
                for (Late next = late.take(); next.bytes.length > 0; next = late.take()) {
                    next.await();
                    passed = stallsStreams.test(node) ? passed + next.bytes.length : 0;
                    if (passed > passedBeforeStall) {
                        healed.await();
                    }
                    to.getOutputStream().write(next.bytes);
                }
            } finally {
                forget(to);
                forget(from);
                // Its reader may wait for room.
                late.clear();
            }
        });
    }

    private <T extends Closeable> T kept(T socket) {
        synchronized (open) {
            open.add(socket);
        }
        return socket;
    }

    private void forget(Socket socket) throws IOException {
        socket.close();
        synchronized (open) {
            open.remove(socket);
        }
    }

    private static void start(String name, Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException e) {
                // The end of a socket is the end of its thread.
            }
        }, name);
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        heal();
        synchronized (open) {
            for (Closeable socket : open) {
                try {
                    socket.close();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }
}
