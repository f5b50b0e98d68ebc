package io.grapevine.tools.sim;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.crdt.DotScan;
import io.grapevine.crdt.DotView;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.replication.Replication;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks the cluster after everything has healed: all replicas are equal, no live member is marked dead, and no queue or old
 * record is left over.
 */
final class ConvergenceCheck {

    private final SimulatedHosts cluster;
    private final WriteHistory ledger;

    ConvergenceCheck(SimulatedHosts cluster, WriteHistory ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
    }

    /** Why the cluster has not settled yet; null if it has. */
    @Nullable String unsettled() {
        List<ProcessRun> running = cluster.running();
        @Nullable ProcessRun first = null;
        for (ProcessRun run : running) {
            if (run.isPaused(cluster.nanos())) {
                return run + " is paused";
            }
            if (first != null && run.node.map().digest() != first.node.map().digest()) {
                return run + " and " + first + " have different digests";
            }
            first = run;
        }
        for (ProcessRun run : running) {
            var readiness = run.node.readiness(run.host.at(cluster.nanos()));
            if (!readiness.ready()) {
                return run + " is not ready: " + readiness.reason();
            }
        }
        return memberProblem(running);
    }

    /** Whether all replicas have the same entries, without the expired ones that they still keep. */
    boolean allShowTheSame() {
        return cluster.running().stream().map(run -> entries(run, Entry::isLive)).distinct().count() <= 1;
    }

    /** The live dots of all replicas together. Those of expired entries count until the entries are freed. */
    long liveDotCount() {
        long count = 0;
        for (ProcessRun run : cluster.running()) {
            DotView dots = run.node.map().dots();
            for (Origin origin : dots.origins()) {
                count += dots.live(origin, 1, Math.max(1, dots.highest(origin))).size();
            }
        }
        return count;
    }

    private @Nullable String memberProblem(List<ProcessRun> running) {
        Set<Origin> living = new LinkedHashSet<>();
        for (ProcessRun run : running) {
            living.add(run.node.map().self());
        }
        for (ProcessRun run : running) {
            int alive = 0;
            for (MemberRecord member : run.node.view(run.host.at(cluster.nanos())).members()) {
                if (living.contains(member.origin())) {
                    if (member.state() != MemberState.ALIVE && !(member.state() == MemberState.SUSPECT && isLossy())) {
                        return run + " has marked " + member.name() + ", which is alive, as " + member.state();
                    }
                    alive++;
                } else if (member.state().isLiving()) {
                    return run + " lists a run of " + member.name() + " " + member.state() + ", but this run has ended";
                }
            }
            if (alive != living.size()) {
                return run + " knows " + alive + " of " + living.size() + " members";
            }
        }
        return null;
    }

    /** With packet loss, some member is suspect at almost any time, and refutes it. */
    private boolean isLossy() {
        return cluster.network.links.loss() > 0 || cluster.network.regions.regionLoss() > 0;
    }

    /**
     * Checks that all replicas have the same entries, and that they keep no more records than they need.
     *
     * @param anyShed whether any node has dropped entries for lack of memory
     */
    void judge(boolean anyShed) {
        SortedMap<String, String> expected = new TreeMap<>();
        @Nullable ProcessRun first = null;
        for (ProcessRun run : cluster.running()) {
            SortedMap<String, String> entries = entries(run, entry -> true);
            if (first == null) {
                first = run;
                expected = entries;
            } else if (!entries.equals(expected)) {
                throw cluster.violated("replicas become equal", run + " has other entries than " + first + ", with the same digest");
            }
            checkRecordCounts(run, anyShed);
            checkQueues(run);
        }
    }

    private SortedMap<String, String> entries(ProcessRun run, Predicate<Entry> isIncluded) {
        List<Entry> live = new ArrayList<>();
        DotScan cursor = run.node.map().scans().byDot();
        while (cursor.next(10_000, live::add)) {
            // the next slice
        }
        live.removeIf(isIncluded.negate());
        SortedMap<String, String> entries = new TreeMap<>();
        for (Entry entry : live) {
            entries.put(new String(entry.keyBytes(), StandardCharsets.UTF_8),
                    entry.dot() + " " + entry.timestamp() + " " + entry.contentType() + " "
                            + Arrays.hashCode(entry.value()));
        }
        return entries;
    }

    /** Each node keeps at most one record for each process that ever wrote, and has seen all writes of the running nodes. */
    private void checkRecordCounts(ProcessRun run, boolean anyShed) {
        OrMap map = run.node.map();
        int origins = map.dots().origins().size();
        if (origins > ledger.writers()) {
            throw cluster.violated("bookkeeping is a line per process start", run + " keeps " + origins + " origins, but only "
                    + ledger.writers() + " processes ever wrote");
        }
        for (Origin origin : map.dots().origins()) {
            if (map.dots().highest(origin) > ledger.highest(origin)) {
                throw cluster.violated("bookkeeping is a line per process start", run + " has seen number " + map.dots().highest(origin)
                        + " of " + origin + ", whose highest number is " + ledger.highest(origin));
            }
        }
        int members = run.node.view(run.host.at(cluster.nanos())).members().size();
        if (members > cluster.runCount()) {
            throw cluster.violated("bookkeeping is a line per process start", run + " keeps " + members + " members, but only "
                    + cluster.runCount() + " processes were ever started");
        }
        if (anyShed) {
            return;
        }
        for (ProcessRun writer : cluster.running()) {
            Origin origin = writer.node.map().self();
            long issued = writer.node.map().own().issued();
            long missing = issued == 0 ? 0 : writer.node.map().lapsed().exclude(origin, LongRangeSet.of(1, issued).minus(map.dots().seen(origin))).size();
            if (missing > 0) {
                throw cluster.violated("no write of a living node is missing", run + " has seen " + (issued - missing) + " of the " + issued + " writes of " + writer);
            }
        }
    }

    /** Checks that no changes are queued for any peer. */
    private void checkQueues(ProcessRun run) {
        for (Replication.Queue queue : run.node.view(run.host.at(cluster.nanos())).queues()) {
            if (queue.changes() > 0 || queue.inFlightBytes() > 0) {
                throw cluster.violated("queues become empty", run + " has " + queue);
            }
        }
    }
}
