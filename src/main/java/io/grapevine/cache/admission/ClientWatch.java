package io.grapevine.cache.admission;

import io.grapevine.base.Deadlines;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells a client that has given up on a waiting write from one that has half-closed its connection and awaits the
 * answer. Both send a plain FIN, so only its time can tell: a half close comes right behind the request.
 *
 * <p>Where the socket was not read, that time is unknown, and the client counts as gone. It gets an error if it is
 * still there, whereas a write that runs after its client has repeated it elsewhere can undo a logout.
 */
final class ClientWatch {
    /** Longer than a FIN lags behind its request, and shorter than the timeouts of clients. */
    private static final long HALF_CLOSE_MILLIS = 100;

    private enum State {
        /** The write has not waited long, so a FIN is a half close. */
        UNWATCHED,
        HALF_CLOSED,
        /** From now on, a FIN means that the client has given up. */
        WATCHED
    }

    private final PendingRequest request;
    private State state = State.UNWATCHED;
    private @Nullable Future<?> timer;
    /** Identifies the last pause whose backlog was read from this socket. */
    private long polledBacklog = Deadlines.NEVER;

    private boolean isPollDue;
    private boolean isPolling;

    ClientWatch(PendingRequest request) {
        this.request = request;
    }

    void onWaitBegun() {
        if (state == State.UNWATCHED && timer == null) {
            // A timer may fire before the loop has polled its sockets, but the one that it sets cannot.
            timer = after(HALF_CLOSE_MILLIS, () -> timer = after(1, this::look));
        }
    }

    void onWaitEnded() {
        isPolling = false;
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }

    private void look() {
        timer = null;
        if (request.hasClientClosed()) {
            state = State.HALF_CLOSED;
        } else if (!request.hasUnreadPipeline()) {
            state = State.WATCHED;
        }
    }

    /** The rest of the request has arrived. A FIN behind it may be old, but is not read yet. */
    void onRequestComplete() {
        isPollDue = state == State.WATCHED;
        polledBacklog = Deadlines.NEVER;
    }

    /** The client has sent further requests, so a FIN right behind them is a half close again. */
    void onMoreRequests(boolean isWaiting) {
        if (!isPolling && (state != State.UNWATCHED || timer != null)) {
            onWaitEnded();
            state = State.UNWATCHED;
            if (isWaiting) {
                onWaitBegun();
            }
        }
    }

    /** @param backlog identifies the recent pause; {@code NEVER} if there was none */
    boolean needsPoll(long backlog) {
        // After a pause, even a FIN that seemed to come right behind its request may be old.
        return isPollDue || backlog != Deadlines.NEVER && backlog != polledBacklog;
    }

    void poll(long backlog, Runnable then) {
        onWaitEnded();
        state = State.WATCHED;
        polledBacklog = backlog;
        isPollDue = false;
        isPolling = true;
        timer = after(1, () -> timer = after(1, then));
    }

    boolean hasClientGivenUp() {
        return state == State.WATCHED && request.hasClientClosed();
    }

    private Future<?> after(long millis, Runnable action) {
        return request.eventLoop().schedule(action, millis, TimeUnit.MILLISECONDS);
    }
}
