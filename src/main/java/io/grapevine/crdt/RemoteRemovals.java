package io.grapevine.crdt;

import io.grapevine.base.Now;
import io.grapevine.base.WriteTimeline;
import io.grapevine.store.block.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The entries that other nodes have removed or evicted a moment ago. A third node may still show them. If a client removes such a key here, this node has
 * nothing left to remove, and has to pass the removal on before it answers.
 *
 * <p>Unlike the {@link RemovalLog}, it has every removal, and every copy of a value that merges. For the writing thread.
 */
public final class RemoteRemovals {

    /** Past it, the oldest removals are forgotten. Each takes about 130 bytes. */
    static final int MAX_REMOVALS = 32_768;

    /** One entry that has ended. */
    public static final class Removed {

        private final long keyHash;
        private final Dot dot;
        private final RemovalCause cause;
        private final boolean isShed;
        private final long nanos;
        /** The removal before it under the same key. */
        private @Nullable Removed earlier;
        private @Nullable Removed later;

        private Removed(long keyHash, Dot dot, RemovalCause cause, boolean isShed, long nanos) {
            this.keyHash = keyHash;
            this.dot = dot;
            this.cause = cause;
            this.isShed = isShed;
            this.nanos = nanos;
        }

        public long keyHash() {
            return keyHash;
        }

        public Dot dot() {
            return dot;
        }

        public RemovalCause cause() {
            return cause;
        }
    }

    private final ArrayDeque<Removed> byAge = new ArrayDeque<>();
    private final Map<Long, Removed> latestByKey = new LinkedHashMap<>();
    /** How many of the latest removals {@link #takeNew} has not returned. */
    private int newCount;

    RemoteRemovals() {}

    /** Another node says that the entry has ended. One that a write has replaced does not count: a client's removal ends that write. */
    void add(Now now, Entry entry, RemovalCause cause) {
        boolean isRemoval = cause == RemovalCause.REMOVED || cause == RemovalCause.EVICTED || cause == RemovalCause.UNKNOWN;
        if (isRemoval && entry.kind().isOfClients()) {
            add(new Removed(entry.keyHash(), entry.dot(), cause, false, now.nanos()));
        }
    }

    /** This node has shed the entry. The others go on showing it until a client removes its key. */
    void addShed(long nanos, Entry entry) {
        if (entry.kind().isOfClients()) {
            add(new Removed(entry.keyHash(), entry.dot(), RemovalCause.EVICTED, true, nanos));
        }
    }

    private void add(Removed removed) {
        Removed earlier = latestByKey.put(removed.keyHash, removed);
        if (earlier != null) {
            removed.earlier = earlier;
            earlier.later = removed;
        }
        byAge.add(removed);
        newCount++;
        forget(removed.nanos);
    }

    /** Forgets the old removals. To be called regularly. */
    public void forget(long nanos) {
        while (!byAge.isEmpty() && (byAge.size() > MAX_REMOVALS || nanos - byAge.element().nanos >= WriteTimeline.RECENT_NANOS)) {
            Removed oldest = byAge.remove();
            if (oldest.later == null) {
                latestByKey.remove(oldest.keyHash);
            } else {
                oldest.later.earlier = null;
            }
        }
        newCount = Math.min(newCount, byAge.size());
    }

    /** The dots that have ended under a key, the latest first. */
    public List<Dot> of(Key key, int limit) {
        List<Dot> dots = new ArrayList<>(0);
        for (Removed removed = latestByKey.get(key.hash()); removed != null && dots.size() < limit; removed = removed.earlier) {
            dots.add(removed.dot);
        }
        return dots;
    }

    /** The removals since the last call, the latest first. Shed entries are left out: they have not ended. */
    public List<Removed> takeNew() {
        List<Removed> taken = new ArrayList<>(newCount);
        for (Iterator<Removed> latest = byAge.descendingIterator(); newCount > 0; newCount--) {
            Removed removed = latest.next();
            if (!removed.isShed) {
                taken.add(removed);
            }
        }
        return taken;
    }
}
