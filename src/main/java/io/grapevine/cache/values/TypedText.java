package io.grapevine.cache.values;

import io.grapevine.store.block.EntryBlock;
import io.grapevine.types.BloomValue;
import io.grapevine.types.CounterValue;
import io.grapevine.types.DocumentNode;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.HashValue;
import io.grapevine.types.HyperLogLogValue;
import io.grapevine.types.JsonWriter;
import io.grapevine.types.ListValue;
import io.grapevine.types.SetValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.StreamEntry;
import io.grapevine.types.StreamValue;
import io.grapevine.types.TypedValue;
import java.nio.charset.StandardCharsets;

/**
 * Shows a value that merges as text: a counter as its number, and all others as JSON.
 *
 * <pre>
 * hash         {"name":"ada","visits":"3"}                   sorted by name; all values are strings
 * set          ["blue","red"]                                sorted
 * sorted set   [{"member":"ada","score":1.5}]                sorted by score, then by member
 * list         ["first","second"]                            in the order of the list
 * document     as it was written, without spaces
 * Bloom filter {"errorRate":0.01,"capacity":100,"expansion":2,"elements":7}
 * stream       [{"id":"1766192400000-7","fields":{"n":"1"}}] sorted by ID
 * </pre>
 *
 * <p>Bytes that are not UTF-8 become U+FFFD. JSON has no infinite numbers, so an infinite score is {@code 1e999}: programs read that as infinite.
 */
public final class TypedText {

    private static final byte[] MEMBER = ascii("{\"member\":");
    private static final byte[] SCORE = ascii(",\"score\":");
    private static final byte[] ID = ascii("{\"id\":");
    private static final byte[] FIELDS = ascii(",\"fields\":{");
    /** Escapes can make the text six times as long as the collection. */
    private static final int MAX_BYTES = (int) Math.min(Integer.MAX_VALUE / 2, Runtime.getRuntime().maxMemory() / 3);
    /** Up to here, all integers are doubles. */
    private static final double MAX_EXACT = 1L << 53;

    private final JsonWriter out;

    private TypedText(JsonWriter out) {
        this.out = out;
    }

    public static String contentType(TypedValue.Type type) {
        return switch (type) {
            case COUNTER -> "text/plain";
            case HYPERLOGLOG, UNKNOWN -> EntryBlock.OCTETS;
            case HASH, SET, SORTED_SET, LIST, STREAM, DOCUMENT, BLOOM -> "application/json";
        };
    }

    /**
     * The text in UTF-8.
     *
     * @throws IllegalArgumentException if that of a collection would take more than a third of the heap
     */
    static byte[] render(TypedValue value) {
        if (value instanceof CounterValue counter) {
            return counter.text();
        }
        if (value instanceof HyperLogLogValue sketch) {
            return sketch.bytes();
        }
        if (value instanceof BloomValue filter) {
            return ascii(filter.summary());
        }
        if (value instanceof DocumentValue document) {
            DocumentNode root = document.root();
            return root == null ? new byte[0] : root.json();
        }
        if (!value.isLarge()) {
            JsonWriter out = new JsonWriter(64 + 32 * value.size());
            write(value, out);
            return out.bytes();
        }
        return JsonWriter.answer(MAX_BYTES, out -> write(value, out));
    }

    private static void write(TypedValue value, JsonWriter out) {
        TypedText text = new TypedText(out);
        if (value instanceof HashValue hash) {
            text.out.add('{');
            hash.visit(0, hash.size(), text::addField);
            text.out.close('}');
        } else if (value instanceof SetValue set) {
            text.out.add('[');
            set.visit(0, set.size(), text::addElement);
            text.out.close(']');
        } else if (value instanceof SortedSetValue sorted) {
            text.out.add('[');
            sorted.visit(0, sorted.size(), text::addMember);
            text.out.close(']');
        } else if (value instanceof StreamValue stream) {
            text.out.add('[');
            stream.visit(0, stream.length(), text::addEntry);
            text.out.close(']');
        } else if (value instanceof ListValue list) {
            text.out.add('[');
            list.visit(0, list.size(), text::addElement);
            text.out.close(']');
        }
    }

    /** The length of what {@link #render} returns. That of a {@linkplain TypedValue#isLarge large} value is an estimate from some elements, mostly exact. */
    static int length(TypedValue value) {
        if (!value.isLarge() || value instanceof BloomValue) {
            return render(value).length;
        }
        if (value instanceof DocumentValue document) {
            return (int) Math.min(Integer.MAX_VALUE, document.estimate(document::jsonBytes) - 1);
        }
        TypedText one = new TypedText(new JsonWriter(256));
        // Each element has a comma behind it, and the last one the closing bracket instead.
        return (int) Math.min(Integer.MAX_VALUE, 1 + value.estimate(place -> {
            one.out.clear();
            one.addByName(value, place);
            return one.out.length();
        }));
    }

    /** Adds one element, by its place in the order of names. */
    private void addByName(TypedValue value, int place) {
        if (value instanceof HashValue hash) {
            hash.visit(place, place + 1, this::addField);
        } else if (value instanceof SetValue set) {
            set.visit(place, place + 1, this::addElement);
        } else if (value instanceof SortedSetValue sorted) {
            sorted.lexicalRange(place, place + 1).forEach(scored -> addMember(scored.member(), scored.score()));
        } else if (value instanceof StreamValue stream) {
            stream.visit(place, place + 1, this::addEntry);
        } else if (value instanceof ListValue list) {
            list.visit(place, place + 1, this::addElement);
        }
    }

    // ---- items, each with a comma behind it

    private void addField(byte[] name, byte[] value) {
        out.string(name);
        out.add(':');
        out.string(value);
        out.add(',');
    }

    private void addElement(byte[] element) {
        out.string(element);
        out.add(',');
    }

    private void addMember(byte[] member, double score) {
        out.raw(MEMBER);
        out.string(member);
        out.raw(SCORE);
        out.raw(ascii(number(score)));
        out.add('}');
        out.add(',');
    }

    private void addEntry(StreamEntry entry) {
        out.raw(ID);
        out.string(ascii(entry.id().toString()));
        out.raw(FIELDS);
        for (int i = 0; i < entry.content().size(); i += 2) {
            addField(entry.content().get(i), entry.content().get(i + 1));
        }
        out.close('}');
        out.add('}');
        out.add(',');
    }

    private static String number(double score) {
        if (Double.isInfinite(score)) {
            return score > 0 ? "1e999" : "-1e999";
        }
        return score == Math.rint(score) && Math.abs(score) <= MAX_EXACT ? Long.toString((long) score) : Double.toString(score);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
