package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.SECOND;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Demands that an unmarked read reflects every write that was acknowledged unmarked before the read began. It allows no
 * time for that, and knows nothing of leases.
 */
final class FreshnessJudge {

    /** More than the clocks differ. They alone order a marked write and a later one. */
    static final long SKEW_NANOS = SECOND;

    enum Kind {
        /** Replaces the value with its number. */
        PUT,
        DELETE,
        /** Adds its number to a value that merges. */
        ADD,
        /** Removes the number that an earlier write has added. */
        REMOVE,
        /** Replaces the TTL with its number of days. */
        TOUCH
    }

    static final class Write {
        final int number;
        final Kind kind;
        final String node;
        final long beganNanos;
        /** When its client got the reply, or gave up. The write must not begin after that. */
        long repliedNanos = Long.MAX_VALUE;

        boolean isGivenUp;
        /** Whether the node has said that it has not run. */
        boolean isRefused;

        boolean isPromised;
        /** Whether a majority has acknowledged it, so that quorum reads have to show it even if it was marked. */
        boolean hasQuorum;
        /** For an addition: whether a client has begun to remove its number. */
        boolean isRemoved;

        private Write(int number, Kind kind, String node, long beganNanos) {
            this.number = number;
            this.kind = kind;
            this.node = node;
            this.beganNanos = beganNanos;
        }

        private boolean merges() {
            return kind == Kind.ADD || kind == Kind.REMOVE;
        }

        private boolean precedes(Write later) {
            return repliedNanos < later.beganNanos - (isPromised ? 0 : SKEW_NANOS);
        }

        @Override
        public String toString() {
            String reply = repliedNanos == Long.MAX_VALUE ? "no reply" : Trace.seconds(repliedNanos);
            return kind + " " + number + " at " + node + " from " + Trace.seconds(beganNanos) + " to " + reply
                    + (isPromised ? "" : ", not promised") + (isGivenUp ? ", given up" : "")
                    + (isRefused ? ", refused" : "");
        }
    }

    private final Map<String, List<Write>> writes = new HashMap<>();
    private int lastNumber;

    Write begin(String key, Kind kind, NodeProcess node, long nanos) {
        Write write = new Write(++lastNumber, kind, node.toString(), nanos);
        historyOf(key).add(write);
        return write;
    }

    /** Begins a write with the number of an earlier one: a retry, or the removal of what that has added. */
    Write follow(String key, Write earlier, Kind kind, NodeProcess node, long nanos) {
        Write write = new Write(earlier.number, kind, node.toString(), nanos);
        earlier.isRemoved |= kind == Kind.REMOVE;
        historyOf(key).add(write);
        return write;
    }

    /** @param shown the numbers of the writes that the read has returned; none for a missing key */
    void check(String key, Set<Integer> shown, long beganNanos, NodeProcess node, boolean isQuorumRead) {
        Write missed = findMissed(key, shown, beganNanos, isQuorumRead);
        if (missed != null) {
            String history = historyOf(key).stream()
                    .filter(write -> !write.merges() || write.number == missed.number)
                    .filter(write -> shown.contains(write.number) || write.beganNanos > missed.beganNanos - SECOND)
                    .map(write -> "\n  " + write)
                    .collect(Collectors.joining());
            throw new Violation(
                    isQuorumRead ? "old quorum read" : "old unmarked answer",
                    key + " at " + node + " at " + Trace.seconds(beganNanos) + " lacks " + missed + history);
        }
    }

    /** A node has lost its memory at a time, and its peers have given it back only this. That is a stated limit. */
    void onReloaded(String key, Set<Integer> shown, long lostNanos) {
        for (Write write : historyOf(key)) {
            if ((write.isPromised || write.hasQuorum)
                    && write.beganNanos <= lostNanos
                    && !reflects(key, shown, write)) {
                write.isPromised = false;
                write.hasQuorum = false;
            }
        }
    }

    private @Nullable Write findMissed(String key, Set<Integer> shown, long beganNanos, boolean isQuorumRead) {
        List<Write> history = historyOf(key);
        for (int index = history.size() - 1; index >= 0; index--) {
            Write write = history.get(index);
            boolean isDue = write.isPromised || isQuorumRead && write.hasQuorum && write.kind == Kind.ADD;
            if (isDue && write.repliedNanos < beganNanos) {
                if (!reflects(key, shown, write)) {
                    return write;
                } else if (!write.merges()) {
                    return null;
                }
            }
        }
        return null;
    }

    private boolean reflects(String key, Set<Integer> shown, Write write) {
        if (write.kind == Kind.ADD) {
            return write.isRemoved || shown.contains(write.number);
        } else if (write.kind == Kind.REMOVE) {
            return !shown.contains(write.number);
        }
        return historyOf(key).stream()
                .anyMatch(source -> !source.isRefused
                        && !source.precedes(write)
                        && (shown.isEmpty() ? source.kind == Kind.DELETE : shown.contains(source.number)));
    }

    private List<Write> historyOf(String key) {
        return writes.computeIfAbsent(key, first -> new ArrayList<>());
    }
}
