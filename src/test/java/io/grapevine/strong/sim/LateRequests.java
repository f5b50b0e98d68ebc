package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.grapevine.base.RefusedAttemptException;
import io.grapevine.base.WriteAttempt;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.EntryWrite;
import io.grapevine.cache.Precondition;
import io.grapevine.cache.WriteOptions;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A client of merged keys gives up on a node that is paused or cut off, repeats its writes at another node, and then
 * overwrites or removes the keys. The abandoned requests must not undo that, whether they ran in time or not.
 */
final class LateRequests {

    private static final long TIMEOUT_NANOS = SECOND;
    /** More than the wall clocks of the {@link MergedOperator} differ. */
    private static final long CLOCK_MARGIN_NANOS = 500 * MILLI;

    private static final String MISSING = "nothing";

    private final Run run;
    private final Simulator simulator;
    private final Map<String, String> expected = new LinkedHashMap<>();

    LateRequests(Run run) {
        this.run = run;
        this.simulator = run.simulator;
    }

    /** Returns when the fault is over. */
    void send(NodeProcess away, NodeProcess other) {
        Map<String, EntryWrite> abandoned = new LinkedHashMap<>();
        for (int number = 0; number < 6; number++) {
            // Other prefixes can be strong in a run.
            String key = MergedClients.PREFIX + "late/" + number;
            abandoned.put(key, simulator.chance(0.7) ? put(key, "old") : remove(key));
        }
        long awayNanos = simulator.duration(2 * SECOND, 4 * SECOND);
        if (simulator.chance(0.7)) {
            run.faults.pause(away, awayNanos);
        } else {
            run.faults.partition(List.of(away.machine()), EnumSet.allOf(Network.Protocol.class), awayNanos);
        }
        WriteAttempt first = attemptOf(other);
        new SimulatedThread(simulator, away)
                .execute(() -> abandoned.values().forEach(write -> {
                    try {
                        away.cache().router().tryHere(write.as(first));
                    } catch (RefusedAttemptException e) {
                        simulator.trace.detail(away.toString(), e::getMessage);
                    }
                }));
        simulator.run(TIMEOUT_NANOS + CLOCK_MARGIN_NANOS);
        abandoned.forEach((key, write) -> {
            boolean removes = simulator.chance(0.5);
            other.cache().router().tryHere(write.as(attemptOf(other)));
            other.cache().router().tryHere((removes ? remove(key) : put(key, "new")).as(attemptOf(other)));
            expected.put(key, removes ? MISSING : "new");
        });
        simulator.run(awayNanos - TIMEOUT_NANOS);
    }

    /** For nodes that have the same state. */
    void check(List<NodeProcess> nodes) {
        expected.forEach((key, value) -> nodes.forEach(node -> {
            CacheEntry entry =
                    node.cache().peek(key.getBytes(UTF_8), node.cache().nanos());
            String shown = entry == null ? MISSING : entry.text();
            if (!shown.equals(value)) {
                throw new Violation("late write", node + " shows " + shown + " for " + key + " instead of " + value);
            }
        }));
    }

    /** The client runs on the machine of this node. */
    private static WriteAttempt attemptOf(NodeProcess node) {
        return WriteAttempt.of(node.driver().now().wallMillis() + TIMEOUT_NANOS / MILLI, null);
    }

    private static EntryWrite put(String key, String value) {
        return EntryWrite.put(key.getBytes(UTF_8), value.getBytes(UTF_8), WriteOptions.DEFAULT);
    }

    private static EntryWrite remove(String key) {
        return EntryWrite.remove(key.getBytes(UTF_8), Precondition.NONE);
    }
}
