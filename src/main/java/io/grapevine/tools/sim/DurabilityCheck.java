package io.grapevine.tools.sim;

import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks at the end of a run that no write was lost. Every write that a surviving node ever held must be known to all, and
 * shown by all unless it has ended or was replaced.
 */
final class DurabilityCheck {

    private final SimulatedHosts cluster;
    private final WriteHistory ledger;
    private final boolean anyShed;

    /** @param anyShed whether any node has dropped entries for lack of memory */
    DurabilityCheck(SimulatedHosts cluster, WriteHistory ledger, boolean anyShed) {
        this.cluster = cluster;
        this.ledger = ledger;
        this.anyShed = anyShed;
    }

    void judge(Collection<ReplicaView> survivors) {
        Set<WriteRecord> held = new LinkedHashSet<>();
        survivors.forEach(view -> held.addAll(view.everLive));
        for (WriteRecord write : held) {
            boolean hasLapsed = survivors.stream().anyMatch(view -> view.run.node.map().lapsed().contains(write.dot));
            for (ReplicaView view : survivors) {
                judge(view.run, write, hasLapsed);
            }
        }
    }

    /** @param hasLapsed whether the write has expired on a survivor, which has forgotten its dot for now */
    private void judge(ProcessRun run, WriteRecord write, boolean hasLapsed) {
        OrMap map = run.node.map();
        if (write.forgotten || write.evicted) {
            return;
        }
        if (map.dots().state(write.dot) == OrMap.State.UNKNOWN && !hasLapsed) {
            throw violated(run + " does not know " + write + ", which a survivor held");
        }
        if (write.isRemoved() || cluster.nanos() >= write.earliestEndNanos()) {
            return;
        }
        Entry live = map.live(map.key(SimulatedHosts.keyBytes(write.key)));
        WriteRecord shown = live == null ? null : ledger.get(live.dot());
        if (shown != write && !isReplaced(map, write, shown)) {
            throw violated(run + " has " + (shown == null ? "nothing" : shown) + " instead of " + write
                    + ", which a survivor held and no write known there has ended");
        }
    }

    private boolean isReplaced(OrMap map, WriteRecord write, @Nullable WriteRecord shown) {
        if (shown != null && shown.ranksAbove(write)) {
            return true;
        }
        for (WriteRecord other : ledger.ofKey(write.key)) {
            if (!other.remove && other != write && (other.ranksAbove(write) || write.endedBy.contains(other))
                    && (anyShed || isOver(other) || map.dots().state(other.dot) == OrMap.State.DEAD)) {
                return true;
            }
        }
        return false;
    }

    /**
     * If the replacing write has ended itself, a node may not know it. A snapshot records what it replaced, but does not
     * contain the write if it had expired.
     */
    private boolean isOver(WriteRecord write) {
        return write.isRemoved() || write.evicted || cluster.nanos() >= write.earliestEndNanos();
    }

    private ViolatedException violated(String text) {
        return cluster.violated("no write is lost that a survivor held", text);
    }
}
