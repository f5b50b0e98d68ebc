package io.grapevine.redis.rdb;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Writes texts and integers as a listpack of Redis, which {@link PackedTexts#ofListpack} reads. It knows shorter forms for some of them, which nobody needs. */
final class ListpackWriter {

    private static final int HEADER_BYTES = Integer.BYTES + Short.BYTES;
    private static final int MAX_COUNT = 0xffff;
    private static final byte TEXT = (byte) 0xf0;
    private static final byte INTEGER = (byte) 0xf4;
    private static final byte END = (byte) 0xff;

    private byte[] bytes = new byte[1_024];
    private int length = HEADER_BYTES;
    private int count;

    void add(long integer) {
        if (integer >= 0 && integer < 128) {
            reserve(1).put((byte) integer);
            end(1);
        } else {
            reserve(1 + Long.BYTES).put(INTEGER).putLong(integer);
            end(1 + Long.BYTES);
        }
    }

    void add(byte[] text) {
        if (text.length < 64) {
            reserve(1 + text.length).put((byte) (0x80 | text.length)).put(text);
            end(1 + text.length);
        } else {
            reserve(1 + Integer.BYTES + text.length).put(TEXT).putInt(text.length).put(text);
            end(1 + Integer.BYTES + text.length);
        }
    }

    /** Writes the length of an element behind it, for readers that come from the end: seven bits in each byte, the lowest ones last. */
    private void end(int elementBytes) {
        count++;
        int groups = PackedTexts.lengthBytes(elementBytes);
        ByteBuffer out = reserve(groups);
        for (int group = groups - 1; group >= 0; group--) {
            out.put((byte) (elementBytes >>> 7 * group & 0x7f | (group == groups - 1 ? 0 : 0x80)));
        }
    }

    byte[] toBytes() {
        reserve(1).put(END);
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(length).putShort((short) Math.min(count, MAX_COUNT));
        return Arrays.copyOf(bytes, length);
    }

    private ByteBuffer reserve(int more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, Math.addExact(length, more)));
        }
        length += more;
        return ByteBuffer.wrap(bytes, length - more, more).order(ByteOrder.LITTLE_ENDIAN);
    }
}
