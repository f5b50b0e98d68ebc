package io.grapevine.rdb;

import io.grapevine.resp.CommandException;
import io.grapevine.resp.Doubles;
import io.grapevine.resp.WorkingMemory;
import io.grapevine.types.HashValue;
import io.grapevine.types.ListValue;
import io.grapevine.types.ScoredMember;
import io.grapevine.types.SetValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.TypedValue;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads what DUMP of Redis has returned, in all forms that its versions have for strings, lists, hashes, sets, sorted sets and streams. */
public final class RdbReader {

    static final String BAD = "ERR Bad data format";
    private static final String WRONG_CHECKSUM = "ERR DUMP payload version or checksum are wrong";
    /** How many bytes all texts may have together, if they were compressed. */
    private static final int MAX_BYTES = 64 << 20;

    /** What an element takes beside its bytes until it is stored, and how many times these are in memory. */
    static final int ELEMENT_BYTES = WorkingMemory.LISTED_BYTES + WorkingMemory.STORED_BYTES;
    private static final int COPIES = 3;

    // Types beside those that RdbWriter writes.
    static final int SORTED_SET_AS_TEXT = 3;
    static final int LIST_AS_ZIPLIST = 10;
    static final int SET_OF_INTEGERS = 11;
    static final int SORTED_SET_AS_ZIPLIST = 12;
    static final int HASH_AS_ZIPLIST = 13;
    static final int LIST_AS_ZIPLISTS = 14;
    static final int HASH_AS_LISTPACK = 16;
    static final int SORTED_SET_AS_LISTPACK = 17;
    static final int LIST_AS_LISTPACKS = 18;
    static final int SET_AS_LISTPACK = 20;
    static final int HASH_WITH_DEADLINES_AS_LISTPACK = 25;
    /** That of Valkey 9. From 22 on, types of Valkey and Redis have the same numbers and other forms. */
    static final int VALKEY_HASH_WITH_DEADLINES = 22;

    /** The lengths of a score from this one on stand for NaN and the two infinities. */
    static final int FIRST_SCORE_WITHOUT_DIGITS = 253;
    /** Those of Valkey since 9.0, which has left the numbers below to Redis. */
    private static final int LOWEST_OF_VALKEY = 80;

    private final ByteBuffer in;
    private final WorkingMemory memory;
    private int unpackedBytes;
    private byte @Nullable [] text;
    private @Nullable TypedValue value;

    private RdbReader(ByteBuffer in, WorkingMemory memory) {
        this.memory = memory;
        this.in = in;
    }

    /** Reads a dump, however much memory that takes. */
    public static RdbReader read(byte[] dump) throws CommandException {
        return read(dump, new WorkingMemory(Long.MAX_VALUE));
    }

    public static RdbReader read(byte[] dump, WorkingMemory memory) throws CommandException {
        int end = dump.length - RdbWriter.END_BYTES;
        ByteBuffer in = ByteBuffer.wrap(dump).order(ByteOrder.LITTLE_ENDIAN);
        int version = end < 1 ? -1 : in.getShort(end);
        boolean isOfValkey = version >= LOWEST_OF_VALKEY;
        // A later version mostly has the same types, so only a type that is unknown is refused.
        if (version < 0) {
            throw new CommandException(WRONG_CHECKSUM);
        }
        long checksum = in.getLong(end + Short.BYTES);
        // Redis writes 0 where checksums are switched off.
        if (checksum != 0 && checksum != Crc64.of(dump, end + Short.BYTES)) {
            throw new CommandException(WRONG_CHECKSUM);
        }
        in.limit(end);
        RdbReader reader = new RdbReader(in, memory);
        try {
            reader.readValue(isOfValkey);
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new CommandException(BAD);
        }
        // KeyDB writes a field of its own behind the value. Redis ignores it, too.
        if (reader.value != null && reader.value.isEmpty()) {
            throw new CommandException(BAD);
        }
        return reader;
    }

    /** Decodes one text of a file: plain bytes, a number, or compressed bytes. */
    static byte[] textOf(byte[] encoded) throws CommandException {
        try {
            return new RdbReader(ByteBuffer.wrap(encoded).order(ByteOrder.LITTLE_ENDIAN), new WorkingMemory(Long.MAX_VALUE)).readText();
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new CommandException(BAD);
        }
    }

    /** The value if it is a string; null if it is not. */
    public byte @Nullable [] text() {
        return text;
    }

    /** The value if it is no string; null if it is one. */
    public @Nullable TypedValue value() {
        return value;
    }

    private void readValue(boolean isOfValkey) throws CommandException {
        int type = in.get();
        if (isOfValkey && type >= VALKEY_HASH_WITH_DEADLINES) {
            if (type != VALKEY_HASH_WITH_DEADLINES) {
                throw unknown(type);
            }
            value = hashOfValkey();
            return;
        }
        switch (type) {
            case RdbWriter.STRING -> text = readText();
            case RdbWriter.LIST -> value = ListValue.of(texts(1));
            case LIST_AS_ZIPLIST -> value = ListValue.of(PackedTexts.ofZiplist(readText(), memory));
            case LIST_AS_ZIPLISTS, LIST_AS_LISTPACKS -> value = list(type == LIST_AS_LISTPACKS);
            case RdbWriter.SET -> value = SetValue.of(texts(1));
            case RdbWriter.HASH -> value = hash(texts(2));
            case RdbWriter.SORTED_SET, SORTED_SET_AS_TEXT -> value = sortedSet(type == SORTED_SET_AS_TEXT);
            case SET_OF_INTEGERS -> value = SetValue.of(PackedTexts.ofIntegers(readText(), memory));
            case SET_AS_LISTPACK -> value = SetValue.of(PackedTexts.ofListpack(readText(), memory));
            case HASH_AS_ZIPLIST -> value = hash(PackedTexts.ofZiplist(readText(), memory));
            case HASH_AS_LISTPACK -> value = hash(PackedTexts.ofListpack(readText(), memory));
            case SORTED_SET_AS_ZIPLIST -> value = sortedSet(PackedTexts.ofZiplist(readText(), memory));
            case SORTED_SET_AS_LISTPACK -> value = sortedSet(PackedTexts.ofListpack(readText(), memory));
            case RdbWriter.HASH_WITH_DEADLINES, HASH_WITH_DEADLINES_AS_LISTPACK -> value = expiringHash(type == HASH_WITH_DEADLINES_AS_LISTPACK);
            case RdbStream.STREAM, RdbStream.STREAM_WITH_COUNTS, RdbStream.STREAM_WITH_ACTIVE_CONSUMERS, RdbStream.STREAM_WITH_PRODUCERS,
                    RdbStream.STREAM_WITH_RETURNED_ENTRIES -> value = RdbStream.read(type, this);
            default -> throw unknown(type);
        }
    }

    private static CommandException unknown(int type) {
        return new CommandException("ERR Bad data format: type " + type + "; allowed: strings, lists, hashes, sets, sorted sets and streams");
    }

    // ---- values

    /** Some parts, of which each has several elements. */
    private ListValue list(boolean asListpacks) throws CommandException {
        List<byte[]> elements = new ArrayList<>();
        for (long left = size(); left > 0; left--) {
            boolean isAlone = asListpacks && count() == 1;
            byte[] part = readText();
            elements.addAll(isAlone ? List.of(part) : asListpacks ? PackedTexts.ofListpack(part, memory) : PackedTexts.ofZiplist(part, memory));
        }
        return ListValue.of(elements);
    }

    private static HashValue hash(List<byte[]> pairs) throws CommandException {
        SortedMap<byte[], byte[]> fields = new TreeMap<>(Arrays::compareUnsigned);
        for (int i = 0; i < pairs.size(); i += 2) {
            fields.put(pairs.get(i), pairs.get(i + 1));
        }
        if (fields.keySet().stream().anyMatch(HashValue::isReserved)) {
            throw new CommandException(BAD);
        }
        return HashValue.of(fields);
    }

    /** A listpack has the deadline behind each value, or 0. */
    private HashValue expiringHash(boolean asListpack) throws CommandException {
        long first = in.getLong();
        List<byte[]> pairs = new ArrayList<>();
        SortedMap<byte[], Long> deadlines = new TreeMap<>(Arrays::compareUnsigned);
        List<byte[]> packed = asListpack ? PackedTexts.ofListpack(readText(), memory) : List.of();
        for (int i = 0; i < packed.size(); i += 3) {
            pairs.addAll(packed.subList(i, i + 2));
            deadlines.put(packed.get(i), Long.parseLong(new String(packed.get(i + 2), StandardCharsets.US_ASCII)));
        }
        for (long left = asListpack ? 0 : size(); left > 0; left--) {
            long distance = count();
            byte[] name = readText();
            pairs.addAll(List.of(name, readText()));
            deadlines.put(name, distance == 0 ? 0 : first + distance - 1);
        }
        deadlines.values().removeIf(deadline -> deadline == 0);
        return hash(pairs).withDeadlines(deadlines);
    }

    /** Behind each value stands its deadline, or -1. */
    private HashValue hashOfValkey() throws CommandException {
        List<byte[]> pairs = new ArrayList<>();
        SortedMap<byte[], Long> deadlines = new TreeMap<>(Arrays::compareUnsigned);
        for (long left = size(); left > 0; left--) {
            byte[] name = readText();
            pairs.addAll(List.of(name, readText()));
            long deadline = in.getLong();
            if (deadline >= 0) {
                deadlines.put(name, deadline);
            }
        }
        return hash(pairs).withDeadlines(deadlines);
    }

    private SortedSetValue sortedSet(boolean scoresAsText) throws CommandException {
        SortedMap<byte[], Double> scores = new TreeMap<>(Arrays::compareUnsigned);
        for (long left = size(); left > 0; left--) {
            scores.put(readText(), scoresAsText ? score() : in.getDouble());
        }
        return sortedSet(scores);
    }

    private static SortedSetValue sortedSet(List<byte[]> pairs) throws CommandException {
        SortedMap<byte[], Double> scores = new TreeMap<>(Arrays::compareUnsigned);
        for (int i = 0; i < pairs.size(); i += 2) {
            scores.put(pairs.get(i), score(pairs.get(i + 1)));
        }
        return sortedSet(scores);
    }

    private static SortedSetValue sortedSet(SortedMap<byte[], Double> scores) throws CommandException {
        List<ScoredMember> members = new ArrayList<>(scores.size());
        scores.forEach((member, score) -> members.add(new ScoredMember(member, score)));
        if (members.stream().anyMatch(scored -> Double.isNaN(scored.score()))) {
            throw new CommandException(BAD);
        }
        return SortedSetValue.of(members);
    }

    /** A length and digits; or a length that stands for a number without any. */
    private double score() throws CommandException {
        int length = in.get() & 0xff;
        return switch (length) {
            case FIRST_SCORE_WITHOUT_DIGITS -> Double.NaN;
            case 254 -> Double.POSITIVE_INFINITY;
            case 255 -> Double.NEGATIVE_INFINITY;
            default -> score(bytes(length));
        };
    }

    private static double score(byte[] digits) throws CommandException {
        Double score = Doubles.parse(new String(digits, StandardCharsets.ISO_8859_1));
        if (score == null) {
            throw new CommandException(BAD);
        }
        return score;
    }

    // ---- texts

    WorkingMemory memory() {
        return memory;
    }

    private List<byte[]> texts(int each) throws CommandException {
        List<byte[]> texts = new ArrayList<>();
        for (long left = size() * each; left > 0; left--) {
            texts.add(readText());
        }
        return texts;
    }

    /** How many elements follow. Each has at least one byte. */
    long size() throws CommandException {
        long size = count();
        if (size < 0 || size > in.remaining()) {
            throw new CommandException(BAD);
        }
        memory.add(size, ELEMENT_BYTES, 0);
        return size;
    }

    /** A number of which the two highest bits say how long it is. */
    long count() throws CommandException {
        int first = in.get() & 0xff;
        return switch (first >>> 6) {
            case 0 -> first;
            case 1 -> (first & 63) << Byte.SIZE | in.get() & 0xff;
            case 2 -> first == 0x80 ? Integer.toUnsignedLong(Integer.reverseBytes(in.getInt())) : Long.reverseBytes(in.getLong());
            default -> throw new CommandException(BAD);
        };
    }

    /** A number of eight bytes, the lowest first. */
    long fixed64() {
        return in.getLong();
    }

    byte[] readText() throws CommandException {
        int first = in.get(in.position()) & 0xff;
        if (first >>> 6 != 3) {
            return bytes(count());
        }
        in.get();
        return switch (first & 63) {
            case 0 -> PackedTexts.text(in.get());
            case 1 -> PackedTexts.text(in.getShort());
            case 2 -> PackedTexts.text(in.getInt());
            case 3 -> unpacked();
            default -> throw new CommandException(BAD);
        };
    }

    private byte[] bytes(long length) throws CommandException {
        if (length < 0 || length > in.remaining()) {
            throw new CommandException(BAD);
        }
        byte[] bytes = new byte[(int) length];
        in.get(bytes);
        return bytes;
    }

    /** Compressed by LZF: short runs of bytes, and references to what came before. */
    private byte[] unpacked() throws CommandException {
        long packedLength = count();
        long length = count();
        byte[] packed = bytes(packedLength);
        if (length < 0 || length > MAX_BYTES - unpackedBytes) {
            throw new CommandException(BAD);
        }
        unpackedBytes += (int) length;
        memory.add(0, 0, COPIES * length);
        byte[] out = new byte[(int) length];
        int at = 0;
        int from = 0;
        while (from < packed.length) {
            int head = packed[from++] & 0xff;
            if (head < 32) {
                System.arraycopy(packed, from, out, at, head + 1);
                from += head + 1;
                at += head + 1;
                continue;
            }
            int run = (head >>> 5) + 2;
            if (run == 9) {
                run += packed[from++] & 0xff;
            }
            int back = ((head & 31) << Byte.SIZE | packed[from++] & 0xff) + 1;
            for (int end = at + run; at < end; at++) {
                out[at] = out[at - back];
            }
        }
        if (at != out.length) {
            throw new CommandException(BAD);
        }
        return out;
    }
}
