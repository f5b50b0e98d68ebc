package io.grapevine.membership;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Origin;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the cluster admits this node. If most of the members that answer refuse it for its wall clock, it has
 * to exit. Once it is admitted, or nobody has answered in time, later refusals are ignored.
 */
final class Admission {

    /** How long answers are collected after the first one. */
    static final long VERDICT_NANOS = 1_000_000_000L;
    /** The most answers that are counted. */
    static final int MAX_ANSWERS = 64;

    private final MembershipSettings settings;
    private final Set<Origin> welcomes = new LinkedHashSet<>();
    private final Set<Origin> refusals = new LinkedHashSet<>();
    private @Nullable String detail;
    private boolean decided;
    private long verdictNanos;

    Admission(long nowNanos, MembershipSettings settings) {
        this.settings = settings;
        restart(nowNanos);
    }

    void restart(long nowNanos) {
        welcomes.clear();
        refusals.clear();
        decided = false;
        verdictNanos = Deadlines.after(nowNanos, settings.joinTimeoutNanos());
    }

    void onWelcome(long nowNanos, Origin by) {
        count(nowNanos, welcomes, by);
    }

    void onDriftRefusal(long nowNanos, Origin by, String detail) {
        this.detail = detail;
        count(nowNanos, refusals, by);
    }

    private void count(long nowNanos, Set<Origin> answers, Origin by) {
        // Only the first answer of a member counts: it may refuse this node, hear of it from others, and then answer
        // its pings.
        if (decided || answers.size() >= MAX_ANSWERS || welcomes.contains(by) || refusals.contains(by)) {
            return;
        }
        if (welcomes.isEmpty() && refusals.isEmpty()) {
            verdictNanos = Deadlines.after(nowNanos, VERDICT_NANOS);
        }
        answers.add(by);
    }

    /**
     * Whether this node may refuse an unknown node for its clock. When two nodes start together, there is no majority
     * to tell whose clock is wrong. Until one of them is admitted only the lower origin refuses, so that one of them
     * goes on.
     */
    boolean mayRefuse(Origin self, Origin stranger) {
        return decided || self.compareTo(stranger) < 0;
    }

    /** Whether answers still count. */
    boolean isOpen() {
        return !decided;
    }

    long nextNanos() {
        return decided ? Deadlines.NEVER : verdictNanos;
    }

    /** The reason to exit, reported once, if most members that answered refuse this node's clock; else null. */
    @Nullable String pollRefusal(long nowNanos) {
        if (decided || !Deadlines.isDue(nowNanos, verdictNanos)) {
            return null;
        }
        decided = true;
        if (refusals.size() <= welcomes.size()) {
            return null;
        }
        int answers = refusals.size() + welcomes.size();
        return refusals.size() + " of " + answers + " members that answered refuse: " + detail;
    }
}
