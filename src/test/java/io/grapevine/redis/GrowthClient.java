package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.grapevine.testkit.CpuTime;
import io.grapevine.testkit.Patience;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the values of {@code command-growth.txt} to a node in this process, and measures its cases. */
final class GrowthClient implements AutoCloseable {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final Duration QUIET_TIME = Duration.ofMillis(50);
    private static final long QUIET_BYTES = 200_000;
    private static final int BATCH = 1_000;
    private static final int GRID_WIDTH = 300;
    private static final String LIBRARY = "#!lua name=growth\nredis.register_function{function_name='count', flags={'no-writes'},"
            + " callback=function(keys) return redis.call('ZCARD', keys[1]) end}";

    private final int port;
    private final int size;
    private RespClient client;
    private String lastString = "";
    private int runCount;
    private boolean wasDisturbed;

    /** What all threads but the caller's have used: CPU time, and the memory that they have allocated. */
    record Cost(long nanos, long bytes) {

        Cost min(Cost other) {
            return new Cost(Math.min(nanos, other.nanos), Math.min(bytes, other.bytes));
        }

        /** With some slack for the cheapest commands, which take several times as long when the processor's caches are cold. */
        Cost times(int factor) {
            return new Cost(nanos * factor + 200_000, bytes * factor + 4_000);
        }

        boolean exceeds(Cost other) {
            return nanos > other.nanos || bytes > other.bytes;
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%,9d us %,9d kB", nanos / 1_000, bytes / 1_000);
        }
    }

    /** @param size the number of keys, and of the elements of each value */
    GrowthClient(int port, int size) throws IOException {
        this.port = port;
        this.size = size;
        this.client = new RespClient(port);
    }

    /** Signs in with a token, which holds until a case reconnects. */
    GrowthClient(int port, int size, String token) throws IOException {
        this(port, size);
        send("AUTH " + token);
    }

    /** Returns the reply, which may be an error. */
    String call(List<String> words) throws IOException {
        return client.send(RespClient.command(words)).reply();
    }

    void fill(boolean areKeysStrong) throws IOException {
        send("FLUSHALL");
        addKeys();
        for (String command : List.of("SADD set", "SADD set2", "RPUSH list", "PFADD hll", "BF.MADD bloom")) {
            inBatches(command, i -> "m" + i);
        }
        inBatches("HSET hash", i -> "m" + i + " v");
        inBatches("HSETEX timed EX 9000 FIELDS " + BATCH, i -> "m" + i + " v");
        inBatches("ZADD zset", i -> i + " m" + i);
        inBatches("ZADD lex", i -> "0 m" + i);
        inBatches("GEOADD geo", i -> i % GRID_WIDTH + "e-3 " + i / GRID_WIDTH + "e-3 m" + i);
        inBatches("EVAL for~_,id~in~ipairs(ARGV)~do~redis.call('XADD',KEYS[1],id,'f','v')~end 1 stream", i -> i + 1 + "-1");
        send("SET text " + "a".repeat(size));
        send("JSON.SET doc $ {\"a\":[" + joined(0, size, Integer::toString, ",") + "],\"o\":{" + joined(0, size, i -> "\"m" + i + "\":1", ",") + "}}");
        if (areKeysStrong) {
            send("COPY stream jobs");
            send("XGROUP CREATE jobs g 0");
            for (int read = 0; read < size; read += BATCH) {
                send("XREADGROUP GROUP g worker COUNT " + BATCH + " STREAMS jobs >");
            }
        }
    }

    /**
     * Runs a case once, and returns the cost of its measured step.
     *
     * @param awaitsQuiet whether to wait until the nodes have finished what earlier commands have left to do
     */
    Cost measure(GrowthCase measured, boolean awaitsQuiet) throws IOException {
        runCount++;
        Cost cost = new Cost(0, 0);
        for (int i = 0; i < measured.steps().size(); i++) {
            String step = measured.steps().get(i);
            if (i == measured.measured()) {
                String command = encode(step);
                long[] threads = Arrays.stream(THREADS.getAllThreadIds()).filter(id -> id != Thread.currentThread().threadId()).toArray();
                if (awaitsQuiet) {
                    awaitQuiet(threads);
                }
                long startNanos = System.nanoTime();
                long ownNanos = CpuTime.now();
                long[] nanos = THREADS.getThreadCpuTime(threads);
                long[] bytes = THREADS.getThreadAllocatedBytes(threads);
                String reply = client.send(command).reply();
                cost = new Cost(growth(nanos, THREADS.getThreadCpuTime(threads)), growth(bytes, THREADS.getThreadAllocatedBytes(threads)));
                long busyNanos = cost.nanos() + CpuTime.now() - ownNanos;
                wasDisturbed = System.nanoTime() - startNanos > 2 * busyNanos;
                onReply(step, reply, measured.isError());
            } else if (step.equals("reconnect")) {
                client.close();
                client = new RespClient(port);
                send("PING");
            } else if (step.equals("addkeys")) {
                addKeys();
            } else {
                send(step);
            }
        }
        return cost;
    }

    /**
     * Whether the last measured step has mostly waited for a processor. Its cost then includes caches that other
     * processes have emptied, and what the node's timers did meanwhile.
     */
    boolean wasDisturbed() {
        return wasDisturbed;
    }

    /** A thread that has ended reports -1. */
    private static long growth(long[] before, long[] after) {
        return IntStream.range(0, before.length).mapToLong(thread -> Math.max(0, after[thread] - before[thread])).sum();
    }

    /** Waits until no thread has allocated much between two looks. */
    private static void awaitQuiet(long[] threads) {
        long[][] before = {THREADS.getThreadAllocatedBytes(threads)};
        Patience.soon().pollDelay(QUIET_TIME).pollInterval(QUIET_TIME).until(() -> {
            long[] last = before[0];
            before[0] = THREADS.getThreadAllocatedBytes(threads);
            return growth(last, before[0]) < QUIET_BYTES;
        });
    }

    private void addKeys() throws IOException {
        inBatches("MSET", i -> "key:" + i + " v");
    }

    private void inBatches(String command, IntFunction<String> arguments) throws IOException {
        for (int from = 0; from < size; from += BATCH) {
            send(command + " " + joined(from, from + BATCH, arguments, " "));
        }
    }

    private static String joined(int from, int to, IntFunction<String> part, String separator) {
        return IntStream.range(from, to).mapToObj(part).collect(Collectors.joining(separator));
    }

    private void send(String step) throws IOException {
        onReply(step, client.send(encode(step)).reply(), false);
    }

    private String encode(String step) {
        return RespClient.command(words(step));
    }

    List<String> words(String step) {
        List<String> words = new ArrayList<>();
        String filled = step.replace("$half", Integer.toString(size / 2)).replace("$size", Integer.toString(size)).replace("$run", Integer.toString(runCount));
        for (String word : filled.split(" ", -1)) {
            words.add(word.equals("$reply") ? lastString : word.equals("$library") ? LIBRARY : word.replace('~', ' '));
        }
        return words;
    }

    private void onReply(String step, String reply, boolean isError) {
        assertThat(reply.startsWith("-")).as("%.80s: %.200s", step, reply).isEqualTo(isError);
        int from = reply.indexOf('"') + 1;
        if (from > 0) {
            // The first string of a list is a cursor or an element. Only a string that ends the reply may have quotes in it.
            boolean isLast = !reply.startsWith("[\"");
            lastString = reply.substring(from, isLast ? reply.lastIndexOf('"') : reply.indexOf('"', from));
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
