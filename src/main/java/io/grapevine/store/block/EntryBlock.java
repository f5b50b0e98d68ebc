package io.grapevine.store.block;

import io.grapevine.base.ChunkedBytes;
import io.grapevine.base.LargeValue;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Holds key, content type and value in one byte array, to save memory: two bytes for the length of the key, one for the
 * length of the content type, then key, content type and value.
 *
 * <p>The array is shared, not copied, and must not be changed. The map stores a long block as {@link ChunkedBytes}.
 */
public interface EntryBlock {

    int HEADER_BYTES = 3;
    int MAX_CONTENT_TYPE_BYTES = 255;
    /** This many bytes of a block include all that precedes its value, also with an {@link EscapedKey}. */
    int HEAD_BYTES = 4 << 10;
    /** The bit that makes an ASCII letter a lower-case one. */
    int LOWER_CASE = 0x20;
    /** The longest value that a client can write. A node's {@code maxValueBytes} and {@code maxCollectionBytes} may be lower. */
    int MAX_VALUE_BYTES = 64 << 20;
    /** The longest value that the protocol and snapshots carry. A collection can be longer than a client may write, when nodes have added to it concurrently. */
    int MAX_MERGED_VALUE_BYTES = 2 * MAX_VALUE_BYTES;

    /** The content type of values that have none stored. It is the most common one, and would take 24 bytes. */
    String OCTETS = "application/octet-stream";

    /** The block, for the methods of {@link ChunkedBytes}. Without the value if that is a {@linkplain #largeValue large one}. */
    Object storedBlock();

    /** The {@link #storedBlock} in one array. This copies a long block, so use {@link #head} to read the key. */
    default byte[] block() {
        return ChunkedBytes.array(storedBlock());
    }

    /** The start of the block, without a copy: the key, the content type and at least the first kilobytes of the rest. */
    byte[] head();

    default int blockLength() {
        return ChunkedBytes.length(storedBlock());
    }

    default boolean hasSameBlock(EntryBlock other) {
        return ChunkedBytes.equal(storedBlock(), other.storedBlock());
    }

    /** The value if it is held as it is, and not as bytes in the {@link #block}; null for most entries. */
    @Nullable LargeValue largeValue();

    /** The array with the value. Takes time and memory for all of a large one. */
    default byte[] wholeBlock() {
        LargeValue large = largeValue();
        if (large != null) {
            return large.encodeAfter(block());
        }
        return storedBlock() instanceof byte[] block ? block : ChunkedBytes.copyOfRange(storedBlock(), 0, blockLength());
    }

    /** The length of {@link #wholeBlock}, roughly if the value is a large one. */
    default int wholeBytes() {
        LargeValue large = largeValue();
        return large == null ? blockLength() : blockLength() + (int) Math.min(MAX_VALUE_BYTES, large.weightBytes());
    }

    static byte[] pack(Key key, String contentType, byte[] value) {
        return key.pack(contentType, value);
    }

    static byte[] pack(byte[] key, byte[] contentType, byte[] value) {
        return pack(key, contentType, 0, value);
    }

    /** @param headBytes how many bytes stay free before the value */
    static byte[] pack(byte[] key, byte[] contentType, int headBytes, byte[] value) {
        if (key.length < 1 || key.length > Key.MAX_BYTES) {
            throw new IllegalArgumentException("a key has 1 to 1024 bytes, not " + key.length);
        }
        if (contentType.length > MAX_CONTENT_TYPE_BYTES) {
            throw new IllegalArgumentException("a content type has at most 255 bytes, not " + contentType.length);
        }
        byte[] block = new byte[HEADER_BYTES + key.length + contentType.length + headBytes + value.length];
        block[0] = (byte) (key.length >>> 8);
        block[1] = (byte) key.length;
        block[2] = (byte) contentType.length;
        System.arraycopy(key, 0, block, HEADER_BYTES, key.length);
        System.arraycopy(contentType, 0, block, HEADER_BYTES + key.length, contentType.length);
        System.arraycopy(value, 0, block, block.length - value.length, value.length);
        return block;
    }

    /** Whether the stated lengths fit into the block. */
    static boolean isWellFormed(byte[] block) {
        if (block.length < HEADER_BYTES
                || block.length > HEADER_BYTES + Key.MAX_BYTES + MAX_CONTENT_TYPE_BYTES + MAX_MERGED_VALUE_BYTES) {
            return false;
        }
        int key = keyLength(block);
        int value = HEADER_BYTES + key + (block[2] & 0xff);
        return key >= 1 && key <= Key.MAX_BYTES && value <= block.length && (!isEscaped(block) || EscapedKey.isWellFormed(block, value));
    }

    /** Whether clients know the entry by another key than the stored one, in any database. */
    static boolean isEscaped(byte[] block) {
        return block[HEADER_BYTES] == 0 && EscapedKey.isStored(block, HEADER_BYTES, HEADER_BYTES + keyLength(block));
    }

    private static int headOffset(byte[] block) {
        return HEADER_BYTES + keyLength(block) + (block[2] & 0xff);
    }

    /** What the entry with this block is for. */
    static EntryKind kind(byte[] block) {
        EntryKind kind = EntryKind.of(block, HEADER_BYTES, HEADER_BYTES + keyLength(block));
        // A strong collection has the same escaped key as a plain value, because the id of its writer is 0.
        return kind == EntryKind.ESCAPED ? kindByTypeLetter(block) : kind;
    }

    /** Tells an escaped plain value from a typed one, whose keys have the same prefix. No type has the letter of plain values. */
    static EntryKind kindByTypeLetter(byte[] block) {
        return block[2] == 1 && block[HEADER_BYTES + keyLength(block)] == EscapedKey.PLAIN_TYPE ? EntryKind.ESCAPED : EntryKind.TYPED;
    }

    /** What the entry is for. */
    default EntryKind kind() {
        return kind(head());
    }

    /** Whether a client wrote it, and it has no other copies. */
    default boolean isPlainValue() {
        EntryKind kind = kind();
        return kind == EntryKind.PLAIN || kind == EntryKind.ESCAPED;
    }

    /** Where the part of the key begins that all copies of a value have. For most entries it is their whole key. */
    default int commonKeyOffset() {
        return HEADER_BYTES + kind().bytesBefore();
    }

    default int commonKeyLength() {
        EntryKind kind = kind();
        return keyLength() - kind.bytesBefore() - kind.bytesAfter();
    }

    default byte[] commonKeyBytes() {
        int from = commonKeyOffset();
        return Arrays.copyOfRange(head(), from, from + commonKeyLength());
    }

    /** The database of clients that the entry belongs to. */
    default int database() {
        return isEscaped(head()) ? EscapedKey.databaseOf(head()) : 0;
    }

    /** Where the key begins that clients know. For most entries it is their whole key. */
    default int shownKeyOffset() {
        return isEscaped(head()) ? EscapedKey.keyOffset(head(), headOffset(head())) : commonKeyOffset();
    }

    default int shownKeyLength() {
        return isEscaped(head()) ? EscapedKey.keyLength(head(), headOffset(head()), keyLength()) : commonKeyLength();
    }

    /** By what callers of the map name the entry: {@link EscapedKey#address}. */
    default byte[] address() {
        byte[] shown = shownKeyBytes();
        return isEscaped(head()) ? EscapedKey.address(database(), shown) : shown;
    }

    /** A copy of the key that clients know. */
    default byte[] shownKeyBytes() {
        int from = shownKeyOffset();
        return Arrays.copyOfRange(head(), from, from + shownKeyLength());
    }

    /**
     * The letter for the type of a value that merges, without regard to {@link #isEmptied}; 0 for all other entries.
     */
    default byte typeLetter() {
        return kind() == EntryKind.TYPED && contentTypeLength() == 1 ? (byte) (head()[contentTypeOffset()] | LOWER_CASE) : 0;
    }

    /** Whether this is a value that merges and has no elements. It is kept for a while, because it knows what was removed. */
    default boolean isEmptied() {
        return typeLetter() != 0 && (head()[contentTypeOffset()] & LOWER_CASE) == 0
                && (!isEscaped(head()) || EscapedKey.isEmptied(head(), headOffset(head())));
    }

    /** Whether both are copies of values of one type, which can be merged. */
    default boolean isSameType(EntryBlock other) {
        return kind() == EntryKind.TYPED && other.kind() == EntryKind.TYPED && typeLetter() == other.typeLetter();
    }

    default int keyLength() {
        return keyLength(head());
    }

    /** The length of the key in a block. */
    static int keyLength(byte[] block) {
        return (block[0] & 0xff) << 8 | block[1] & 0xff;
    }

    default byte[] keyBytes() {
        return Arrays.copyOfRange(head(), HEADER_BYTES, HEADER_BYTES + keyLength());
    }

    default int contentTypeOffset() {
        return HEADER_BYTES + keyLength();
    }

    default int contentTypeLength() {
        return head()[2] & 0xff;
    }

    default String contentType() {
        return isEscaped(head()) ? EscapedKey.contentType(head(), headOffset(head()))
                : contentTypeLength() == 0 ? OCTETS
                : new String(head(), contentTypeOffset(), contentTypeLength(), StandardCharsets.ISO_8859_1);
    }

    default int valueOffset() {
        int offset = contentTypeOffset() + contentTypeLength();
        return isEscaped(head()) ? EscapedKey.valueOffset(head(), offset) : offset;
    }

    default int valueLength() {
        return wholeBytes() - valueOffset();
    }

    /** A copy of the value. */
    default byte[] value() {
        LargeValue large = largeValue();
        return large == null ? ChunkedBytes.copyOfRange(storedBlock(), valueOffset(), blockLength()) : large.encode();
    }
}
