package io.grapevine.replication.send;

import io.grapevine.base.Now;
import io.grapevine.store.block.Key;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The unsent changes of a {@link DeltaQueue}: one for each key, in order, and within limits of bytes and heap. */
final class ChangeBuffer {

    private static final int OVERHEAD_BYTES = 64;
    /** The heap that a change takes besides the bytes of its key: its object, dots, key and place in the queue. */
    private static final int HEAP_BYTES = 256;
    /** The fewest bytes of a change in a datagram, besides its content and the dots that it replaces. */
    private static final int MIN_ITEM_BYTES = 16;
    /** Up to this age, a replaced change moves to the end. Later it keeps its place, or a hot key would never leave. */
    private static final long MOVED_NANOS = 5_000_000L;

    private final int payloadBytes;
    private final DeltaItems items;
    private final Consumer<PendingChange> onOverflow;
    private final LinkedHashMap<Key, PendingChange> pending = new LinkedHashMap<>();
    /** The changes whose turn has come, but which wait for {@link PendingMoves}. */
    private final LinkedHashMap<Key, PendingChange> withheld = new LinkedHashMap<>();

    private final MessageLane messages = new MessageLane(pending);
    private int queuedBytes;
    /** For small changes, this is several times {@link #queuedBytes}. */
    private long heapBytes;

    private LongSupplier maxHeapBytes = () -> Long.MAX_VALUE;
    private int repairCount;
    private int longCount;

    /** @param onOverflow gets each change that does not fit */
    ChangeBuffer(int payloadBytes, DeltaItems items, Consumer<PendingChange> onOverflow) {
        this.payloadBytes = payloadBytes;
        this.items = items;
        this.onOverflow = onOverflow;
    }

    void limitHeap(LongSupplier bytes) {
        maxHeapBytes = bytes;
    }

    // ---- adding

    /** Returns false if the change does not fit. */
    boolean offer(Now now, PendingChange change) {
        PendingChange older = pending.get(change.key);
        if (older == null) {
            return tryAppend(change);
        }
        if (now.nanos() - older.sinceNanos < MOVED_NANOS) {
            // A script may have written other keys first, such as a job and then the list that names it.
            pending.remove(change.key);
            pending.put(change.key, older);
        }
        onTaken(older);
        older.absorb(change);
        weigh(older);
        return true;
    }

    /** Adds a change again that the peer has not received. */
    void requeue(PendingChange change) {
        PendingChange newer = pending.get(change.key);
        if (newer == null) {
            tryAppend(change);
        } else {
            onTaken(newer);
            newer.addLost(change);
            weigh(newer);
        }
    }

    /** Adds the rest of a change that was just taken out, whatever the limits are. */
    void append(PendingChange change) {
        pending.put(change.key, change);
        weigh(change);
    }

    void withhold(PendingChange change) {
        PendingChange first = withheld.putIfAbsent(change.key, change);
        if (first != null) {
            first.addLost(change);
        }
    }

    /** Queues the changes again that are no longer withheld. Returns whether there were any. */
    boolean resume(LongPredicate isKeyWithheld) {
        return resume(new ArrayList<>(withheld.keySet()), isKeyWithheld);
    }

    /** As {@link #resume(LongPredicate)}, for these keys only. */
    boolean resume(List<Key> keys, LongPredicate isKeyWithheld) {
        int countBefore = withheld.size();
        for (Key key : keys) {
            PendingChange change = isKeyWithheld.test(key.hash()) ? null : withheld.remove(key);
            if (change != null) {
                requeue(change);
            }
        }
        return withheld.size() < countBefore;
    }

    private boolean tryAppend(PendingChange change) {
        boolean isFull = queuedBytes >= DeltaQueue.MAX_QUEUED_BYTES || heapBytes >= maxHeapBytes.getAsLong();
        if (isFull && !messages.hasRoomFor(change)) {
            onOverflow.accept(change);
            return false;
        }
        append(change);
        messages.onQueued(change);
        return true;
    }

    private void weigh(PendingChange change) {
        int contentBytes = items.contentBytes(change);
        change.weightBytes = OVERHEAD_BYTES + contentBytes + 4 * change.kills.size();
        change.isLong = contentBytes >= payloadBytes
                && !change.isLarge()
                && change.isFirstHop()
                && change.tries == 0
                && !items.expectsPatch(change);
        count(change, 1);
    }

    // ---- taking

    /** The changes for the next delta. The caller reports those that it removes to {@link #onTaken}. */
    Iterator<PendingChange> nextChanges(Now now) {
        return messages.nextChanges(now);
    }

    void onTaken(PendingChange change) {
        count(change, -1);
    }

    /** Returns false if this very change does not wait. */
    boolean remove(PendingChange change) {
        boolean isRemoved = pending.remove(change.key, change);
        if (isRemoved) {
            onTaken(change);
        }
        return isRemoved;
    }

    void clear() {
        pending.values().forEach(this::onTaken);
        pending.clear();
        withheld.clear();
        messages.clear();
    }

    private void count(PendingChange change, int sign) {
        queuedBytes += sign * change.weightBytes;
        heapBytes += (long) sign * (HEAP_BYTES + change.key.bytes().length);
        repairCount += change.hops == Disseminator.NOT_FORWARDED ? sign : 0;
        longCount += change.isLong ? sign : 0;
    }

    // ---- state, which leaves out withheld changes unless it says otherwise

    boolean isEmpty() {
        return pending.isEmpty();
    }

    int size() {
        return pending.size();
    }

    int withheldCount() {
        return withheld.size();
    }

    Iterable<PendingChange> pending() {
        return pending.values();
    }

    /** All changes, also withheld ones. */
    Stream<PendingChange> all() {
        return Stream.concat(withheld.values().stream(), pending.values().stream());
    }

    /** The changes of one key, also a withheld one. */
    Stream<PendingChange> allOf(Key key) {
        return Stream.of(pending.get(key), withheld.get(key)).filter(Objects::nonNull);
    }

    /** Whether an entry waits that is longer than a datagram. */
    boolean hasLongEntries() {
        return longCount > 0;
    }

    boolean isMostlyRepairs() {
        return 2 * repairCount > pending.size();
    }

    int queuedBytes() {
        return queuedBytes;
    }

    /** The fewest bytes that the changes need in datagrams. */
    int leastBytes() {
        return queuedBytes - (OVERHEAD_BYTES - MIN_ITEM_BYTES) * pending.size();
    }

    /** As {@link DeltaQueue#fillBytes}. */
    int fillBytes() {
        return (int) Math.max(queuedBytes, heapBytes * DeltaQueue.MAX_QUEUED_BYTES / maxHeapBytes.getAsLong());
    }
}
