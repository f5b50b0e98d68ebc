package io.grapevine.protocol;

import java.nio.ByteBuffer;

/**
 * A message about the sender's roster. The package {@code roster} explains the protocol, and encodes the rows.
 *
 * <h2>The messages</h2>
 *
 * <ul>
 * <li>66: {@code ROSTER}: length; the digest, 6 bytes. A report ends there, because each probe carries one. The others
 *     go on with {@code u8} 1 query, 2 synced, 3 state, 4 handover query or 5 handover done, and a state with the
 *     encoded roster
 * </ul>
 *
 * @param digest a hash of the roster, 48 bits
 * @param roster empty except in a state
 */
public record RosterMessage(Type type, long digest, ByteBuffer roster) implements NodeMessage {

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

    /** A copy of the encoded roster. */
    public byte[] rosterBytes() {
        byte[] bytes = new byte[roster.remaining()];
        roster.duplicate().get(bytes);
        return bytes;
    }

    static RosterMessage read(ByteReader in) throws MalformedDatagramException {
        int rest = (int) in.varint(DIGEST_BYTES, in.remaining()) - DIGEST_BYTES;
        long digest = (long) in.fixed16() << Integer.SIZE | Integer.toUnsignedLong(in.fixed32());
        if (rest == 0) {
            return new RosterMessage(Type.REPORT, digest);
        }
        int code = in.u8();
        if (code == 0 || code >= Type.values().length || (rest > 1) != (Type.values()[code] == Type.STATE)) {
            throw in.malformed("a roster message of type " + code + " with " + rest + " more bytes");
        }
        in.countMemory(DecodeMemoryLimit.LIST);
        return new RosterMessage(Type.values()[code], digest, ByteBuffer.wrap(in.bytes(rest - 1)));
    }

    @SuppressWarnings("EnumOrdinal")
    void write(ByteWriter out) {
        out.varint(type == Type.REPORT ? DIGEST_BYTES : DIGEST_BYTES + 1L + roster.remaining());
        out.fixed16((int) (digest >>> Integer.SIZE));
        out.fixed32((int) digest);
        if (type != Type.REPORT) {
            out.u8(type.ordinal());
            out.countMemory(DecodeMemoryLimit.LIST + DecodeMemoryLimit.bytes(roster.remaining()));
            out.bytes(rosterBytes());
        }
    }
}
