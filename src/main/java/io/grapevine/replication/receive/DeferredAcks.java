package io.grapevine.replication.receive;

import io.grapevine.base.Now;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.Difference;
import io.grapevine.replication.send.ActivePeers;
import io.grapevine.replication.send.PeerState;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The deltas that had a patch or an edit without its base version. A reply to a client waits until all nodes show the
 * write, so such a delta is acknowledged only when its entries have arrived. If it is forgotten before that, the peer
 * sends its changes again.
 */
public final class DeferredAcks {

    private static final int MAX_COUNT = 64;
    /** No reply waits much longer. */
    private static final long KEPT_NANOS = 1_000_000_000L;

    private record Deferred(PeerState from, int session, long sequence, List<Difference> missing, long sinceNanos) {}

    /** The oldest first. */
    private final ArrayDeque<Deferred> deferred = new ArrayDeque<>();

    public void add(Now now, PeerState from, Delta delta, List<Difference> missing) {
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
            if (waitedNanos >= KEPT_NANOS) {
                return true;
            }
            for (Difference item : delta.missing) {
                if (map.dots().state(item.dot()) == OrMap.State.UNKNOWN) {
                    return false;
                }
            }
            for (Difference item : delta.missing) {
                // An entry that came another way may lack the removals and the TTL that the item carries.
                long leftNanos = VersionedEntry.leftAfter(item.leftNanos(), waitedNanos);
                receiver.onItem(now, delta.from.address(), item.withLeftNanos(leftNanos));
            }
            peers.onLateDelta(now, delta.from, new Delta(delta.session, delta.sequence, List.of()));
            return true;
        });
    }
}
