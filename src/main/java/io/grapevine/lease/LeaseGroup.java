package io.grapevine.lease;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.base.WriteTimeline;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.LeaseMessage;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.replication.common.ReplicationSettings;
import io.grapevine.roster.Roster;
import io.grapevine.roster.RosterView;
import io.grapevine.roster.Seats;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The members and seats of this node's region, among which the lease holds. */
final class LeaseGroup {

    /** The longest lease, on the slowest links. */
    static final long MAX_LEASE_NANOS = WriteTimeline.LEASE_NANOS + WriteTimeline.MAX_STRETCH_NANOS;
    /** The usual times have room for shorter round trips. */
    private static final long MIN_STRETCH_NANOS = 200_000_000L;

    /** With a shorter round trip, even a new connection delivers a burst of writes in time. */
    private static final long DISTANT_NANOS = 150_000_000L;

    private record Replaced(Seats seats, long untilNanos) {}

    private final Membership membership;
    private final RosterView roster;
    /** The earlier seats under which leases may still run, the oldest first. */
    private final ArrayDeque<Replaced> replaced = new ArrayDeque<>();

    private @Nullable Roster counted;
    private Seats seats = Seats.NONE;
    private List<String> seatNames = List.of();
    private Seats allSeats = Seats.NONE;
    private List<MemberRecord> peers = List.of();
    private boolean isSupported;
    private boolean isAlone;

    LeaseGroup(Membership membership, RosterView roster) {
        this.membership = membership;
        this.roster = roster;
    }

    void onMembersChanged() {
        counted = null;
    }

    boolean isOutdated() {
        return !roster.current().equals(counted);
    }

    /** Returns whether the votes have changed. */
    boolean recount(Now now) {
        Seats before = seats;
        counted = roster.current();
        seats = roster.regionSeats();
        seatNames = seats.names();
        allSeats = roster.seats();
        MemberRecord self = membership.self();
        List<MemberRecord> all = membership.peers();
        boolean haveRegions = all.stream().allMatch(peer -> peer.traits() == null || peer.region() != null);
        peers = all.stream()
                .filter(peer -> !haveRegions || !peer.isFarFrom(self))
                .toList();
        isSupported = membership.connected()
                && !seats.isComplete(name -> false)
                && Math.max(seats.names().size(), peers.size() + 1) <= ReplicationSettings.MAX_SYNCHRONOUS_MEMBERS;
        isAlone = all.isEmpty() && allSeats.isMajority(self.name()::equals);

        boolean hasChanged = !seats.hasVotesOf(before);
        replaced.removeIf(old -> now.nanos() - old.untilNanos >= 0);
        if (hasChanged && !before.names().isEmpty()) {
            replaced.add(new Replaced(before, now.nanos() + MAX_LEASE_NANOS));
        }
        return hasChanged;
    }

    /** False in a region without seats or without synchronous writes. */
    boolean isSupported() {
        return isSupported;
    }

    /** Whether this node has no peer, and is a majority by itself. */
    boolean isAlone() {
        return isAlone;
    }

    /** The peers in the region, as of the last {@link #recount}. */
    List<MemberRecord> peers() {
        return peers;
    }

    Seats seats() {
        return seats;
    }

    /** Whether a run, which may be this node's, is living and has a seat in the region. */
    boolean hasSeat(Origin run) {
        MemberRecord member = run.equals(membership.self().origin()) ? membership.self() : membership.peer(run);
        return member != null && seatNames.contains(member.name());
    }

    /** The seats of all regions. */
    Seats allSeats() {
        return allSeats;
    }

    /** Whether a condition holds for all earlier seats under which leases may still run. */
    boolean holdsForReplacedSeats(Now now, Predicate<Seats> condition) {
        return replaced.stream().allMatch(old -> now.nanos() - old.untilNanos >= 0 || condition.test(old.seats));
    }

    /** Whether no seat is missing, and these runs include all ready peers. */
    boolean isComplete(LongPredicate runs) {
        return seats.isComplete(membership::isLiving)
                && peers.stream().allMatch(peer -> !peer.ready() || runs.test(LeaseMessage.runOf(peer.origin())));
    }

    /** Whether writes wait for a distant peer, while this node and the near ones are a majority. */
    boolean hasDistantMinority(Predicate<Origin> isWaitedFor, ToLongFunction<String> roundTripNanos) {
        Set<String> near = new TreeSet<>(List.of(membership.self().name()));
        boolean hasDistant = false;
        for (MemberRecord peer : peers) {
            if (!isWaitedFor.test(peer.origin())) {
                continue;
            }
            long nanos = roundTripNanos.applyAsLong(peer.name());
            hasDistant |= nanos > DISTANT_NANOS;
            if (nanos < DISTANT_NANOS / 2) {
                near.add(peer.name());
            }
        }
        return hasDistant && seats.isMajority(near::contains);
    }

    /** By how much all times are longer, because a peer is far away. */
    long measureStretchNanos(ToLongFunction<String> lastReplyNanos) {
        long slowest = 0;
        for (MemberRecord peer : peers) {
            // A lost ping or a pause makes one of the two measurements too long.
            long nanos = Math.min(membership.roundTripNanos(peer.origin()), lastReplyNanos.applyAsLong(peer.name()));
            slowest = Math.max(slowest, nanos);
        }
        return slowest < MIN_STRETCH_NANOS ? 0 : Math.min(slowest, WriteTimeline.MAX_STRETCH_NANOS);
    }
}
