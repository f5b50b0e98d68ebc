package io.grapevine.store.order;

import io.grapevine.base.Bytes;
import io.grapevine.store.KeyIndex;
import io.grapevine.store.StoredEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one database in the order of their bytes, as clients know them. For the writing thread.
 *
 * <p>A key is noted by the upper half of its hash: four bytes, by which the key index finds the entry. So nothing changes here when an entry is overwritten,
 * and none is kept in memory. Keys may share a half. Whoever looks one up gets the entries of all of them, and takes those whose keys are in the range that
 * he reads.
 *
 * <p>A new key is noted behind the others of its range. The range is sorted when somebody lists it, and stays so until the next key comes. Apart from that,
 * its keys are only read when it is full and cut into {@link #PARTS}.
 *
 * <h2>Decision 35: keys are kept in order while somebody lists them</h2>
 * Beside the index by hash there is one by key ({@code store/order/KeyOrder}), for pages of keys, removals by prefix, and patterns that begin with letters.
 * The first few lists look at all entries instead, and the next one makes the node build it, in slices. It is dropped when more keys have come or gone since it was last read than there are entries.
 * That costs at most twice what knowing the future would, and a node on which nobody lists keys pays nothing.
 *
 * <ul>
 * <li><b>A key is noted by four bytes of its hash.</b> So an overwrite changes nothing here, and the garbage collector has no references to follow.
 *     In a sorted tree of references, each overwrite would have to find its place again.
 * <li><b>Ranges of up to 256 keys are sorted when they are read</b>, not when they are written.
 * <li><b>{@code SCAN} keeps its cursor</b>, a position in the order of hashes. Cursors in the order of keys are numbers, so the node would have to
 *     remember a key for each, and no other node could continue.
 * </ul>
 *
 * <p><i>An option in the config</i> would not help: nobody knows to set it before the first removal by prefix is slow.
 *
 * <p><b>Cost.</b> The first list after a start reads the whole map. While there is an order, it takes up to 8 bytes for each entry, and a {@code
 * PUT} of a new key has 0.95 of its speed.
 */
final class KeyOrder {

    /** Orders entries by the keys that clients know. */
    static final Comparator<StoredEntry> BY_KEY = (one, other) -> {
        int from = one.shownKeyOffset();
        return -compare(other, one.head(), from, from + one.shownKeyLength());
    };

    /** The most keys in a range. */
    static final int MAX_KEYS = 256;
    private static final int PARTS = 4;
    /** Ranges with fewer keys are joined. */
    private static final int MIN_KEYS = MAX_KEYS / 4;
    /** How many keys of a range are compared to find out where to cut it. */
    private static final int SAMPLES = 8 * PARTS;
    static final int LEAST_TO_CUT = SAMPLES;
    /** The most ranges in one list. */
    private static final int MAX_RANGES = 256;
    private static final int MIN_RANGES = MAX_RANGES / 8;

    private final int database;
    private final KeyIndex<?> shared;
    private final KeyIndex<?> local;
    /** Ranges in lists, and these in a list, so that there is little to move when a range is added. */
    private final KeyRanges<KeyRanges<HashHalves>> lists = new KeyRanges<>(new byte[0], new KeyRanges<>(new byte[0], new HashHalves(0)));

    KeyOrder(int database, KeyIndex<?> shared, KeyIndex<?> local) {
        this.database = database;
        this.shared = shared;
        this.local = local;
    }

    // ---- changes

    /** Adds the key of an entry that has come into an index. */
    void add(StoredEntry entry) {
        add(entry, MAX_KEYS);
    }

    /** @param most a range with so many keys is cut, at least {@link #LEAST_TO_CUT} */
    void add(StoredEntry entry, int most) {
        Place place = find(entry);
        HashHalves keys = place.keys();
        int half = HashHalves.of(entry);
        if (only(half) == null && keys.contains(half)) {
            keys.unsort();
            return;
        }
        keys.add(half);
        if (keys.count() >= most) {
            split(place);
        }
    }

    /** Removes the key of an entry that has left its index, unless another entry there has the same key. */
    void remove(StoredEntry entry) {
        Place place = find(entry);
        int half = HashHalves.of(entry);
        if (entries(half, place.start(), place.end()).isEmpty()) {
            place.keys().remove(half);
            if (place.keys().count() < MIN_KEYS) {
                join(place);
            }
        }
    }

    // ---- reads

    /**
     * Visits the upper halves of the hashes of the next keys, and perhaps those of some others.
     *
     * @param from the first key, or any before it
     * @param end the key to stop at; null for none
     * @param most how many, except where keys share a half
     * @return all keys before this one were visited; null if there are no more
     */
    byte @Nullable [] next(byte[] from, byte @Nullable [] end, int most, IntConsumer visitor) {
        Place place = find(from, 0, from.length);
        HashHalves keys = place.keys();
        byte[] next = place.end();
        boolean isFromStart = Arrays.compareUnsigned(from, place.start()) <= 0;
        boolean isToEnd = end == null || next != null && Arrays.compareUnsigned(next, end) <= 0;
        boolean isWhole = isFromStart && isToEnd && keys.count() <= most || !keys.isSorted() && !sort(keys);
        int first = isWhole || isFromStart ? 0 : firstFrom(from, keys);
        int last = isWhole || isToEnd || end == null ? keys.count() : firstFrom(end, keys);
        if (first < 0 || last < 0) {
            keys.visit(0, keys.count(), visitor);
            return next;
        }
        StoredEntry rest = isWhole || last - first <= most ? null : only(keys.get(first + most));
        keys.visit(first, rest == null ? last : first + most, visitor);
        return rest != null ? rest.shownKeyBytes() : last < keys.count() ? null : next;
    }

    /** Sorts a range. Returns false if some of its keys share their halves with others, so that it cannot be sorted. */
    private boolean sort(HashHalves keys) {
        prefetch(keys);
        List<StoredEntry> entries = new ArrayList<>(keys.count());
        for (int i = 0; i < keys.count(); i++) {
            StoredEntry only = only(keys.get(i));
            if (only == null) {
                return false;
            }
            entries.add(only);
        }
        entries.sort(BY_KEY);
        keys.sort(entries);
        return true;
    }

    /** Where the keys from a given one on begin in a sorted range; -1 if that cannot be said, because a key shares its half with one of another range. */
    private int firstFrom(byte[] key, HashHalves keys) {
        int low = 0;
        int high = keys.count();
        while (low < high) {
            int middle = (low + high) >>> 1;
            StoredEntry entry = only(keys.get(middle));
            if (entry == null) {
                return -1;
            } else if (compare(entry, key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** In how many ranges keys with a prefix can be. Does not count on when there are more than {@code most}. */
    int rangeCount(byte[] prefix, int most) {
        Place first = find(prefix, 0, prefix.length);
        byte[] end = firstBehind(prefix);
        Place last = end == null ? new Place(lists, lists.count() - 1, lists.get(lists.count() - 1).count() - 1) : find(end, 0, end.length);
        int count = last.at - first.at + 1;
        for (int list = first.list; list < last.list && count <= most; list++) {
            count += lists.get(list).count();
        }
        return count;
    }

    /** The first key behind all those with a prefix; null if there is none. */
    static byte @Nullable [] firstBehind(byte[] prefix) {
        for (int length = prefix.length; length > 0; length--) {
            if (prefix[length - 1] != -1) {
                byte[] end = Arrays.copyOf(prefix, length);
                end[length - 1]++;
                return end;
            }
        }
        return null;
    }

    /**
     * The smallest upper halves of hashes, as unsigned numbers, in the ranges that can have keys with a prefix.
     *
     * @param least leaves out smaller ones
     * @param most how many; there are fewer only if these are all
     */
    int[] smallestHalves(byte[] prefix, int least, int most) {
        SmallestHalves smallest = new SmallestHalves(least, most);
        byte[] end = firstBehind(prefix);
        byte[] from = prefix;
        while (from != null && Bytes.startsWith(from, prefix)) {
            from = next(from, end, Integer.MAX_VALUE, smallest::add);
        }
        return smallest.toArray();
    }

    // ---- places

    /** One of the ranges: the one at this place of this list. */
    private record Place(KeyRanges<KeyRanges<HashHalves>> lists, int list, int at) {

        KeyRanges<HashHalves> ranges() {
            return lists.get(list);
        }

        HashHalves keys() {
            return ranges().get(at);
        }

        byte[] start() {
            return ranges().start(at);
        }

        /** The key before which the range ends; null for the last one. */
        byte @Nullable [] end() {
            if (at + 1 < ranges().count()) {
                return ranges().start(at + 1);
            }
            return list + 1 < lists.count() ? lists.start(list + 1) : null;
        }
    }

    private Place find(StoredEntry entry) {
        int from = entry.shownKeyOffset();
        return find(entry.head(), from, from + entry.shownKeyLength());
    }

    private Place find(byte[] bytes, int from, int to) {
        int list = lists.find(bytes, from, to);
        return new Place(lists, list, lists.get(list).find(bytes, from, to));
    }

    private void split(Place place) {
        prefetch(place.keys());
        int[] halves = place.keys().toArray();
        List<StoredEntry> entries = new ArrayList<>(halves.length);
        List<StoredEntry> more = new ArrayList<>();
        for (int half : halves) {
            StoredEntry only = only(half);
            if (only == null) {
                List<StoredEntry> all = entries(half, place.start(), place.end());
                entries.add(all.get(0));
                more.addAll(all.subList(1, all.size()));
            } else {
                entries.add(only);
            }
        }
        List<byte[]> cuts = cuts(entries);
        HashHalves[] parts = new HashHalves[PARTS];
        Arrays.setAll(parts, part -> new HashHalves(halves.length / PARTS + SAMPLES / 2));
        entries.addAll(more);
        for (StoredEntry entry : entries) {
            int part = 0;
            while (part < cuts.size() && compare(entry, cuts.get(part)) >= 0) {
                part++;
            }
            int half = HashHalves.of(entry);
            if (more.isEmpty() || !parts[part].contains(half)) {
                parts[part].add(half);
            }
        }
        KeyRanges<HashHalves> ranges = place.ranges();
        ranges.set(place.at, parts[0]);
        for (int part = 1; part < PARTS; part++) {
            ranges.insert(place.at + part, cuts.get(part - 1), parts[part]);
        }
        if (ranges.count() > MAX_RANGES) {
            KeyRanges<HashHalves> upper = ranges.splitOff();
            lists.insert(place.list + 1, upper.start(0), upper);
        }
    }

    /** The keys at which to cut into {@link #PARTS} of about the same size. All entries have different keys, so that each part gets one. */
    private static List<byte[]> cuts(List<StoredEntry> entries) {
        StoredEntry[] some = entries.toArray(StoredEntry[]::new);
        // Of fewer, some would be taken twice.
        if (entries.size() >= 2 * SAMPLES) {
            some = new StoredEntry[SAMPLES];
            for (int i = 0; i < SAMPLES; i++) {
                // Weyl's sequence spreads them evenly, out of step with any pattern in which the keys came.
                some[i] = entries.get((int) ((i * 0x9E3779B9L & 0xffffffffL) * entries.size() >>> Integer.SIZE));
            }
        }
        Arrays.sort(some, BY_KEY);
        List<byte[]> cuts = new ArrayList<>(PARTS - 1);
        for (int part = 1; part < PARTS; part++) {
            int at = part * some.length / PARTS;
            byte[] above = some[at].shownKeyBytes();
            cuts.add(Arrays.copyOf(above, Arrays.mismatch(some[at - 1].shownKeyBytes(), above) + 1));
        }
        return cuts;
    }

    /** Joins a range that has few keys with a neighbour that has few as well, and so their list. */
    private void join(Place place) {
        KeyRanges<HashHalves> ranges = place.ranges();
        int left = Math.min(place.at, ranges.count() - 2);
        if (left < 0 || ranges.get(left).count() + ranges.get(left + 1).count() > MAX_KEYS / 2) {
            return;
        }
        ranges.get(left).addAll(ranges.get(left + 1));
        ranges.remove(left + 1);
        int first = Math.min(place.list, lists.count() - 2);
        if (ranges.count() < MIN_RANGES && first >= 0 && lists.get(first).count() + lists.get(first + 1).count() <= MAX_RANGES / 2) {
            lists.get(first).append(lists.get(first + 1));
            lists.remove(first + 1);
        }
    }

    // ---- entries

    /** The entries of a range lie anywhere in memory. Read one by one, each would cost two cache misses in a row. */
    private void prefetch(HashHalves keys) {
        long[] hashes = new long[keys.count()];
        for (int i = 0; i < hashes.length; i++) {
            hashes[i] = HashHalves.lowest(keys.get(i));
        }
        shared.lookAtBuckets(hashes);
    }

    /** The only entry with an upper half of a hash; null if there are several. */
    private @Nullable StoredEntry only(int half) {
        StoredEntry first = shared.firstOfHalf(HashHalves.lowest(half));
        if (local.count() > 0) {
            StoredEntry other = local.firstOfHalf(HashHalves.lowest(half));
            if (first == null || other != null) {
                return first == null && other != null && local.nextWithHalf(other) == null ? other : null;
            }
        }
        return first == null || shared.nextWithHalf(first) == null ? first : null;
    }

    /** The entries with an upper half of a hash whose keys are in a range. */
    private List<StoredEntry> entries(int half, byte[] start, byte @Nullable [] end) {
        StoredEntry one = shared.firstOfHalf(HashHalves.lowest(half));
        StoredEntry other = local.count() == 0 ? null : local.firstOfHalf(HashHalves.lowest(half));
        if (one == null && other == null) {
            return List.of();
        }
        List<StoredEntry> found = new ArrayList<>(2);
        for (StoredEntry entry = one; entry != null; entry = shared.nextWithHalf(entry)) {
            addIfWithin(found, entry, start, end);
        }
        for (StoredEntry entry = other; entry != null; entry = local.nextWithHalf(entry)) {
            addIfWithin(found, entry, start, end);
        }
        return found;
    }

    private void addIfWithin(List<StoredEntry> found, StoredEntry entry, byte[] start, byte @Nullable [] end) {
        if (entry.kind().isOfClients() && entry.database() == database && compare(entry, start) >= 0 && (end == null || compare(entry, end) < 0)) {
            found.add(entry);
        }
    }

    static int compare(StoredEntry entry, byte[] key) {
        return compare(entry, key, 0, key.length);
    }

    private static int compare(StoredEntry entry, byte[] bytes, int from, int to) {
        int start = entry.shownKeyOffset();
        return Arrays.compareUnsigned(entry.head(), start, start + entry.shownKeyLength(), bytes, from, to);
    }
}
