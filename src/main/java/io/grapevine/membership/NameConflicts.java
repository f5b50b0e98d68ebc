package io.grapevine.membership;

import io.grapevine.base.Deadlines;
import io.grapevine.base.LruMap;
import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MembershipMessage.Ping;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Newcomers whose name is held by a live member at another address. The holder is pinged first: if it answers it keeps
 * the name, else the newcomer gets it.
 */
final class NameConflicts {

    /** The most conflicts at a time. Further newcomers have to try again. */
    static final int MAX_CLAIMS = 32;
    /** How often the holder is pinged before it counts as gone. One lost ping must not cost a live member its name. */
    static final int PINGS = 5;
    /** How long the earlier of two runs is spared, so that those who know it as the holder refuse the later one first. */
    static final long SENIORITY_NANOS = 2_000_000_000L;

    private final MembershipSettings settings;
    private final MembershipOutput outbox;
    private final List<Claim> claims = new ArrayList<>();
    /** When this node first wanted to refuse an earlier run, by the origins of that run and of the holder. */
    private final Map<List<Origin>, Long> sparedSinceNanos = new LruMap<>(MAX_CLAIMS);

    /**
     * A newcomer that waits for a name.
     *
     * @param refusable whether the newcomer is refused if the holder is alive; else its record is just ignored
     */
    record Verdict(MemberRecord newcomer, Origin holder, boolean refusable) {}

    private static final class Claim {
        private final Verdict verdict;
        private final MemberRecord holder;
        private final List<Integer> sequences = new ArrayList<>(PINGS);
        private long nextNanos;

        Claim(Verdict verdict, MemberRecord holder, long nowNanos) {
            this.verdict = verdict;
            this.holder = holder;
            this.nextNanos = nowNanos;
        }
    }

    NameConflicts(MembershipContext common) {
        this.settings = common.settings();
        this.outbox = common.outbox();
    }

    void open(long nowNanos, MemberRecord newcomer, MemberRecord holder, boolean refusable) {
        Long sparedNanos = sparedSinceNanos.get(List.of(newcomer.origin(), holder.origin()));
        // The holder has just answered, and each further round of pings could be lost.
        boolean isSpared = sparedNanos != null && nowNanos - sparedNanos < SENIORITY_NANOS;
        if (claims.size() >= MAX_CLAIMS || isPending(newcomer.origin()) || isSpared) {
            return;
        }
        claims.add(new Claim(new Verdict(newcomer, holder.origin(), refusable), holder, nowNanos));
        onWakeup(nowNanos);
    }

    /**
     * Whether a claimant may be refused now. After a partition, each side can have its own holder of a name. If both
     * sides refused the other's at once, neither would stay.
     */
    boolean mayRefuse(long nowNanos, MemberRecord claimant, MemberRecord holder) {
        return MemberRecords.isLaterStart(claimant, holder)
                || nowNanos - sparedSinceNanos.computeIfAbsent(List.of(claimant.origin(), holder.origin()), first -> nowNanos)
                        >= SENIORITY_NANOS;
    }

    /** Whether this newcomer waits for a name. */
    boolean isPending(Origin newcomer) {
        for (Claim claim : claims) {
            if (claim.verdict.newcomer().origin().equals(newcomer)) {
                return true;
            }
        }
        return false;
    }

    /**
     * The conflict that this ack decides, or null. The ack may come from the holder or from another origin at its
     * address.
     */
    @Nullable Verdict onAck(int sequence) {
        for (Iterator<Claim> each = claims.iterator(); each.hasNext(); ) {
            Claim claim = each.next();
            if (claim.sequences.contains(sequence)) {
                each.remove();
                return claim.verdict;
            }
        }
        return null;
    }

    /** A conflict whose holder has answered none of the pings, or null. */
    @Nullable Verdict pollSilent(long nowNanos) {
        for (Iterator<Claim> each = claims.iterator(); each.hasNext(); ) {
            Claim claim = each.next();
            if (claim.sequences.size() == PINGS && Deadlines.isDue(nowNanos, claim.nextNanos)) {
                each.remove();
                return claim.verdict;
            }
        }
        return null;
    }

    void clear() {
        claims.clear();
    }

    long nextNanos() {
        long next = Deadlines.NEVER;
        for (Claim claim : claims) {
            next = Deadlines.earlier(next, claim.nextNanos);
        }
        return next;
    }

    /** Sends the pings that are due: one each half of the probe timeout. */
    void onWakeup(long nowNanos) {
        for (Claim claim : claims) {
            if (claim.sequences.size() < PINGS && Deadlines.isDue(nowNanos, claim.nextNanos)) {
                int sequence = outbox.nextSequence();
                claim.sequences.add(sequence);
                outbox.send(claim.holder.gossip(), new Ping(sequence, claim.holder.origin()));
                claim.nextNanos = Deadlines.after(nowNanos, settings.probeTimeoutNanos() / 2);
            }
        }
    }
}
