package io.grapevine.primary;

import org.jspecify.annotations.Nullable;

/**
 * Whether one node is the primary of one prefix. It has no clock, thread or socket: the caller does what {@link #poll} says, and passes the answer on.
 *
 * <p>A primary holds a lease that it renews in time. Nobody else gets the lease before its ttl has passed without a renewal. So a primary that was paused or cut
 * off stops by itself, somewhat earlier. Before a new one begins, it compares its entries with those of all members that answer.
 *
 * <h2>States</h2>
 *
 * <pre>
 * follower    no lease             to candidate by want, or by setSuccessor if it is the successor
 * candidate   asks for the lease   to comparing by onAcquired; to follower by leaveToOther or after two ttls, unless it is the successor
 * comparing   has the lease        to primary by onCompared
 * primary     runs commands        to expired at untilNanos; to leaving by beginToLeave
 * expired     runs none            to primary by onRenewed
 * leaving     ends its commands    to follower by giveUp
 * stopped     returns the lease    from any state by stop, for good
 * </pre>
 *
 * {@link #onLost} leads to follower from each state but the last. {@code PrefixState} shows the state to other threads.
 *
 * <p>Not thread-safe.
 */
public final class PrimaryRole {

    /** What the node has to do now. */
    public enum Step {
        /** To ask for the lease: {@link #onAcquired} or {@link #onRefused} follows. */
        ACQUIRE,
        /** To renew it: {@link #onRenewed}, {@link #onRefused} or {@link #onLost} follows. */
        RENEW,
        /** To compare the entries with those of the others: {@link #onCompared} follows. */
        COMPARE,
        /** To give the lease back. No answer follows. */
        RELEASE
    }

    /** The part of the ttl in which a primary does not work any more, although nobody else can have the lease yet. */
    private static final int MARGIN = 5;
    /** The part of the ttl between two attempts. */
    private static final int RETRY = 30;
    /** The same while nobody needs another primary. */
    private static final int WATCH = 8;

    private final long ttlNanos;
    /** How long this node tries to get the lease: somebody needs a primary. */
    private long wantedUntilNanos;
    private boolean isWanted;
    private boolean isSuccessor;
    private boolean isStopped;
    private boolean isLeaving;
    /** The lease; 0 if this node has none. */
    private long token;
    private long askedNanos;
    /** Whether an answer about the lease is missing. */
    private boolean isAsking;
    private boolean isComparing;
    private boolean isCompared;
    private long nextNanos;

    /** @param ttlNanos that of the lease */
    public PrimaryRole(long ttlNanos) {
        this.ttlNanos = ttlNanos;
    }

    // ---- what the node is asked

    /** Whether the node may run a command at this moment. */
    public boolean serves(long nanos) {
        return isCompared && token != 0 && !isStopped && !isLeaving && nanos - untilNanos() < 0;
    }

    /** Whether the node has a lease, lapsed or not, and has compared its entries with the others since it got it. */
    public boolean isCompared() {
        return isCompared && token != 0;
    }

    /** When the node stops by itself, unless it renews its lease. */
    public long untilNanos() {
        return askedNanos + ttlNanos - ttlNanos / MARGIN;
    }

    // ---- what happens

    /** Somebody needs a primary, and there seems to be none. */
    public void want(long nanos) {
        if (!isWanted && token == 0) {
            nextNanos = nanos;
        }
        isWanted = true;
        wantedUntilNanos = nanos + 2 * ttlNanos;
    }

    /**
     * Whether this node asks for the lease now and then, although there may be a primary. Only who has been refused can tell when a lease ends without a renewal, so
     * it can take over as soon as that happens.
     */
    public void setSuccessor(boolean is) {
        isSuccessor = is;
    }

    /** Somebody else is the primary. */
    public void leaveToOther() {
        isWanted = false;
    }

    /** Ends the role for good: no command runs any more, and another node can take over. */
    public void stop() {
        isStopped = true;
        isWanted = false;
    }

    /** Begins no command any more. {@link #onLost} follows when the last one has ended. */
    public void beginToLeave() {
        isLeaving = true;
    }

    /** Gives the role back. The node can get it again. */
    public void giveUp() {
        isLeaving = false;
        isCompared = false;
        isWanted = false;
        token = 0;
    }

    /**
     * The node has a new lease.
     *
     * @param asked when it asked for it
     */
    public void onAcquired(long asked, long newToken) {
        isAsking = false;
        isWanted = false;
        token = newToken;
        isCompared = false;
        isComparing = false;
        keep(asked);
    }

    /**
     * The lease was renewed.
     *
     * @param asked when the node asked for that
     */
    public void onRenewed(long asked) {
        isAsking = false;
        keep(asked);
    }

    private void keep(long asked) {
        askedNanos = asked;
        nextNanos = asked + ttlNanos / 4;
    }

    /** Another node has the lease, or nobody has answered. */
    public void onRefused(long nanos) {
        isAsking = false;
        nextNanos = nanos + ttlNanos / (isWanted || token != 0 ? RETRY : WATCH);
    }

    /** The lease is lost: another node may have it. */
    public void onLost() {
        isAsking = false;
        giveUp();
    }

    /** The node knows what the others knew when it got this lease. */
    public void onCompared(long ofToken) {
        if (ofToken == token) {
            isComparing = false;
            isCompared = true;
        }
    }

    // ---- what to do

    /** The next step; null if there is none before {@link #nextNanos}. */
    public @Nullable Step poll(long nanos) {
        if (isWanted && nanos - wantedUntilNanos >= 0) {
            isWanted = false;
        }
        if (isStopped) {
            boolean isLeft = token != 0 && !isAsking;
            return isLeft ? Step.RELEASE : null;
        }
        if (isLeaving) {
            return null;
        }
        if (token != 0 && !isCompared && !isComparing) {
            isComparing = true;
            return Step.COMPARE;
        }
        if (isAsking || token == 0 && !isWanted && !isSuccessor || nanos - nextNanos < 0) {
            return null;
        }
        isAsking = true;
        return token == 0 ? Step.ACQUIRE : Step.RENEW;
    }

    /** The lease that the node has, or had until {@link #stop}; 0 if there is none. */
    public long token() {
        return token;
    }

    /** Takes the lease away, to give it back. */
    public long takeToken() {
        long taken = token;
        token = 0;
        return taken;
    }
}
