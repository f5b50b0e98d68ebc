package io.grapevine.replication.send;

import io.grapevine.base.Now;
import io.grapevine.store.block.Key;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Map;

/**
 * Lets the pub/sub messages in a {@link DeltaQueue} overtake a backlog of writes. A message lives for seconds only, so an exchange may come too late for it. It keeps its place behind
 * earlier writes until it has waited for {@link #MAX_WAIT_NANOS}, or its datagram was lost.
 */
final class MessageLane {

    private static final long MAX_WAIT_NANOS = 100_000_000L;
    /** Up to so many messages wait even if writes have filled the queue. */
    private static final int RESERVED_MESSAGES = 1_024;

    private final Map<Key, PendingChange> pending;
    /** The messages of {@link #pending}, and some that have left it since. Lost ones come first, then the oldest. */
    private final ArrayDeque<PendingChange> changes = new ArrayDeque<>();

    /** @param pending all changes that wait, in their order */
    MessageLane(Map<Key, PendingChange> pending) {
        this.pending = pending;
    }

    /** Whether a change may be queued although the queue is full. */
    boolean hasRoomFor(PendingChange change) {
        return changes.size() < RESERVED_MESSAGES && isMessage(change);
    }

    /** A change has been queued, for the first time or again. */
    void onQueued(PendingChange change) {
        if (isMessage(change) && change.tries > 0) {
            changes.addFirst(change);
        } else if (isMessage(change)) {
            changes.addLast(change);
        }
    }

    void clear() {
        changes.clear();
    }

    /** The changes for the next delta: the messages that are overdue, or all changes if none is. To remove one takes it out of the queue. */
    Iterator<PendingChange> nextChanges(Now now) {
        if (!isFirstOverdue(now)) {
            return pending.values().iterator();
        }
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return isFirstOverdue(now);
            }

            @Override
            public PendingChange next() {
                return changes.element();
            }

            @Override
            public void remove() {
                pending.remove(changes.remove().key);
            }
        };
    }

    private boolean isFirstOverdue(Now now) {
        while (!changes.isEmpty() && pending.get(changes.element().key) != changes.element()) {
            changes.remove();
        }
        PendingChange first = changes.peek();
        return first != null && (first.tries > 0 || now.nanos() - first.sinceNanos >= MAX_WAIT_NANOS);
    }

    private static boolean isMessage(PendingChange change) {
        return change.entry != null && change.isMessage();
    }
}
