package io.grapevine.protocol;

/**
 * A message with which two nodes find out that the network drops their large datagrams, and work around it.
 *
 * <h2>The messages</h2>
 *
 * <ul>
 * <li>80: {@code PATH}: length; {@code u8} 0 probe, 1 ack of a small probe, 2 ack of a large probe, 3 tunnel; padding
 *     of zeros, which the receiver only counts
 * </ul>
 */
public record PathMessage(Type type, int paddingBytes) implements NodeMessage {

    /** The bytes of a message with a padding of 127 to 16,382 bytes, besides that padding. */
    public static final int OVERHEAD_BYTES = 4;

    /** The position of each type is its code. */
    public enum Type {
        /** Asks for an ack. It is large if it has padding. */
        PROBE,
        SMALL_ACK,
        LARGE_ACK,
        /** The first frame of a stream whose further frames are datagrams. */
        TUNNEL
    }

    public PathMessage(Type type) {
        this(type, 0);
    }

    static PathMessage read(ByteReader in) throws MalformedDatagramException {
        int code = in.u8();
        if (code >= Type.values().length) {
            throw in.malformed("unknown type of path message: " + code);
        }
        return new PathMessage(Type.values()[code], in.remaining());
    }

    @SuppressWarnings("EnumOrdinal")
    void write(ByteWriter out) {
        out.varint(1L + paddingBytes);
        out.u8(type.ordinal());
        out.bytes(new byte[paddingBytes]);
    }
}
