package io.grapevine.tools.sim;

import io.grapevine.crdt.Dot;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no node shows an entry after its ttl. Allowed are the ttl, 0.1 % for wrong clocks, and the time that the entry
 * spent on the network on its way to the node. Time that it waited on other nodes is not allowed.
 */
final class ExpiryCheck {

    /** Allowance for rounding when clocks are converted. */
    private static final long ROUNDING_NANOS = 10_000;
    /** Allowance for snapshots, whose times are in milliseconds of the wall clock. */
    private static final long DISK_CLOCK_NANOS = 2_000_000;

    private final SimulatedHosts cluster;
    /** Whether it is known which input brought which write. */
    private final boolean exact;
    /**
     * The latest time at which each process may show each write. Ended processes stay listed: what they sent or stored may
     * arrive later.
     */
    private final Map<ProcessRun, Map<WriteRecord, Long>> ends = new LinkedHashMap<>();
    /** The same for the patches and edits that wait at each process for their base version. */
    private final Map<ProcessRun, Map<Dot, Long>> earlyEnds = new LinkedHashMap<>();

    ExpiryCheck(SimulatedHosts cluster, boolean exact) {
        this.cluster = cluster;
        this.exact = exact;
    }

    /**
     * Notes the deadline of each patch that waits for its base version. The patch is applied when the base arrives, but
     * its own transit time counts, which may be longer.
     */
    void onInput(ProcessRun run, WriteHistory ledger, @Nullable ProcessRun from, long transitNanos) {
        Set<Dot> waiting = run.node.replication().dotsAwaitingBase();
        Map<Dot, Long> early = earlyEnds.computeIfAbsent(run, of -> new LinkedHashMap<>());
        early.keySet().removeIf(dot -> !waiting.contains(dot) && run.node.map().dots().entry(dot) == null);
        for (Dot dot : waiting) {
            WriteRecord write = ledger.get(dot);
            if (write != null && write.expires()) {
                early.computeIfAbsent(dot, of -> end(run, write, from, transitNanos));
            }
        }
    }

    /** Notes that the write is live on this node. Returns the latest time at which the node may show it. */
    long onLive(ProcessRun run, WriteRecord write, @Nullable ProcessRun from, long transitNanos) {
        Map<Dot, Long> early = earlyEnds.get(run);
        Long earlyEnd = early == null ? null : early.remove(write.dot);
        long end = Math.max(end(run, write, from, transitNanos), earlyEnd == null ? Long.MIN_VALUE : earlyEnd);
        ends.computeIfAbsent(run, of -> new LinkedHashMap<>()).put(write, end);
        write.lastEndNanos = Math.max(write.lastEndNanos, end);
        return end;
    }

    private long end(ProcessRun run, WriteRecord write, @Nullable ProcessRun from, long transitNanos) {
        if (run.node.map().self().equals(write.dot.origin()) && latestEnd(run, write) == null) {
            return write.latestEndNanos();
        }
        if (!exact) {
            return write.latestEndNanos() + cluster.nanos() - write.writtenNanos;
        }
        Long there = from == null ? null : latestEnd(from, write);
        // The sender's deadline is unknown, because it does not hold the entry any more. Use the latest of any replica.
        long end = there != null ? there : Math.max(write.lastEndNanos, write.latestEndNanos());
        boolean disk = from != null && from.host == run.host;
        return end + transitNanos + (disk ? DISK_CLOCK_NANOS : ROUNDING_NANOS);
    }

    @Nullable Long latestEnd(ProcessRun run, WriteRecord write) {
        Map<WriteRecord, Long> known = ends.get(run);
        return known == null ? null : known.get(write);
    }
}
