package io.grapevine.driver;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.node.Staleness;
import io.grapevine.node.StalenessCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A node's {@link Staleness}, for threads that answer clients without its lock. The driver updates it after each input.
 *
 * <p>"Fresh" has a deadline. A process that resumes after a pause finds it passed, so its event loops hold or mark the
 * requests that have waited in their sockets, even before the gossip loop has noticed the pause. Thread-safe.
 */
public final class StalenessView {

    /** The deadline moves only in such steps, and requests are noted only so often, to spare the CPU caches. */
    private static final long STEP_NANOS = 20_000_000L;

    /** Requests do not wait for a lease at a node that has been catching up for this long. */
    private static final long MAX_SETTLING_NANOS = 2_000_000_000L;
    /** The same for the changes of missing keys, which are refused from then on. */
    private static final long MAX_CATCH_UP_NANOS = 10_000_000_000L;

    /** After a pause, the event loops have read what waited in the sockets within this time. */
    private static final long BACKLOG_NANOS = 10_000_000_000L;

    private record State(
            Staleness staleness, Staleness reported, long untilNanos, boolean expectsLease, boolean releasesClients) {}

    private final StalenessCheck check;
    /** The requests that wait for a lease. Guarded by the node's lock. */
    private final List<Runnable> waiting = new ArrayList<>();
    /** The changes that wait until the node has caught up. Guarded by the node's lock. */
    private final List<Runnable> waitingChanges = new ArrayList<>();

    private final Queue<Runnable> settled = new ConcurrentLinkedQueue<>();
    private volatile boolean isEnabled;
    private volatile State state = new State(Staleness.FRESH, Staleness.FRESH, Deadlines.NEVER, false, false);
    private volatile long requestNanos = Deadlines.NEVER;
    private volatile boolean isFarBehind;
    private volatile long backlogUntilNanos = Deadlines.NEVER;
    private long notedRequestNanos = Deadlines.NEVER;
    private long catchingUpSinceNanos = Deadlines.NEVER;

    StalenessView(StalenessCheck check) {
        this.check = check;
    }

    // ---- for the driver

    /** Until this is called, the view says "fresh". */
    void enable() {
        isEnabled = true;
    }

    void onPause(Now now) {
        backlogUntilNanos = now.nanos() + BACKLOG_NANOS;
    }

    /** Tells the node of its clients. Called under the node's lock, before its output is polled. */
    void reportClients(Now now) {
        if (!isEnabled) {
            return;
        }
        check.expectClients(now);
        if (notedRequestNanos != requestNanos || !waiting.isEmpty() || !waitingChanges.isEmpty()) {
            notedRequestNanos = requestNanos;
            check.onRequest(now);
        }
    }

    /** Called under the node's lock. */
    void addWaiting(Runnable request) {
        waiting.add(request);
    }

    /** Called under the node's lock. */
    void addWaitingChange(Runnable change) {
        waitingChanges.add(change);
    }

    /**
     * Called under the node's lock.
     *
     * @param pauseNanos from when on the process counts as paused; {@code NEVER} if the gossip loop does not run
     */
    void update(Now now, long pauseNanos) {
        if (isEnabled) {
            publish(now, pauseNanos);
        }
        if (!waiting.isEmpty() && !(state.expectsLease && state.staleness.isStale())) {
            settled.addAll(waiting);
            waiting.clear();
        }
        if (!waitingChanges.isEmpty() && (isFarBehind || at(now.nanos()) != Staleness.CATCHING_UP)) {
            settled.addAll(waitingChanges);
            waitingChanges.clear();
        }
    }

    /** Resumes the requests that have waited. Called without the lock. */
    void runSettled() {
        for (Runnable request = settled.poll(); request != null; request = settled.poll()) {
            request.run();
        }
    }

    private void publish(Now now, long pauseNanos) {
        Staleness staleness = check.forAnswers(now);
        Staleness reported = staleness.isStale() ? check.judge(now) : staleness;
        long untilNanos = reported.isStale() ? Deadlines.NEVER : check.freshUntilNanos(now, pauseNanos);
        long behindNanos = pauseNanos == Deadlines.NEVER ? Long.MAX_VALUE : timeCatchUp(now, reported);
        if (isFarBehind != (behindNanos >= MAX_CATCH_UP_NANOS)) {
            isFarBehind = behindNanos >= MAX_CATCH_UP_NANOS;
        }
        boolean expectsLease = behindNanos < MAX_SETTLING_NANOS && check.expectsLease(now);
        boolean releasesClients = (reported.isStale() && !expectsLease || check.isUnready()) && check.knowsOtherNodes();
        State old = state;
        if (staleness != old.staleness
                || reported != old.reported
                || expectsLease != old.expectsLease
                || releasesClients != old.releasesClients
                || !isAbout(old.untilNanos, untilNanos)) {
            state = new State(staleness, reported, untilNanos, expectsLease, releasesClients);
        }
    }

    /** Returns for how long the node has been catching up. */
    private long timeCatchUp(Now now, Staleness reported) {
        if (reported != Staleness.CATCHING_UP) {
            catchingUpSinceNanos = Deadlines.NEVER;
            return 0;
        }
        catchingUpSinceNanos = Deadlines.earlier(catchingUpSinceNanos, now.nanos());
        return now.nanos() - catchingUpSinceNanos;
    }

    private static boolean isAbout(long oldNanos, long newNanos) {
        return oldNanos == Deadlines.NEVER || newNanos == Deadlines.NEVER
                ? oldNanos == newNanos
                : newNanos - oldNanos >= 0 && newNanos - oldNanos < STEP_NANOS;
    }

    // ---- for requests

    /** Notes that the node has a client. Returns whether its request should {@link NodeDriver#whenSettled wait}. */
    public boolean isSettling(long nanos) {
        long lastNanos = requestNanos;
        if (lastNanos == Deadlines.NEVER || nanos - lastNanos >= STEP_NANOS) {
            requestNanos = nanos;
        }
        State current = state;
        return current.expectsLease && (current.staleness.isStale() || Deadlines.isDue(nanos, current.untilNanos));
    }

    /** Whether a node that is catching up has taken too long for a change to {@link NodeDriver#whenCaughtUp wait}. */
    public boolean isFarBehind() {
        return isFarBehind;
    }

    /** Whether a request may have waited in its socket while the process was paused. */
    public boolean followsPause(long nanos) {
        long untilNanos = backlogUntilNanos;
        return untilNanos != Deadlines.NEVER && nanos - untilNanos < 0;
    }

    /** @param nanos the current time on the node's clock */
    public Staleness at(long nanos) {
        State current = state;
        return Deadlines.isDue(nanos, current.untilNanos) ? Staleness.CATCHING_UP : current.staleness;
    }

    /** As {@link #at}, for monitoring: a node that lacks a lease only because it has no clients is not stale. */
    public Staleness reported(long nanos) {
        State current = state;
        return Deadlines.isDue(nanos, current.untilNanos) ? Staleness.CATCHING_UP : current.reported;
    }

    /** Whether the node is stale or unready, and its clients had better connect to another one. */
    public boolean releasesClients() {
        return state.releasesClients;
    }
}
