package io.grapevine.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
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
        try (LineClient client = new LineClient(port)) {
            long longest = 0;
            for (int i = 0; !isStopped; i++) {
                long beganNanos = System.nanoTime();
                String reply = i % 2 == 0 ? client.call("SET", key, "v") : client.call("STRLEN", key);
                longest = Math.max(longest, System.nanoTime() - beganNanos);
                if (reply.startsWith("-")) {
                    throw new IOException("a command on " + key + " has failed: " + reply);
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            return longest;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
