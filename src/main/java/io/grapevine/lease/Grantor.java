package io.grapevine.lease;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.LeaseMessage;
import io.grapevine.protocol.LeaseMessage.Reply;
import io.grapevine.protocol.LeaseMessage.Request;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Grants leases and permits, to this node as to its peers. No run holds a lease while a permit leaves it out. */
final class Grantor {

    /** A notice or a claim that is not repeated ends after this time. */
    private static final long NOTICE_NANOS = 400_000_000L;

    private static final int NO_TERM = 0;

    /** What one run has been promised. */
    private static final class Holder {
        final long run;
        long requestNumber = -1;
        int term = NO_TERM;
        long leaseUntilNanos;

        /** The only runs that get leases during the permit. */
        Set<Long> permitted = new LinkedHashSet<>();

        long permitUntilNanos;

        /** The only runs whose leases may pass the deadline during the notice. */
        List<Long> current = List.of();

        long noticeUntilNanos;
        long deadlineNanos;

        boolean hasSeat;
        /** Until when writers without a seat get no further permit that leaves this run out. */
        long claimUntilNanos;

        Holder(long run, long nanos) {
            this.run = run;
            leaseUntilNanos = nanos;
            permitUntilNanos = nanos;
            noticeUntilNanos = nanos;
            claimUntilNanos = nanos;
        }

        boolean hasLease(Now now) {
            return now.nanos() - leaseUntilNanos < 0;
        }

        boolean hasClaim(Now now) {
            return now.nanos() - claimUntilNanos < 0;
        }

        boolean excludes(Now now, long other) {
            return now.nanos() - permitUntilNanos < 0 && !permitted.contains(other);
        }

        boolean hasGivenNotice(Now now, Holder other) {
            return now.nanos() - noticeUntilNanos < 0 && !current.contains(other.run) && !yieldsTo(other);
        }

        boolean yieldsTo(Holder other) {
            return other.hasSeat && !hasSeat;
        }

        void revoke(Now now) {
            term = NO_TERM;
            leaseUntilNanos = now.nanos();
            permitUntilNanos = now.nanos();
        }
    }

    private final OrMap map;
    private final LeaseGroup group;
    private final long startedNanos;
    private final Map<Origin, Holder> holders = new LinkedHashMap<>();
    private int lastTerm = NO_TERM;

    Grantor(OrMap map, LeaseGroup group, Now now) {
        this.map = map;
        this.group = group;
        startedNanos = now.nanos();
    }

    /** Returns null for a request that a later one has overtaken. */
    @Nullable
    Reply answer(Now now, Origin sender, Request request, boolean isLoaded) {
        Holder holder = holders.computeIfAbsent(sender, any -> new Holder(LeaseMessage.runOf(sender), now.nanos()));
        if (request.number() <= holder.requestNumber) {
            return null;
        }
        holder.requestNumber = request.number();
        holder.hasSeat = group.hasSeat(sender);
        Set<Long> listed = new LinkedHashSet<>(request.current());
        listed.addAll(request.overdue());
        if (holder.hasLease(now)) {
            // All writes of the sender wait for these runs now, so its permit need not exclude them any longer.
            holder.permitted.addAll(listed);
        }
        holder.noticeUntilNanos = now.nanos();
        if (request.leaseMillis() == 0) {
            holder.revoke(now);
        } else if (isExcludedOnlyByUnseated(now, holder)) {
            holder.claimUntilNanos = now.nanos() + NOTICE_NANOS;
        }

        int millis = LeaseMessage.toMillis(allowedNanos(now, holder, request));
        boolean isPermitted = false;
        if (millis > 0) {
            long untilNanos = now.nanos() + LeaseMessage.toNanos(millis);
            holder.leaseUntilNanos += Math.max(0, untilNanos - holder.leaseUntilNanos);
            holder.term = holder.term == NO_TERM ? ++lastTerm : holder.term;
            takeNotice(now, holder, request);
            isPermitted = request.wantsPermit()
                    && (!isLoaded || listed.contains(ownRun()))
                    && tryPermit(now, holder, listed, request.ended());
        }
        return new Reply(holder.run, request.number(), millis, holder.term, map.digest(), isPermitted, isLoaded);
    }

    /** Forgets the runs that are no longer members, once their leases have expired. */
    void forgetExpired(Now now, Predicate<Origin> isMember) {
        holders.entrySet().removeIf(next -> !next.getValue().hasLease(now) && !isMember.test(next.getKey()));
    }

    /** Whether another run may hold a lease from this node. */
    boolean hasOtherHolders() {
        return holders.size() > (holders.containsKey(map.self()) ? 1 : 0);
    }

    private long allowedNanos(Now now, Holder holder, Request request) {
        long nanos = Math.min(LeaseGroup.MAX_LEASE_NANOS, LeaseMessage.toNanos(request.leaseMillis()));
        for (Holder writer : holders.values()) {
            if (writer.excludes(now, holder.run)) {
                return 0;
            } else if (writer.hasGivenNotice(now, holder)) {
                nanos = Math.min(nanos, Math.max(0, writer.deadlineNanos - now.nanos()));
            }
        }
        return nanos;
    }

    private boolean isExcludedOnlyByUnseated(Now now, Holder holder) {
        boolean isExcluded = false;
        for (Holder other : holders.values()) {
            if (other.excludes(now, holder.run)) {
                if (!other.yieldsTo(holder)) {
                    return false;
                }
                isExcluded = true;
            }
        }
        return isExcluded;
    }

    private void takeNotice(Now now, Holder writer, Request request) {
        if (request.noticeMillis() != Request.NO_NOTICE
                && request.current().contains(ownRun())
                && holders.values().stream().noneMatch(other -> other.hasGivenNotice(now, writer))) {
            writer.current = request.current();
            writer.noticeUntilNanos = now.nanos() + NOTICE_NANOS;
            writer.deadlineNanos = now.nanos() + LeaseMessage.toNanos(request.noticeMillis());
        }
    }

    private boolean tryPermit(Now now, Holder writer, Set<Long> listed, List<Long> ended) {
        boolean mayHaveOlderLeases = now.nanos() - startedNanos < LeaseGroup.MAX_LEASE_NANOS;
        if (mayHaveOlderLeases && !group.isComplete(run -> listed.contains(run) || ended.contains(run))) {
            return false;
        }
        List<Holder> excluded = holders.values().stream()
                .filter(other -> !listed.contains(other.run))
                .toList();
        if (excluded.stream().anyMatch(other -> other.hasLease(now) && !ended.contains(other.run))) {
            return false;
        } else if (excluded.stream().anyMatch(other -> writer.yieldsTo(other) && other.hasClaim(now))) {
            return false;
        }
        excluded.forEach(other -> other.revoke(now));
        writer.permitted = listed;
        writer.permitUntilNanos = writer.leaseUntilNanos;
        return true;
    }

    private long ownRun() {
        return LeaseMessage.runOf(map.self());
    }
}
