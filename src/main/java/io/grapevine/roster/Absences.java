package io.grapevine.roster;

import io.grapevine.base.Now;
import io.grapevine.crdt.HybridClock;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.roster.Row.Presence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records in the roster which members are gone, which writes they may have, and for how long they have been gone.
 *
 * <p>Each node raises a member's horizon to its own clock when it loses that member, because it has sent it nothing
 * later. Only the member itself says that it is back.
 */
final class Absences {

    /** Beyond so many rows, all further lost members share the row {@link #UNLISTED}. */
    static final int MAX_ROWS = 1_024;

    static final String UNLISTED = "unlisted-members";

    private static final long SECOND = 1_000_000_000L;

    /** A roster can name a new member before membership does. Until this has passed, the member may have any write. */
    private static final long UNKNOWN_NANOS = 5 * SECOND;

    /** The age of an absence is recorded in so many steps. A restart loses at most one of them. */
    private static final int AGE_STEPS = 24;

    /** Large clusters round horizons up to about 4 s, so that most nodes make the same change. */
    private static final long COARSE_HORIZON_BITS = (1L << 28) - 1;

    /** When this node first saw an absence with this status. */
    private record Since(Row.Status status, long nanos) {}

    private final Membership membership;
    private final HybridClock clock;
    private final long forgetAfterNanos;
    private Map<String, Since> since = new TreeMap<>();

    Absences(Membership membership, HybridClock clock, long forgetAfterNanos) {
        this.membership = membership;
        this.clock = clock;
        this.forgetAfterNanos = forgetAfterNanos;
    }

    /** This node has lost a peer, and no other run has its name. */
    Roster onLost(Now now, Roster roster, MemberRecord member) {
        boolean isEmpty = member.hasStopped() && member.can(MemberTraits.KEEPS_NOTHING);
        Row row = roster.row(member.name());
        if (row == null ? isEmpty : !row.mayHoldData()) {
            return roster;
        } else if (row == null && roster.rows().size() >= MAX_ROWS) {
            return roster.with(gone(now, roster.rowOrNew(UNLISTED), Presence.LOST));
        }
        row = row == null ? roster.presentRow(member) : row;
        if (isEmpty) {
            return roster.with(row.with(Presence.EMPTY, 0, 0));
        }
        boolean isDisconnected = member.can(MemberTraits.DISCONNECTED) || row.presence() == Presence.DISCONNECTED;
        return roster.with(gone(now, row, isDisconnected ? Presence.DISCONNECTED : Presence.LOST));
    }

    /** Records the losses that nobody has witnessed, as after a crash of all nodes. Only for a node that is ready. */
    Roster observe(Now now, Roster roster) {
        boolean hasMajority = roster.isMajority(membership::isLiving);
        Map<String, Since> next = new TreeMap<>();
        List<Row> lost = new ArrayList<>();
        for (Row row : roster.rows()) {
            boolean isUnknown = row.presence() == Presence.PRESENT;
            if ((isUnknown || hasMajority && ages(row)) && !membership.isLiving(row.name())) {
                Since old = since.get(row.name());
                Since first =
                        old != null && old.status.equals(row.status()) ? old : new Since(row.status(), now.nanos());
                next.put(row.name(), first);
                if (isUnknown && now.nanos() - first.nanos >= UNKNOWN_NANOS) {
                    lost.add(gone(now, row, Presence.LOST));
                }
            }
        }
        since = next;
        return roster.with(lost);
    }

    /** Lists the living members, so that they are missed even if all witnesses of their loss crash. */
    Roster listLiving(Roster roster) {
        long listed = roster.rows().stream()
                .filter(row -> row.presence() == Presence.PRESENT)
                .count();
        return roster.with(membership.living().stream()
                .filter(member -> roster.row(member.name()) == null && member.traits() != null)
                .limit(Math.max(
                        0,
                        Math.min(
                                Roster.MAX_SEATS - listed,
                                MAX_ROWS - roster.rows().size())))
                .map(roster::presentRow)
                .toList());
    }

    /** Adds the elapsed time to the absences, and forgets those that are old enough. A majority has to agree. */
    Roster age(Now now, Roster roster) {
        List<Row> changed = new ArrayList<>();
        since.forEach((name, first) -> {
            Row row = roster.rowOrNew(name);
            if (ages(row) && row.status().equals(first.status)) {
                long elapsedNanos = now.nanos() - first.nanos;
                long goneNanos = row.status().goneSeconds() * SECOND + elapsedNanos;
                int goneSeconds = (int) (goneNanos / SECOND);
                if (goneNanos >= forgetAfterNanos) {
                    // A stopped name keeps one of the last seats, which an application would take otherwise.
                    changed.add(row.with(row.isSeated() ? Presence.EMPTY : Presence.FORGOTTEN, 0, goneSeconds));
                } else if (elapsedNanos >= Math.max(60 * SECOND, forgetAfterNanos / AGE_STEPS)) {
                    changed.add(row.with(row.presence(), row.status().horizon(), goneSeconds));
                }
            }
        });
        return roster.with(changed);
    }

    private static boolean ages(Row row) {
        return !row.counts() && row.presence() == Presence.LOST;
    }

    private Row gone(Now now, Row row, Presence presence) {
        long horizon = clock.at(now) | (membership.peerCount() > RosterGossip.MAX_DIRECT ? COARSE_HORIZON_BITS : 0);
        return row.with(
                presence,
                Math.max(horizon, row.status().horizon()),
                row.status().goneSeconds());
    }
}
