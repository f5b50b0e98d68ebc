package io.grapevine.caspaxos;

import io.grapevine.atomic.Outcome;
import io.grapevine.base.Now;

/** Carries all registers over to a new set of voters, some at a time. A register is carried over by any proposal that touches it. */
final class CarryOver {

    /** How many registers are on their way at once. */
    private static final int LEAST_RUNNING = 32;
    /** With so many, it takes some 20 round trips, which matters if the voters are far away. */
    private static final int MOST_RUNNING = 256;
    private static final int MORE_RUNNING = 3;
    /** Above it, a register travels over TCP, where fewer can wait. */
    private static final int SMALL_BYTES = 1_000;

    private final AtomicContext context;
    private final VoterSet set;
    private final boolean looksFirst;
    private final long deadlineNanos;
    private int next;
    private int running;
    private int mostRunning = LEAST_RUNNING;
    private boolean failed;

    /** @param looksFirst whether most registers may have been carried over by another voter */
    CarryOver(AtomicContext context, VoterSet set, boolean looksFirst, long deadlineNanos) {
        this.context = context;
        this.set = set;
        this.looksFirst = looksFirst;
        this.deadlineNanos = deadlineNanos;
    }

    /** Whether all registers were carried over, or one could not be. */
    boolean isOver() {
        return running == 0 && (failed || next == context.settings.registers());
    }

    void start(Now now) {
        while (running < mostRunning && next < context.settings.registers() && !failed) {
            running++;
            Proposal.ofNode(context, next++, looksFirst, (when, base) -> new Step(base == null ? Register.EMPTY : base, false, Outcome.DONE),
                    deadlineNanos, this::onEnd).start(now);
        }
    }

    private void onEnd(Now now, Proposal ended) {
        running--;
        boolean small = ended.decision() instanceof Register register && register.bytes() <= SMALL_BYTES;
        mostRunning = small ? Math.min(MOST_RUNNING, mostRunning + MORE_RUNNING) : LEAST_RUNNING;
        failed |= ended.decision() == null || !set.equals(ended.set());
        if (!isOver()) {
            start(now);
        } else if (!failed) {
            context.known.learn(set, true);
            context.announceVoters();
        }
    }
}
