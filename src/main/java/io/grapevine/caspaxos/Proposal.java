package io.grapevine.caspaxos;

import io.grapevine.atomic.Outcome;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.caspaxos.AtomicMessage.Accept;
import io.grapevine.caspaxos.AtomicMessage.Answer;
import io.grapevine.caspaxos.AtomicMessage.NewestVoters;
import io.grapevine.caspaxos.AtomicMessage.Prepare;
import io.grapevine.caspaxos.AtomicMessage.Promise;
import io.grapevine.caspaxos.AtomicMessage.ReadSealed;
import io.grapevine.caspaxos.AtomicMessage.Refused;
import io.grapevine.caspaxos.AtomicMessage.Request;
import io.grapevine.caspaxos.Register.Change;
import io.grapevine.caspaxos.Register.Lineage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One operation on one register, until the voters have decided (the proposer of CASPaxos).
 *
 * <p>It asks the voters for promises and for what they accepted, applies the operation to the latest decision, and asks them to
 * accept the result. A register that was never decided on in this set of voters is carried over from the set before, which is
 * sealed by that.
 *
 * <p>After a refusal or without answers it starts again. That is safe although an earlier attempt may have been accepted by some
 * voter: a register remembers who changed it last, so the operation is applied only to a decision that was not built on one of its
 * attempts.
 *
 * <p>At the deadline such an attempt may still be accepted later. The proposal then takes some more time to settle that: it finds the
 * attempt in the latest decision, or has the voters accept one without it.
 */
final class Proposal implements OpenRequests.Owner {

    /** What the proposal is for. */
    interface Work {
        /** @param base the latest decision, or null if there is none. May be called several times. */
        Step on(Now now, @Nullable Decision base);
    }

    /** Hears when the proposal has ended. */
    interface Listener {
        void onEnd(Now now, Proposal ended);
    }

    private enum Phase {
        /** Asks what was accepted, without a promise. Enough where nothing changes and the voters agree. */
        LOOK,
        PREPARE,
        READ_SEALED,
        ACCEPT,
        /** Waits after a conflict with another proposer. */
        PAUSE,
        /** Waits for a majority of the voters. */
        ABSENT
    }

    /** How long it takes at least until a change is settled after the deadline, and how many round trips to a majority. */
    private static final long SETTLE_NANOS = 1_000_000_000L;
    private static final int SETTLE_ROUND_TRIPS = 4;
    /** The longest pause after a conflict, in round trips to a majority. It is reached after so many conflicts in a row. */
    private static final int PAUSE_ROUND_TRIPS = 8;
    private static final int MOST_CONFLICTS = 5;

    private final AtomicContext context;
    private final int register;
    private final boolean looksFirst;
    private final boolean isPatient;
    private final Work work;
    private final long settleNanos;
    private final Listener listener;
    private final List<Attempt> attempts = new ArrayList<>();

    private long deadlineNanos;
    private boolean settles;
    private Phase phase = Phase.PAUSE;
    private @Nullable VoterSet set;
    private Ballot ballot = Ballot.NONE;
    /** Null while the proposal waits for something else than answers. */
    private @Nullable Question question;
    private long request;
    private int conflicts;
    private @Nullable Decision decision;
    private Outcome outcome = Outcome.UNAVAILABLE;

    private Proposal(AtomicContext context, int register, boolean looksFirst, boolean isPatient, Work work, long deadlineNanos, long settleNanos,
            Listener listener) {
        this.context = context;
        this.register = register;
        this.looksFirst = looksFirst;
        this.isPatient = isPatient;
        this.work = work;
        this.deadlineNanos = deadlineNanos;
        this.settleNanos = settleNanos;
        this.listener = listener;
    }

    /**
     * For a client, who waits until the deadline if no majority of the voters is there.
     *
     * @param looksFirst whether the work probably changes nothing
     * @param settleNanos how long it may take at most after the deadline to find out what became of a change
     */
    static Proposal ofClient(AtomicContext context, int register, boolean looksFirst, Work work, long deadlineNanos, long settleNanos, Listener listener) {
        return new Proposal(context, register, looksFirst, true, work, deadlineNanos, settleNanos, listener);
    }

    /** For what the nodes need themselves. It fails at once if no majority of the voters is there. */
    static Proposal ofNode(AtomicContext context, int register, boolean looksFirst, Work work, long deadlineNanos, Listener listener) {
        return new Proposal(context, register, looksFirst, false, work, deadlineNanos, 0, listener);
    }

    /** How the work ended. */
    Outcome outcome() {
        return outcome;
    }

    /** The decision that the voters agree on, with the work's change if there was one. Null if the proposal failed. */
    @Nullable Decision decision() {
        return decision;
    }

    /** The voters that decided. */
    @Nullable VoterSet set() {
        return set;
    }

    void start(Now now) {
        begin(now, looksFirst ? Phase.LOOK : Phase.PREPARE);
    }

    private void begin(Now now, Phase first) {
        VoterSet newest = context.known.newest();
        boolean outdated = register == AtomicMessage.NEXT_SET && set != null && !set.equals(newest);
        if (newest == null || outdated || attempts.isEmpty() && !context.canDecide()) {
            if (isPatient && !Deadlines.isDue(now.nanos(), deadlineNanos)) {
                rest(now, Phase.ABSENT, context.settings.resendNanos());
            } else {
                end(now, null, failure());
            }
            return;
        }
        set = newest;
        phase = first;
        ballot = first == Phase.LOOK ? Ballot.NONE : context.nextBallot();
        ask(now, newest.voters(), new Prepare(context.requests.next(), newest, register, ballot));
    }

    /** Sends a request to some voters. Answers to the request before it are ignored from here on. */
    private void ask(Now now, List<Voter> voters, Request next) {
        context.requests.close(request);
        request = next.request();
        Question asking = new Question(context, now, voters, next);
        question = asking;
        await(asking.send(now));
    }

    private void await(long dueNanos) {
        context.requests.open(request, this, Deadlines.earlier(deadlineNanos, dueNanos));
    }

    /** Gives up before the deadline. */
    void abort(Now now) {
        end(now, null, failure());
    }

    @Override
    public void onDue(Now now) {
        if (Deadlines.isDue(now.nanos(), deadlineNanos)) {
            onDeadline(now);
        } else if (phase == Phase.ABSENT) {
            start(now);
        } else if (question != null && !isInVain(now, question)) {
            await(question.send(now));
        } else {
            begin(now, phase == Phase.LOOK ? Phase.LOOK : Phase.PREPARE);
        }
    }

    /**
     * Whether the voters that have not answered would change nothing any more. Those of the previous set are not needed once all registers were carried
     * over.
     */
    private boolean isInVain(Now now, Question asking) {
        if (set == null || !context.known.isNewest(set) || phase == Phase.READ_SEALED && context.known.isComplete()) {
            return true;
        }
        boolean isLate = asking.isLate(now);
        return asking.refusals() > 0 ? isLate || !asking.canReach(set.majority()) : isLate && !context.canDecide();
    }

    private void onDeadline(Now now) {
        if (attempts.isEmpty() || settles || settleNanos <= 0) {
            end(now, null, failure());
            return;
        }
        settles = true;
        long neededNanos = Math.max(SETTLE_NANOS, SETTLE_ROUND_TRIPS * roundTripNanos());
        deadlineNanos = Deadlines.after(now.nanos(), Math.min(settleNanos, neededNanos));
        begin(now, Phase.PREPARE);
    }

    /** What a client is told if the voters do not answer: a change that some of them were asked to accept may still be decided. */
    private Outcome failure() {
        return attempts.isEmpty() ? Outcome.UNAVAILABLE : Outcome.UNKNOWN;
    }

    @Override
    public void onAnswer(Now now, Voter from, Answer answer) {
        Question asking = question;
        if (set == null || asking == null || !asking.awaits(now, from)) {
            return;
        }
        if (answer instanceof NewestVoters) {
            if (!context.known.isNewest(set) || phase == Phase.READ_SEALED && context.known.isComplete()) {
                begin(now, phase == Phase.LOOK ? Phase.LOOK : Phase.PREPARE);
            }
            return;
        }
        asking.add(from, answer);
        int refusals = asking.refusals();
        if (answer instanceof Refused refused) {
            context.onBallot(refused.promised());
            if (!asking.canReach(set.majority())) {
                pause(now);
            }
        } else if (asking.answers().size() - refusals == set.majority()) {
            onMajority(now, set, asking.answers());
        }
    }

    /** Lets the other proposer finish, which takes it a round trip or two. */
    private void pause(Now now) {
        long longest = Math.max(context.settings.resendNanos(), PAUSE_ROUND_TRIPS * roundTripNanos());
        long most = Math.max(1, longest >> MOST_CONFLICTS - conflicts);
        conflicts = Math.min(MOST_CONFLICTS, conflicts + 1);
        rest(now, Phase.PAUSE, 1 + context.random.nextLong(most));
    }

    /** How long a majority of the voters takes to answer. */
    private long roundTripNanos() {
        return set == null ? 0 : context.roundTrips.nanos(set.voters(), set.majority());
    }

    /** Ignores answers for a while. */
    private void rest(Now now, Phase reason, long nanos) {
        context.requests.close(request);
        request = context.requests.next();
        question = null;
        phase = reason;
        await(Deadlines.after(now.nanos(), nanos));
    }

    private void onMajority(Now now, VoterSet voters, Collection<Answer> answers) {
        if (phase == Phase.ACCEPT) {
            end(now, decision, outcome);
            return;
        }
        Promise latest = new Promise(0, Ballot.NONE, null);
        for (Answer answer : answers) {
            if (answer instanceof Promise promise) {
                context.onBallot(promise.accepted());
                latest = promise.accepted().compareTo(latest.accepted()) > 0 ? promise : latest;
            }
        }
        Ballot accepted = latest.accepted();
        boolean agreed = answers.stream()
                .filter(answer -> answer instanceof Promise promise && promise.accepted().equals(accepted)).count() >= voters.majority();
        if (phase == Phase.READ_SEALED) {
            onSealed(now, voters, latest.decision());
        } else if (latest.decision() == null && register != AtomicMessage.NEXT_SET && voters.number() > 0) {
            if (phase == Phase.LOOK) {
                begin(now, Phase.PREPARE);
            } else {
                phase = Phase.READ_SEALED;
                ask(now, voters.previousVoters(), new ReadSealed(context.requests.next(), voters, register));
            }
        } else {
            propose(now, voters, latest.decision(), agreed);
        }
    }

    /** A majority of the previous set has told what it accepted, and accepts nothing any more. */
    private void onSealed(Now now, VoterSet voters, @Nullable Decision carried) {
        if (carried == null && voters.number() > 1) {
            throw new IllegalStateException("register " + register + " was not carried over to the voters before " + voters);
        }
        propose(now, voters, carried == null ? Register.EMPTY : carried, false);
    }

    /** @param agreed whether a majority has accepted {@code base}, so that it is decided */
    private void propose(Now now, VoterSet voters, @Nullable Decision base, boolean agreed) {
        Outcome earlier = null;
        boolean forgotten = false;
        for (Attempt attempt : attempts) {
            Lineage lineage = attempt.lineage(voters, base);
            earlier = lineage == Lineage.INCLUDED ? attempt.outcome() : earlier;
            forgotten |= lineage == Lineage.FORGOTTEN;
        }
        if (earlier == null && forgotten) {
            end(now, null, Outcome.UNKNOWN);
            return;
        }
        Step step = earlier != null && base != null ? new Step(base, false, earlier) : settles ? withoutAttempts(base) : work.on(now, base);
        if (agreed && !step.changed()) {
            end(now, step.after(), step.outcome());
        } else if (phase == Phase.LOOK) {
            begin(now, Phase.PREPARE);
        } else {
            Decision wanted = step.changed() ? attempt(voters, step) : step.after();
            decision = wanted;
            outcome = step.outcome();
            phase = Phase.ACCEPT;
            ask(now, voters.voters(), new Accept(context.requests.next(), voters, register, ballot, wanted));
        }
    }

    /** A change only of who made the last one. Once it is accepted, no later decision can build on an earlier attempt. */
    private static Step withoutAttempts(@Nullable Decision base) {
        return new Step(base == null ? Register.EMPTY : base, true, Outcome.UNAVAILABLE);
    }

    private Decision attempt(VoterSet voters, Step step) {
        if (!(step.after() instanceof Register after)) {
            return step.after();
        }
        attempts.add(new Attempt(voters.era(), new Change(after.changes() + 1, ballot), step.outcome()));
        return after.withChange(ballot);
    }

    private void end(Now now, @Nullable Decision decided, Outcome ended) {
        context.requests.close(request);
        decision = decided;
        outcome = ended;
        listener.onEnd(now, this);
    }
}
