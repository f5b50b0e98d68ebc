package io.grapevine.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Provides ports on loopback that are free for TCP and UDP, for tests that have to know a port before something listens on it.
 *
 * <p>The ports stay free until the test uses them. They lie below the ephemeral range, so the system never assigns them to connections.
 * Each test process has a block of its own, which it reserves by listening on the first port of the block.
 */
public final class Ports implements AutoCloseable {

    /**
     * The servers of the JCache TCK take ports from 10,000 to 10,011 whenever those are free, as during the restart of
     * a node. The ephemeral range begins at 32,768 on Linux, and later elsewhere.
     */
    private static final int FIRST = 10_500;

    private static final int BLOCKS = 40;
    /** The number of ports in a block. After that, they are reused. */
    private static final int BLOCK = 500;

    private static final Ports OURS = new Ports();

    private final ServerSocket claim;
    private final int first;
    private int next;

    Ports() {
        claim = claim();
        first = claim.getLocalPort();
        next = first + 1;
    }

    private static ServerSocket claim() {
        for (int block = 0; block < BLOCKS; block++) {
            try {
                return listen(FIRST + block * BLOCK);
            } catch (BindException e) {
                // Another process has this block.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        throw new AssertionError("no free block of ports from " + FIRST + " on");
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    /** Returns {@code count} different ports. */
    public static List<Integer> free(int count) {
        return OURS.take(count);
    }

    synchronized List<Integer> take(int count) {
        List<Integer> ports = new ArrayList<>();
        for (int tries = 1; ports.size() < count && tries < BLOCK; tries++) {
            if (isFree(next)) {
                ports.add(next);
            }
            next = next + 1 == first + BLOCK ? first + 1 : next + 1;
        }
        if (ports.size() < count) {
            throw new AssertionError("no " + count + " free ports between " + first + " and " + (first + BLOCK));
        }
        return ports;
    }

    private static boolean isFree(int port) {
        try (ServerSocket tcp = listen(port);
                DatagramSocket udp = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
            return tcp.isBound() && udp.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    /** Releases the block. */
    @Override
    public void close() throws IOException {
        claim.close();
    }
}
