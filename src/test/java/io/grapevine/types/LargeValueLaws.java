package io.grapevine.types;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.testkit.TestSize;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Checks values with hundreds of fields, which three nodes change and merge: what is kept up to date with each change must be what the whole value gives. */
final class LargeValueLaws {

    private static final int SEEDS = TestSize.of(4, 12, 20);
    private static final int FIELDS = 700;

    private final Origin[] origins = new Origin[3];
    private long clock = 1_766_192_400_000L << ValueWriter.COUNTER_BITS;

    @Test
    void sumsAndOrdersFollowEachChange() throws InvalidValueException {
        for (int seed : TestSize.seeds(0, SEEDS)) {
            SplittableRandom random = new SplittableRandom(seed);
            List<TypedValue> values = start(random);
            for (int step = 0; step < 60; step++) {
                int node = random.nextInt(values.size());
                TypedValue before = values.get(node);
                TypedValue merged = random.nextInt(4) == 0 ? values.get(random.nextInt(values.size())) : before;
                TypedValue after = merged == before ? change(random, before, node) : before.join(merged);
                values.set(node, after);
                TypedValue read = TypedValue.decode(after.encode());
                assertThat(after.contentHash()).as("seed %d, step %d", seed, step).isEqualTo(read.contentHash());
                assertThat(after.weightBytes()).as("seed %d, step %d", seed, step).isEqualTo(read.weightBytes());
                assertThat(Tree.isBalanced(after.fields().tree())).as("seed %d, step %d", seed, step).isTrue();
                TypedValue shared = read.sharing(values.get(random.nextInt(values.size())));
                assertThat(shared.encode()).as("seed %d, step %d", seed, step).isEqualTo(after.encode());
                assertThat(shared.contentHash()).as("seed %d, step %d", seed, step).isEqualTo(after.contentHash());
                assertThat(Tree.isBalanced(shared.fields().tree())).as("seed %d, step %d", seed, step).isTrue();
                if (shared instanceof SortedSetValue sorted && read instanceof SortedSetValue same) {
                    List<ScoredMember> members = sorted.range(0, sorted.size());
                    assertThat(members).as("seed %d, step %d", seed, step).isEqualTo(same.range(0, same.size()));
                    int from = random.nextInt(1 + members.size());
                    List<ScoredMember> slices = new ArrayList<>();
                    sorted.visitSlices(from, members.size(), name -> slices.add(new ScoredMember(name.copy(), members.get(from + slices.size()).score())));
                    assertThat(slices).as("seed %d, step %d", seed, step).isEqualTo(members.subList(from, members.size()));
                }
                if (after instanceof SortedSetValue sorted && read instanceof SortedSetValue same) {
                    assertThat(sorted.range(0, sorted.size())).as("seed %d, step %d", seed, step).isEqualTo(same.range(0, same.size()));
                }
                if (after instanceof HashValue hash) {
                    long now = random.nextInt(1_000);
                    assertThat(hash.at(now).encode()).as("seed %d, step %d", seed, step).isEqualTo(read.at(now).encode());
                }
                assertThat(after.changedBytesSince(before)).as("seed %d, step %d", seed, step).isGreaterThanOrEqualTo(differentBytes(before, after));
                assertThat(after.changedBytesSince(merged)).as("seed %d, step %d", seed, step).isGreaterThanOrEqualTo(differentBytes(merged, after));
                byte[] changes = Objects.requireNonNull(after.changesSince(before, Integer.MAX_VALUE));
                TypedValue made = before.changed(changes);
                assertThat(requireNonNull(made).encode()).as("seed %d, step %d", seed, step).isEqualTo(after.encode());
                assertThat(made.contentHash()).isEqualTo(after.contentHash());
                if (made instanceof SortedSetValue sorted && after instanceof SortedSetValue same) {
                    assertThat(sorted.range(0, sorted.size())).as("seed %d, step %d", seed, step).isEqualTo(same.range(0, same.size()));
                }
            }
            TypedValue one = values.get(0).join(values.get(1)).join(values.get(2));
            TypedValue other = values.get(2).join(values.get(0).join(values.get(1)));
            assertThat(one.encode()).as("seed %d", seed).isEqualTo(other.encode());
            assertThat(one.contentHash()).as("seed %d", seed).isEqualTo(other.contentHash());
        }
    }

    @Test
    void changesAreAsShortAsWhatTheyChange() throws InvalidValueException {
        SplittableRandom random = new SplittableRandom(1);
        Arrays.setAll(origins, i -> Origin.random(random));
        SortedSetValue many = SortedSetValue.EMPTY;
        for (int i = 0; i < 20_000; i++) {
            many = many.put(nextWrite(random, 0), name(i), i);
        }
        many.prepare();
        SortedSetValue later = many.put(nextWrite(random, 0), name(777), 5).remove(nextWrite(random, 0), name(778));
        byte[] changes = Objects.requireNonNull(later.changesSince(many, 1_000));
        assertThat(changes).hasSizeLessThan(60);
        assertThat(later.changedBytesSince(many)).isBetween(differentBytes(many, later), 200L);
        assertThat(many.changedBytesSince(later)).as("back to an earlier version").isEqualTo(Long.MAX_VALUE);
        assertThat(requireNonNull(many.changed(changes)).contentHash()).isEqualTo(later.contentHash());
        assertThat(later.changesSince(many, changes.length - 1)).as("more than allowed").isNull();
        assertThat(many.changesSince(later, 1_000)).as("back to an earlier version").isNull();
        assertThat(SetValue.of(List.of()).changesSince(many, 1_000)).as("of another type").isNull();
    }

    /** What a faulty memory module does. The sums that each change keeps up to date do not tell. */
    @Test
    void onlyTheComputedHashTellsThatMemoryHasChanged() throws ReflectiveOperationException {
        SplittableRandom random = new SplittableRandom(2);
        Arrays.setAll(origins, i -> Origin.random(random));
        SortedSetValue value = SortedSetValue.EMPTY;
        for (int i = 0; i < FIELDS; i++) {
            value = value.put(nextWrite(random, 0), name(i), i);
        }
        long hash = value.contentHash();
        assertThat(value.computedHash()).isEqualTo(hash);
        byte[] bytes = (byte[]) field(Tree.firstLeaf(requireNonNull(value.fields().tree())), "bytes");
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] ^= 1;
            assertThat(value.contentHash()).isEqualTo(hash);
            assertThat(value.computedHash()).as("byte %d of %d", i, bytes.length).isNotEqualTo(hash);
            bytes[i] ^= 1;
        }
    }

    private static Object field(Object of, String name) throws ReflectiveOperationException {
        Field field = of.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return requireNonNull(field.get(of));
    }

    private List<TypedValue> start(SplittableRandom random) {
        Arrays.setAll(origins, i -> Origin.random(random));
        TypedValue.Type type = TypedValue.Type.values()[1 + random.nextInt(3)];
        TypedValue value = TypedValue.of(type, Fields.NONE);
        int fields = random.nextInt(FIELDS);
        for (int i = 0; i < fields; i++) {
            value = change(random, value, 0);
        }
        value.prepare();
        return new ArrayList<>(List.of(value, value, value));
    }

    private static long differentBytes(TypedValue one, TypedValue other) {
        long[] bytes = new long[1];
        Tree.visitDifference(one.fields().tree(), other.fields().tree(), (before, after) -> {
            bytes[0] += (before == null ? 0 : before.weightBytes()) + (after == null ? 0 : after.weightBytes());
            return true;
        });
        return bytes[0];
    }

    private TypedValue change(SplittableRandom random, TypedValue value, int node) {
        Write write = nextWrite(random, node);
        byte[] name = name(random.nextInt(FIELDS));
        boolean remove = random.nextInt(4) == 0;
        boolean add = random.nextInt(4) == 0;
        if (random.nextInt(500) == 0) {
            return value.cleared(write);
        }
        if (value instanceof HashValue hash) {
            if (hash.contains(name) && random.nextInt(3) == 0) {
                return hash.expire(write, name, random.nextInt(5) == 0 ? HashValue.NEVER : 1 + random.nextInt(1_000));
            }
            byte[] text = new byte[random.nextInt(50) == 0 ? 3_000 : random.nextInt(20)];
            return remove ? hash.remove(write, name) : add && hash.get(name) == null ? hash.add(write, name, 7) : hash.put(write, name, text);
        } else if (value instanceof SetValue set) {
            return remove ? set.remove(write, name) : add ? set.addAll(write, List.of(name, name(random.nextInt(FIELDS)))) : set.add(write, name);
        }
        SortedSetValue sorted = (SortedSetValue) value;
        return remove ? sorted.remove(write, name) : add ? sorted.add(write, name, 0.5) : sorted.put(write, name, random.nextInt(100));
    }

    private Write nextWrite(SplittableRandom random, int node) {
        clock += random.nextInt(3) == 0 ? 1 : (long) random.nextInt(100_000) << ValueWriter.COUNTER_BITS;
        return new Write(origins[node], clock, true);
    }

    private static byte[] name(int number) {
        return ("m" + number).getBytes(StandardCharsets.UTF_8);
    }
}
