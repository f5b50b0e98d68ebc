package io.grapevine.replication.receive;

import io.grapevine.base.Now;
import io.grapevine.base.WriteTimeline;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.Difference;
import io.grapevine.protocol.ReplicationMessage.Item;
import io.grapevine.protocol.ReplicationMessage.Touch;
import io.grapevine.replication.send.ActivePeers;
import io.grapevine.replication.send.Disseminator;
import io.grapevine.replication.send.PeerState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The deltas that had a patch or an edit without its base version, or a client's touch without its entry. A reply to a
 * client waits until all nodes show the write, so such a delta is acknowledged only when its entries have arrived. If it
 * is forgotten before that, the peer sends its changes again.
 */
public final class DeferredAcks {

    private static final int MAX_COUNT = 64;

    /** A further condition for the acknowledgement of a delta that has been applied. */
    public interface Check {
        /** Continues the check. */
        boolean isDone(Now now);

        void cancel();
    }

    /** Begins the check of a delta, or returns null if it needs none. */
    public interface Checks {
        @Nullable
        Check begin(Now now, PeerState from, Delta delta);
    }

    private static final class Deferred {
        final PeerState from;
        final Delta delta;
        final List<Item> missing;
        final long sinceNanos;

        @Nullable
        Check check;

        Deferred(PeerState from, Delta delta, List<Item> missing, long sinceNanos) {
            this.from = from;
            this.delta = delta;
            this.missing = missing;
            this.sinceNanos = sinceNanos;
        }

        void cancel() {
            if (check != null) {
                check.cancel();
            }
        }
    }

    /** The oldest first. */
    private final ArrayDeque<Deferred> deferred = new ArrayDeque<>();

    /** The items of a delta that have to wait for an entry. */
    public static List<Item> unapplied(OrMap map, Delta delta) {
        List<Item> missing = new ArrayList<>(0);
        for (Item item : delta.items()) {
            if (lacksEntry(map, item)) {
                missing.add(item);
            }
        }
        return missing;
    }

    /** An entry that has lapsed here returns only for a later touch that leaves it some time. */
    private static boolean lacksEntry(OrMap map, Item item) {
        if (item instanceof Touch touch) {
            return Disseminator.isFirstHop(touch.hops())
                    && map.dots().state(touch.dot()) == OrMap.State.UNKNOWN
                    && (!map.lapsed().contains(touch.dot())
                            || touch.leftNanos() > 0
                                    && touch.touch() > map.lapsed().touchOf(touch.dot()));
        }
        return item instanceof Difference difference && map.dots().state(difference.dot()) == OrMap.State.UNKNOWN;
    }

    /** Defers a delta whose items are not all applied. */
    public void add(Now now, PeerState from, Delta delta, List<Item> missing) {
        add(new Deferred(from, delta, missing, now.nanos()));
    }

    /** Defers a delta whose items are applied. */
    public void add(Now now, PeerState from, Delta delta, Check check) {
        Deferred checked = new Deferred(from, delta, List.of(), now.nanos());
        checked.check = check;
        add(checked);
    }

    private void add(Deferred delta) {
        if (deferred.size() == MAX_COUNT) {
            deferred.remove().cancel();
        }
        deferred.add(delta);
    }

    /** Acknowledges the deltas whose entries are here, or are known to be dead, and whose checks are done. */
    public void advance(Now now, OrMap map, DeltaReceiver receiver, ActivePeers peers, Checks checks) {
        if (deferred.isEmpty()) {
            return;
        }
        deferred.removeIf(delta -> {
            long waitedNanos = now.nanos() - delta.sinceNanos;
            if (waitedNanos >= WriteTimeline.MAX_HELD_NANOS) {
                delta.cancel();
                return true;
            }
            if (delta.check == null) {
                if (delta.missing.stream().anyMatch(item -> lacksEntry(map, item))) {
                    return false;
                }
                applyAgain(now, receiver, delta, waitedNanos);
                delta.check = checks.begin(now, delta.from, delta.delta);
            }
            if (delta.check != null && !delta.check.isDone(now)) {
                return false;
            }
            peers.onLateDelta(now, delta.from, new Delta(delta.delta.session(), delta.delta.sequence(), List.of()));
            return true;
        });
    }

    /** An entry that came another way may lack an item's removals and TTL. The receiver keeps an early touch itself. */
    private static void applyAgain(Now now, DeltaReceiver receiver, Deferred delta, long waitedNanos) {
        for (Item item : delta.missing) {
            if (item instanceof Difference difference) {
                long leftNanos = VersionedEntry.leftAfter(difference.leftNanos(), waitedNanos);
                receiver.onItem(now, delta.from.address(), difference.withLeftNanos(leftNanos));
            }
        }
    }
}
