package io.grapevine.ops.verify;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * What members ask each other about what they hold, and answer, in bytes. All that decode throw {@link BufferUnderflowException} for too few bytes.
 *
 * <p>A dot is an origin (16 bytes) and a number (8 bytes):
 * <ul>
 *   <li>{@code 01} asks for hashes of entries: an origin, the first and the last number (8 bytes each), and the digest that the asker has for them (8
 *   bytes). The answer is the last number that was looked at; 1 byte that is not 0 if the digest is the same; then for each entry, or if it is the
 *   same for each that has changed in memory, its number, its hash (8 bytes each), and 1 byte that is not 0 if it has changed.
 *   <li>{@code 02} asks for copies of up to 64 dots. The answer for each is {@code 00} if there is none; else {@code 01}, or {@code 02} if it has
 *   changed in memory, the SHA-256 of the value, and the key with its length before it in 2 bytes.
 *   <li>{@code 03} asks the log: a part (8 bytes), before which to read, and dots. The answer is the part that was read, or -1 (8 bytes); how many
 *   values were compared (4 bytes); then the dot and the SHA-256 of each value that the question names, or that is another one in memory.
 * </ul>
 */
final class VerifyQuestions {

    static final byte RANGE = 1;
    static final byte COPIES = 2;
    static final byte LOG = 3;

    /** So many dots fit into one question for copies, with the longest keys. */
    static final int MAX_COPIES = 64;
    static final int MAX_KEY_BYTES = 3_500;

    private static final int DOT_BYTES = Origin.BYTES + Long.BYTES;
    private static final int SHA_BYTES = 32;
    private static final int HASHED_BYTES = 2 * Long.BYTES + 1;
    private static final HexFormat HEX = HexFormat.of();

    private VerifyQuestions() {}

    /**
     * An entry of one origin.
     *
     * @param hash computed from what is in memory
     * @param changed whether it had another hash when it came
     */
    record EntryHash(long number, long hash, boolean changed) {}

    /** Asks for the entries of one origin. A member whose entries have this digest does not list them. */
    record Range(Origin origin, long first, long last, long digest) {

        ByteBuffer encode() {
            return put(ByteBuffer.allocate(1 + DOT_BYTES + 2 * Long.BYTES).put(RANGE), origin, first).putLong(last).putLong(digest).flip();
        }

        static Range decode(ByteBuffer bytes) {
            return new Range(readOrigin(bytes), bytes.getLong(), bytes.getLong(), bytes.getLong());
        }
    }

    /**
     * The entries in a range.
     *
     * @param until the last number that was looked at
     * @param same whether their digest is that of the question; then only those are listed that have changed
     */
    record Hashes(long until, boolean same, List<EntryHash> entries) {

        ByteBuffer encode() {
            ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES + 1 + entries.size() * HASHED_BYTES).putLong(until).put((byte) (same ? 1 : 0));
            entries.forEach(each -> bytes.putLong(each.number).putLong(each.hash).put((byte) (each.changed ? 1 : 0)));
            return bytes.flip();
        }

        static Hashes decode(ByteBuffer bytes) {
            long until = bytes.getLong();
            boolean same = bytes.get() != 0;
            List<EntryHash> entries = new ArrayList<>();
            while (bytes.hasRemaining()) {
                entries.add(new EntryHash(bytes.getLong(), bytes.getLong(), bytes.get() != 0));
            }
            return new Hashes(until, same, entries);
        }
    }

    /** The question for copies. */
    static ByteBuffer copies(List<Dot> dots) {
        return putAll(ByteBuffer.allocate(1 + dots.size() * DOT_BYTES).put(COPIES), dots).flip();
    }

    /** The copy that a member has; without a hash if it has none. */
    record HeldCopy(boolean changed, String sha256, String key) {

        static final HeldCopy NONE = new HeldCopy(false, "", "");

        boolean isThere() {
            return !sha256.isEmpty();
        }

        static ByteBuffer encode(List<HeldCopy> all) {
            ByteBuffer bytes = ByteBuffer.allocate(all.size() * (1 + SHA_BYTES + Short.BYTES + MAX_KEY_BYTES));
            for (HeldCopy each : all) {
                bytes.put((byte) (!each.isThere() ? 0 : each.changed ? 2 : 1));
                if (each.isThere()) {
                    byte[] key = each.key.getBytes(StandardCharsets.UTF_8);
                    bytes.put(HEX.parseHex(each.sha256)).putShort((short) key.length).put(key);
                }
            }
            return bytes.flip();
        }

        static List<HeldCopy> decode(ByteBuffer bytes) {
            List<HeldCopy> all = new ArrayList<>();
            while (bytes.hasRemaining()) {
                int state = bytes.get();
                if (state == 0) {
                    all.add(NONE);
                } else {
                    String sha256 = hex(bytes);
                    byte[] key = new byte[bytes.getShort() & 0xffff];
                    bytes.get(key);
                    all.add(new HeldCopy(state == 2, sha256, new String(key, StandardCharsets.UTF_8)));
                }
            }
            return all;
        }
    }

    /**
     * Asks a member to compare what it holds with a part of its log.
     *
     * @param part {@link Long#MAX_VALUE} for the newest
     * @param wanted writes whose hashes the asker wants in any case
     */
    record LogPart(long part, List<Dot> wanted) {

        ByteBuffer encode() {
            return putAll(ByteBuffer.allocate(1 + Long.BYTES + wanted.size() * DOT_BYTES).put(LOG).putLong(part), wanted).flip();
        }

        static LogPart decode(ByteBuffer bytes) {
            return new LogPart(bytes.getLong(), dots(bytes));
        }
    }

    /** The hash that a log has for a value. */
    record LoggedHash(Dot dot, String sha256) {}

    /**
     * What a part of a log has told.
     *
     * @param next the part before it; -1 if there is none
     * @param compared how many entries were compared
     * @param hashes of the writes that were wanted, and of those whose value in memory has another one
     */
    record Log(long next, int compared, List<LoggedHash> hashes) {

        static final Log END = new Log(-1, 0, List.of());

        ByteBuffer encode() {
            ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES + Integer.BYTES + hashes.size() * (DOT_BYTES + SHA_BYTES)).putLong(next).putInt(compared);
            hashes.forEach(each -> put(bytes, each.dot.origin(), each.dot.number()).put(HEX.parseHex(each.sha256)));
            return bytes.flip();
        }

        static Log decode(ByteBuffer bytes) {
            long next = bytes.getLong();
            int compared = bytes.getInt();
            List<LoggedHash> hashes = new ArrayList<>();
            while (bytes.hasRemaining()) {
                hashes.add(new LoggedHash(readDot(bytes), hex(bytes)));
            }
            return new Log(next, compared, hashes);
        }
    }

    // ---- parts

    private static ByteBuffer put(ByteBuffer bytes, Origin origin, long number) {
        return bytes.putLong(origin.high()).putLong(origin.low()).putLong(number);
    }

    private static ByteBuffer putAll(ByteBuffer bytes, List<Dot> dots) {
        dots.forEach(dot -> put(bytes, dot.origin(), dot.number()));
        return bytes;
    }

    private static Origin readOrigin(ByteBuffer bytes) {
        return new Origin(bytes.getLong(), bytes.getLong());
    }

    /** @throws IllegalArgumentException if it is no dot */
    private static Dot readDot(ByteBuffer bytes) {
        return new Dot(readOrigin(bytes), bytes.getLong());
    }

    static List<Dot> dots(ByteBuffer bytes) {
        List<Dot> dots = new ArrayList<>();
        while (bytes.hasRemaining()) {
            dots.add(readDot(bytes));
        }
        return dots;
    }

    private static String hex(ByteBuffer bytes) {
        byte[] hash = new byte[SHA_BYTES];
        bytes.get(hash);
        return HEX.formatHex(hash);
    }
}
