package io.grapevine.protocol;

import java.nio.ByteBuffer;

/**
 * A message about the sender's roster. The package {@code roster} explains the protocol, and encodes the rows.
 *
 * <h2>The messages</h2>
 *
 * <ul>
 * <li>66: {@code ROSTER}: length; the digest, 6 bytes. A report ends there, because each probe carries one. The others
 *     go on with {@code u8} 1 query, 2 synced, 3 state, 4 handover query or 5 handover done. A state ends with the
 *     encoded roster, and a handover query with the digest of the sender's entries, 8 bytes. A report with fields of a
 *     later release has the type 0 before them
 * </ul>
 *
 * @param digest a hash of the roster, 48 bits
 * @param body empty except in a state and a handover query
 */
public record RosterMessage(Type type, long digest, ByteBuffer body) implements NodeMessage {

    public static final int DIGEST_BYTES = 6;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** The position of each type is its code. */
    public enum Type {
        /** The sender has this roster, on disk if it has one. */
        REPORT,
        /** A report that asks for the receiver's report, or for its state if that differs. */
        QUERY,
        /** A report from a node that has compared its entries with its peers since it learned of the marks. */
        SYNCED,
        /** A report with the whole roster. */
        STATE,
        /** A report from a stopping node, which asks the receiver to fetch its entries. */
        HANDOVER_QUERY,
        /** A report from a node that is not stopping, and has all that the receiver had at its first such query. */
        HANDOVER_DONE
    }

    public RosterMessage(Type type, long digest) {
        this(type, digest, NOTHING);
    }

    public static RosterMessage handoverQuery(long digest, long entriesDigest) {
        return new RosterMessage(
                Type.HANDOVER_QUERY, digest, ByteBuffer.allocate(Long.BYTES).putLong(0, entriesDigest));
    }

    /** Only for a handover query. */
    public long entriesDigest() {
        return body.getLong(body.position());
    }

    /** A copy of the body. */
    public byte[] bodyBytes() {
        byte[] bytes = new byte[body.remaining()];
        body.duplicate().get(bytes);
        return bytes;
    }

    static RosterMessage read(ByteReader in) throws MalformedDatagramException {
        long digest = (long) in.fixed16() << Integer.SIZE | Integer.toUnsignedLong(in.fixed32());
        int code = in.remaining() == 0 ? 0 : in.u8();
        if (code >= Type.values().length) {
            throw in.malformed("a roster message of type " + code);
        }
        Type type = Type.values()[code];
        if (type == Type.REPORT) {
            return new RosterMessage(type, digest);
        }
        int bodyBytes = switch (type) {
            case STATE -> Math.max(1, in.remaining());
            case HANDOVER_QUERY -> Long.BYTES;
            case REPORT, QUERY, SYNCED, HANDOVER_DONE -> 0;
        };
        in.countMemory(DecodeMemoryLimit.LIST);
        return new RosterMessage(type, digest, ByteBuffer.wrap(in.bytes(bodyBytes)));
    }

    @SuppressWarnings("EnumOrdinal")
    void write(ByteWriter out) {
        out.varint(type == Type.REPORT ? DIGEST_BYTES : DIGEST_BYTES + 1L + body.remaining());
        out.fixed16((int) (digest >>> Integer.SIZE));
        out.fixed32((int) digest);
        if (type != Type.REPORT) {
            out.u8(type.ordinal());
            out.countMemory(DecodeMemoryLimit.LIST + DecodeMemoryLimit.bytes(body.remaining()));
            out.bytes(bodyBytes());
        }
    }
}
