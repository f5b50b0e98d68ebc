package io.grapevine.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.base.Slice;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Checks the laws of merging, and of the encoded form, on random values. */
final class TypedValueLaws {

    private static final int SEEDS = TestSize.of(400, 2_000, 10_000);
    /** Few changes swap two slots, so this has no short form. */
    private static final int DAMAGED_SEEDS = 2_000;
    private static final byte[] BEFORE = {1, 2, 3};
    private static final byte[] ONE = {(byte) '1'};

    @Test
    void anyOrderOfMergesGivesEqualBytes() {
        for (int seed : TestSize.seeds(0, SEEDS)) {
            List<TypedValue> values = new RandomValues(seed).draw(seed % 40);
            TypedValue a = values.get(0);
            TypedValue b = values.get(1);
            TypedValue c = values.get(2);
            byte[] all = a.join(b).join(c).encode();
            assertThat(c.join(a.join(b)).encode()).as("commutative, seed %d", seed).isEqualTo(all);
            assertThat(a.join(b.join(c)).encode()).as("associative, seed %d", seed).isEqualTo(all);
            assertThat(a.join(b).join(c).join(b).join(a).encode()).as("idempotent, seed %d", seed).isEqualTo(all);
        }
    }

    @Test
    void whatIsEncodedIsReadBack() throws InvalidValueException {
        for (int seed : TestSize.seeds(0, SEEDS)) {
            List<TypedValue> values = new RandomValues(seed).draw(seed % 40);
            TypedValue value = values.get(0).join(values.get(1));
            byte[] bytes = value.encode();
            TypedValue read = TypedValue.decode(value.type(), bytes, 0);
            assertThat(read.encode()).as("seed %d", seed).isEqualTo(bytes);
            assertThat(read.type()).isEqualTo(value.type());
            // Merges tell what the copy contains besides its fields.
            assertThat(read.join(values.get(2)).encode()).as("seed %d", seed).isEqualTo(value.join(values.get(2)).encode());
        }
    }

    @Test
    void changingOneFieldOfEncodedBytesGivesTheSameValue() throws InvalidValueException {
        int changed = 0;
        for (int seed : TestSize.seeds(0, SEEDS)) {
            RandomValues random = new RandomValues(seed);
            List<TypedValue> values = random.draw(seed % 40);
            TypedValue value = seed % 2 == 0 ? values.get(0) : values.get(0).join(values.get(1));
            if (value instanceof StreamValue || value instanceof DocumentValue || value instanceof BloomValue) {
                // Their changes write other fields.
                continue;
            }
            byte[] name = random.nextName();
            UnaryOperator<TypedValue> change = random.nextChange(0, name);
            TypedValue expected = change.apply(value);
            byte[] bytes = value.encode();
            byte[] inside = new byte[bytes.length + 7];
            System.arraycopy(bytes, 0, inside, 3, bytes.length);
            byte[] result = TypedValue.changeField(inside, 3, 3 + bytes.length, name, change);
            if (result != null) {
                assertThat(result).as("seed %d", seed).isEqualTo(expected.encode());
                changed++;
            } else {
                boolean hasNewWriter = expected.fields().writers().size() > value.fields().writers().size();
                assertThat(expected == value || expected.isEmpty() || hasNewWriter || hasDeadlines(value) || hasDeadlines(expected)).as("seed %d", seed).isTrue();
            }
        }
        assertThat(changed).isGreaterThan(SEEDS / 4);
    }

    @Test
    void editingEncodedBytesGivesTheSameValue() throws InvalidValueException {
        int puts = 0;
        int pushes = 0;
        int adds = 0;
        EncodedEdit edit = new EncodedEdit();
        for (int seed : TestSize.seeds(0, 4 * SEEDS)) {
            RandomValues random = new RandomValues(seed);
            List<TypedValue> values = random.draw(seed % 40);
            TypedValue value = seed % 2 == 0 ? values.get(0) : values.get(0).join(values.get(1));
            byte[] name = random.nextName();
            Write write = random.nextWrite(0);
            byte[] text = random.nextText();
            byte[] bytes = behind(BEFORE, value.encode());
            if (!write.unbroken()) {
                continue;
            }
            TypedValue expected = value;
            byte[] edited = null;
            if (value instanceof HashValue hash) {
                edited = edit.put(bytes, BEFORE.length, write.origin(), write.timestamp(), inside(name), inside(text));
                expected = hash.put(write, name, text);
                if (edited != null) {
                    byte[] other = random.nextName();
                    byte[] both = edit.put(edited, BEFORE.length, write.origin(), write.timestamp(), inside(other), inside(ONE));
                    assertThat(both).as("seed %d", seed).isEqualTo(behind(BEFORE, hash.put(write, name, text).put(write, other, ONE).encode()));
                    edited = edit.put(bytes, BEFORE.length, write.origin(), write.timestamp(), inside(name), inside(text));
                }
            } else if (value instanceof SetValue set) {
                edited = edit.put(bytes, BEFORE.length, write.origin(), write.timestamp(), inside(name), null);
                expected = set.add(write, name);
            } else if (value instanceof SortedSetValue sorted) {
                edited = edit.put(bytes, BEFORE.length, write.origin(), write.timestamp(), inside(name), inside(SortedSetValue.scoreText(seed * 0.5)));
                expected = sorted.put(write, name, seed * 0.5);
            } else if (value instanceof ListValue list) {
                boolean first = seed % 3 == 0;
                edited = edit.push(bytes, BEFORE.length, write.origin(), write.timestamp(), first, inside(text));
                expected = first ? list.addFirst(write, List.of(text)) : list.addLast(write, List.of(text));
            }
            if (edited != null) {
                assertThat(edited).as("seed %d", seed).isEqualTo(behind(BEFORE, expected.encode()));
                assertThat(edit.number()).as("seed %d", seed).isEqualTo(value instanceof ListValue ? expected.size() : expected.size() - value.size());
                puts += value instanceof ListValue ? 0 : 1;
                pushes += value instanceof ListValue ? 1 : 0;
            }
            if (!(value instanceof HashValue || value instanceof CounterValue)) {
                continue;
            }
            long amount = random.nextInteger();
            byte[] sum = edit.add(bytes, BEFORE.length, write.origin(), write.timestamp(), name, amount);
            if (sum != null) {
                TypedValue added = value instanceof HashValue hash ? hash.add(write, name, amount) : ((CounterValue) value).add(write, amount);
                assertThat(sum).as("seed %d", seed).isEqualTo(behind(BEFORE, added.encode()));
                assertThat(Long.toString(edit.number()).getBytes(StandardCharsets.ISO_8859_1)).as("seed %d", seed)
                        .isEqualTo(added instanceof HashValue hash ? hash.get(name) : ((CounterValue) added).text());
                adds++;
            }
        }
        assertThat(puts).isGreaterThan(SEEDS / 4);
        assertThat(pushes).isGreaterThan(SEEDS / 20);
        assertThat(adds).isGreaterThan(SEEDS / 20);
    }

    /** The map holds such a value as it is, and not as bytes. */
    @Test
    void editsNeverMakeALargeValue() throws InvalidValueException {
        Origin run = new Origin(0, 7);
        HashValue hash = HashValue.EMPTY;
        ListValue list = ListValue.EMPTY;
        for (int i = 0; i < TypedValue.LARGE_FIELDS - 1; i++) {
            hash = hash.put(new Write(run, i + 1, true), new byte[] {(byte) i}, ONE);
            list = list.addLast(new Write(run, i + 1, true), List.of(ONE));
        }
        Write next = new Write(run, TypedValue.LARGE_FIELDS, true);
        byte[] fresh = {(byte) 0x80};
        EncodedEdit edit = new EncodedEdit();
        assertThat(hash.put(next, fresh, ONE).isLarge()).isTrue();
        assertThat(edit.put(hash.encode(), 0, run, next.timestamp(), Slice.of(fresh), Slice.of(ONE))).isNull();
        assertThat(edit.put(hash.encode(), 0, run, next.timestamp(), Slice.of(new byte[] {3}), Slice.of(ONE))).as("no new field").isNotNull();
        assertThat(edit.push(list.encode(), 0, run, next.timestamp(), true, Slice.of(ONE))).isNull();
        byte[] bytes = hash.encode();
        assertThat(TypedValue.changeField(bytes, 0, bytes.length, fresh, field -> ((HashValue) field).put(next, fresh, ONE))).isNull();
    }

    @Test
    void aFirstWriteGivesTheSameBytes() {
        EncodedEdit edit = new EncodedEdit();
        for (int seed : TestSize.seeds(0, SEEDS)) {
            RandomValues random = new RandomValues(seed);
            byte[] name = random.nextName();
            byte[] text = random.nextText();
            long amount = random.nextInteger();
            Write write = new Write(new Origin(seed, random.nextInteger() >>> 1), 1 + (random.nextInteger() >>> 3), false);
            Origin run = write.origin();
            long timestamp = write.timestamp();
            checkFirst(edit, write, HashValue.EMPTY.put(write, name, text), 1, value -> edit.put(value, BEFORE.length, run, timestamp, inside(name), inside(text)));
            checkFirst(edit, write, HashValue.EMPTY.add(write, name, amount), amount, value -> edit.add(value, BEFORE.length, run, timestamp, name, amount));
            checkFirst(edit, write, CounterValue.ZERO.add(write, amount), amount, value -> edit.add(value, BEFORE.length, run, timestamp, CounterValue.NAME, amount));
            checkFirst(edit, write, SetValue.EMPTY.add(write, name), 1, value -> edit.put(value, BEFORE.length, run, timestamp, inside(name), null));
            for (boolean first : new boolean[] {true, false}) {
                ListValue list = first ? ListValue.EMPTY.addFirst(write, List.of(text)) : ListValue.EMPTY.addLast(write, List.of(text));
                checkFirst(edit, write, list, 1, value -> edit.push(value, BEFORE.length, run, timestamp, first, inside(text)));
            }
        }
    }

    private static void checkFirst(EncodedEdit edit, Write write, TypedValue wanted, long number, UnaryOperator<byte[]> first) {
        assertThat(first.apply(edit.begin(BEFORE, wanted.type(), write.origin(), write.timestamp()))).as("%s, %s", wanted.type(), write).isEqualTo(behind(BEFORE, wanted.encode()));
        assertThat(edit.number()).isEqualTo(number);
    }

    /** As a part of a longer array. */
    private static Slice inside(byte[] bytes) {
        return new Slice().set(behind(behind(BEFORE, bytes), BEFORE), BEFORE.length, BEFORE.length + bytes.length);
    }

    /** Changed bytes are either refused, or they are the only encoding of some other value, which can be used. */
    @Test
    @Slow
    void changedBytesAreRefusedOrEncodeAnotherValue() {
        int refused = 0;
        int read = 0;
        for (int seed : TestSize.seeds(0, DAMAGED_SEEDS)) {
            SplittableRandom random = new SplittableRandom(seed);
            List<TypedValue> values = new RandomValues(seed).draw(30);
            byte[] bytes = values.get(0).join(values.get(1)).encode();
            for (int i = 0; i < 20; i++) {
                byte[] changed = change(bytes, random);
                try {
                    TypedValue other = TypedValue.decode(values.get(0).type(), changed, 0);
                    assertThat(other.encode()).as("seed %d", seed).isEqualTo(changed);
                    assertThat(sorted(other).encode()).as("seed %d", seed).isEqualTo(changed);
                    if (other.type() == values.get(2).type()) {
                        assertThat(other.join(values.get(2)).encode()).as("seed %d", seed).isEqualTo(values.get(2).join(other).encode());
                    }
                    read++;
                } catch (InvalidValueException e) {
                    refused++;
                }
            }
        }
        assertThat(refused).isGreaterThan(read);
        assertThat(read).isPositive();
    }

    /** The same value with all its parts in order. Trees and lists keep the order in which they were read. */
    private static TypedValue sorted(TypedValue value) {
        List<Field> fields = new ArrayList<>();
        value.fields().visit(0, value.fields().size(), field -> fields.add(Field.of(field.name(), field.cells().stream()
                .map(TypedValueLaws::sorted).sorted(Cell.NEWEST_FIRST).toList())));
        fields.sort(null);
        return TypedValue.of(value.type(), new Fields(value.fields().writers(), Tree.of(fields)));
    }

    private static Cell sorted(Cell cell) {
        Cell.Sum sum = cell.sum();
        return sum == null ? cell : new Cell(cell.writer(), cell.timestamp(), cell.text(),
                new Cell.Sum(sum.setter(), sum.setAt(), sum.slots().stream().sorted(Slot.BY_ID).toList()));
    }

    private static boolean hasDeadlines(TypedValue value) {
        return value instanceof HashValue hash && hash.hasDeadlines();
    }

    private static byte[] behind(byte[] before, byte[] bytes) {
        byte[] all = Arrays.copyOf(before, before.length + bytes.length);
        System.arraycopy(bytes, 0, all, before.length, bytes.length);
        return all;
    }

    private static byte[] change(byte[] bytes, SplittableRandom random) {
        int at = random.nextInt(bytes.length);
        byte[] changed = bytes.clone();
        switch (random.nextInt(4)) {
            case 0 -> changed = Arrays.copyOf(bytes, at);
            case 1 -> changed = Arrays.copyOf(bytes, bytes.length + 1 + random.nextInt(3));
            case 2 -> changed[at] ^= (byte) (1 << random.nextInt(8));
            default -> changed[at] = (byte) random.nextInt();
        }
        return changed;
    }
}
