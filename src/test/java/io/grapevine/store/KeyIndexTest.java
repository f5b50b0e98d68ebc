package io.grapevine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.ClusterKey;
import io.grapevine.base.Deadlines;
import io.grapevine.base.KeyedHash;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Compares the key index with a TreeMap, and reads it from other threads while it grows and shrinks. */
final class KeyIndexTest {

    private static final KeyedHash HASH = KeyedHash.derive(new ClusterKey("laws"), "map");

    private final EntrySlots<BareEntry> slots = BareEntry.newSlots();

    @Test
    void agreesWithATreeMapWhileGrowingAndShrinking() {
        for (int seed = 0; seed < 20; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            KeyIndex<BareEntry> index = new KeyIndex<>(slots);
            Map<String, BareEntry> expected = new TreeMap<>();
            for (int step = 0; step < 4_000; step++) {
                boolean growing = step / 1_000 % 2 == 0;
                String name = "key" + random.nextInt(1_500);
                if (random.nextInt(10) < (growing ? 8 : 2)) {
                    BareEntry entry = entry(name);
                    assertThat(index.put(entry)).isEqualTo(expected.put(name, entry));
                } else {
                    BareEntry entry = expected.remove(name);
                    assertThat(entry == null || index.remove(entry)).isTrue();
                    assertThat(entry == null || !index.remove(entry)).isTrue();
                }
                assertThat(index.count()).isEqualTo(expected.size());
                assertThat(index.find(key(name))).isEqualTo(expected.get(name));
            }
            expected.forEach((name, entry) -> assertThat(index.find(key(name))).isEqualTo(entry));
            assertThat(all(index)).containsExactlyElementsOf(byHash(expected));
        }
    }

    @Test
    void keepsNoMoreThanTwiceAsManyBucketsAsEntries() {
        KeyIndex<BareEntry> index = new KeyIndex<>(slots);
        List<BareEntry> entries = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            entries.add(entry("key" + i));
            index.put(entries.get(i));
            assertThat(index.buckets()).isBetween(Math.max(16, i + 1), Math.max(16, 2 * (i + 2)));
        }
        for (BareEntry entry : entries) {
            index.remove(entry);
            assertThat(index.buckets()).isLessThanOrEqualTo(Math.max(16, 2 * index.count() + 2));
        }
        assertThat(index.buckets()).isEqualTo(16);
    }

    @Test
    void distinguishesKeysWithEqualHashes() {
        KeyIndex<BareEntry> index = new KeyIndex<>(slots);
        BareEntry one = slots.add(new BareEntry(1, Deadlines.NEVER, EntryBlock.pack(bytes("one"), bytes(""), bytes("")), -7));
        BareEntry two = slots.add(new BareEntry(2, Deadlines.NEVER, EntryBlock.pack(bytes("two"), bytes(""), bytes("")), -7));
        index.put(one);
        index.put(two);
        assertThat(index.find(-7, one)).isEqualTo(one);
        assertThat(index.find(-7, two)).isEqualTo(two);
        assertThat(index.remove(one)).isTrue();
        assertThat(index.find(-7, one)).isNull();
        assertThat(index.find(-7, two)).isEqualTo(two);
    }

    /** Each read finds a key that is present throughout, even while it is overwritten, and never another key's entry. */
    @Test
    void readersNeverMissAKeyThatIsPresentThroughout() throws InterruptedException {
        KeyIndex<BareEntry> index = new KeyIndex<>(slots);
        List<Key> steady = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            steady.add(key("steady" + i));
            index.put(entry("steady" + i));
        }
        AtomicBoolean done = new AtomicBoolean();
        AtomicReference<String> missed = new AtomicReference<>();
        List<Thread> readers = new ArrayList<>();
        for (int reader = 0; reader < 2; reader++) {
            SplittableRandom random = new SplittableRandom(reader);
            readers.add(new Thread(() -> {
                while (!done.get()) {
                    Key key = steady.get(random.nextInt(steady.size()));
                    BareEntry found = index.find(key);
                    if (found == null || !found.hasKey(key.bytes(), 0, key.bytes().length)) {
                        missed.compareAndSet(null, key.toString());
                    }
                }
            }));
        }
        readers.forEach(Thread::start);
        SplittableRandom random = new SplittableRandom(99);
        List<BareEntry> passing = new ArrayList<>();
        for (int wave = 0; wave < 40 && missed.get() == null; wave++) {
            int size = 1 << random.nextInt(5, 14);
            while (passing.size() < size) {
                BareEntry entry = entry("passing" + wave + "-" + passing.size());
                passing.add(entry);
                index.put(entry);
                index.put(entry("steady" + random.nextInt(steady.size())));
            }
            while (passing.size() > size / 8) {
                index.remove(passing.remove(random.nextInt(passing.size())));
            }
        }
        done.set(true);
        for (Thread reader : readers) {
            reader.join();
        }
        assertThat(missed.get()).isNull();
    }

    private static List<BareEntry> all(KeyIndex<BareEntry> index) {
        List<BareEntry> all = new ArrayList<>();
        for (BareEntry entry = index.firstAtOrAfter(0); entry != null; entry = index.after(entry)) {
            all.add(entry);
        }
        return all;
    }

    private static List<BareEntry> byHash(Map<String, BareEntry> entries) {
        List<BareEntry> sorted = new ArrayList<>(entries.values());
        sorted.sort((one, other) -> Long.compareUnsigned(one.keyHash(), other.keyHash()));
        return sorted;
    }

    private BareEntry entry(String name) {
        return slots.add(new BareEntry(1, Deadlines.NEVER, EntryBlock.pack(bytes(name), bytes(""), bytes("")), key(name).hash()));
    }

    private static Key key(String name) {
        return Key.of(HASH, bytes(name));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
