package io.grapevine.caspaxos;

import io.grapevine.atomic.Outcome;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.caspaxos.AtomicMessage.VotersQuery;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the set of voters up to date, as each node sees it.
 *
 * <p>A node that has restarted asks the voters to take it in for
 * its former run, and carries all registers over to the new set. Only then may the set change again.
 */
final class VoterChanges {

    /** How many checks the other voters wait for the new one to carry over the registers. */
    private static final int PATIENCE = 4;
    /** For how many checks a change may take. */
    private static final int MOST_CHECKS = 30;
    /** How many round trips to the farthest voter are between two checks at least. */
    private static final int ROUND_TRIPS = 4;

    private final AtomicContext context;
    private final boolean mayVote;
    private long nextCheckNanos;
    private int waited;
    private boolean wasVoter;
    private @Nullable CarryOver carryOver;
    private @Nullable Proposal replacement;

    VoterChanges(AtomicContext context, Now now) {
        this.context = context;
        mayVote = context.settings.voters().contains(context.self.name());
        nextCheckNanos = now.nanos();
    }

    long nextCheckNanos() {
        return nextCheckNanos;
    }

    /** Whether this node has done its part: it votes and all registers are there, or it never votes. */
    boolean isReady() {
        VoterSet set = context.known.newest();
        return !mayVote || set != null && set.has(context.self) && context.known.isComplete();
    }

    void onWakeup(Now now) {
        if (!Deadlines.isDue(now.nanos(), nextCheckNanos)) {
            return;
        }
        // Not all at the same time, or they would compete for ever.
        long interval = intervalNanos();
        nextCheckNanos = Deadlines.after(now.nanos(), interval / 2 + context.random.nextLong(interval));
        askForNews();
        if (mayVote && (carryOver == null || carryOver.isOver()) && replacement == null) {
            change(now);
        }
    }

    private long intervalNanos() {
        List<Voter> live = context.live();
        return Math.max(context.settings.checkNanos(), ROUND_TRIPS * context.roundTrips.nanos(live, live.size()));
    }

    /** Asks the nodes that should vote, but do not in the set that this node knows: there may be a newer one. */
    private void askForNews() {
        VoterSet set = context.known.newest();
        for (Voter peer : context.live()) {
            if (!peer.equals(context.self) && (set == null || !set.has(peer) || !context.known.isComplete())) {
                context.send(peer, new VotersQuery(context.requests.next()));
            }
        }
    }

    private void change(Now now) {
        VoterSet set = context.known.newest();
        if (set == null || context.liveCount(set) == 0) {
            return;
        }
        long deadlineNanos = Deadlines.after(now.nanos(), MOST_CHECKS * intervalNanos());
        if (!context.known.isComplete()) {
            waited++;
            boolean isNewcomer = context.self.equals(newcomer(set));
            if (waited > PATIENCE || !set.has(context.self) || isNewcomer) {
                carryOver = new CarryOver(context, set, !isNewcomer || waited > 1, deadlineNanos);
                carryOver.start(now);
            }
            return;
        }
        waited = 0;
        wasVoter |= set.has(context.self);
        // A voter that was replaced does not compete with the run that took its place.
        if (!wasVoter && set.hasName(context.self.name())) {
            replacement = Proposal.ofNode(context, AtomicMessage.NEXT_SET, false, (when, base) -> base == null
                    ? new Step(set.with(context.self), true, Outcome.DONE) : new Step(base, false, Outcome.DONE), deadlineNanos, this::onReplaced);
            replacement.start(now);
        }
    }

    private static @Nullable Voter newcomer(VoterSet set) {
        Voter replaced = set.replaced();
        return replaced == null ? null
                : set.voters().stream().filter(voter -> voter.name().equals(replaced.name())).findFirst().orElse(null);
    }

    private void onReplaced(Now now, Proposal ended) {
        replacement = null;
        if (ended.decision() instanceof VoterSet next) {
            context.known.learn(next, false);
            context.announceVoters();
            nextCheckNanos = now.nanos();
        }
    }
}
