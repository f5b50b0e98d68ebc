package io.grapevine.replication.send;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.DeltaAck;

/**
 * Tracks which deltas of one peer have arrived, and decides when to acknowledge them. An acknowledgement names the highest
 * sequence number, and says which of the 64 before it have arrived.
 *
 * <p>A single delta is acknowledged at once. Those that follow within a millisecond share an acknowledgement, as in TCP (RFC 9293
 * §3.8.6.3); the peer fills its next datagram meanwhile. Two things hurry it: as many deltas as the peer's window holds, as far
 * as that is known, because the peer may be waiting, and a delta that came out of order, because it tells the peer of a loss
 * (RFC 5681 §4.2). And a delta for which the answer to a client waits says so itself.
 */
public final class AckTracker {

    /** The shortest time between two acknowledgements, unless one is urgent. */
    static final long WAIT_NANOS = 1_000_000L;
    /** An acknowledgement tells of so many deltas before the highest one. */
    static final int MAX_NAMED = 64;
    /** So many deltas never wait. One acknowledgement can tell of {@link #MAX_NAMED}, and others may arrive before it leaves. */
    private static final int MAX_SHARED = MAX_NAMED / 4;
    /** The smallest window of a peer. */
    private static final int MIN_WINDOW = CongestionWindow.MIN_DATAGRAMS;

    /** See {@link #isContinuedBy}. */
    static final long MAX_STREAM_GAP_NANOS = 1_000_000_000L;

    private int session;
    private long highest;
    private long before;
    /** How many deltas came since the last acknowledgement. */
    private int owed;
    private boolean urgent;
    /** The peer's window holds at least so many deltas, because they once came without an acknowledgement between them. */
    private int knownWindow = MIN_WINDOW;
    /** Whether one of them came out of order since the last acknowledgement. A loss makes the window smaller. */
    private boolean isLossy;
    private long dueNanos;
    /** When the {@link #highest} delta arrived. */
    private long highestNanos;

    /**
     * Whether a delta is newer than all others, and closely follows the one before it. Deltas carry the time that
     * entries have left, and TCP delivers what a partition has held up for many seconds, which would make entries live
     * too long. Such a delta fails this test: either it follows a silence, or the peer's retry has overtaken it.
     */
    public boolean isContinuedBy(Now now, Delta delta) {
        return delta.session() == session
                && delta.sequence() > highest
                && now.nanos() - highestNanos < MAX_STREAM_GAP_NANOS;
    }

    boolean isOf(int deltaSession) {
        return deltaSession == session;
    }

    public void onDelta(Now now, Delta delta) {
        if (delta.session() != session) {
            session = delta.session();
            highest = 0;
            before = 0;
            knownWindow = MIN_WINDOW;
            dueNanos = now.nanos();
        }
        long ahead = delta.sequence() - highest;
        owed++;
        isLossy |= ahead != 1;
        urgent |= ahead != 1 || owed >= knownWindow || delta.urgent();
        if (ahead > 0) {
            before = ahead > MAX_NAMED ? 0 : (ahead == MAX_NAMED ? 0 : before << ahead) | (highest == 0 ? 0 : 1L << ahead - 1);
            highest = delta.sequence();
            highestNanos = now.nanos();
        } else if (ahead < 0 && ahead >= -MAX_NAMED) {
            before |= 1L << -ahead - 1;
        }
    }

    /** Whether there are deltas to acknowledge. */
    public boolean hasPendingAck() {
        return owed > 0;
    }

    /** When the next acknowledgement is due; {@link Deadlines#NEVER} if there is nothing to acknowledge. */
    long dueNanos() {
        return owed == 0 ? Deadlines.NEVER : dueNanos;
    }

    /** Whether the next acknowledgement has to leave at once. */
    public boolean isDue(Now now) {
        return urgent || Deadlines.isDue(now.nanos(), dueNanos());
    }

    public DeltaAck ack(Now now) {
        knownWindow = isLossy ? MIN_WINDOW : Math.max(knownWindow, Math.min(MAX_SHARED, owed));
        isLossy = false;
        owed = 0;
        urgent = false;
        dueNanos = now.nanos() + WAIT_NANOS;
        return new DeltaAck(session, highest, before);
    }
}
