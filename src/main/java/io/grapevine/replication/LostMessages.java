package io.grapevine.replication;

import io.grapevine.crdt.Key;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Map;

/**
 * The messages in a {@link DeltaQueue} whose datagram was lost. They are sent again ahead of all other changes: the peer holds back later messages for a second
 * only, and the queue may be longer than that.
 */
final class LostMessages {

    private final Map<Key, PendingChange> pending;
    /** A part of {@link #pending}, and some that have left it since. */
    private final ArrayDeque<PendingChange> changes = new ArrayDeque<>();

    /** @param pending all changes that wait, in their order */
    LostMessages(Map<Key, PendingChange> pending) {
        this.pending = pending;
    }

    /** A lost change waits again. */
    void onRequeued(PendingChange change) {
        if (change.isMessage() && change.entry != null) {
            changes.add(change);
        }
    }

    /** The changes for the next delta: the lost messages, or all if there are none. To remove one takes it out of the queue. */
    Iterator<PendingChange> nextChanges() {
        if (!changes.isEmpty()) {
            changes.removeIf(change -> pending.get(change.key) != change);
        }
        if (changes.isEmpty()) {
            return pending.values().iterator();
        }
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !changes.isEmpty();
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
}
