package io.grapevine.node;

import io.grapevine.base.Now;
import io.grapevine.membership.Membership;
import io.grapevine.roster.RosterView;
import io.grapevine.types.CounterValue;
import io.grapevine.types.TypedValue;

/**
 * Decides whether a write may replace the old slots of a counter with their sum. That would lose the old additions
 * which only another member has, so this node must have compared itself with every member that may hold some.
 */
final class CompactionCheck {

    /** A comparison in the last day has brought all slots that are old enough to be compacted. */
    private static final long COMPARED_NANOS = 24 * 3_600_000_000_000L;

    private final NodeParts parts;

    CompactionCheck(NodeParts parts) {
        this.parts = parts;
    }

    /** Requests the comparisons that are missing, so that a later write can compact. */
    boolean allows(Now now, TypedValue value, long timestamp) {
        if (!(value instanceof CounterValue counter && counter.hasManyOldWriters(timestamp))) {
            return false;
        }
        Membership membership = parts.membership;
        if (parts.map.counts().shed() > 0
                || membership.connected() && !membership.self().ready()) {
            return false;
        }
        RosterView roster = parts.roster.view();
        if (!roster.isCurrent() || roster.isAnyAbsentSince(timestamp - CounterValue.TOLERATED_ABSENCE)) {
            return false;
        }
        boolean hasCompared = parts.replication.expiry().hasComparedWithAll(now.nanos() - COMPARED_NANOS);
        if (!hasCompared) {
            parts.replication.expiry().request();
        }
        return hasCompared;
    }
}
