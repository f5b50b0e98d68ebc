package io.grapevine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.grapevine.types.BloomSettings;
import io.grapevine.types.BloomValue;
import io.grapevine.types.CounterValue;
import io.grapevine.types.DocumentNode;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.HashValue;
import io.grapevine.types.HyperLogLog;
import io.grapevine.types.HyperLogLogValue;
import io.grapevine.types.ListValue;
import io.grapevine.types.SetValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.StreamId;
import io.grapevine.types.StreamValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Treats a value of any type as a set of numbered elements, for laws over all types. No switch here has a default, so a new type does not compile until the laws cover it.
 */
final class Elements {

    /** Counters hold element n as 2^n, and probabilistic types are asked for each element. So they have only so many. */
    static final int MOST_IN_SUMMARIES = 100;

    private static final Pattern NAME = Pattern.compile("<(\\d+)>");

    private Elements() {}

    static Stream<TypedValue.Type> allTypes() {
        return Arrays.stream(TypedValue.Type.values()).filter(type -> type != TypedValue.Type.UNKNOWN);
    }

    /** The types whose elements clients can remove one by one. The others only summarize what was added. */
    static Stream<TypedValue.Type> collections() {
        return allTypes().filter(Elements::isCollection);
    }

    static boolean isCollection(TypedValue.Type type) {
        return switch (type) {
            case HASH, SET, SORTED_SET, LIST, STREAM, DOCUMENT -> true;
            case COUNTER, HYPERLOGLOG, BLOOM, UNKNOWN -> false;
        };
    }

    static TypedValue empty(TypedValue.Type type) {
        return switch (type) {
            case COUNTER -> CounterValue.ZERO;
            case HASH -> HashValue.EMPTY;
            case SET -> SetValue.EMPTY;
            case SORTED_SET -> SortedSetValue.EMPTY;
            case LIST -> ListValue.EMPTY;
            case STREAM -> StreamValue.EMPTY;
            case HYPERLOGLOG -> HyperLogLogValue.EMPTY;
            case DOCUMENT -> DocumentValue.EMPTY;
            case BLOOM -> BloomValue.EMPTY;
            case UNKNOWN -> throw new IllegalArgumentException();
        };
    }

    /** Adds the elements {@code from} (included) to {@code to} (excluded), each in a write of its own. Those of collections have about {@code bytes} bytes. */
    static void add(ByteKeyCache cache, byte[] key, TypedValue.Type type, int from, int to, int bytes) {
        for (int number = from; number < to; number++) {
            int added = number;
            cache.values().change(key, empty(type), (value, write) -> with(value, write, added, bytes));
        }
    }

    static TypedValue with(TypedValue value, Write write, int number, int bytes) {
        byte[] name = name(number);
        byte[] text = text(number, bytes);
        return switch (value.type()) {
            case COUNTER -> ((CounterValue) value).add(write, BigInteger.TWO.pow(number).toString());
            case HASH -> ((HashValue) value).put(write, name, text);
            case SET -> ((SetValue) value).add(write, text);
            case SORTED_SET -> ((SortedSetValue) value).put(write, text, number);
            case LIST -> ((ListValue) value).addLast(write, List.of(text));
            case STREAM -> ((StreamValue) value).add(write, requireNonNull(((StreamValue) value).nextId(write)), List.of(name, text));
            case HYPERLOGLOG -> {
                HyperLogLog registers = ((HyperLogLogValue) value).read();
                registers.add(name);
                yield ((HyperLogLogValue) value).set(write, registers);
            }
            case DOCUMENT -> patch(value, write, "{\"<" + number + ">\":\"" + new String(text, UTF_8) + "\"}");
            case BLOOM -> (value.isEmpty() ? ((BloomValue) value).reserve(write, new BloomSettings(1e-9, 1_000, 2)) : (BloomValue) value).add(write, name);
            case UNKNOWN -> throw new IllegalArgumentException();
        };
    }

    /** Removes the first element of a collection, in the order in which it is shown. */
    static void removeFirst(ByteKeyCache cache, byte[] key, TypedValue.Type type) {
        cache.values().change(key, empty(type), Elements::withoutFirst);
    }

    private static TypedValue withoutFirst(TypedValue value, Write write) {
        if (value.isEmpty()) {
            return value;
        }
        return switch (value.type()) {
            case HASH -> {
                List<byte[]> names = new ArrayList<>();
                ((HashValue) value).visit(0, 1, (name, text) -> names.add(name));
                yield ((HashValue) value).remove(write, names.get(0));
            }
            case SET -> ((SetValue) value).remove(write, ((SetValue) value).range(0, 1).get(0));
            case SORTED_SET -> ((SortedSetValue) value).remove(write, ((SortedSetValue) value).range(0, 1).get(0).member());
            case LIST -> ((ListValue) value).remove(write, 0, 1);
            case STREAM -> {
                StreamValue stream = (StreamValue) value;
                yield stream.remove(write, stream.length() == 0 ? List.<StreamId>of() : List.of(stream.idAt(0)));
            }
            case DOCUMENT -> {
                DocumentNode root = requireNonNull(((DocumentValue) value).root());
                yield root.size() == 0 ? value : ((DocumentValue) value).remove(write, root.children().get(0));
            }
            case COUNTER, HYPERLOGLOG, BLOOM, UNKNOWN -> throw new IllegalArgumentException("a " + value.type() + " has no elements to remove");
        };
    }

    /** The numbers of the elements that a node shows under a key, whichever type it has. */
    static BitSet shown(ByteKeyCache cache, byte[] key) {
        CacheEntry entry = cache.peek(key, cache.driver().nanos());
        TypedValue value = entry == null ? null : entry.typedValue();
        BitSet shown = new BitSet();
        if (entry != null && (value == null || isCollection(value.type()))) {
            for (Matcher found = NAME.matcher(entry.text()); found.find();) {
                shown.set(Integer.parseInt(found.group(1)));
            }
        } else if (value instanceof CounterValue counter) {
            BigInteger sum = new BigInteger(new String(counter.text(), UTF_8));
            for (int number = 0; number < sum.bitLength(); number++) {
                shown.set(number, sum.testBit(number));
            }
        } else if (value != null) {
            for (int number = 0; number < MOST_IN_SUMMARIES; number++) {
                shown.set(number, value instanceof BloomValue filter ? filter.contains(name(number)) : !((HyperLogLogValue) value).read().add(name(number)));
            }
        }
        return shown;
    }

    static BitSet range(int from, int to) {
        BitSet range = new BitSet();
        range.set(from, to);
        return range;
    }

    static byte[] name(int number) {
        return ("<" + number + ">").getBytes(UTF_8);
    }

    private static byte[] text(int number, int bytes) {
        return ("<" + number + ">" + "x".repeat(bytes)).getBytes(UTF_8);
    }

    static TypedValue patch(TypedValue document, Write write, String json) {
        return DocumentPatch.merge(json.getBytes(UTF_8)).apply((DocumentValue) document, write);
    }
}
