package io.grapevine.tools.transfer;

import io.grapevine.base.Origin;
import io.grapevine.redis.resp.Doubles;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.HashValue;
import io.grapevine.types.InvalidJsonException;
import io.grapevine.types.Json;
import io.grapevine.types.ListValue;
import io.grapevine.types.ScoredMember;
import io.grapevine.types.SetValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.StreamId;
import io.grapevine.types.StreamValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Estimates what a value takes on a node. It builds the first elements with the node's own types, and assumes the same overhead for each further element. The
 * memory usage that Redis reports is no guide: its packed encodings are several times smaller.
 */
final class ValueSize implements ValuePart.Sink {

    /** What an entry counts beside its key and value, and what a collection adds to that. */
    private static final int ENTRY_BYTES = 123;
    private static final int COLLECTION_BYTES = 14;
    /** A node stores each pending entry, consumer, group and deadline as a hidden field. This is its size beside its names, in a small and a large value. */
    private static final int SMALL_HIDDEN_BYTES = 32;
    private static final int LARGE_HIDDEN_BYTES = 48;
    /** From this many fields on, a node keeps a value as a tree. */
    private static final int LARGE_FIELDS = 128;
    private static final int SAMPLE_ELEMENTS = 160;
    private static final int SAMPLE_BYTES = 2 << 20;
    private static final Write WRITE = new Write(new Origin(-1, -1), Long.MAX_VALUE / 2, false);

    private final List<ValuePart> sample = new ArrayList<>();
    private long sampleBytes;
    private long elementCount;
    private long hiddenCount;
    private long textBytes;
    private long addedBytes;
    private boolean isString;
    private boolean hasGroups;

    /**
     * @param entryBytes what the key counts towards {@code cache.maxBytes}, without its name
     * @param valueBytes what it counts towards {@code cache.maxValueBytes} or {@code cache.maxCollectionBytes}
     */
    record Estimate(long entryBytes, long valueBytes, boolean isString, boolean hasGroups) {

        static Estimate ofString(long length) {
            return new Estimate(ENTRY_BYTES + length, length, true, false);
        }
    }

    private ValueSize() {}

    static Estimate of(ValuePart.Source parts) throws IOException, KeyRefusal {
        ValueSize size = new ValueSize();
        parts.passTo(size);
        return size.estimate();
    }

    @Override
    public void accept(ValuePart part) throws IOException, KeyRefusal {
        switch (part.name()) {
            case "SET" -> {
                isString = true;
                textBytes = part.textBytes();
            }
            case "JSON.SET" -> DocumentParts.read(text(part, 1), this::addDocument);
            case "HPEXPIREAT", "XCLAIM", "XGROUP" -> {
                hasGroups |= part.name().equals("XGROUP");
                hiddenCount++;
                addedBytes += part.textBytes();
            }
            case "XSETID", "XDEL", "XTRIM" -> { }
            default -> addElement(part);
        }
    }

    private void addElement(ValuePart part) {
        // The placeholders of a stream are deleted again.
        if (part.name().equals("XADD") && !(part.arguments().get(1) instanceof byte[])) {
            return;
        }
        long bytes = part.textBytes();
        elementCount++;
        textBytes += bytes;
        if (sample.size() < SAMPLE_ELEMENTS && sampleBytes + bytes <= SAMPLE_BYTES) {
            sample.add(part);
            sampleBytes += bytes;
        }
    }

    private void addDocument(ValuePart part) throws KeyRefusal {
        if (part.textBytes() > DocumentParts.MAX_PART_BYTES) {
            addedBytes += part.textBytes();
            return;
        }
        try {
            TypedValue document = DocumentValue.EMPTY.set(WRITE, Json.read(text(part, 1)));
            addedBytes += document.isLarge() || addedBytes > 0 ? document.weightBytes() : document.encode().length;
        } catch (InvalidJsonException e) {
            throw new KeyRefusal("a node cannot store this document: " + e.getMessage());
        }
    }

    private Estimate estimate() throws KeyRefusal {
        if (isString) {
            return Estimate.ofString(textBytes);
        }
        long valueBytes = textBytes;
        long storedBytes = textBytes;
        boolean isSmall = elementCount == sample.size() && elementCount + hiddenCount < LARGE_FIELDS;
        addedBytes += hiddenCount * (isSmall ? SMALL_HIDDEN_BYTES : LARGE_HIDDEN_BYTES);
        if (!sample.isEmpty()) {
            TypedValue value = buildSample();
            valueBytes += (value.mostEncodedBytes() - sampleBytes) * elementCount / sample.size();
            storedBytes = isSmall && !value.isLarge() ? value.copy(WRITE).encode().length
                    : Math.round((double) valueBytes * value.weightBytes() / value.mostEncodedBytes());
        }
        return new Estimate(ENTRY_BYTES + COLLECTION_BYTES + storedBytes + addedBytes, valueBytes + addedBytes, false, hasGroups);
    }

    private TypedValue buildSample() throws KeyRefusal {
        return switch (sample.get(0).name()) {
            case "RPUSH" -> ListValue.of(sample.stream().map(part -> text(part, 0)).toList());
            case "SADD" -> SetValue.of(List.copyOf(sampleByName(0).keySet()));
            case "ZADD" -> SortedSetValue.of(sampleByName(1).values().stream().map(part -> new ScoredMember(text(part, 1), scoreOf(part))).toList());
            case "HSET" -> {
                SortedMap<byte[], byte[]> fields = new TreeMap<>(Arrays::compareUnsigned);
                sample.forEach(part -> fields.put(text(part, 0), text(part, 1)));
                if (fields.keySet().stream().anyMatch(HashValue::isReserved)) {
                    throw new KeyRefusal("it has a field whose name is reserved on a node");
                }
                yield HashValue.of(fields);
            }
            default -> {
                SortedMap<StreamId, List<byte[]>> entries = new TreeMap<>();
                sample.forEach(part -> entries.put((StreamId) part.arguments().get(0), part.arguments().stream().skip(1).map(byte[].class::cast).toList()));
                yield StreamValue.of(entries, entries.lastKey(), StreamId.ZERO, entries.size());
            }
        };
    }

    private SortedMap<byte[], ValuePart> sampleByName(int index) {
        SortedMap<byte[], ValuePart> parts = new TreeMap<>(Arrays::compareUnsigned);
        sample.forEach(part -> parts.put(text(part, index), part));
        return parts;
    }

    private static double scoreOf(ValuePart part) {
        return Objects.requireNonNullElse(Doubles.parse(part.arguments().get(0).toString()), 0.0);
    }

    private static byte[] text(ValuePart part, int index) {
        return (byte[]) part.arguments().get(index);
    }
}
