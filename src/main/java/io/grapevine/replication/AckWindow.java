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
 * <p>The window follows the speed of the peers: it grows by each write that they acknowledge within the target, and
 * shrinks by each one that takes longer. It starts small, because cold JVMs are slow.
 */
public final class AckWindow {

    /** To replicate any change takes about as long as to transfer this many bytes. */
    private static final int CHANGE_BYTES = 2_048;
    /** More than the congestion window lets a node send in one round trip, so that a distant peer is kept busy. */
    private static final int MIN_BYTES = 512 * CHANGE_BYTES;
    /** Also enough for long values to fill the connections to the peers. */
    private static final int MAX_BYTES = 4_096 * CHANGE_BYTES;
    /** Half the time after which a writer gives notice of a late peer. */
    private static final long TARGET_NANOS = 50_000_000L;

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
            if (now.nanos() - done.sinceNanos > TARGET_NANOS) {
                limitBytes = Math.max(MIN_BYTES, limitBytes - done.bytes);
            } else if (2 * usedBytes >= limitBytes) {
                // A light load says nothing about how much more the peers can take.
                limitBytes = Math.min(MAX_BYTES, limitBytes + done.bytes);
            }
            usedBytes -= done.bytes;
        }
    }
}
