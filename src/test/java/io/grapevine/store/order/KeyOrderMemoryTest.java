package io.grapevine.store.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Deadlines;
import io.grapevine.store.BareEntry;
import io.grapevine.store.EntrySlots;
import io.grapevine.store.KeyIndex;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.testkit.Slow;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The order of keys takes at most eight bytes for each, however they came and went. */
final class KeyOrderMemoryTest {

    private static final int COUNT = 60_000;
    /** Lists of ranges, and free places in them, while there are few keys. */
    private static final int FIXED_BYTES = 16_384;

    private final EntrySlots<BareEntry> slots = BareEntry.newSlots();
    private final KeyIndex<BareEntry> index = new KeyIndex<>(slots);
    private final KeyOrders orders = new KeyOrders(index, new KeyIndex<>(slots));
    private final List<BareEntry> entries = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    @Slow
    void takesEightBytesForAKey() throws IllegalAccessException {
        for (int i = 0; i < COUNT; i++) {
            put("made/" + random.nextLong());
        }
        prepare();
        check("made at once");
        for (int i = 0; i < COUNT; i++) {
            put(String.format("in order/%09d", i));
        }
        check("with keys that came in order");
        for (int i = 0; i < COUNT; i++) {
            put("at random/" + Long.toHexString(random.nextLong()));
        }
        check("with keys that came at random");
        while (entries.size() > 100) {
            // The last one takes its place, so that keys go in no order.
            int at = random.nextInt(entries.size());
            BareEntry entry = entries.set(at, entries.get(entries.size() - 1));
            entries.remove(entries.size() - 1);
            index.remove(entry);
            orders.remove(entry);
            prepare();
            if (entries.size() % 10_000 == 0 || entries.size() == 1_000) {
                check("after most keys went");
            }
        }
        check("after nearly all keys went");
    }

    private void put(String name) {
        byte[] block = EntryBlock.pack(name.getBytes(StandardCharsets.US_ASCII), new byte[0], new byte[0]);
        BareEntry entry = slots.add(new BareEntry(entries.size(), Deadlines.NEVER, block, random.nextLong()));
        entries.add(entry);
        index.put(entry);
        orders.add(entry);
    }

    /** Also keeps the order from being dropped. */
    private void prepare() {
        while (!orders.prepare(1_000)) {
            continue;
        }
    }

    private void check(String when) throws IllegalAccessException {
        assertThat(orders.isComplete()).isTrue();
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        long bytes = bytes(orders.of(0), seen);
        assertThat(bytes).as("%s, of %s keys", when, entries.size()).isLessThanOrEqualTo(8L * entries.size() + FIXED_BYTES);
        assertThat(bytes).isGreaterThan(4L * entries.size());
    }

    /** What an object takes with all that it refers to, on a JVM with compressed references, without the indexes of the map. */
    private static long bytes(@Nullable Object object, Set<Object> seen) throws IllegalAccessException {
        if (object == null || object instanceof KeyIndex || !seen.add(object)) {
            return 0;
        }
        Class<?> type = object.getClass();
        long own = 12;
        long others = 0;
        if (type.isArray()) {
            boolean holdsReferences = !type.getComponentType().isPrimitive();
            own = 16 + (long) Array.getLength(object) * (holdsReferences ? 4 : size(type.getComponentType()));
            for (int i = 0; holdsReferences && i < Array.getLength(object); i++) {
                others += bytes(Array.get(object, i), seen);
            }
        } else {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    own += size(field.getType());
                    if (!field.getType().isPrimitive()) {
                        field.setAccessible(true);
                        others += bytes(field.get(object), seen);
                    }
                }
            }
        }
        return (own + 7) / 8 * 8 + others;
    }

    private static int size(Class<?> type) {
        return type == long.class ? 8 : type == byte.class || type == boolean.class ? 1 : 4;
    }
}
