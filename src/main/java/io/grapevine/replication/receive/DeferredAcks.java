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

/**
 * The deltas that had a patch or an edit without its base version, or a client's touch without its entry. A reply to a
 * client waits until all nodes show the write, so such a delta is acknowledged only when its entries have arrived. If it
 * is forgotten before that, the peer sends its changes again.
 */
public final class DeferredAcks {

    private static final int MAX_COUNT = 64;

    private record Deferred(PeerState from, int session, long sequence, List<Item> missing, long sinceNanos) {}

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

    public void add(Now now, PeerState from, Delta delta, List<Item> missing) {
        if (deferred.size() == MAX_COUNT) {
            deferred.remove();
        }
        deferred.add(new Deferred(from, delta.session(), delta.sequence(), missing, now.nanos()));
    }

    /** Acknowledges the deltas whose entries are here, or are known to be dead. */
    public void advance(Now now, OrMap map, DeltaReceiver receiver, ActivePeers peers) {
        if (deferred.isEmpty()) {
            return;
        }
        deferred.removeIf(delta -> {
            long waitedNanos = now.nanos() - delta.sinceNanos;
            if (waitedNanos >= WriteTimeline.MAX_HELD_NANOS) {
                return true;
            }
            for (Item item : delta.missing) {
                if (lacksEntry(map, item)) {
                    return false;
                }
            }
            for (Item item : delta.missing) {
                // An entry that came another way may lack the removals and the TTL that the item carries. The receiver
                // keeps an early touch itself.
                if (item instanceof Difference difference) {
                    long leftNanos = VersionedEntry.leftAfter(difference.leftNanos(), waitedNanos);
                    receiver.onItem(now, delta.from.address(), difference.withLeftNanos(leftNanos));
                }
            }
            peers.onLateDelta(now, delta.from, new Delta(delta.session, delta.sequence, List.of()));
            return true;
        });
    }
}
