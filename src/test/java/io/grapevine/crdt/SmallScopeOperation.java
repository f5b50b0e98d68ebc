package io.grapevine.crdt;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a client has done on one replica of a {@link SmallScope}, and the delta that this sends to the others.
 *
 * @param dot of the put or the remove itself, or of the touched entry
 * @param version the entry afterwards; null for a remove
 * @param clock of the replica afterwards
 * @param isLate whether this is a touch of an entry whose successor had already expired on the same replica
 */
record SmallScopeOperation(SmallScope.Kind kind, int key, Dot dot, @Nullable Version version, List<Dot> kills,
        long clock, boolean isLate) {

    /** An entry with one of its TTLs. Time stands still between expiries, so all of that TTL is left, or nothing. */
    record Version(int key, Dot dot, long timestamp, long touch, long leftNanos) {

        int bit() {
            return SmallScopeReplica.bit(dot);
        }

        boolean ranksAbove(Version other) {
            return timestamp != other.timestamp ? timestamp > other.timestamp : dot.compareTo(other.dot) > 0;
        }
    }

    SmallScopeOperation withoutClock() {
        return new SmallScopeOperation(kind, key, dot, version, kills, 0, isLate);
    }
}
