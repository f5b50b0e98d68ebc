package io.grapevine.redis.rdb;

import io.grapevine.cache.CacheEntry;
import io.grapevine.types.HashValue;
import io.grapevine.types.ListValue;
import io.grapevine.types.SetValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.StreamValue;
import io.grapevine.types.TypedValue;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes a value as DUMP of Redis does: in the format of its files, with a version and a checksum at the end. Redis has several forms for each type; this is the plain one, which all versions read. */
public final class RdbWriter {

    static final byte STRING = 0;
    static final byte LIST = 1;
    static final byte SET = 2;
    static final byte HASH = 4;
    static final byte SORTED_SET = 5;
    /** Each field has its deadline before it, as the distance from the first one of all and 1, or 0. */
    static final byte HASH_WITH_DEADLINES = 24;

    /** That of Redis 5. Later ones read it. */
    static final short VERSION = 9;
    /** That of Redis 7.4, the first one with hashes whose fields expire. */
    static final short HIGHEST_VERSION = 12;
    /** The version and the checksum. */
    static final int END_BYTES = Short.BYTES + Long.BYTES;

    private byte[] bytes = new byte[256];
    private int length;

    RdbWriter() {}

    public static byte[] write(CacheEntry entry) {
        return write(entry.typedValue(), entry::value);
    }

    /** Writes a value again that was read from a dump. Equal values get equal bytes. */
    public static byte[] write(RdbReader.Value read) {
        return write(read.value(), () -> Objects.requireNonNull(read.text()));
    }

    private static byte[] write(@Nullable TypedValue value, Supplier<byte[]> asString) {
        RdbWriter writer = new RdbWriter();
        short version = VERSION;
        switch (value) {
            case HashValue hash -> {
                long first = hash.firstDeadline();
                version = first == HashValue.NEVER ? VERSION : HIGHEST_VERSION;
                writer.write(hash, first);
            }
            case ListValue list -> {
                writer.begin(LIST, list.size());
                list.visit(0, list.size(), writer::add);
            }
            case SetValue set -> {
                writer.begin(SET, set.size());
                set.visit(0, set.size(), writer::add);
            }
            case SortedSetValue sorted -> {
                writer.begin(SORTED_SET, sorted.size());
                sorted.visit(0, sorted.size(), (member, score) -> {
                    writer.add(member);
                    writer.reserve(Double.BYTES).putDouble(score);
                });
            }
            case StreamValue stream -> RdbStream.write(stream, writer);
            case null, default -> {
                writer.reserve(1).put(STRING);
                writer.add(asString.get());
            }
        }
        return writer.finish(version);
    }

    /** Adds the version and the checksum, and returns the payload. */
    byte[] finish(short version) {
        reserve(Short.BYTES).putShort(version);
        long checksum = Crc64.of(bytes, length);
        reserve(Long.BYTES).putLong(checksum);
        return Arrays.copyOf(bytes, length);
    }

    private void write(HashValue hash, long firstDeadline) {
        boolean expires = firstDeadline != HashValue.NEVER;
        if (expires) {
            reserve(1).put(HASH_WITH_DEADLINES);
            reserve(Long.BYTES).putLong(firstDeadline);
            count(hash.size());
        } else {
            begin(HASH, hash.size());
        }
        hash.visit(0, hash.size(), (name, text) -> {
            if (expires) {
                long deadline = hash.deadline(name);
                count(deadline == HashValue.NEVER ? 0 : deadline - firstDeadline + 1);
            }
            add(name);
            add(text);
        });
    }

    void begin(byte type) {
        reserve(1).put(type);
    }

    void begin(byte type, int size) {
        begin(type);
        count(size);
    }

    void add(byte[] text) {
        count(text.length);
        reserve(text.length).put(text);
    }

    /** Adds a number of eight bytes, the lowest first. */
    void fixed64(long number) {
        reserve(Long.BYTES).putLong(number);
    }

    /** The two highest bits say how long the number is. */
    void count(long number) {
        if (number >>> 6 == 0) {
            reserve(1).put((byte) number);
        } else if (number >>> 14 == 0) {
            reserve(2).order(ByteOrder.BIG_ENDIAN).putShort((short) (0x4000 | number));
        } else if (number >>> Integer.SIZE == 0) {
            reserve(5).order(ByteOrder.BIG_ENDIAN).put((byte) 0x80).putInt((int) number);
        } else {
            reserve(9).order(ByteOrder.BIG_ENDIAN).put((byte) 0x81).putLong(number);
        }
    }

    /** Room for so many bytes, which have to be written. */
    private ByteBuffer reserve(int more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, Math.addExact(length, more)));
        }
        length += more;
        return ByteBuffer.wrap(bytes, length - more, more).order(ByteOrder.LITTLE_ENDIAN);
    }
}
