package io.grapevine.strong.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.DocumentPatch;
import io.grapevine.cache.EntryWrite;
import io.grapevine.cache.Precondition;
import io.grapevine.cache.PrefixRemoval;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.WriteResult;
import io.grapevine.strong.sim.MergedStep.ValueType;
import io.grapevine.types.CounterValue;
import io.grapevine.types.HashValue;
import io.grapevine.types.ListValue;
import io.grapevine.types.SetValue;
import java.math.BigInteger;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes values of numbered elements, through the calls that HTTP, Redis and Java clients share. A counter
 * holds the element n as 2^n, and all other values as the text {@code <n>}.
 */
final class MergedValues {

    private static final Pattern ELEMENT = Pattern.compile("<(\\d+)>");

    private final ByteKeyCache cache;
    private final byte[] key;
    private final Precondition precondition;

    MergedValues(ByteKeyCache cache, String key) {
        this(cache, key.getBytes(UTF_8), Precondition.NONE);
    }

    private MergedValues(ByteKeyCache cache, byte[] key, Precondition precondition) {
        this.cache = cache;
        this.key = key;
        this.precondition = precondition;
    }

    /** For one put, patch or removal with {@code If-Match}, or with {@code If-None-Match: *} if the key is missing. */
    MergedValues ifUnchanged() {
        CacheEntry shown = read();
        Precondition unchanged = shown == null ? Precondition.ABSENT : Precondition.version(shown.version());
        return new MergedValues(cache, key, unchanged);
    }

    @Nullable CacheEntry read() {
        return cache.peek(key, cache.nanos());
    }

    static ValueType typeOf(CacheEntry entry) {
        if (entry.type() != null) {
            return ValueType.valueOf(entry.type().name());
        }
        return switch (entry.value()[0]) {
            case '<' -> ValueType.STRING;
            case '{' -> ValueType.DOCUMENT;
            default -> ValueType.COUNTER;
        };
    }

    static BitSet elementsOf(byte @Nullable [] value) {
        String text = value == null ? "" : new String(value, UTF_8);
        BitSet elements = new BitSet();
        if (!text.isEmpty() && Character.isDigit(text.charAt(0))) {
            BigInteger sum = new BigInteger(text);
            for (int bit = 0; bit < sum.bitLength(); bit++) {
                elements.set(bit, sum.testBit(bit));
            }
        }
        for (Matcher found = ELEMENT.matcher(text); found.find();) {
            elements.set(Integer.parseInt(found.group(1)));
        }
        return elements;
    }

    /** @param padding makes the value so many bytes longer */
    void put(int element, int padding, long ttlNanos) {
        byte[] text = ("<" + element + ">" + "x".repeat(padding)).getBytes(UTF_8);
        write(EntryWrite.put(key, text, options("text/plain", ttlNanos)));
    }

    /** As a {@code PUT} of a string, of a number to add to, or of an object to patch. */
    void put(ValueType type, int element, int padding, long ttlNanos) {
        switch (type) {
            case STRING -> put(element, padding, ttlNanos);
            case COUNTER -> write(EntryWrite.put(
                    key, BigInteger.TWO.pow(element).toString().getBytes(UTF_8), options("text/plain", ttlNanos)));
            case DOCUMENT -> write(EntryWrite.put(key, field(element, padding), options("application/json", ttlNanos)));
            case HASH, SET, LIST -> throw new IllegalArgumentException("a " + type + " cannot be put");
        }
    }

    /** As a {@code PATCH} that adds a field. */
    void patch(int element, int padding, long ttlNanos) {
        patch(field(element, padding), ttlNanos);
    }

    private void patch(byte[] json, long ttlNanos) {
        write(EntryWrite.patch(key, DocumentPatch.merge(json), options(WriteOptions.DEFAULT.contentType(), ttlNanos)));
    }

    private static byte[] field(int element, int padding) {
        return ("{\"<" + element + ">\":\"" + "x".repeat(padding) + "\"}").getBytes(UTF_8);
    }

    private WriteOptions options(String contentType, long ttlNanos) {
        return new WriteOptions(contentType, ttlNanos, precondition, false);
    }

    /** @param ttlNanos applies only if the value is created */
    void add(ValueType type, int element, int padding, long ttlNanos) {
        byte[] name = name(element);
        switch (type) {
            case COUNTER -> addToCounter(BigInteger.TWO.pow(element), ttlNanos);
            case DOCUMENT -> patch(element, padding, read() == null ? ttlNanos : WriteOptions.DEFAULT_TTL);
            case HASH -> cache.values().change(key, HashValue.EMPTY, ttlNanos,
                    (hash, write) -> hash.put(write, name, "x".repeat(padding).getBytes(UTF_8)));
            case SET -> cache.values().changeField(key, name, SetValue.EMPTY, ttlNanos,
                    (set, write) -> set.add(write, name));
            case LIST -> cache.values().change(key, ListValue.EMPTY, ttlNanos,
                    (list, write) -> list.addLast(write, List.of(name)));
            case STRING -> throw new IllegalArgumentException("a string has one element");
        }
    }

    /** A sum of 64 bits takes the way of {@code /v1/counters}, after an attempt that its maximum has to refuse. */
    private void addToCounter(BigInteger amount, long ttlNanos) {
        CacheEntry before = read();
        BigInteger sum = before == null ? amount : amount.add(new BigInteger(before.text()));
        if (sum.bitLength() >= Long.SIZE) {
            cache.values().changeField(key, CounterValue.NAME, CounterValue.ZERO, ttlNanos,
                    (counter, write) -> counter.add(write, amount.toString()));
            return;
        }
        EntryWrite addition = EntryWrite.increment(key, amount.longValue(), ttlNanos);
        if (write(addition.within(0, sum.longValue() - 1)).isDone()
                || !write(addition.within(0, sum.longValue())).isDone()) {
            throw new Violation("wrong maximum", "an addition with the sum " + sum + " was not checked against it");
        }
    }

    /** Removes an element that the value has. */
    void removeElement(ValueType type, int element) {
        byte[] name = name(element);
        switch (type) {
            case DOCUMENT -> patch(("{\"<" + element + ">\":null}").getBytes(UTF_8), WriteOptions.DEFAULT_TTL);
            case HASH -> cache.values().removeElements(key, HashValue.EMPTY, List.of(name),
                    (hash, write) -> hash.remove(write, name));
            case SET -> cache.values().removeElements(key, SetValue.EMPTY, List.of(name),
                    (set, write) -> set.remove(write, name));
            case LIST -> {
                String text = Objects.requireNonNull(read()).text();
                String before = text.substring(0, text.indexOf("<" + element + ">"));
                int index = (int) ELEMENT.matcher(before).results().count();
                cache.values().change(key, ListValue.EMPTY, (list, write) -> list.remove(write, index, index + 1));
            }
            case STRING, COUNTER -> throw new IllegalArgumentException("a " + type + " has no elements to remove");
        }
    }

    /** As {@code HPEXPIRE}. */
    void expireField(int element, long ttlNanos) {
        cache.values().change(key, HashValue.EMPTY,
                (hash, write) -> hash.expire(write, name(element), write.wallMillis() + ttlNanos / Simulator.MILLI));
    }

    /** Reads and renews the value. Returns null if there is none. */
    @Nullable CacheEntry touch(long ttlNanos) {
        return write(EntryWrite.touch(key, ttlNanos, Precondition.NONE)).entry();
    }

    void remove() {
        write(EntryWrite.remove(key, precondition));
    }

    /** Removes all keys that begin with this one. */
    void removeAsPrefix() {
        PrefixRemoval removal = cache.scans().removeAll(0, key);
        while (removal.step()) {
            continue;
        }
    }

    /** As the HTTP handlers write, for single keys and for the items of a batch. */
    private WriteResult write(EntryWrite write) {
        return Objects.requireNonNull(cache.router().tryHere(write));
    }

    private static byte[] name(int element) {
        return ("<" + element + ">").getBytes(UTF_8);
    }
}
