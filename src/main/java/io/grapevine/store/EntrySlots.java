package io.grapevine.store;

import static io.grapevine.store.Pages.CHAR;
import static io.grapevine.store.Pages.INT;
import static io.grapevine.store.Pages.LONG;
import static io.grapevine.store.Pages.NONE;
import static io.grapevine.store.Pages.offset;

import io.grapevine.base.Deadlines;
import io.grapevine.base.LargeValue;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.LargeContent;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores each entry of a replica in one slot of {@link Pages}: a header of 50 bytes, the deadline and the touch if it has them, and the block. A long block or a large
 * value is the slot's attachment instead. Key index, digest trees and expiry wheel hold the numbers of slots, and a {@link StoredEntry} is a copy of one.
 *
 * <p>Why does a reader, which takes no lock, never get half an entry?
 *
 * <ul>
 * <li>A slot is written before it is linked into the key index. After that, only single aligned ints change: its links, its state and its recency.
 * <li>After a slot is unlinked and before it is freed, the writer raises a {@linkplain #version version}. The reader notes that version before it looks into the index,
 *     and discards what it has copied if the version has changed since.
 * </ul>
 *
 * <p>This is a sequence lock without an odd state: a reader retries only if the writer has made progress, and never waits for it. Until it has checked the version,
 * a reader may look at any bytes, so the thread-safe methods accept any slot number.
 */
public final class EntrySlots<E extends StoredEntry> {

    /** The highest bits of a key's hash choose its version. All keys in a bucket of a {@link KeyIndex} have to share one. */
    static final int VERSION_BITS = 4;

    /** Creates the copy of a slot, as the class of entries that the user of the store has. */
    public interface Factory<E> {

        /** The touch and the creation are 0 if the entry has none. */
        E create(Object content, @Nullable StoredOrigin origin, long numberWithFlags, long timestamp, long touch,
                long creation, long deadlineNanos, long keyHash, long contentHash);
    }

    /** Holds the numbers of slots. */
    public interface Owner {

        /** The slot of an entry that is in a key index; {@link Pages#NONE} if it is in none. Thread-safe. */
        int locate(StoredEntry entry);

        /** Replaces a slot by its duplicate wherever it is linked. */
        void relink(int from, int to);
    }

    // Offsets in a slot.
    private static final int NEXT = 0;
    /** See {@link StoredEntry#state}. */
    private static final int STATE = Pages.IN_USE;
    private static final int KEY_HASH = 8;
    private static final int NUMBER = 16;
    private static final int TIMESTAMP = 24;
    private static final int CONTENT_HASH = 32;
    private static final int RECENCY = 40;
    private static final int ORIGIN = 44;
    /** The length of the block, 0 if that is the attachment, and the flags below. */
    private static final int FORM = 48;
    private static final int HEADER_BYTES = 50;
    // Only in entries that expire.
    private static final int WHEEL_LIST = 50;
    private static final int DEADLINE = 52;
    private static final int WHEEL_PREVIOUS = 60;
    private static final int WHEEL_NEXT = 64;
    private static final int EXPIRING_HEADER_BYTES = 68;

    private static final int EXPIRES = 1 << 15;
    /** The touch is in the last eight bytes before the block. */
    private static final int TOUCHED = 1 << 14;
    /** The creation is in the eight bytes before the touch. */
    private static final int BACKDATED = 1 << 13;
    private static final int LENGTH_MASK = (1 << 11) - 1;

    /** With this many moves for each freed slot, pages that are three quarters full get empty as fast as slots are freed. */
    private static final int MOVES_PER_FREE = 3;
    private static final int CACHE_LINE_BYTES = 64;
    /** Each version has a cache line of its own. */
    private static final int VERSION_SPACING = CACHE_LINE_BYTES / Long.BYTES;
    private static final VarHandle VERSION = MethodHandles.arrayElementVarHandle(long[].class);

    private final Factory<E> factory;
    private final Pages pages = new Pages();
    private final OriginTable origins = new OriginTable();
    private final long[] versions = new long[((1 << VERSION_BITS) + 1) * VERSION_SPACING];
    private @Nullable Owner owner;
    private int lastStamp;
    private long visitCount;

    public EntrySlots(Factory<E> factory) {
        this.factory = factory;
    }

    /** To be called before the first entry is added. Without an owner, no entry is moved. */
    public void setOwner(Owner of) {
        owner = of;
    }

    // ---- thread-safe

    /** Changes whenever a slot is freed that a search for this hash may pass. */
    long version(long keyHash) {
        return (long) VERSION.getAcquire(versions, versionIndex(keyHash));
    }

    /** Whether all that this thread has read since it got the version was still in use. */
    boolean isCurrent(long keyHash, long version) {
        VarHandle.loadLoadFence();
        return version(keyHash) == version;
    }

    /** The next slot in the bucket of the key index. */
    public int next(int slot) {
        int next = intAt(slot, NEXT);
        VarHandle.acquireFence();
        return next;
    }

    long keyHash(int slot) {
        return longAt(slot, KEY_HASH);
    }

    /** The hashes of the keys in some slots; 0 for {@link Pages#NONE}. No read has to wait for another one. */
    public long[] keyHashes(int[] found) {
        long[] hashes = new long[found.length];
        for (int i = 0; i < found.length; i++) {
            hashes[i] = found[i] == NONE ? 0 : keyHash(found[i]);
        }
        return hashes;
    }

    /** Copies the entry in a slot. A reader must not use the result unless the version {@link #isCurrent} afterwards; it is null only if that is not so. */
    @Nullable E tryRead(int slot) {
        byte[] page = pages.page(slot);
        int at = offset(slot);
        if (at + HEADER_BYTES > page.length) {
            return null;
        }
        int form = (char) CHAR.get(page, at + FORM);
        int from = at + blockOffset(form);
        int to = from + (form & LENGTH_MASK);
        Object content = to > page.length ? null : from == to ? pages.attachment(slot) : Arrays.copyOfRange(page, from, to);
        if (content == null) {
            return null;
        }
        E entry = factory.create(content, origins.get((int) INT.get(page, at + ORIGIN)), (long) LONG.get(page, at + NUMBER), (long) LONG.get(page, at + TIMESTAMP),
                (form & TOUCHED) == 0 ? 0 : (long) LONG.get(page, from - Long.BYTES),
                (form & BACKDATED) == 0 ? 0 : (long) LONG.get(page, from - 2 * Long.BYTES),
                (form & EXPIRES) == 0 ? Deadlines.NEVER : (long) LONG.get(page, at + DEADLINE),
                (long) LONG.get(page, at + KEY_HASH), (long) LONG.get(page, at + CONTENT_HASH));
        entry.recency = (int) INT.get(page, at + RECENCY);
        entry.attach(this, slot, (int) INT.get(page, at + STATE));
        return entry;
    }

    /** Whether the slot has this entry. */
    boolean holds(int slot, StoredEntry entry) {
        return stateIn(pages.page(slot), offset(slot), entry) != 0;
    }

    /** The present state of an entry, which is {@link StoredEntry#ENDED} if it has left the map. Also updates the recency of the copy. */
    int refresh(StoredEntry entry) {
        for (int slot = entry.slot; slot != NONE; slot = locate(entry)) {
            byte[] page = pages.page(slot);
            int state = stateIn(page, offset(slot), entry);
            if (state != 0) {
                int recency = (int) INT.get(page, offset(slot) + RECENCY);
                // Threads may share the copy, and should not write to it without need.
                if (entry.recency != recency) {
                    entry.recency = recency;
                }
                return state;
            }
        }
        return StoredEntry.ENDED;
    }

    /** If the slot is reused at this very moment, the next entry in it gets this recency, which does no harm. */
    void setRecency(StoredEntry entry, int recency) {
        for (int slot = entry.slot; slot != NONE; slot = locate(entry)) {
            byte[] page = pages.page(slot);
            if (stateIn(page, offset(slot), entry) != 0) {
                INT.set(page, offset(slot) + RECENCY, recency);
                return;
            }
        }
    }

    /** Loads a whole slot into the processor's cache. Returns a number that depends on what was read. */
    public long look(int slot) {
        byte[] page = pages.page(slot);
        int at = offset(slot);
        if (slot == NONE || at + HEADER_BYTES > page.length) {
            return 0;
        }
        // The processor fetches the rest of a long one by itself.
        int last = Math.min(page.length, at + Math.min(Pages.slotBytes(page), 4 * CACHE_LINE_BYTES)) - 1;
        long read = 0;
        for (int i = last; i > at; i -= CACHE_LINE_BYTES) {
            read += page[i];
        }
        return read;
    }

    /** The large value in a slot, or any other, or null. Only for prefetching. */
    public @Nullable LargeValue peekLargeValue(int slot) {
        return pages.attachment(slot) instanceof LargeContent large ? large.value() : null;
    }

    /** Null for a local entry. */
    public @Nullable StoredOrigin origin(int slot) {
        return origins.get(intAt(slot, ORIGIN));
    }

    public long number(int slot) {
        return StoredEntry.plainNumber(longAt(slot, NUMBER));
    }

    // ---- for the writing thread

    /** What the pages take, without attachments. */
    public long heapBytes() {
        return pages.heapBytes();
    }

    /** How often repair, scans or expiry have visited an entry. Tests compare it with the number of changes. */
    public long visitCount() {
        return visitCount;
    }

    public void countVisits(int count) {
        visitCount += count;
    }

    /** Stores an entry that is in no map yet, and returns it. */
    public E add(E entry) {
        int stamp = lastStamp + StoredEntry.STAMP_STEP;
        lastStamp = stamp == 0 ? StoredEntry.STAMP_STEP : stamp;
        int state = lastStamp | entry.state & StoredEntry.STATE_FLAGS;
        entry.attach(this, write(entry, state), state);
        return entry;
    }

    /** Copies the entry in a slot that is in use. */
    public E read(int slot) {
        return Objects.requireNonNull(tryRead(slot), "a free slot was read");
    }

    public @Nullable E readOrNull(int slot) {
        return slot == NONE ? null : read(slot);
    }

    /** The slot of an entry; {@link Pages#NONE} if it has been freed, or has left the key index and moved since. */
    int find(StoredEntry entry) {
        if (!holds(entry.slot, entry)) {
            entry.slot = locate(entry);
        }
        return entry.slot;
    }

    /** As {@link #find}, for an entry that must have a slot. */
    int slotOf(StoredEntry entry) {
        int slot = find(entry);
        if (slot == NONE) {
            throw new IllegalStateException(entry + " has no slot");
        }
        return slot;
    }

    /** Frees the slot of an entry that is linked nowhere any more. Other entries may move. */
    public void free(StoredEntry entry) {
        int sizeClass = release(slotOf(entry));
        entry.slot = NONE;
        for (int moves = 0; owner != null && moves < MOVES_PER_FREE; moves++) {
            int from = pages.slotToMove(sizeClass);
            if (from == NONE) {
                return;
            }
            int to = pages.duplicate(from);
            origins.acquire(origin(to));
            owner.relink(from, to);
            release(from);
        }
    }

    /** Stores the new deadline of an entry that is not in the expiry wheel. It gets another slot, because a reader could see half of a long that changes. */
    void rewrite(StoredEntry entry) {
        int from = slotOf(entry);
        int to = write(entry, refresh(entry));
        setNext(to, next(from));
        Objects.requireNonNull(owner).relink(from, to);
        release(from);
        entry.slot = to;
    }

    /**
     * Lets another index use the links of an expired entry that has left the key index, and gives it another deadline.
     * Readers that may still be in its slot will see a new version.
     */
    void reuseLinks(int slot, long deadlineNanos) {
        if ((form(slot) & EXPIRES) == 0 || !hasEnded(slot)) {
            throw new IllegalStateException(read(slot) + " has not expired");
        }
        raiseVersion(slot);
        LONG.set(pages.page(slot), offset(slot) + DEADLINE, deadlineNanos);
    }

    /** Sets {@link StoredEntry#HIDDEN} or {@link StoredEntry#ENDED}. */
    void setFlag(StoredEntry entry, int flag) {
        int slot = slotOf(entry);
        VarHandle.releaseFence();
        setInt(slot, STATE, intAt(slot, STATE) | flag);
    }

    public boolean hasEnded(int slot) {
        return (intAt(slot, STATE) & StoredEntry.ENDED) != 0;
    }

    /** Publishes all that was written before to readers that follow the link. */
    void setNext(int slot, int next) {
        VarHandle.releaseFence();
        setInt(slot, NEXT, next);
    }

    /** Whether the entry in a slot has the stored key of a block. */
    boolean hasKeyOf(int slot, EntryBlock other) {
        byte[] page = pages.page(slot);
        int form = form(slot);
        if ((form & LENGTH_MASK) == 0) {
            return read(slot).hasKeyOf(other);
        }
        int from = offset(slot) + blockOffset(form);
        int keyEnd = EntryBlock.HEADER_BYTES + other.keyLength();
        byte[] block = other.head();
        return page[from] == block[0] && page[from + 1] == block[1]
                && Arrays.equals(page, from + EntryBlock.HEADER_BYTES, from + keyEnd, block, EntryBlock.HEADER_BYTES, keyEnd);
    }

    /** What the entry adds to the digest: its content hash, and that of its touch. */
    public long digest(int slot) {
        return contentHash(slot) + ((form(slot) & TOUCHED) == 0 ? 0 : read(slot).touchHash());
    }

    public long contentHash(int slot) {
        return longAt(slot, CONTENT_HASH);
    }

    /** As {@link StoredEntry#touch}. */
    public long touch(int slot) {
        int form = form(slot);
        return (form & TOUCHED) == 0 ? 0 : longAt(slot, blockOffset(form) - Long.BYTES);
    }

    public long deadlineNanos(int slot) {
        return (form(slot) & EXPIRES) == 0 ? Deadlines.NEVER : longAt(slot, DEADLINE);
    }

    // ---- the links of the expiry wheel

    /** The list of the wheel that the slot is in; -1 for none. */
    int wheelList(int slot) {
        return (form(slot) & EXPIRES) == 0 ? -1 : (char) CHAR.get(pages.page(slot), offset(slot) + WHEEL_LIST) - 1;
    }

    void setWheelList(int slot, int list) {
        CHAR.set(pages.page(slot), offset(slot) + WHEEL_LIST, (char) (list + 1));
    }

    int wheelPrevious(int slot) {
        return intAt(slot, WHEEL_PREVIOUS);
    }

    void setWheelPrevious(int slot, int previous) {
        setInt(slot, WHEEL_PREVIOUS, previous);
    }

    int wheelNext(int slot) {
        return intAt(slot, WHEEL_NEXT);
    }

    void setWheelNext(int slot, int next) {
        setInt(slot, WHEEL_NEXT, next);
    }

    // ---- private steps

    private int write(StoredEntry entry, int state) {
        Object content = entry.content();
        int flags = (entry.expires() ? EXPIRES : 0) | (entry.touch() == 0 ? 0 : TOUCHED)
                | (entry.creation() == 0 ? 0 : BACKDATED);
        int room = Math.min(StoredEntry.MAX_COPIED_BYTES, Pages.MAX_SLOT_BYTES - blockOffset(flags));
        byte[] packed = content instanceof byte[] block && block.length <= room && !pages.isNearLimit() ? block : null;
        int length = packed == null ? 0 : packed.length;
        int form = length | flags;
        int slot = pages.allocate(blockOffset(form) + length, packed == null ? content : null);
        byte[] page = pages.page(slot);
        int at = offset(slot);
        INT.set(page, at + NEXT, NONE);
        INT.set(page, at + STATE, state);
        LONG.set(page, at + KEY_HASH, entry.keyHash());
        LONG.set(page, at + NUMBER, entry.numberWithFlags());
        LONG.set(page, at + TIMESTAMP, entry.timestamp());
        LONG.set(page, at + CONTENT_HASH, entry.contentHash());
        INT.set(page, at + RECENCY, entry.recency);
        INT.set(page, at + ORIGIN, origins.acquire(entry.isLocal() ? null : entry.storedOrigin()));
        CHAR.set(page, at + FORM, (char) form);
        if (entry.expires()) {
            CHAR.set(page, at + WHEEL_LIST, (char) 0);
            LONG.set(page, at + DEADLINE, entry.deadlineNanos());
        }
        if (entry.touch() != 0) {
            LONG.set(page, at + blockOffset(form) - Long.BYTES, entry.touch());
        }
        if (entry.creation() != 0) {
            LONG.set(page, at + blockOffset(form) - 2 * Long.BYTES, entry.creation());
        }
        if (packed != null) {
            System.arraycopy(packed, 0, page, at + blockOffset(form), length);
        }
        return slot;
    }

    /** Frees a slot that is unlinked. Readers that may still be in it will see the new version. Returns its size class. */
    private int release(int slot) {
        raiseVersion(slot);
        origins.release(intAt(slot, ORIGIN));
        return pages.free(slot);
    }

    private void raiseVersion(int slot) {
        int index = versionIndex(keyHash(slot));
        VERSION.setRelease(versions, index, versions[index] + 1);
        VarHandle.storeStoreFence();
    }

    private int locate(StoredEntry entry) {
        return owner == null ? NONE : owner.locate(entry);
    }

    /** The state in a slot if that has this entry, and otherwise 0. The number tells entries apart after the stamps have wrapped around. */
    private static int stateIn(byte[] page, int at, StoredEntry entry) {
        if (!Pages.isSlot(page, at)) {
            return 0;
        }
        int state = (int) INT.get(page, at + STATE);
        boolean isSame = StoredEntry.stamp(state) == StoredEntry.stamp(entry.state) && (long) LONG.get(page, at + NUMBER) == entry.numberWithFlags();
        VarHandle.acquireFence();
        return isSame ? state : 0;
    }

    private int form(int slot) {
        return (char) CHAR.get(pages.page(slot), offset(slot) + FORM);
    }

    private static int blockOffset(int form) {
        return ((form & EXPIRES) == 0 ? HEADER_BYTES : EXPIRING_HEADER_BYTES)
                + Integer.bitCount(form & (TOUCHED | BACKDATED)) * Long.BYTES;
    }

    private int intAt(int slot, int field) {
        byte[] page = pages.page(slot);
        int at = offset(slot) + field;
        return at <= page.length - Integer.BYTES ? (int) INT.get(page, at) : 0;
    }

    private long longAt(int slot, int field) {
        byte[] page = pages.page(slot);
        int at = offset(slot) + field;
        return at <= page.length - Long.BYTES ? (long) LONG.get(page, at) : 0;
    }

    private void setInt(int slot, int field, int value) {
        INT.set(pages.page(slot), offset(slot) + field, value);
    }

    /** The first cache line is left to the header of the array. */
    private static int versionIndex(long keyHash) {
        return ((int) (keyHash >>> Long.SIZE - VERSION_BITS) + 1) * VERSION_SPACING;
    }
}
