package io.grapevine.store;

import static io.grapevine.store.Pages.NONE;

import io.grapevine.base.SingleWriterCounter;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.Key;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds entries by key. A linear hash table (Litwin, "Linear Hashing", 1980), which grows and shrinks one bucket at a
 * time. One thread writes; readers take no lock and never wait.
 *
 * <p>Each bucket is a linked list of {@linkplain EntrySlots slots}, sorted by the key's hash as an unsigned number. The highest bits of the
 * hash, reversed, choose the bucket. So a bucket holds one interval of hashes, and a split cuts its list in two without
 * moving an entry. This is the idea of Shalev and Shavit's split-ordered lists (2006); with a single writer their
 * sentinel nodes are not needed. A scan by hash goes bucket by bucket, and its position remains valid when the table
 * grows or shrinks.
 *
 * <p>Why does a reader never miss a key that is present throughout?
 *
 * <ul>
 * <li>Entries are added, replaced and removed by a single release write of one link.
 * <li>A removed entry keeps its link, which leads to all entries after it, until its slot is freed. That changes a version, and the reader starts again.
 * <li>Only a split or a merge of buckets cuts a list, and both publish the new number of buckets before they do. A
 *     reader that finds nothing starts again if the number has changed. Changes are counted as well, because a split
 *     and a merge together restore the old number.
 * </ul>
 */
public final class KeyIndex<E extends StoredEntry> {

    private static final int SEGMENT_BITS = 8;
    private static final int SEGMENT_BUCKETS = 1 << SEGMENT_BITS;
    private static final int MIN_BUCKETS = 1 << EntrySlots.VERSION_BITS;
    /** How many entries of a bucket {@link #look} reads. Few keys have more before them. */
    private static final int LOOKS = 2;
    private static final int MAX_LOOKS_AHEAD = 64;
    private static final int MAX_BUCKETS = 1 << 30;
    /** Buckets to merge per removed entry, at most. Two are enough to keep at least half as many entries as buckets. */
    private static final int MERGES_PER_REMOVAL = 2;

    private static final VarHandle BUCKET = MethodHandles.arrayElementVarHandle(int[].class);
    private static final VarHandle SEGMENT = MethodHandles.arrayElementVarHandle(int[][].class);

    private final EntrySlots<E> slots;
    private volatile int[] @Nullable [] segments = new int[1][];
    /** The number of buckets in the lower 32 bits, and above them how often it changed. */
    private volatile long shape = MIN_BUCKETS;
    private final SingleWriterCounter count = new SingleWriterCounter();
    /** Depends on what {@link #lookAhead} has read. Otherwise, the JIT would remove the reads. */
    @SuppressWarnings("UnusedVariable")
    private long lookedAhead;

    public KeyIndex(EntrySlots<E> slots) {
        this.slots = slots;
        segments[0] = new int[MIN_BUCKETS];
    }

    // ---- thread-safe

    public int count() {
        return (int) count.get();
    }

    /** Returns the entry with this key. Thread-safe. */
    public @Nullable E find(long hash, byte[] bytes, int from, int to) {
        while (true) {
            long before = shape;
            long version = slots.version(hash);
            for (int at = seek(head(bucketOf(hash, (int) before)), hash, version); at != NONE; at = seek(slots.next(at), hash, version)) {
                E entry = slots.tryRead(at);
                if (entry != null && slots.isCurrent(hash, version) && entry.hasKey(bytes, from, to)) {
                    return entry;
                }
            }
            if (slots.isCurrent(hash, version) && shape == before) {
                return null;
            }
        }
    }

    public @Nullable E find(Key key) {
        return find(key.hash(), key.bytes(), 0, key.bytes().length);
    }

    public @Nullable E find(long hash, EntryBlock content) {
        return find(hash, content.head(), EntryBlock.HEADER_BYTES, EntryBlock.HEADER_BYTES + content.keyLength());
    }

    /** Returns the entries with this hash that a test accepts, in the order of the index. Thread-safe. */
    public List<E> findAll(long hash, Predicate<E> wanted) {
        while (true) {
            long before = shape;
            long version = slots.version(hash);
            List<E> found = null;
            for (int at = seek(head(bucketOf(hash, (int) before)), hash, version); at != NONE; at = seek(slots.next(at), hash, version)) {
                E entry = slots.tryRead(at);
                if (entry != null && slots.isCurrent(hash, version) && wanted.test(entry)) {
                    found = found == null ? new ArrayList<>(1) : found;
                    found.add(entry);
                }
            }
            if (slots.isCurrent(hash, version) && shape == before) {
                return found == null ? List.of() : found;
            }
        }
    }

    /** The slot of an entry; {@link Pages#NONE} if it is not in this index. Thread-safe. */
    public int locate(StoredEntry entry) {
        long hash = entry.keyHash();
        while (true) {
            long before = shape;
            long version = slots.version(hash);
            int at = seek(head(bucketOf(hash, (int) before)), hash, version);
            while (at != NONE && !slots.holds(at, entry)) {
                at = seek(slots.next(at), hash, version);
            }
            if (at != NONE || slots.isCurrent(hash, version) && shape == before) {
                return at;
            }
        }
    }

    /** The first slot with this hash, from one on. {@link Pages#NONE} if there is none, and as soon as the version changes: the links may then lead anywhere. */
    private int seek(int first, long hash, long version) {
        for (int at = first; at != NONE && slots.isCurrent(hash, version); at = slots.next(at)) {
            int order = Long.compareUnsigned(slots.keyHash(at), hash);
            if (order >= 0) {
                return order == 0 ? at : NONE;
            }
        }
        return NONE;
    }

    /**
     * Reads what {@link #find(Key)} will read for the keys with these hashes, and the ends of the entries. It goes step by step for all keys together, so that no read has
     * to wait for that of another key. Thread-safe.
     *
     * @param found gets the first slots with these hashes, as far as they are near the beginning of their buckets; any numbers for the rest
     * @return a number that depends on what was read
     */
    public long look(long[] hashes, int[] found) {
        int buckets = (int) shape;
        for (int i = 0; i < hashes.length; i++) {
            found[i] = head(bucketOf(hashes[i], buckets));
        }
        for (int step = 0; step < LOOKS; step++) {
            for (int i = 0; i < hashes.length; i++) {
                int at = found[i];
                found[i] = at == NONE || slots.keyHash(at) == hashes[i] ? at : slots.next(at);
            }
        }
        return read(found);
    }

    /** Does the same for about so many entries from a hash on, for the writing thread, which is about to visit them in this order. */
    public void lookAhead(long hash, int maxEntries) {
        long bucketCount = (long) Math.min(maxEntries, MAX_LOOKS_AHEAD) * buckets() / Math.max(count(), buckets() / 2);
        long[] hashes = new long[(int) bucketCount];
        long position = hash;
        for (int i = 0; i < hashes.length; i++) {
            hashes[i] = position;
            position = endOfBucket(position);
        }
        lookAtBuckets(hashes);
    }

    /**
     * Loads the entries in the buckets of these hashes into the processor's cache, for the writing thread. It follows
     * all lists together, one link at a time, so that their cache misses overlap.
     */
    public void lookAtBuckets(long[] hashes) {
        int[] found = new int[hashes.length];
        int buckets = (int) shape;
        int count = 0;
        for (long hash : hashes) {
            found[count] = head(bucketOf(hash, buckets));
            count += found[count] == NONE ? 0 : 1;
        }
        long read = 0;
        while (count > 0) {
            for (int i = 0; i < count; i++) {
                read += slots.look(found[i]);
            }
            int left = 0;
            for (int i = 0; i < count; i++) {
                found[left] = slots.next(found[i]);
                left += found[left] == NONE ? 0 : 1;
            }
            count = left;
        }
        lookedAhead += read;
    }

    /** Loads these slots into the processor's cache, and the beginnings of those behind them. Returns a number that depends on what was read. Thread-safe. */
    long read(int[] found) {
        long read = 0;
        for (int at : found) {
            read += slots.look(at);
        }
        for (int at : found) {
            // Whoever replaces an entry also looks whether the one behind it has the same hash.
            read += at == NONE ? 0 : slots.keyHash(slots.next(at));
        }
        return read;
    }

    // ---- for the writing thread

    /** Whether there is an entry with this hash. */
    public boolean has(long hash) {
        return firstSlotWith(hash) != NONE;
    }

    /** The first entry with this hash; null if there is none. The others are those behind it ({@link #nextWithHash}). */
    public @Nullable E firstWith(long hash) {
        return slots.readOrNull(firstSlotWith(hash));
    }

    /** The only entry with this hash; null if there is none, or if there are several. */
    public @Nullable E onlyWith(long hash) {
        int first = firstSlotWith(hash);
        return first == NONE || hasHash(slots.next(first), hash) ? null : slots.read(first);
    }

    /** Whether no entry but this one has its hash. This one need not be in the index. Copies no entry. */
    public boolean hasNoOther(StoredEntry entry) {
        int first = firstSlotWith(entry.keyHash());
        return first == NONE || slots.holds(first, entry) && !hasHash(slots.next(first), entry.keyHash());
    }

    /** Adds an entry that has a slot. Replaces and returns the one with the same key, if there is one. That keeps its slot. */
    public @Nullable E put(E entry) {
        return put(entry, null);
    }

    /** @param expected is returned if it is the replaced entry, which saves a copy; null if the caller has none */
    public @Nullable E put(E entry, @Nullable E expected) {
        long hash = entry.keyHash();
        int slot = slots.slotOf(entry);
        int bucket = bucketOf(hash, (int) shape);
        int previous = NONE;
        int at = head(bucket);
        while (at != NONE && Long.compareUnsigned(slots.keyHash(at), hash) < 0) {
            previous = at;
            at = slots.next(at);
        }
        while (hasHash(at, hash)) {
            if (slots.hasKeyOf(at, entry)) {
                E old = expected != null && slots.find(expected) == at ? expected : slots.read(at);
                slots.setNext(slot, slots.next(at));
                link(bucket, previous, slot);
                return old;
            }
            previous = at;
            at = slots.next(at);
        }
        insert(bucket, previous, slot, at);
        return null;
    }

    /** Adds an entry that has a slot, even if the index has others with its key. */
    void add(E entry) {
        int bucket = bucketOf(entry.keyHash(), (int) shape);
        int previous = NONE;
        int at = head(bucket);
        while (at != NONE && Long.compareUnsigned(slots.keyHash(at), entry.keyHash()) < 0) {
            previous = at;
            at = slots.next(at);
        }
        insert(bucket, previous, slots.slotOf(entry), at);
    }

    private void insert(int bucket, int previous, int slot, int next) {
        slots.setNext(slot, next);
        link(bucket, previous, slot);
        count.add(1);
        if (count() > (int) shape && (int) shape < MAX_BUCKETS) {
            split();
        }
    }

    /** Removes this entry, which keeps its slot. Returns whether it was in the index. */
    public boolean remove(E entry) {
        int slot = slots.find(entry);
        if (slot == NONE || !replace(slot, slots.next(slot))) {
            return false;
        }
        count.add(-1);
        for (int merges = 0; merges < MERGES_PER_REMOVAL; merges++) {
            if (count() < (int) shape / 2 && (int) shape > MIN_BUCKETS) {
                merge();
            }
        }
        return true;
    }

    /** Lets the link to a slot lead to another one. Returns false if the slot is not in the index. */
    public boolean replace(int slot, int by) {
        int bucket = bucketOf(slots.keyHash(slot), (int) shape);
        int previous = NONE;
        int at = head(bucket);
        while (at != NONE && at != slot) {
            previous = at;
            at = slots.next(at);
        }
        if (at != NONE) {
            link(bucket, previous, by);
        }
        return at != NONE;
    }

    /** The first entry with at least this hash, unsigned; null if there is none. */
    public @Nullable E firstAtOrAfter(long hash) {
        return slots.readOrNull(firstSlotAtOrAfter(hash));
    }

    /** The hash of {@link #firstAtOrAfter}. Copies no entry. */
    public OptionalLong firstHashAtOrAfter(long hash) {
        int at = firstSlotAtOrAfter(hash);
        return at == NONE ? OptionalLong.empty() : OptionalLong.of(slots.keyHash(at));
    }

    /** The first entry whose hash is at least this one and has the same upper half; null if there is none. The others are those behind it ({@link #nextWithHalf}). */
    public @Nullable E firstOfHalf(long hash) {
        int at = ceiling(hash);
        return at != NONE && slots.keyHash(at) >>> Integer.SIZE == hash >>> Integer.SIZE ? slots.read(at) : null;
    }

    /** The entry behind this one if it has the same hash; null otherwise, and if this one has left the index. */
    public @Nullable E nextWithHash(StoredEntry entry) {
        return nextWith(entry, -1);
    }

    /** As {@link #nextWithHash}, if the upper half of the hash is the same. */
    public @Nullable E nextWithHalf(StoredEntry entry) {
        return nextWith(entry, -1L << Integer.SIZE);
    }

    /** The next entry in the order of hashes. The given one must be in the index. */
    public @Nullable E after(E entry) {
        int next = slots.next(slots.slotOf(entry));
        if (next != NONE) {
            return slots.read(next);
        }
        long position = endOfBucket(entry.keyHash());
        return position == 0 ? null : firstAtOrAfter(position);
    }

    public int buckets() {
        return (int) shape;
    }

    /** The first slot of a bucket, before those behind it ({@link EntrySlots#next}). Buckets that follow each other lie side by side in memory, and their entries have nothing in common. */
    public int bucketHead(int bucket) {
        return head(bucket);
    }

    // ---- helpers

    private int firstSlotAtOrAfter(long hash) {
        long position = hash;
        while (true) {
            int at = ceiling(position);
            if (at != NONE) {
                return at;
            }
            position = endOfBucket(position);
            if (position == 0) {
                return NONE;
            }
        }
    }

    /** The first slot in the bucket of a hash that has this hash or a higher one. */
    private int ceiling(long hash) {
        int at = head(bucketOf(hash, (int) shape));
        while (at != NONE && Long.compareUnsigned(slots.keyHash(at), hash) < 0) {
            at = slots.next(at);
        }
        return at;
    }

    private @Nullable E nextWith(StoredEntry entry, long hashBits) {
        int at = entry.isFrom(slots) ? slots.find(entry) : NONE;
        if (at == NONE || slots.hasEnded(at)) {
            return null;
        }
        int next = slots.next(at);
        return next != NONE && ((slots.keyHash(next) ^ entry.keyHash()) & hashBits) == 0 ? slots.read(next) : null;
    }

    private int firstSlotWith(long hash) {
        int at = ceiling(hash);
        return hasHash(at, hash) ? at : NONE;
    }

    private boolean hasHash(int slot, long hash) {
        return slot != NONE && slots.keyHash(slot) == hash;
    }

    /** The lowest hash behind the bucket of this one; 0 if that is the last bucket. */
    private long endOfBucket(long hash) {
        int buckets = (int) shape;
        int shift = Long.SIZE - depth(bucketOf(hash, buckets), buckets);
        return (hash >>> shift) + 1 << shift;
    }

    /** The bucket of a hash: its highest bits, reversed. If that bucket does not exist yet, one bit less is used. */
    private static int bucketOf(long hash, int buckets) {
        int half = Integer.highestOneBit(buckets);
        int bucket = Integer.reverse((int) (hash >>> 32)) & 2 * half - 1;
        return bucket < buckets ? bucket : bucket - half;
    }

    /** How many of the highest bits of a hash choose this bucket. */
    private static int depth(int bucket, int buckets) {
        int half = Integer.highestOneBit(buckets);
        int bits = Integer.numberOfTrailingZeros(half);
        return bucket >= half || bucket + half < buckets ? bits + 1 : bits;
    }

    private int head(int bucket) {
        int[] @Nullable [] all = segments;
        int index = bucket >>> SEGMENT_BITS;
        if (index >= all.length) {
            return NONE;
        }
        int[] segment = (int[]) SEGMENT.getAcquire(all, index);
        int place = bucket & SEGMENT_BUCKETS - 1;
        return segment == null || place >= segment.length ? NONE : (int) BUCKET.getAcquire(segment, place);
    }

    private void setHead(int bucket, int slot) {
        BUCKET.setRelease(segments[bucket >>> SEGMENT_BITS], bucket & SEGMENT_BUCKETS - 1, slot);
    }

    private void link(int bucket, int previous, int slot) {
        if (previous == NONE) {
            setHead(bucket, slot);
        } else {
            slots.setNext(previous, slot);
        }
    }

    private void publish(int buckets) {
        shape = (shape >>> 32) + 1 << 32 | buckets;
    }

    /** Adds a bucket, which takes the upper half of the hashes of an existing one. */
    private void split() {
        int fresh = (int) shape;
        int half = Integer.highestOneBit(fresh);
        int old = fresh - half;
        long bit = Long.MIN_VALUE >>> Integer.numberOfTrailingZeros(half);
        int last = NONE;
        int first = head(old);
        while (first != NONE && (slots.keyHash(first) & bit) == 0) {
            last = first;
            first = slots.next(first);
        }
        makeRoom(fresh);
        setHead(fresh, first);
        publish(fresh + 1);
        link(old, last, NONE);
    }

    /** Removes the last bucket, and appends its list to the bucket that it was split from. */
    private void merge() {
        int gone = (int) shape - 1;
        int old = gone - Integer.highestOneBit(gone);
        int last = NONE;
        for (int at = head(old); at != NONE; at = slots.next(at)) {
            last = at;
        }
        link(old, last, head(gone));
        publish(gone);
        setHead(gone, NONE);
        giveBack(gone);
    }

    private void makeRoom(int bucket) {
        int index = bucket >>> SEGMENT_BITS;
        int place = bucket & SEGMENT_BUCKETS - 1;
        if (index >= segments.length) {
            segments = Arrays.copyOf(segments, 2 * segments.length);
        }
        int[] segment = segments[index];
        if (segment == null) {
            SEGMENT.setRelease(segments, index, new int[SEGMENT_BUCKETS]);
        } else if (place >= segment.length) {
            // Only the first segment starts small. Copying it is safe, because only this thread writes.
            SEGMENT.setRelease(segments, index, Arrays.copyOf(segment, 2 * segment.length));
        }
    }

    private void giveBack(int bucket) {
        int index = bucket >>> SEGMENT_BITS;
        if (index > 0 && (bucket & SEGMENT_BUCKETS - 1) == 0) {
            SEGMENT.setRelease(segments, index, null);
            if (segments.length > 1 && index <= segments.length / 4) {
                segments = Arrays.copyOf(segments, segments.length / 2);
            }
        }
    }
}
