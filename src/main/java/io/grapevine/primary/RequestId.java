package io.grapevine.primary;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Names commands that a node has passed on together.
 *
 * @param slot where the {@link ReplyCache} keeps their replies. No other commands on their way have it
 * @param number higher than that of all commands that had the slot before
 * @param count how many replies there will be; a transaction has one
 */
record RequestId(String slot, long number, int count) {

    /** The slot with its length before it in 1 byte, the number in 8 bytes, and the count in 2. */
    ByteBuffer encode() {
        return ByteBuffer.allocate(1 + slot.length() + Long.BYTES + Short.BYTES).put((byte) slot.length()).put(slot.getBytes(StandardCharsets.US_ASCII)).putLong(number)
                .putShort((short) count).flip();
    }

    static RequestId decode(ByteBuffer bytes) {
        byte[] slot = new byte[bytes.get()];
        bytes.get(slot);
        return new RequestId(new String(slot, StandardCharsets.US_ASCII), bytes.getLong(), bytes.getShort());
    }
}
