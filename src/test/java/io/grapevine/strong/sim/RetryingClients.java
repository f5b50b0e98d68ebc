package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.grapevine.base.Bytes;
import io.grapevine.base.IdempotencyKey;
import io.grapevine.base.WriteAttempt;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.EntryWrite;
import io.grapevine.cache.Precondition;
import io.grapevine.cache.WriteOptions;
import io.grapevine.node.atomic.Condition;
import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Add;
import io.grapevine.node.atomic.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Clients that retry each write to a strong key at random nodes until it has a reply. Their requests are delayed and
 * duplicated, and their replies get lost. Each has keys of its own, so it knows what every reply has to be.
 */
final class RetryingClients {

    /** With the time that a request may wait at a node, all attempts at a write then fall into the promised minute. */
    private static final long MAX_RETRY_NANOS = 30 * SECOND;

    private static final long TIMEOUT_NANOS = SECOND;
    private static final long MAX_DELAY_NANOS = 8 * SECOND;
    /** The nodes correct their clocks by readings of the others, which drift apart much faster than real ones. */
    private static final long CLOCK_MARGIN_MILLIS = 2_000;

    private static final String PREFIX = Workload.STRONG_PREFIX + "retried/";
    private static final String WRITTEN = "written";

    /** Sends a write to a node, and passes its reply on as a text, unless that tells the client to retry. */
    private interface Write {
        void send(NodeProcess node, WriteAttempt attempt, Consumer<String> onReply);
    }

    private final SimulatedCluster cluster;
    private final Simulator simulator;
    /** Each was overwritten after a write whose attempts had deadlines, but no idempotency key. */
    private final List<String> overwritten = new ArrayList<>();

    private int nameCount;
    private boolean isRunning;
    private long quietNanos;

    RetryingClients(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.simulator = cluster.simulator;
    }

    /** Sets all wall clocks right, as deadlines require. */
    void start() {
        cluster.machines.forEach(machine -> machine.clock.setWallOffsetMillis(0));
        isRunning = true;
        repeat(name -> count -> increment(name), true);
        repeat(name -> count -> swap(name, count), false);
        repeat(name -> count -> atomic(new Add(Bytes.of(name), 1)), true);
        repeat(name -> count -> atomic(new Add(Bytes.of(name), 1, hasNumber(count - 1))), true);
        repeat(name -> count -> atomic(new Acquire(Bytes.of(name + "/" + count), 3_000_000, Bytes.EMPTY)), false);
        overwrite();
    }

    /** Lets the delayed requests arrive. */
    void stop() {
        isRunning = false;
        simulator.run(Math.max(0, quietNanos - simulator.nanos()));
    }

    /** For a cluster whose nodes have the same strong entries. */
    void check() {
        NodeProcess node = cluster.processes().get(0);
        for (String name : overwritten) {
            CacheEntry entry =
                    node.cache().peek(name.getBytes(UTF_8), node.cache().nanos());
            if (entry == null || !entry.text().equals("new")) {
                throw new Violation("late write", "an attempt past its deadline has undone the last write to " + name);
            }
        }
    }

    // ---- writes that happen once

    private interface Series {
        IntFunction<Write> on(String name);
    }

    private void repeat(Series series, boolean counts) {
        next(series, PREFIX + ++nameCount, 1, counts);
    }

    /** @param counts whether each reply is the number of the write. Otherwise all replies to a write are equal */
    private void next(Series series, String name, int number, boolean counts) {
        IdempotencyKey key = IdempotencyKey.of("", name, "#" + number, 0);
        Write write = series.on(name).apply(number);
        List<String> replies = new ArrayList<>();
        Consumer<String> judge = reply -> {
            replies.add(reply);
            String expected = counts ? WRITTEN + " " + number : replies.get(0);
            if (!reply.startsWith(WRITTEN) || !reply.equals(expected)) {
                simulator.fail("repeated write", "write " + number + " to " + name + " has got " + replies);
            }
        };
        long beganNanos = simulator.nanos();
        Runnable[] attempt = new Runnable[1];
        attempt[0] = () -> {
            if (!replies.isEmpty()) {
                next(series, name, number + 1, counts);
            } else if (simulator.nanos() - beganNanos > MAX_RETRY_NANOS) {
                repeat(series, counts);
            } else {
                for (int copies = simulator.chance(0.3) ? 2 : 1; copies > 0; copies--) {
                    send(write, WriteAttempt.of(WriteAttempt.NO_DEADLINE, key), judge);
                }
                later(simulator.duration(20 * MILLI, 2 * TIMEOUT_NANOS), attempt[0]);
            }
        };
        attempt[0].run();
    }

    private Write increment(String name) {
        return entry(EntryWrite.increment(name.getBytes(UTF_8), 1, WriteOptions.FOREVER));
    }

    /** A compare-and-set, whose precondition the client's node evaluates. */
    private Write swap(String name, int number) {
        Precondition hasPrevious = shown -> (shown == null ? "0" : shown.text()).equals(Integer.toString(number - 1));
        EntryWrite put = put(name, Integer.toString(number)).withPrecondition(hasPrevious);
        return entry(put);
    }

    private static Condition hasNumber(long number) {
        return Condition.test(entry -> Objects.equals(entry == null ? Long.valueOf(0) : entry.number(), number));
    }

    // ---- writes that must not happen late

    private void overwrite() {
        String name = PREFIX + ++nameCount;
        putUntilDone(
                name,
                "old",
                () -> putUntilDone(name, "new", () -> {
                    overwritten.add(name);
                    overwrite();
                }));
    }

    /** After an attempt without a reply, the client waits until its deadline has passed on all clocks. */
    private void putUntilDone(String name, String value, Runnable then) {
        long deadlineMillis = cluster.machines.stream()
                        .mapToLong(RetryingClients::wallMillis)
                        .max()
                        .orElseThrow()
                + TIMEOUT_NANOS / MILLI;
        boolean[] isDone = {false};
        send(entry(put(name, value)), WriteAttempt.of(deadlineMillis, null), reply -> isDone[0] = true);
        Runnable[] poll = new Runnable[1];
        poll[0] = () -> {
            if (isDone[0]) {
                then.run();
            } else if (cluster.machines.stream()
                    .allMatch(machine -> wallMillis(machine) > deadlineMillis + CLOCK_MARGIN_MILLIS)) {
                putUntilDone(name, value, then);
            } else {
                later(200 * MILLI, poll[0]);
            }
        };
        later(200 * MILLI, poll[0]);
    }

    private static long wallMillis(Machine machine) {
        return machine.clock.newNodeClock().now().wallMillis();
    }

    private static EntryWrite put(String name, String value) {
        return EntryWrite.put(name.getBytes(UTF_8), value.getBytes(UTF_8), WriteOptions.DEFAULT);
    }

    // ---- the way to a node

    private void later(long delayNanos, Runnable step) {
        simulator.after(delayNanos, () -> {
            if (isRunning) {
                step.run();
            }
        });
    }

    private void send(Write write, WriteAttempt attempt, Consumer<String> onReply) {
        long delayNanos = simulator.chance(0.15) ? simulator.random.nextLong(MAX_DELAY_NANOS) : 0;
        boolean losesReply = simulator.chance(0.3);
        Machine machine = simulator.pick(cluster.machines);
        quietNanos = Math.max(quietNanos, simulator.nanos() + delayNanos + 100 * MILLI);
        simulator.after(delayNanos, () -> {
            NodeProcess node = machine.process();
            if (node != null && node.isReady() && node.cache().owners().areKnown()) {
                write.send(node, attempt, losesReply ? reply -> {} : onReply);
            }
        });
    }

    private Write entry(EntryWrite write) {
        return (node, attempt, onReply) -> {
            SimulatedThread thread = new SimulatedThread(simulator, node);
            thread.execute(() -> {
                var _ = node.cache().router().submit(write.as(attempt), thread).thenAccept(result -> {
                    boolean isSum = write.kind == EntryWrite.Kind.INCREMENT;
                    onReply.accept(
                            !result.isDone()
                                    ? result.status().toString()
                                    : WRITTEN + " "
                                            + (isSum
                                                    ? result.written().text()
                                                    : result.written().version()));
                });
            });
        };
    }

    private Write atomic(io.grapevine.node.atomic.Operation operation) {
        return (node, attempt, onReply) -> {
            SimulatedThread thread = new SimulatedThread(simulator, node);
            thread.execute(() -> node.strong().atomic().submit(operation, attempt, SECOND, 10 * SECOND, outcome -> {
                String reply = replyOf(outcome);
                if (reply != null) {
                    thread.execute(() -> onReply.accept(reply));
                }
            }));
        };
    }

    private static @Nullable String replyOf(Outcome outcome) {
        return switch (outcome.status()) {
            case UNAVAILABLE, UNKNOWN, FULL -> null;
            case NOT_FOUND, CONDITION_FAILED, NOT_A_NUMBER -> outcome.status().toString();
            case DONE ->
                WRITTEN + " "
                        + (outcome.lock() != null
                                ? Long.toString(outcome.lock().token())
                                : String.valueOf(
                                        Objects.requireNonNull(outcome.entry()).number()));
        };
    }
}
