package io.grapevine.replication.repair;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.crdt.DeadDotMerge;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.ReplicationMessage.StreamEnd;
import io.grapevine.protocol.ReplicationMessage.StreamEntries;
import io.grapevine.protocol.ReplicationMessage.StreamRefused;
import io.grapevine.protocol.ReplicationMessage.StreamRequest;
import io.grapevine.protocol.ReplicationMessage.StreamSeen;
import io.grapevine.replication.common.DotSet;
import io.grapevine.replication.common.ReplicationCounters;
import io.grapevine.replication.common.ReplicationEvent;
import io.grapevine.replication.common.ReplicationOutput;
import io.grapevine.replication.common.WorkBudget;
import io.grapevine.replication.receive.DeltaReceiver;
import io.grapevine.replication.send.Disseminator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fetches all entries of another node, the source node, over a stream, and merges them like any delta.
 *
 * <p>The source node also reports dots that it has seen: the dead ones after its entries or, in the previous release, all of them
 * before. A reported dot without an entry counts as removed, so the report is used only when all entries have arrived: a stream that
 * breaks off brings entries and no removals. At its end, each dead entry was replaced by one that has arrived, or was really removed. Then
 * the removals are applied, in slices.
 */
public final class Bootstrap {

    /** The stream is given up if the source node sends nothing for this long. */
    private static final long SILENCE_NANOS = 5_000_000_000L;

    private final OrMap map;
    private final ReplicationOutput wire;
    private final WorkBudget budget;
    private final ReplicationCounters counters;
    private @Nullable Address donor;
    private long untilNanos;
    private long shedBefore;
    private long stream;
    private boolean asked;
    private long entries;
    private DotSet stated = new DotSet();
    private DotSet received = new DotSet();
    /** The removals that are left to apply; null until the stream is complete and closed. */
    private @Nullable DeadDotMerge removals;
    private int lastRequest;

    /** @param budget shared with all exchanges */
    public Bootstrap(OrMap map, ReplicationOutput wire, WorkBudget budget, ReplicationCounters counters) {
        this.map = map;
        this.wire = wire;
        this.budget = budget;
        this.counters = counters;
    }

    /** The dots that are dead on the source node and still have to be removed here. */
    public List<Dots> deadThere() {
        return removals == null ? List.of() : DotSet.list(removals.remaining());
    }

    public boolean isRunning() {
        return donor != null;
    }

    public boolean owns(long id) {
        return donor != null && removals == null && id == stream;
    }

    public void start(Now now, Address from) {
        donor = from;
        untilNanos = now.nanos() + SILENCE_NANOS;
        shedBefore = map.counts().shed();
        stream = wire.open(from);
        asked = false;
        entries = 0;
        stated = new DotSet();
        received = new DotSet();
    }

    public void onWritable() {
        if (!asked) {
            asked = true;
            wire.send(stream, new StreamRequest(++lastRequest));
        }
    }

    /** A long frame is on its way. */
    public void onProgress(Now now) {
        untilNanos = now.nanos() + SILENCE_NANOS;
    }

    /** @return whether the bootstrap is over, complete or not */
    public boolean onMessage(Now now, ReplicationMessage message, DeltaReceiver deltaReceiver) {
        Address from = donor;
        if (from == null) {
            return false;
        }
        untilNanos = now.nanos() + SILENCE_NANOS;
        if (message instanceof StreamSeen part) {
            part.seen().forEach(dots -> stated.addAll(dots.origin(), dots.numbers()));
            return false;
        }
        if (message instanceof StreamEntries part) {
            for (VersionedEntry version : part.versions()) {
                deltaReceiver.mergeEntry(now, from, version, List.of(), Disseminator.NOT_FORWARDED);
                if (!stated.isEmpty()) {
                    received.add(version.dot());
                }
                entries++;
            }
            return false;
        }
        if (message instanceof StreamEnd end && end.entries() == entries) {
            wire.close(stream);
            stated.removeAll(received.list());
            removals = new DeadDotMerge(map, stated.drain(), RemovalCause.UNKNOWN);
            return applyRemovals(now, removals);
        }
        failed(message instanceof StreamRefused refused ? refused.reason() : "unexpected message");
        return true;
    }

    /** Applies one slice of the removals, if nothing was shed since the stream began. Returns whether the bootstrap is over. */
    private boolean applyRemovals(Now now, DeadDotMerge deaths) {
        if (map.counts().shed() != shedBefore) {
            failed("not all of its entries fit into memory");
            return true;
        }
        long before = deaths.diedCount();
        budget.spend(now, deaths.next(now, budget.left(now)));
        counters.dotsRepaired += deaths.diedCount() - before;
        if (!deaths.isDone()) {
            return false;
        }
        counters.bootstraps++;
        wire.report(ReplicationEvent.Kind.BOOTSTRAPPED, entries + " entries from " + donor);
        forget();
        return true;
    }

    public void onClosed() {
        wire.report(ReplicationEvent.Kind.BOOTSTRAP_FAILED, "from " + donor + ": connection closed");
        forget();
    }

    /** @return whether the bootstrap is over, complete or not */
    public boolean onWakeup(Now now) {
        if (!Deadlines.isDue(now.nanos(), nextWakeupNanos())) {
            return false;
        }
        if (removals != null) {
            return applyRemovals(now, removals);
        }
        failed("no data for " + SILENCE_NANOS / 1_000_000 + " ms");
        return true;
    }

    public long nextWakeupNanos() {
        if (donor == null) {
            return Deadlines.NEVER;
        }
        return removals == null ? untilNanos : budget.nextNanos();
    }

    private void failed(String why) {
        wire.report(ReplicationEvent.Kind.BOOTSTRAP_FAILED, "from " + donor + ": " + why);
        stop();
    }

    public void stop() {
        if (donor != null && removals == null) {
            wire.close(stream);
        }
        forget();
    }

    private void forget() {
        donor = null;
        removals = null;
        stated = new DotSet();
        received = new DotSet();
    }
}
