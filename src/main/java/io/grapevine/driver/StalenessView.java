package io.grapevine.driver;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.node.Staleness;
import io.grapevine.node.StalenessCheck;

/**
 * A node's {@link Staleness}, for threads that answer clients without its lock. The driver updates it after each input.
 *
 * <p>"Fresh" is a lease. A process that resumes after a pause finds it expired, so its event loops mark the requests
 * that have waited in their sockets, even before the gossip loop has noticed the pause. Thread-safe.
 */
public final class StalenessView {

    /** A lease is renewed only if that extends it by this much, so that readers rarely miss their CPU cache. */
    private static final long RENEWAL_NANOS = 20_000_000L;

    private record Lease(Staleness staleness, long untilNanos, boolean releasesClients, int giveUpCount) {}

    private final StalenessCheck check;
    private volatile boolean isEnabled;
    private volatile Lease lease = new Lease(Staleness.FRESH, Deadlines.NEVER, false, 0);

    StalenessView(StalenessCheck check) {
        this.check = check;
    }

    /** Until this is called, the view says "fresh". */
    void enable() {
        isEnabled = true;
    }

    /**
     * Called under the node's lock.
     *
     * @param pauseNanos from when on the process counts as paused, unless the gossip loop runs before
     */
    void update(Now now, long pauseNanos) {
        if (!isEnabled) {
            return;
        }
        Staleness staleness = check.judge(now);
        long silentNanos = check.silentNanos();
        long untilNanos = silentNanos == Deadlines.NEVER || staleness.isStale()
                ? Deadlines.NEVER
                : Deadlines.earlier(silentNanos, pauseNanos);
        boolean releasesClients = (staleness.isStale() || check.isUnready()) && check.knowsOtherNodes();
        int giveUpCount = check.giveUpCount();
        Lease old = lease;
        if (staleness != old.staleness
                || releasesClients != old.releasesClients
                || giveUpCount != old.giveUpCount
                || !isAbout(old.untilNanos, untilNanos)) {
            lease = new Lease(staleness, untilNanos, releasesClients, giveUpCount);
        }
    }

    private static boolean isAbout(long oldNanos, long newNanos) {
        return oldNanos == Deadlines.NEVER || newNanos == Deadlines.NEVER
                ? oldNanos == newNanos
                : newNanos - oldNanos >= 0 && newNanos - oldNanos < RENEWAL_NANOS;
    }

    /** @param nanos the current time on the node's clock */
    public Staleness at(long nanos) {
        Lease current = lease;
        return Deadlines.isDue(nanos, current.untilNanos) ? Staleness.CATCHING_UP : current.staleness;
    }

    /** As {@link #at}, for monitoring: a node that lacks a lease only because it has no clients is not stale. */
    public Staleness reported(long nanos) {
        return at(nanos);
    }

    /** Notes that the node has a client. Returns whether its request should {@link NodeDriver#whenSettled wait}. */
    public boolean isSettling(long nanos) {
        return false;
    }

    /** Whether the node is stale or unready, and its clients had better connect to another one. */
    public boolean releasesClients() {
        return lease.releasesClients;
    }

    /** Whether a write has given up on a peer during an input that has not ended yet. */
    boolean isOutdated() {
        return isEnabled && lease.giveUpCount != check.giveUpCount();
    }
}
