package io.grapevine.store.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Deadlines;
import io.grapevine.store.BareEntry;
import io.grapevine.store.EntrySlots;
import io.grapevine.store.KeyIndex;
import io.grapevine.store.block.EntryBlock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the order of keys with a TreeMap, also where many keys share the half of their hash by which the order knows them. */
final class KeyOrderLaws {

    private static final Comparator<byte[]> BY_BYTES = Arrays::compareUnsigned;

    private final EntrySlots<BareEntry> slots = BareEntry.newSlots();
    private final KeyIndex<BareEntry> shared = new KeyIndex<>(slots);
    private final KeyIndex<BareEntry> local = new KeyIndex<>(slots);
    private final KeyOrders orders = new KeyOrders(shared, local);
    private final TreeMap<byte[], BareEntry> sharedModel = new TreeMap<>(BY_BYTES);
    private final TreeMap<byte[], BareEntry> localModel = new TreeMap<>(BY_BYTES);
    private long number;

    /** @param halves how many halves of hashes there are */
    @ParameterizedTest
    @ValueSource(ints = {300, 2_000, 1_000_000_000})
    void eachRangeHasTheKeysOfATreeMap(int halves) {
        SplittableRandom random = new SplittableRandom(halves);
        for (int phase = 0; phase < 7; phase++) {
            boolean grows = phase % 2 == 0;
            int steps = 3_000 >> phase / 2;
            for (int step = 0; step < steps; step++) {
                boolean isLocal = random.nextInt(10) == 0;
                TreeMap<byte[], BareEntry> model = isLocal ? localModel : sharedModel;
                byte[] key = model.isEmpty() || random.nextInt(4) == 0 || grows && random.nextInt(10) > 0 ? key(random) : near(model, key(random));
                change(isLocal ? local : shared, model, key, hash(key, halves), random.nextInt(10) < (grows ? 9 : 1));
                if (step % 500 == 0) {
                    orders.prepare(random.nextInt(3_000));
                    check(random);
                }
            }
            while (!orders.prepare(100)) {
                continue;
            }
            check(random);
        }
        assertThat(sharedModel).as("changes in all phases").isNotEmpty();
    }

    private void change(KeyIndex<BareEntry> index, TreeMap<byte[], BareEntry> model, byte[] key, long hash, boolean put) {
        BareEntry old = model.remove(key);
        if (put) {
            BareEntry entry = slots.add(new BareEntry(++number, Deadlines.NEVER, EntryBlock.pack(key, new byte[0], new byte[0]), hash));
            model.put(key, entry);
            if (index.put(entry) == null) {
                orders.add(entry);
            }
        } else if (old != null) {
            index.remove(old);
            orders.remove(old);
        }
    }

    private void check(SplittableRandom random) {
        KeyOrder order = orders.isComplete() ? orders.of(0) : null;
        if (order == null) {
            return;
        }
        int ranges = 0;
        for (byte[] from = new byte[0]; from != null; ranges++) {
            List<Long> halves = new ArrayList<>();
            byte[] end = order.next(from, null, KeyOrder.MAX_KEYS, half -> halves.add(Integer.toUnsignedLong(half)));
            assertThat(halves).doesNotHaveDuplicates().hasSizeLessThan(KeyOrder.MAX_KEYS);
            assertThat(new TreeSet<>(halves)).isEqualTo(halves(from, end));
            from = end;
        }
        assertThat(ranges).as("ranges are joined").isLessThan(10 + (sharedModel.size() + localModel.size()) / 8);
        for (byte[] from = new byte[0]; from != null;) {
            Set<Long> halves = new TreeSet<>();
            byte[] end = order.next(from, null, 1 + random.nextInt(100), half -> halves.add(Integer.toUnsignedLong(half)));
            assertThat(halves).containsAll(halves(from, end));
            from = end;
        }
        for (int i = 0; i < 20; i++) {
            byte[] key = key(random);
            byte[] prefix = Arrays.copyOf(key, random.nextInt(key.length));
            int least = random.nextInt(3) == 0 ? random.nextInt() : 0;
            int most = 1 + random.nextInt(400);
            int[] smallest = order.smallestHalves(prefix, least, most);
            assertThat(smallest.length).isLessThanOrEqualTo(most);
            int last = smallest.length < most ? -1 : smallest[most - 1];
            assertThat(sorted(smallest)).containsAll(halves(prefix, end(prefix)).stream()
                    .filter(half -> half >= Integer.toUnsignedLong(least) && half <= Integer.toUnsignedLong(last)).toList());
            int inRanges = order.rangeCount(prefix, Integer.MAX_VALUE);
            assertThat(inRanges * KeyOrder.MAX_KEYS).isGreaterThanOrEqualTo(halves(prefix, end(prefix)).size());
            assertThat(inRanges).isBetween(1, ranges);
        }
    }

    /** The upper halves of the hashes of the keys from one key on and before another. */
    private TreeSet<Long> halves(byte[] from, byte @Nullable [] end) {
        TreeSet<Long> halves = new TreeSet<>();
        for (TreeMap<byte[], BareEntry> model : List.of(sharedModel, localModel)) {
            (end == null ? model.tailMap(from, true) : model.subMap(from, true, end, false)).values()
                    .forEach(entry -> halves.add(entry.keyHash() >>> 32));
        }
        return halves;
    }

    private static TreeSet<Long> sorted(int[] halves) {
        return IntStream.of(halves).mapToObj(Integer::toUnsignedLong).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The first key behind all those with a prefix; null if there is none. */
    private static byte @Nullable [] end(byte[] prefix) {
        for (int length = prefix.length; length > 0; length--) {
            if (prefix[length - 1] != -1) {
                byte[] end = Arrays.copyOf(prefix, length);
                end[length - 1]++;
                return end;
            }
        }
        return null;
    }

    private static byte[] near(TreeMap<byte[], BareEntry> model, byte[] key) {
        byte[] next = model.ceilingKey(key);
        return next == null ? model.firstKey() : next;
    }

    private static long hash(byte[] key, int halves) {
        long hash = new SplittableRandom(Arrays.hashCode(key)).nextLong();
        return (long) (int) (0x9E3779B9L * Long.remainderUnsigned(hash, halves)) << 32 | hash & 0xffff;
    }

    /** Keys of which many begin alike, some with the beginning of another key, or with bytes that are easily taken for signs. */
    private static byte[] key(SplittableRandom random) {
        byte[] letters = {0, 1, 'a', 'b', 0x7f, -128, -1};
        byte[] key = new byte[1 + random.nextInt(random.nextInt(5) == 0 ? 14 : 5) + 9 * random.nextInt(2)];
        Arrays.fill(key, (byte) 'x');
        for (int i = key.length > 9 ? 9 : 0; i < key.length; i++) {
            key[i] = letters[random.nextInt(letters.length)];
        }
        return key;
    }
}
