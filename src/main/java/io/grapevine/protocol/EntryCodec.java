package io.grapevine.protocol;

import com.google.common.base.Utf8;
import io.grapevine.base.ChunkedBytes;
import io.grapevine.base.LargeValue;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.Key;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes entries: dot, timestamp, remaining ttl and the unchanged block.
 *
 * <h2>The bytes</h2>
 *
 * <p><b>{@code version}</b>: an entry.
 *
 * <ul>
 * <li>dot: {@code dot}
 * <li>timestamp: {@code clock}: with the dot, the rank
 * <li>left: {@code count}: 0 for ever; else the nanoseconds left when this was written, and 1
 * <li>length: varint: of the block, 4 to 134,219,010. More after a touch, see below
 * <li>block: length: {@code u16} key length 1 to 1,024, {@code u8} content type length, key (valid UTF-8), content type (ISO 8859-1 without control
 *     characters; none means {@code application/octet-stream}), value
 * </ul>
 *
 * <p>After a touch (docs/CONCEPTS.md), 2^28 is added to the length, and its timestamp, a {@code clock} above 0, comes before the block. Of two
 * entries with one dot, the same timestamp and the same block, the one with the later touch stays.
 */
final class EntryCodec {

    /** The code for an entry without a ttl. Others have their remaining nanoseconds plus 1. */
    private static final long NEVER = 0;

    static final int MIN_BLOCK_BYTES = EntryBlock.HEADER_BYTES + 1;
    static final int MAX_BLOCK_BYTES =
            EntryBlock.HEADER_BYTES + Key.MAX_BYTES + EntryBlock.MAX_CONTENT_TYPE_BYTES + EntryBlock.MAX_MERGED_VALUE_BYTES;

    /** Added to the length of a block: the time of the entry's last touch follows. */
    private static final int TOUCHED = 1 << 28;

    /** A larger value is encoded twice, to measure it and into its frame, so that it is on the heap only once. */
    private static final int MAX_COPIED_BYTES = 1 << 20;

    private EntryCodec() {}

    static void write(ByteWriter out, VersionedEntry version) {
        out.elements(1, DecodeMemoryLimit.VERSION);
        DotsCodec.write(out, version.dot());
        out.clock(version.timestamp());
        writeLeft(out, version.leftNanos());
        LargeValue large = version.largeValue();
        if (large != null && large.weightBytes() > MAX_COPIED_BYTES) {
            writeInPlace(out, version, large);
            return;
        }
        Object block = large == null ? version.storedBlock() : version.wholeBlock();
        int length = ChunkedBytes.length(block);
        writeLength(out, length, version.touch());
        out.countMemory(DecodeMemoryLimit.bytes(length));
        out.storedBytes(block);
    }

    private static void writeInPlace(ByteWriter out, VersionedEntry version, LargeValue large) {
        int length = version.encodedLength();
        writeLength(out, length, version.touch());
        out.countMemory(DecodeMemoryLimit.bytes(length));
        out.storedBytes(version.storedBlock());
        out.largeValue(large, length - version.blockLength());
    }

    /** Writes a remaining ttl. */
    static void writeLeft(ByteWriter out, long leftNanos) {
        out.varint(leftNanos == VersionedEntry.FOREVER ? NEVER : leftNanos + 1);
    }

    static long readLeft(ByteReader in) throws MalformedDatagramException {
        long left = in.count();
        return left == NEVER ? VersionedEntry.FOREVER : left - 1;
    }

    /** Writes the length of a block, and when the entry was touched. */
    static void writeLength(ByteWriter out, int blockBytes, long touch) {
        if (touch == 0) {
            out.varint(blockBytes);
        } else {
            out.varint(TOUCHED + blockBytes);
            out.countMemory(Long.BYTES);
            out.clock(touch);
        }
    }

    /** Reads what {@link #writeLength} has written, up to the time of the touch. The result has to be passed to {@link #blockBytes} and {@link #readTouch}. */
    static long readLength(ByteReader in, int maxBlockBytes) throws MalformedDatagramException {
        long length = in.varint(MIN_BLOCK_BYTES, TOUCHED + maxBlockBytes);
        if (length > maxBlockBytes && length < TOUCHED + MIN_BLOCK_BYTES) {
            throw in.malformed("a block of " + length + " bytes");
        }
        return length;
    }

    static int blockBytes(long length) {
        return (int) length & TOUCHED - 1;
    }

    /** Reads when the entry was touched; 0 if it was not. */
    static long readTouch(ByteReader in, long length) throws MalformedDatagramException {
        if (length < TOUCHED) {
            return 0;
        }
        in.countMemory(Long.BYTES);
        long touch = in.timestamp();
        if (touch == 0) {
            throw in.malformed("a touch without a time");
        }
        return touch;
    }

    static void writeList(ByteWriter out, List<VersionedEntry> versions) {
        out.countMemory(DecodeMemoryLimit.LIST);
        for (int i = 0; i < versions.size(); i++) {
            write(out, versions.get(i));
        }
        out.end();
    }

    static VersionedEntry read(ByteReader in) throws MalformedDatagramException {
        return read(in, in.origin());
    }

    static List<VersionedEntry> readList(ByteReader in) throws MalformedDatagramException {
        in.countMemory(DecodeMemoryLimit.LIST);
        List<VersionedEntry> versions = new ArrayList<>();
        for (Origin origin = in.originOrEnd(); origin != null; origin = in.originOrEnd()) {
            versions.add(read(in, origin));
        }
        return versions;
    }

    private static VersionedEntry read(ByteReader in, Origin origin) throws MalformedDatagramException {
        in.elements(1, DecodeMemoryLimit.VERSION);
        Dot dot = new Dot(origin, in.number());
        long timestamp = in.timestamp();
        long leftNanos = readLeft(in);
        long length = readLength(in, MAX_BLOCK_BYTES);
        long touch = readTouch(in, length);
        Object block = readBlock(in, blockBytes(length));
        return VersionedEntry.of(dot, timestamp, touch, leftNanos, block).createdAt(in.nextCreation());
    }

    /** Reads a long block straight into chunks, unless it is a typed value, whose parser needs one array. */
    private static Object readBlock(ByteReader in, int length) throws MalformedDatagramException {
        if (length <= ChunkedBytes.MAX_ARRAY_BYTES) {
            return requireWellFormed(in, in.bytes(length));
        }
        byte[] head = requireWellFormed(in, in.peek(EntryBlock.HEAD_BYTES));
        return EntryBlock.kind(head) == EntryKind.TYPED ? in.bytes(length) : in.chunkedBytes(length);
    }

    private static byte[] requireWellFormed(ByteReader in, byte[] block) throws MalformedDatagramException {
        if (!isWellFormed(block)) {
            throw in.malformed(
                    "a block with wrong lengths, a key that is not UTF-8, or control characters in its content type");
        }
        return block;
    }

    private static boolean isWellFormed(byte[] block) {
        if (!EntryBlock.isWellFormed(block)) {
            return false;
        }
        int keyLength = (block[0] & 0xff) << 8 | block[1] & 0xff;
        int typeFrom = EntryBlock.HEADER_BYTES + keyLength;
        return Utf8.isWellFormed(block, EntryBlock.HEADER_BYTES, keyLength)
                && isLine(block, typeFrom, typeFrom + (block[2] & 0xff));
    }

    /** Whether the content type, in ISO 8859-1, has no control characters and can stand in an HTTP header. */
    private static boolean isLine(byte[] block, int from, int to) {
        for (int i = from; i < to; i++) {
            if (Character.isISOControl(block[i] & 0xff)) {
                return false;
            }
        }
        return true;
    }
}
