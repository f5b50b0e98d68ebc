package io.grapevine.replication;

import io.grapevine.base.Now;
import io.grapevine.replication.send.PendingReply;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Counts the writes of this node whose replies wait for the peers. While the window is full, new writes wait before
 * they are applied. The peers therefore acknowledge each write long before it would skip them, however many clients
 * write. A dead peer keeps the window full only until it is skipped.
 *
 * <p>The window follows the speed of the peers. Each write moves it by its own size: towards the maximum if they
 * acknowledge it quickly, towards the minimum if they are overloaded, and otherwise towards a size that suits a long
 * link. It starts at the minimum, because cold JVMs are slow.
 */
public final class AckWindow {

    /** To replicate any change takes about as long as to transfer this many bytes. */
    private static final int CHANGE_BYTES = 2_048;

    private static final int MIN_BYTES = 64 * CHANGE_BYTES;
    /** More than the congestion window lets a node send in one round trip, so that a distant peer is kept busy. */
    private static final int DISTANT_BYTES = 512 * CHANGE_BYTES;
    /** Also enough for long values to fill the connections to the peers. */
    private static final int MAX_BYTES = 4_096 * CHANGE_BYTES;
    /** Half the time after which a writer gives notice of a late peer. */
    private static final long QUICK_NANOS = 50_000_000L;
    /** Longer than the round trip to a distant peer, so that only overload exceeds it. */
    private static final long DISTANT_NANOS = 250_000_000L;

    private static final class Share {
        final PendingReply reply;
        final long sinceNanos;
        long bytes;

        Share(PendingReply reply, long sinceNanos) {
            this.reply = reply;
            this.sinceNanos = sinceNanos;
        }
    }

    /** The oldest first. As in TCP, later ones stay in the window until that one is acknowledged. */
    private final ArrayDeque<Share> shares = new ArrayDeque<>();

    private long usedBytes;
    private long limitBytes = MIN_BYTES;

    AckWindow() {}

    /** @param reply null if no reply waits for the change */
    void add(Now now, @Nullable PendingReply reply, long entryBytes) {
        if (reply == null || reply.isDone()) {
            return;
        }
        Share last = shares.peekLast();
        if (last == null || last.reply != reply) {
            removeDone(now);
            last = new Share(reply, now.nanos());
            shares.add(last);
        }
        last.bytes += CHANGE_BYTES + entryBytes;
        usedBytes += CHANGE_BYTES + entryBytes;
    }

    /** To be called after each input, because it also times the writes whose replies wait no more. */
    public boolean isFull(Now now) {
        removeDone(now);
        return usedBytes >= limitBytes;
    }

    private void removeDone(Now now) {
        while (!shares.isEmpty() && shares.element().reply.isDone()) {
            Share done = shares.remove();
            long goalBytes = goalBytes(now.nanos() - done.sinceNanos);
            if (goalBytes < limitBytes) {
                limitBytes = Math.max(goalBytes, limitBytes - done.bytes);
            } else if (2 * usedBytes >= limitBytes) {
                // A light load says nothing about how much more the peers can take.
                limitBytes = Math.min(goalBytes, limitBytes + done.bytes);
            }
            usedBytes -= done.bytes;
        }
    }

    private static long goalBytes(long tookNanos) {
        if (tookNanos <= QUICK_NANOS) {
            return MAX_BYTES;
        }
        return tookNanos <= DISTANT_NANOS ? DISTANT_BYTES : MIN_BYTES;
    }
}
