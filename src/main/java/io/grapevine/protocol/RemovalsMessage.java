package io.grapevine.protocol;

import java.nio.LongBuffer;

/**
 * A message of the transfer of removal records, which {@code node.RemovalTransfers} explains.
 *
 * <h2>The messages</h2>
 *
 * <ul>
 * <li>70: {@code REMOVALS}: length; {@code u8} 0 pending, 1 part, 2 update or 3 ack; records to the end. A record is
 *     an id of 8 bytes, and a stamp of 8 bytes: a zero bit, 2 bits of priority and 61 bits of timestamp
 * </ul>
 *
 * @param records the id and the stamp of each record, side by side
 */
public record RemovalsMessage(Type type, LongBuffer records) implements NodeMessage {

    private static final int RECORD_BYTES = 2 * Long.BYTES;

    /** The position of each type is its code. */
    public enum Type {
        /** In a datagram: the sender has records that the receiver needs before it is ready. */
        PENDING,
        /** Records of a first copy that is not complete yet. */
        PART,
        /** The last records of the first copy, or later ones. */
        UPDATE,
        /** The records of the last frame are merged. */
        ACK
    }

    public RemovalsMessage(Type type) {
        this(type, LongBuffer.allocate(0));
    }

    static RemovalsMessage read(ByteReader in) throws MalformedDatagramException {
        int code = in.u8();
        if (code >= Type.values().length) {
            throw in.malformed("a message about removals of type " + code);
        }
        int bytes = in.remaining() / RECORD_BYTES * RECORD_BYTES;
        in.countMemory(DecodeMemoryLimit.LIST + DecodeMemoryLimit.bytes(bytes));
        LongBuffer records = LongBuffer.allocate(bytes / Long.BYTES);
        while (records.hasRemaining()) {
            records.put(in.fixed64());
        }
        return new RemovalsMessage(Type.values()[code], records.flip());
    }

    @SuppressWarnings("EnumOrdinal")
    void write(ByteWriter out) {
        long bytes = (long) records.limit() * Long.BYTES;
        out.varint(1 + bytes);
        out.u8(type.ordinal());
        out.countMemory(DecodeMemoryLimit.LIST + DecodeMemoryLimit.bytes(bytes));
        for (int i = 0; i < records.limit(); i++) {
            out.fixed64(records.get(i));
        }
    }
}
