package io.grapevine.compare;

import io.grapevine.redis.RespClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** A Redis client on a thread of its own that writes and reads one key in turns, and notes its longest wait for a reply. */
final class WaitProbe {

    /** The pause between two commands. It leaves the CPU to the servers, and is short enough to meet each stall. */
    private static final long PAUSE_NANOS = 2_000_000;

    private final CompletableFuture<Long> longestNanos;
    private volatile boolean isStopped;

    private WaitProbe(int port, String key) {
        longestNanos = CompletableFuture.supplyAsync(() -> run(port, key), task -> new Thread(task, "probe").start());
    }

    static WaitProbe start(int port, String key) {
        return new WaitProbe(port, key);
    }

    void stop() {
        isStopped = true;
    }

    /** To be called after {@link #stop}. Throws if a command has failed. */
    double longestMillis() {
        return longestNanos.join() / 1e6;
    }

    private long run(int port, String key) {
        List<byte[]> commands = List.of(RespClient.bytes(RespClient.command(List.of("SET", key, "v"))), RespClient.bytes(RespClient.command(List.of("STRLEN", key))));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setTcpNoDelay(true);
            BufferedReader replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            long longest = 0;
            for (int i = 0; !isStopped; i++) {
                long beganNanos = System.nanoTime();
                socket.getOutputStream().write(commands.get(i % commands.size()));
                String reply = replies.readLine();
                longest = Math.max(longest, System.nanoTime() - beganNanos);
                if (reply == null || reply.startsWith("-")) {
                    throw new IOException("a command on " + key + " has failed: " + (reply == null ? "the connection has ended" : reply));
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            return longest;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
