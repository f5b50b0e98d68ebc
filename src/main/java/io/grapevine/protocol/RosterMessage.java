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
 *     encoded roster, and a handover query with the digest of the sender's entries, 8 bytes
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
        int rest = (int) in.varint(DIGEST_BYTES, in.remaining()) - DIGEST_BYTES;
        long digest = (long) in.fixed16() << Integer.SIZE | Integer.toUnsignedLong(in.fixed32());
        if (rest == 0) {
            return new RosterMessage(Type.REPORT, digest);
        }
        int code = in.u8();
        if (code == 0 || code >= Type.values().length || !fits(Type.values()[code], rest - 1)) {
            throw in.malformed("a roster message of type " + code + " with " + rest + " more bytes");
        }
        in.countMemory(DecodeMemoryLimit.LIST);
        return new RosterMessage(Type.values()[code], digest, ByteBuffer.wrap(in.bytes(rest - 1)));
    }

    private static boolean fits(Type type, int bodyBytes) {
        return type == Type.STATE ? bodyBytes > 0 : bodyBytes == (type == Type.HANDOVER_QUERY ? Long.BYTES : 0);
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
