package io.grapevine.store;

import static io.grapevine.store.Pages.NONE;

import io.grapevine.base.Deadlines;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Expired entries that still have their slots, by key hash and in a queue by age.
 *
 * <p>Such an entry has left the key index and the expiry wheel, so this class reuses its links for both. An entry
 * therefore takes no more memory here than it did while it was live. Its deadline becomes the time at which it was
 * added. For the writing thread.
 */
public final class ExpiredSlots<E extends StoredEntry> {

    /** In the place of a list of the {@link ExpiryWheel}: the entry is here, and in the queue. */
    private static final int QUEUED = Character.MAX_VALUE - 1;
    /** The same for an entry that has left the queue. */
    private static final int DEQUEUED = QUEUED - 1;

    /** Gets the dots of queued entries. */
    public interface Visitor {
        void visit(StoredOrigin origin, long number);
    }

    private final EntrySlots<E> slots;
    private final KeyIndex<E> byKeyHash;
    private int oldest = NONE;
    private int newest = NONE;
    /** The next entry of the current scan. */
    private int cursor = NONE;

    public ExpiredSlots(EntrySlots<E> slots) {
        this.slots = slots;
        byKeyHash = new KeyIndex<>(slots);
    }

    /** Adds an entry that has ended, has a deadline, and is still in its digest tree. */
    public void add(E entry, long nowNanos) {
        int slot = slotOf(entry);
        slots.reuseLinks(slot, nowNanos);
        byKeyHash.add(entry);
        slots.setWheelList(slot, QUEUED);
        join(newest, slot);
        join(slot, NONE);
    }

    /** Takes an entry out of the queue. It can still be found by its key. Returns whether it was queued. */
    public boolean dequeue(E entry) {
        int slot = slotOf(entry);
        if (slots.wheelList(slot) != QUEUED) {
            return false;
        }
        cursor = cursor == slot ? slots.wheelNext(slot) : cursor;
        join(slots.wheelPrevious(slot), slots.wheelNext(slot));
        slots.setWheelList(slot, DEQUEUED);
        return true;
    }

    /** Removes an entry, which keeps its slot. Returns whether it was queued. */
    public boolean remove(E entry) {
        boolean wasQueued = dequeue(entry);
        byKeyHash.remove(entry);
        slots.setWheelList(entry.slot, -1);
        return wasQueued;
    }

    /** Links the duplicate of a slot in the place of the original. Returns false if the entry is not here. */
    public boolean onMoved(int from, int to) {
        int list = slots.wheelList(to);
        if (list == QUEUED) {
            cursor = cursor == from ? to : cursor;
            join(slots.wheelPrevious(to), to);
            join(to, slots.wheelNext(to));
        }
        return list >= DEQUEUED && byKeyHash.replace(from, to);
    }

    public boolean has(long keyHash) {
        return byKeyHash.count() > 0 && byKeyHash.has(keyHash);
    }

    public List<E> findAll(long keyHash, Predicate<E> wanted) {
        return byKeyHash.count() == 0 ? List.of() : byKeyHash.findAll(keyHash, wanted);
    }

    /** As {@link KeyIndex#look}, for entries that are about to be added. */
    public long look(long[] keyHashes) {
        return byKeyHash.look(keyHashes, new int[keyHashes.length]);
    }

    /** The same for entries that are about to be removed. Slots may be {@link Pages#NONE}. */
    public long look(int[] found) {
        return byKeyHash.read(found) + look(slots.keyHashes(found));
    }

    /** The entry that has been queued longest; null if the queue is empty. */
    public @Nullable E oldest() {
        return slots.readOrNull(oldest);
    }

    /** When that entry was added; {@link Deadlines#NEVER} if the queue is empty. */
    public long oldestNanos() {
        return oldest == NONE ? Deadlines.NEVER : slots.deadlineNanos(oldest);
    }

    /** Begins a scan of the queue, oldest first. Entries may come and go meanwhile. */
    public void beginScan() {
        cursor = oldest;
    }

    /**
     * Continues the scan, up to the entries that were added after a time.
     *
     * @return how many entries were visited; fewer than {@code limit} if the scan has ended
     */
    public int scan(long untilNanos, int limit, Visitor visitor) {
        int count = 0;
        for (; count < limit && cursor != NONE && slots.deadlineNanos(cursor) - untilNanos <= 0; count++) {
            StoredOrigin origin = slots.origin(cursor);
            if (origin != null) {
                visitor.visit(origin, slots.number(cursor));
            }
            cursor = slots.wheelNext(cursor);
        }
        return count;
    }

    /** If an entry has moved since it ended, only its digest tree knows where it is. */
    private int slotOf(E entry) {
        if (!slots.holds(entry.slot, entry)) {
            entry.slot = entry.storedOrigin().live().get(entry.number());
        }
        return slots.slotOf(entry);
    }

    /** Makes two entries neighbours in the queue. {@link Pages#NONE} stands for either end. */
    private void join(int older, int newer) {
        if (older == NONE) {
            oldest = newer;
        } else {
            slots.setWheelNext(older, newer);
        }
        if (newer == NONE) {
            newest = older;
        } else {
            slots.setWheelPrevious(newer, older);
        }
    }
}
