package io.grapevine.membership;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Origin;
import java.util.ArrayList;
import java.util.List;

/** One probe of a member: a ping, then pings by other members, then the result (SWIM §3.1). */
final class Probe {

    final Origin target;
    final int sequence;
    /** When the first ping was sent. */
    final long startNanos;
    final List<Origin> helpers = new ArrayList<>(FailureDetector.HELPERS);
    private final List<Origin> nacks = new ArrayList<>(FailureDetector.HELPERS);
    private final long stepNanos;
    private long againNanos;
    private long endNanos;
    /** When the next probe may begin if this one was answered. */
    private long restedNanos;
    private int pings = 1;
    boolean answered;

    /**
     * @param stepNanos after which time the ping is repeated
     * @param lastsNanos after which time the probe has failed
     * @param restsNanos after which time the next probe begins if this one was answered
     */
    Probe(long nowNanos, Origin target, int sequence, long stepNanos, long lastsNanos, long restsNanos) {
        this.target = target;
        this.sequence = sequence;
        this.startNanos = nowNanos;
        this.stepNanos = stepNanos;
        this.againNanos = Deadlines.after(nowNanos, stepNanos);
        this.endNanos = Deadlines.after(nowNanos, lastsNanos);
        this.restedNanos = Deadlines.after(nowNanos, restsNanos);
    }

    void onAnswered(long nowNanos) {
        answered = true;
        endNanos = Deadlines.earlier(endNanos, Deadlines.later(nowNanos, restedNanos));
    }

    /** When this probe needs its next step. */
    long nextNanos() {
        return answered ? endNanos : Deadlines.earlier(againNanos, endNanos);
    }

    /** When this probe ends at the latest. */
    long endNanos() {
        return endNanos;
    }

    boolean isOver(long nowNanos) {
        return Deadlines.isDue(nowNanos, endNanos);
    }

    /** Whether a ping is due. If so, it counts as sent. */
    boolean tryPingAgain(long nowNanos) {
        if (answered || !Deadlines.isDue(nowNanos, againNanos)) {
            return false;
        }
        pings++;
        againNanos = pings < FailureDetector.MAX_PINGS ? Deadlines.after(nowNanos, stepNanos) : Deadlines.NEVER;
        return true;
    }

    /** Whether the timeout has just passed, so that other members are to be asked. */
    boolean isTimeForHelp() {
        return pings == FailureDetector.PINGS_BEFORE_HELP + 1;
    }

    void extend(long nanos) {
        againNanos = againNanos == Deadlines.NEVER ? Deadlines.NEVER : Deadlines.after(againNanos, nanos);
        endNanos = Deadlines.after(endNanos, nanos);
        restedNanos = Deadlines.after(restedNanos, nanos);
    }

    void onNack(Origin helper) {
        if (helpers.contains(helper) && !nacks.contains(helper)) {
            nacks.add(helper);
        }
    }

    int nackCount() {
        return nacks.size();
    }
}
