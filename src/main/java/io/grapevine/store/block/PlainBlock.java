package io.grapevine.store.block;

import com.google.common.base.Utf8;
import io.grapevine.base.Origin;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Makes and reads the {@linkplain EntryBlock block} of a plain value whose key is stored as it is. It makes no other objects, for writes that allocate nothing but the block. */
public final class PlainBlock {

    private static final byte[] NOTHING = {};

    private PlainBlock() {}

    /**
     * Begins a block. The caller has to write the value to its end.
     *
     * @param keys has a key of database 0, from {@code from} on
     * @param contentType as in {@link EntryBlock#contentType}, or empty
     * @return null if the key cannot be stored as it is, begins with a zero byte, or has too many bytes or none
     */
    public static byte @Nullable [] of(byte[] keys, int from, int length, String contentType, int valueLength) {
        if (!isPlain(keys, from, length)) {
            return null;
        }
        byte[] type = contentType.isEmpty() || contentType.equals(EntryBlock.OCTETS) ? null : contentType.getBytes(StandardCharsets.ISO_8859_1);
        int typeLength = type == null ? 0 : type.length;
        if (typeLength > EntryBlock.MAX_CONTENT_TYPE_BYTES) {
            throw new IllegalArgumentException("a content type has at most 255 bytes, not " + typeLength);
        }
        byte[] block = new byte[EntryBlock.HEADER_BYTES + length + typeLength + valueLength];
        block[2] = (byte) typeLength;
        setKey(block, keys, from, length);
        if (type != null) {
            System.arraycopy(type, 0, block, EntryBlock.HEADER_BYTES + length, typeLength);
        }
        return block;
    }

    /**
     * As {@link #of}, for a key alone.
     *
     * @param reused gets the block if it is long enough; it may have more bytes behind it
     */
    public static byte @Nullable [] ofKey(byte[] reused, byte[] keys, int from, int length) {
        if (!isPlain(keys, from, length)) {
            return null;
        }
        byte[] block = reused.length >= EntryBlock.HEADER_BYTES + length ? reused : new byte[EntryBlock.HEADER_BYTES + length];
        block[2] = 0;
        setKey(block, keys, from, length);
        return block;
    }

    private static boolean isPlain(byte[] keys, int from, int length) {
        return length >= 1 && length <= Key.MAX_BYTES && keys[from] != 0 && Utf8.isWellFormed(keys, from, length);
    }

    private static void setKey(byte[] block, byte[] keys, int from, int length) {
        block[0] = (byte) (length >>> 8);
        block[1] = (byte) length;
        System.arraycopy(keys, from, block, EntryBlock.HEADER_BYTES, length);
    }

    /** The block of one run's copy of a value that merges under this key, up to the value. */
    public static byte[] headOfCopy(byte[] block, Origin writer, char type) {
        return EntryBlock.pack(EntryKind.copyKey(key(block), writer), new byte[] {(byte) type}, NOTHING);
    }

    /** A copy of the key. */
    public static byte[] key(byte[] block) {
        return Arrays.copyOfRange(block, EntryBlock.HEADER_BYTES, keyEnd(block));
    }

    /** A copy of the value. */
    public static byte[] value(byte[] block) {
        return Arrays.copyOfRange(block, keyEnd(block) + (block[2] & 0xff), block.length);
    }

    /** Where the key ends. It begins at {@link EntryBlock#HEADER_BYTES}. */
    public static int keyEnd(byte[] block) {
        return EntryBlock.HEADER_BYTES + EntryBlock.keyLength(block);
    }
}
