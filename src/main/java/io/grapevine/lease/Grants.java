package io.grapevine.lease;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.base.WriteTimeline;
import io.grapevine.protocol.LeaseMessage;
import io.grapevine.protocol.LeaseMessage.Reply;
import io.grapevine.roster.Seats;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Counts the replies to this node's requests: until when majorities have answered, leased and permitted. */
final class Grants {

    /** For how long a reply shows that this region is in contact with its sender. */
    static final long REGION_CONTACT_NANOS = 2_500_000_000L;
    /** The holder gives up this part of each lease, in case its clock is slower than the grantor's. */
    private static final int DRIFT_DIVISOR = 50;

    /** What one run of a seat has last replied. */
    private static final class Grant {
        final Origin grantor;
        long requestNumber = -1;
        long askedNanos;
        long roundTripNanos;
        long previousRoundTripNanos;
        boolean isLoaded;

        int term;
        long termSinceNanos;
        /** Whether this node has all acknowledged writes that the grantor had when the term began. */
        boolean isCaughtUp;

        long leaseUntilNanos;
        long permitNumber = -1;
        long permitUntilNanos;

        Grant(Origin grantor, long nanos) {
            this.grantor = grantor;
            leaseUntilNanos = nanos;
            permitUntilNanos = nanos;
        }
    }

    private final LeaseGroup group;
    private final Map<String, Grant> byName = new LinkedHashMap<>();
    /** The first request since a run was dropped from the list. Earlier permits do not exclude that run. */
    private long firstValidNumber;

    private long shortenedNanos;

    private boolean isShorterListPermitted = true;
    private long answeredNanos;
    private long regionUntilNanos;
    private long leaseUntilNanos;
    private long permitUntilNanos;

    Grants(LeaseGroup group, Now now) {
        this.group = group;
        count(now);
    }

    // ---- inputs

    /** @param hasSameEntries whether this node has all that the grantor had when it replied */
    void onReply(Now now, String name, Origin grantor, Reply reply, long askedNanos, boolean hasSameEntries) {
        Grant grant = byName.get(name);
        if (grant == null || !grant.grantor.equals(grantor)) {
            grant = new Grant(grantor, askedNanos);
            byName.put(name, grant);
        }
        if (reply.number() <= grant.requestNumber) {
            return;
        }
        grant.requestNumber = reply.number();
        grant.askedNanos = askedNanos;
        grant.previousRoundTripNanos = grant.roundTripNanos;
        grant.roundTripNanos = now.nanos() - askedNanos;
        if (reply.leaseMillis() > 0) {
            if (reply.term() != grant.term || reply.isLoaded() != grant.isLoaded) {
                grant.term = reply.term();
                grant.isLoaded = reply.isLoaded();
                grant.termSinceNanos = now.nanos();
                grant.isCaughtUp = false;
                grant.permitNumber = -1;
            }
            grant.isCaughtUp |= hasSameEntries || !grant.isLoaded || now.nanos() - leaseUntilNanos < 0;
            long nanos = LeaseMessage.toNanos(reply.leaseMillis());
            long untilNanos = askedNanos + nanos - nanos / DRIFT_DIVISOR;
            grant.leaseUntilNanos = Deadlines.later(grant.leaseUntilNanos, untilNanos);
            if (reply.isPermitted()) {
                grant.permitNumber = reply.number();
                grant.permitUntilNanos = untilNanos;
            }
        }
        count(now);
    }

    /** @param hasCaughtUp tells whether this node has what a grantor had at a time */
    void checkTerms(Now now, BiPredicate<Origin, Long> hasCaughtUp) {
        for (Grant grant : byName.values()) {
            if (!grant.isCaughtUp
                    && now.nanos() - grant.leaseUntilNanos < 0
                    && hasCaughtUp.test(grant.grantor, grant.termSinceNanos)) {
                grant.isCaughtUp = true;
                count(now);
            }
        }
    }

    /** A run that may hold a lease is no longer listed, from this request on. */
    void onListShortened(Now now, long requestNumber) {
        firstValidNumber = requestNumber;
        shortenedNanos = now.nanos();
        isShorterListPermitted = false;
        permitUntilNanos = now.nanos();
    }

    /** This run does not get this node's writes any more, so it cannot vouch for them. */
    void dropPermit(Now now, Origin grantor, long requestNumber) {
        for (Grant grant : byName.values()) {
            if (grant.grantor.equals(grantor)) {
                grant.permitNumber = -1;
                grant.requestNumber = requestNumber;
            }
        }
        count(now);
    }

    /** Makes each grantor count only after a new comparison. */
    void clear(Now now) {
        byName.clear();
        count(now);
    }

    void onSeatsChanged(Now now) {
        byName.keySet().retainAll(group.allSeats().names());
        count(now);
    }

    // ---- results

    /** When the last request was sent that a majority of the region has answered, or a time long ago. */
    long answeredNanos() {
        return answeredNanos;
    }

    /** Until when this node is in contact with a majority of all regions' seats. */
    long regionUntilNanos() {
        return regionUntilNanos;
    }

    long leaseUntilNanos() {
        return leaseUntilNanos;
    }

    long permitUntilNanos() {
        return permitUntilNanos;
    }

    boolean isShorterListPermitted() {
        return isShorterListPermitted;
    }

    /** Whether a seat has answered a request that was sent after this time. */
    boolean hasAnswered(String name, long sinceNanos) {
        Grant grant = byName.get(name);
        return grant != null && grant.askedNanos - sinceNanos > 0;
    }

    /** How long the last reply of a seat took; {@code Long.MAX_VALUE} if there was none. */
    long roundTripNanos(String name) {
        Grant grant = byName.get(name);
        return grant == null ? Long.MAX_VALUE : grant.roundTripNanos;
    }

    /** The shorter time of a seat's last two replies, so that a single pause does not count; 0 before those. */
    long steadyRoundTripNanos(String name) {
        Grant grant = byName.get(name);
        return grant == null ? 0 : Math.min(grant.roundTripNanos, grant.previousRoundTripNanos);
    }

    // ---- counting

    private void count(Now now) {
        Seats seats = group.seats();
        long longAgo = now.nanos() - REGION_CONTACT_NANOS;
        answeredNanos = latest(longAgo, grant -> grant.askedNanos, side -> seats.isMajority(names(side)));
        regionUntilNanos = REGION_CONTACT_NANOS
                + latest(
                        longAgo,
                        grant -> grant.askedNanos,
                        side -> group.allSeats().isMajority(names(side)));
        leaseUntilNanos = latest(
                now.nanos(), grant -> grant.leaseUntilNanos, side -> isQuorum(seats, side.and(one -> one.isCaughtUp)));
        permitUntilNanos = latest(now.nanos(), grant -> grant.permitUntilNanos, side -> isPermitted(now, side));
        isShorterListPermitted |= permitUntilNanos != now.nanos();
    }

    private boolean isPermitted(Now now, Predicate<Grant> unexpired) {
        Predicate<Grant> side = unexpired.and(grant -> grant.permitNumber >= firstValidNumber);
        return isQuorum(group.seats(), side)
                && (isShorterListPermitted
                        || hadContactWhenShortened()
                                && group.holdsForReplacedSeats(now, seats -> isQuorum(seats, side)));
    }

    /** Otherwise the skipped peer may be the one that the other regions reach, and go on without these writes. */
    private boolean hadContactWhenShortened() {
        return shortenedNanos - (regionUntilNanos - REGION_CONTACT_NANOS) <= WriteTimeline.SKIP_CONTACT_NANOS;
    }

    private boolean isQuorum(Seats seats, Predicate<Grant> side) {
        return seats.isMajority(names(side.and(grant -> grant.isLoaded)))
                || seats.isComplete(names(side)) && seats.isMajority(names(side));
    }

    /** The latest time that the times of enough grants reach, but at least {@code leastNanos}. */
    private long latest(long leastNanos, ToLongFunction<Grant> time, Predicate<Predicate<Grant>> isEnough) {
        long reached = 0;
        long missed = Long.MAX_VALUE;
        for (Grant grant : byName.values()) {
            long next = time.applyAsLong(grant) - leastNanos;
            if (next > reached && next < missed) {
                if (isEnough.test(other -> time.applyAsLong(other) - leastNanos >= next)) {
                    reached = next;
                } else {
                    missed = next;
                }
            }
        }
        return leastNanos + reached;
    }

    private Predicate<String> names(Predicate<Grant> side) {
        return name -> {
            Grant grant = byName.get(name);
            return grant != null && side.test(grant);
        };
    }
}
