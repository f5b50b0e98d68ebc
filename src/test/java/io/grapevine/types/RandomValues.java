package io.grapevine.types;

import io.grapevine.base.Origin;
import io.grapevine.types.jsonpath.JsonKind;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** Draws values that three nodes have written and merged in some order. */
final class RandomValues {

    private static final List<String> TEXTS = List.of(
            "", "0", "7", "-12", "007", "1.5", "1e3", "text", "é", "inf",
            "9223372036854775807", "9223372036854775808", "-9223372036854775808");
    private static final List<String> AMOUNTS = List.of("1", "-3", "0.1", "2.50", "1e30", "-1e-20", "0");
    private static final double[] SCORES = {
        0, -0.0, 1, 2.5, -7e200, 1e15, Double.MIN_VALUE, Double.MAX_VALUE, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY
    };

    private final SplittableRandom random;
    private final TypedValue.Type type;
    private final Origin[] origins = new Origin[3];
    private long clock = 1_766_192_400_000L << ValueWriter.COUNTER_BITS;

    RandomValues(long seed) {
        random = new SplittableRandom(seed);
        type = TypedValue.Type.values()[random.nextInt(TypedValue.Type.UNKNOWN.ordinal())];
    }

    /** Returns one value for each node. */
    List<TypedValue> draw(int steps) {
        TypedValue[] values = new TypedValue[origins.length];
        Arrays.setAll(origins, i -> Origin.random(random));
        Arrays.setAll(values, i -> TypedValue.of(type, Fields.NONE));
        for (int step = 0; step < steps; step++) {
            int node = random.nextInt(origins.length);
            if (random.nextInt(5) == 0) {
                values[node] = values[node].join(values[random.nextInt(origins.length)]);
            } else {
                values[node] = nextChange(node, nextName()).apply(values[node]);
            }
        }
        return new ArrayList<>(List.of(values));
    }

    byte[] nextName() {
        return type == TypedValue.Type.COUNTER || type == TypedValue.Type.HYPERLOGLOG ? CounterValue.NAME : new byte[] {(byte) ('a' + random.nextInt(6))};
    }

    /** Draws a write of a node to one field, which can be applied to several values. */
    UnaryOperator<TypedValue> nextChange(int node, byte[] name) {
        Write write = nextWrite(node);
        byte[] text = nextText();
        boolean remove = random.nextInt(4) == 0;
        boolean add = random.nextBoolean();
        int integer = random.nextInt(-5, 5);
        String amount = AMOUNTS.get(random.nextInt(AMOUNTS.size()));
        double score = SCORES[random.nextInt(SCORES.length)];
        return value -> changed(value, write, name, text, remove, add, integer, amount, score);
    }

    Write nextWrite(int node) {
        clock += random.nextInt(3) == 0 ? 1 + random.nextInt(3) : (long) random.nextInt(100_000) << ValueWriter.COUNTER_BITS;
        return new Write(origins[node], clock, random.nextInt(8) > 0);
    }

    byte[] nextText() {
        return TEXTS.get(random.nextInt(TEXTS.size())).getBytes(StandardCharsets.UTF_8);
    }

    /** Draws a small integer, or one that can overflow. */
    long nextInteger() {
        return random.nextInt(4) == 0 ? random.nextLong() : random.nextInt(-5, 5);
    }

    private static DocumentValue changed(DocumentValue document, Write write, byte[] name, byte[] text, boolean remove, boolean add, int integer, String amount) {
        DocumentNode root = document.root();
        if (root == null || root.kind() != JsonKind.OBJECT || remove && integer == 0) {
            return document.set(write, RandomJson.json("{\"c\":{\"a\":1.50,\"b\":[1,[2],{\"c\":\"d\"}]},\"a\":7,\"b\":{}}"));
        }
        DocumentNode inner = root.member(name);
        DocumentNode node = inner != null && inner.size() > 0 && add ? inner.children().get(text.length % inner.size()) : inner;
        if (node == null || integer == 1) {
            return integer > 0 ? document.set(write, root, name, RandomJson.json("{\"a\":{\"b\":" + amount + "}}"))
                    : document.merge(write, null, RandomJson.json("{\"" + (char) name[0] + "\":{\"a\":{\"" + (char) name[0] + "\":[0]}}}"));
        }
        return remove ? document.remove(write, node)
                : node.kind() == JsonKind.NUMBER ? document.add(write, node, new BigDecimal(amount))
                : node.kind() == JsonKind.ARRAY ? document.insert(write, node, node.size() / 2, List.of(Json.string(text), Json.NULL))
                : integer < 0 ? document.clear(write, node) : document.set(write, node, Json.string(text));
    }

    private static TypedValue changed(StreamValue stream, Write write, StreamId wanted, byte[] text, boolean remove, boolean add) {
        if (remove) {
            return wanted.sequence() == 0 ? stream.set(write, stream.last(), wanted, text.length)
                    : stream.length() == 0 ? stream : stream.remove(write, List.of(wanted, stream.idAt(stream.length() - 1)));
        }
        StreamId id = add ? stream.nextId(write) : wanted;
        return id == null || id.compareTo(stream.last()) <= 0 ? stream.trim(write, 2) : stream.add(write, id, List.of(text, text));
    }

    private static TypedValue changed(TypedValue value, Write write, byte[] name, byte[] text, boolean remove, boolean add, int integer, String amount,
            double score) {
        try {
            return switch (value) {
                case CounterValue counter -> add ? counter.add(write, integer) : counter.add(write, amount);
                case HashValue hash ->
                    remove ? hash.remove(write, name)
                            : integer == 0 && hash.contains(name)
                                    ? hash.expire(write, name, text.length == 0 ? HashValue.NEVER : 1_000 + text.length)
                            : add ? hash.add(write, name, amount)
                            : hash.put(write, name, text);
                case SetValue set -> remove ? set.remove(write, name) : set.add(write, name);
                case HyperLogLogValue sketch -> {
                    HyperLogLog changed = sketch.read();
                    changed.add(text);
                    changed.add(amount.getBytes(StandardCharsets.UTF_8));
                    yield sketch.set(write, changed);
                }
                case StreamValue stream -> changed(stream, write, new StreamId(name[0], integer), text, remove, add);
                case DocumentValue document -> changed(document, write, name, text, remove, add, integer, amount);
                case BloomValue filter ->
                    remove ? filter.reserve(write, new BloomSettings(0.1, 2 + text.length, 1))
                            : filter.add(write, (amount + integer).getBytes(StandardCharsets.UTF_8));
                case ListValue list ->
                    new ListValue(remove ? list.fields().remove(write, name) : list.fields().set(write, name, text));
                default -> {
                    SortedSetValue sorted = (SortedSetValue) value;
                    yield remove ? sorted.remove(write, name)
                            : add ? sorted.add(write, name, score)
                            : sorted.put(write, name, score);
                }
            };
        } catch (RefusedWriteException e) {
            return value;
        }
    }
}
