package io.grapevine.crdt;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds entries by key. A linear hash table (Litwin, "Linear Hashing", 1980), which grows and shrinks one bucket at a
 * time. One thread writes; readers take no lock and never wait.
 *
 * <p>Each bucket is a linked list of entries, sorted by the key's hash as an unsigned number. The highest bits of the
 * hash, reversed, choose the bucket. So a bucket holds one interval of hashes, and a split cuts its list in two without
 * moving an entry. This is the idea of Shalev and Shavit's split-ordered lists (2006); with a single writer their
 * sentinel nodes are not needed. A scan by hash goes bucket by bucket, and its position remains valid when the table
 * grows or shrinks.
 *
 * <p>Why does a reader never miss a key that is present throughout?
 *
 * <ul>
 * <li>Entries are added, replaced and removed by a single release write of one link.
 * <li>A removed entry keeps its link, which leads to all entries after it.
 * <li>Only a split or a merge of buckets cuts a list, and both publish the new number of buckets before they do. A
 *     reader that finds nothing starts again if the number has changed. Changes are counted as well, because a split
 *     and a merge together restore the old number.
 * </ul>
 */
final class KeyIndex {

    private static final int SEGMENT_BITS = 8;
    private static final int SEGMENT_BUCKETS = 1 << SEGMENT_BITS;
    private static final int MIN_BUCKETS = 16;
    /** How many entries of a bucket {@link #look} reads. Few keys have more before them. */
    private static final int LOOKS = 2;
    private static final int MAX_LOOKS_AHEAD = 64;
    private static final int MAX_BUCKETS = 1 << 30;
    /** Buckets to merge per removed entry, at most. Two are enough to keep at least half as many entries as buckets. */
    private static final int MERGES_PER_REMOVAL = 2;

    private static final VarHandle BUCKET = MethodHandles.arrayElementVarHandle(Entry[].class);
    private static final VarHandle SEGMENT = MethodHandles.arrayElementVarHandle(Entry[][].class);

    private volatile @Nullable Entry[] @Nullable [] segments = new Entry[1][];
    /** The number of buckets in the lower 32 bits, and above them how often it changed. */
    private volatile long shape = MIN_BUCKETS;
    private final SingleWriterCounter count = new SingleWriterCounter();
    /** Depends on what {@link #lookAhead} has read. Otherwise, the JIT would remove the reads. */
    @SuppressWarnings("UnusedVariable")
    private long lookedAhead;

    KeyIndex() {
        segments[0] = new Entry[MIN_BUCKETS];
    }

    // ---- thread-safe

    int count() {
        return (int) count.get();
    }

    /** Returns the entry with this key. Thread-safe. */
    @Nullable Entry find(long hash, byte[] bytes, int from, int to) {
        while (true) {
            long before = shape;
            Entry entry = head(bucketOf(hash, (int) before));
            while (entry != null) {
                if (entry.keyHash() == hash) {
                    if (entry.hasKey(bytes, from, to)) {
                        return entry;
                    }
                } else if (Long.compareUnsigned(entry.keyHash(), hash) > 0) {
                    break;
                }
                entry = entry.next();
            }
            if (shape == before) {
                return null;
            }
        }
    }

    @Nullable Entry find(Key key) {
        return find(key.hash(), key.bytes(), 0, key.bytes().length);
    }

    @Nullable Entry find(long hash, EntryBlock content) {
        return find(hash, content.block(), EntryBlock.HEADER_BYTES, EntryBlock.HEADER_BYTES + content.keyLength());
    }

    /** Returns the entries with this hash that a test accepts, in the order of the index. Thread-safe. */
    List<Entry> findAll(long hash, Predicate<Entry> wanted) {
        while (true) {
            long before = shape;
            List<Entry> found = null;
            Entry entry = head(bucketOf(hash, (int) before));
            while (entry != null && Long.compareUnsigned(entry.keyHash(), hash) <= 0) {
                if (entry.keyHash() == hash && wanted.test(entry)) {
                    found = found == null ? new ArrayList<>(1) : found;
                    found.add(entry);
                }
                entry = entry.next();
            }
            if (shape == before) {
                return found == null ? List.of() : found;
            }
        }
    }

    /**
     * Reads what {@link #find(Key)} will read for the keys with these hashes, and the ends of the entries. It goes step by step for all keys together, so that no read has
     * to wait for that of another key. Thread-safe.
     *
     * @param found gets the first entries with these hashes, as far as they are near the beginning of their buckets; others or null for the rest
     * @return a number that depends on what was read
     */
    long look(long[] hashes, @Nullable Entry[] found) {
        int buckets = (int) shape;
        for (int i = 0; i < hashes.length; i++) {
            found[i] = head(bucketOf(hashes[i], buckets));
        }
        for (int step = 0; step < LOOKS; step++) {
            for (int i = 0; i < hashes.length; i++) {
                Entry entry = found[i];
                found[i] = entry == null || entry.keyHash() == hashes[i] ? entry : entry.next();
            }
        }
        return read(found);
    }

    /** Does the same for about so many entries from a hash on, for the writing thread, which is about to visit them in this order. */
    void lookAhead(long hash, int maxEntries) {
        @Nullable Entry[] found = new Entry[Math.min(maxEntries, MAX_LOOKS_AHEAD)];
        int buckets = (int) shape;
        // That of most buckets. Some have twice as many hashes.
        long step = Long.MIN_VALUE >>> Integer.numberOfTrailingZeros(Integer.highestOneBit(buckets));
        long position = hash;
        for (int i = 0; i < found.length; i++) {
            found[i] = head(bucketOf(position, buckets));
            position += step;
        }
        lookedAhead += read(found);
    }

    private static long read(@Nullable Entry[] found) {
        long read = 0;
        for (Entry entry : found) {
            // Whoever replaces an entry also looks whether the one behind it has the same hash.
            Entry behind = entry == null ? null : entry.next();
            read += behind == null ? 0 : behind.keyHash();
        }
        for (Entry entry : found) {
            read += entry == null ? 0 : entry.block().length;
        }
        for (Entry entry : found) {
            read += entry == null ? 0 : entry.block()[entry.block().length - 1];
        }
        return read;
    }

    // ---- for the writing thread

    /** The first entry with this hash; null if there is none. The others are those behind it ({@link Entry#next}). */
    @Nullable Entry firstWith(long hash) {
        Entry entry = head(bucketOf(hash, (int) shape));
        while (entry != null && Long.compareUnsigned(entry.keyHash(), hash) < 0) {
            entry = entry.next();
        }
        return entry != null && entry.keyHash() == hash ? entry : null;
    }

    /** The only entry with this hash; null if there is none, or if there are several. */
    @Nullable Entry onlyWith(long hash) {
        Entry first = firstWith(hash);
        Entry second = first == null ? null : first.next();
        return second != null && second.keyHash() == hash ? null : first;
    }

    /** Adds an entry. Replaces and returns the one with the same key, if there is one. */
    @Nullable Entry put(Entry entry) {
        int bucket = bucketOf(entry.keyHash(), (int) shape);
        Entry previous = null;
        Entry at = head(bucket);
        while (at != null && Long.compareUnsigned(at.keyHash(), entry.keyHash()) < 0) {
            previous = at;
            at = at.next();
        }
        while (at != null && at.keyHash() == entry.keyHash()) {
            if (at.hasKeyOf(entry)) {
                entry.setNext(at.next());
                link(bucket, previous, entry);
                return at;
            }
            previous = at;
            at = at.next();
        }
        entry.setNext(at);
        link(bucket, previous, entry);
        count.add(1);
        if (count() > (int) shape && (int) shape < MAX_BUCKETS) {
            split();
        }
        return null;
    }

    /** Removes this entry. Returns whether it was in the index. */
    boolean remove(Entry entry) {
        int bucket = bucketOf(entry.keyHash(), (int) shape);
        Entry previous = null;
        Entry at = head(bucket);
        while (at != null && at != entry) {
            previous = at;
            at = at.next();
        }
        if (at == null) {
            return false;
        }
        link(bucket, previous, entry.next());
        count.add(-1);
        for (int merges = 0; merges < MERGES_PER_REMOVAL; merges++) {
            if (count() < (int) shape / 2 && (int) shape > MIN_BUCKETS) {
                merge();
            }
        }
        return true;
    }

    /** The first entry with at least this hash, unsigned; null if there is none. */
    @Nullable Entry firstAtOrAfter(long hash) {
        long position = hash;
        while (true) {
            int buckets = (int) shape;
            int bucket = bucketOf(position, buckets);
            for (Entry entry = head(bucket); entry != null; entry = entry.next()) {
                if (Long.compareUnsigned(entry.keyHash(), position) >= 0) {
                    return entry;
                }
            }
            int shift = Long.SIZE - depth(bucket, buckets);
            position = (position >>> shift) + 1 << shift;
            if (position == 0) {
                return null;
            }
        }
    }

    /** The first entry whose hash is at least this one and has the same upper half; null if there is none. The others are those behind it ({@link Entry#next}). */
    @Nullable Entry firstOfHalf(long hash) {
        Entry entry = head(bucketOf(hash, (int) shape));
        while (entry != null && Long.compareUnsigned(entry.keyHash(), hash) < 0) {
            entry = entry.next();
        }
        return entry != null && entry.keyHash() >>> Integer.SIZE == hash >>> Integer.SIZE ? entry : null;
    }

    /** The next entry in the order of hashes. The given one must be in the index. */
    @Nullable Entry after(Entry entry) {
        Entry next = entry.next();
        if (next != null) {
            return next;
        }
        int buckets = (int) shape;
        int shift = Long.SIZE - depth(bucketOf(entry.keyHash(), buckets), buckets);
        long position = (entry.keyHash() >>> shift) + 1 << shift;
        return position == 0 ? null : firstAtOrAfter(position);
    }

    int buckets() {
        return (int) shape;
    }

    /** The first entry of a bucket, before those behind it ({@link Entry#next}). Buckets that follow each other lie side by side in memory, and their entries have nothing in common. */
    @Nullable Entry bucketHead(int bucket) {
        return head(bucket);
    }

    // ---- helpers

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

    private @Nullable Entry head(int bucket) {
        @Nullable Entry[] @Nullable [] all = segments;
        int index = bucket >>> SEGMENT_BITS;
        if (index >= all.length) {
            return null;
        }
        @Nullable Entry[] segment = (Entry[]) SEGMENT.getAcquire(all, index);
        int slot = bucket & SEGMENT_BUCKETS - 1;
        return segment == null || slot >= segment.length ? null : (Entry) BUCKET.getAcquire(segment, slot);
    }

    private void setHead(int bucket, @Nullable Entry entry) {
        BUCKET.setRelease(segments[bucket >>> SEGMENT_BITS], bucket & SEGMENT_BUCKETS - 1, entry);
    }

    private void link(int bucket, @Nullable Entry previous, @Nullable Entry entry) {
        if (previous == null) {
            setHead(bucket, entry);
        } else {
            previous.setNext(entry);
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
        Entry last = null;
        Entry first = head(old);
        while (first != null && (first.keyHash() & bit) == 0) {
            last = first;
            first = first.next();
        }
        makeRoom(fresh);
        setHead(fresh, first);
        publish(fresh + 1);
        link(old, last, null);
    }

    /** Removes the last bucket, and appends its list to the bucket that it was split from. */
    private void merge() {
        int gone = (int) shape - 1;
        int old = gone - Integer.highestOneBit(gone);
        Entry last = null;
        for (Entry entry = head(old); entry != null; entry = entry.next()) {
            last = entry;
        }
        link(old, last, head(gone));
        publish(gone);
        setHead(gone, null);
        giveBack(gone);
    }

    private void makeRoom(int bucket) {
        int index = bucket >>> SEGMENT_BITS;
        int slot = bucket & SEGMENT_BUCKETS - 1;
        if (index >= segments.length) {
            segments = Arrays.copyOf(segments, 2 * segments.length);
        }
        @Nullable Entry[] segment = segments[index];
        if (segment == null) {
            SEGMENT.setRelease(segments, index, new Entry[SEGMENT_BUCKETS]);
        } else if (slot >= segment.length) {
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
