package io.grapevine.roster;

import io.grapevine.protocol.MemberSyntax;
import io.grapevine.protocol.RosterMessage;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The bytes of a roster, in messages and in its file: the generation, and then the rows in the order of their names.
 * A row has the fields of {@link Row} in their order. A text is a {@code u8} length and ASCII, a flag is a {@code u8},
 * the horizon is a {@code u64}, and every other number is a {@code u32}.
 */
final class RosterCodec {

    /** The bytes of a row without the characters of its texts. */
    private static final int ROW_BYTES = 6 * Integer.BYTES + Long.BYTES + 3;

    private RosterCodec() {}

    static byte[] encode(int generation, Collection<Row> rows) {
        int length = Integer.BYTES;
        for (Row row : rows) {
            length += ROW_BYTES + row.name().length() + row.status().region().length();
        }
        ByteBuffer out = ByteBuffer.allocate(length).putInt(generation);
        for (Row row : rows) {
            Row.Status status = row.status();
            putText(out, row.name()).putInt(row.seatCounter()).putInt(row.runCounter());
            out.putInt(status.counter()).putLong(status.horizon()).putInt(status.goneSeconds());
            putText(out, status.region()).put((byte) (status.hasGeneratedName() ? 1 : 0));
            out.putInt(row.added()).putInt(row.changed());
        }
        return out.array();
    }

    static Roster decode(byte[] bytes) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            int generation = count(in);
            SortedMap<String, Row> rows = new TreeMap<>();
            while (in.hasRemaining()) {
                Row row = new Row(text(in), count(in), count(in), status(in), count(in), count(in));
                if (!MemberSyntax.isName(row.name()) || rows.put(row.name(), row) != null) {
                    throw new IOException("the roster has an invalid or repeated name");
                }
            }
            return new Roster(generation, rows);
        } catch (BufferUnderflowException e) {
            throw new IOException("the roster is truncated", e);
        }
    }

    /** The first bytes of the SHA-256 of an encoded roster. */
    static long digest(byte[] encoded) {
        try {
            long hash = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(encoded))
                    .getLong();
            return hash >>> (Long.SIZE - Byte.SIZE * RosterMessage.DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private static Row.Status status(ByteBuffer in) throws IOException {
        return new Row.Status(count(in), in.getLong(), count(in), text(in), in.get() != 0);
    }

    private static int count(ByteBuffer in) throws IOException {
        int count = in.getInt();
        if (count < 0) {
            throw new IOException("the roster has a negative counter");
        }
        return count;
    }

    private static ByteBuffer putText(ByteBuffer out, String text) {
        return out.put((byte) text.length()).put(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String text(ByteBuffer in) {
        byte[] bytes = new byte[Byte.toUnsignedInt(in.get())];
        in.get(bytes);
        return bytes.length == 0 ? "" : new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
