package io.grapevine.replication.expiry;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.MapExpiry;
import io.grapevine.crdt.OrMap;
import io.grapevine.replication.send.PeerTable;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells which expired writes an absent member may have renewed. The roster gives the <i>horizon</i>, a timestamp. Later
 * values expire as usual, so an absence takes no more memory the longer it lasts.
 *
 * <p>A lapsed dot has no timestamp. So this class notes how far the members had written at the last change of the
 * members, which is never before the horizon. That holds more dots than necessary, but they take almost no memory.
 */
final class ExpiryHorizon implements MapExpiry.AbsentReplicas {

    private final OrMap map;
    private final PeerTable peers;

    private long timestamp = Long.MAX_VALUE;
    /** The highest number of each present member that an absent one may have. It may have all of other origins. */
    private final Map<Origin, Long> numbers = new TreeMap<>();

    private long version;
    private long versionOfNumbers = -1;

    ExpiryHorizon(OrMap map, PeerTable peers) {
        this.map = map;
        this.peers = peers;
    }

    /** @param horizon -1 if no member is absent */
    void set(long horizon) {
        version += horizon == timestamp ? 0 : 1;
        timestamp = horizon;
    }

    void onMembersChanged() {
        version++;
    }

    /** This node has all that its peers had after the last change, and they send nothing to absent members any more. */
    void onRoundComplete() {
        if (versionOfNumbers != version) {
            versionOfNumbers = version;
            numbers.clear();
            if (isAnyAbsent() && timestamp != Long.MAX_VALUE) {
                numbers.put(map.self(), map.own().issued());
                peers.all()
                        .forEach(peer -> numbers.put(peer.origin, map.lapsed().highestEverSeen(peer.origin)));
            }
        }
    }

    /** Rises whenever the answers of {@link #mayHave} may change. */
    long version() {
        return version;
    }

    /** Whether a round has completed since the last change. */
    boolean isCurrent() {
        return versionOfNumbers == version;
    }

    boolean isAnyAbsent() {
        return timestamp >= 0;
    }

    /** Whether an absent member may have the dot. Valid after a complete round. */
    @Override
    public boolean mayHave(Dot dot) {
        return isAnyAbsent() && dot.number() <= numbers.getOrDefault(dot.origin(), Long.MAX_VALUE);
    }

    @Override
    public boolean mayHaveValue(long firstWrite) {
        return firstWrite <= timestamp;
    }

    long timestamp() {
        return timestamp;
    }
}
