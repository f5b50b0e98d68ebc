package io.grapevine.redis.places;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.ObjIntConsumer;

/**
 * The replies of the leader to the commands of one request. The leader marks the errors among them, so that the node of the client can count those without
 * parsing the rest.
 *
 * <p>The bytes are the number of replies, the number of errors, the index and the offset of each error, and the replies in the Redis protocol.
 */
public final class LeaderReplies {

    /** The most commands of a request that is no transaction. */
    public static final int MAX_COUNT = 64;

    /** The error for an {@code EVALSHA} whose script the leader does not have. The leader runs no further command of that request. */
    public static final String MISSING_SCRIPT = "NOSCRIPT No matching script at the leader of strong keys. Please use EVAL.";

    private static final int HEADER_BYTES = 2;
    private static final int MARK_BYTES = 1 + Integer.BYTES;

    private final byte[] bytes;
    private final int start;

    LeaderReplies(byte[] encoded) {
        this.bytes = encoded;
        this.start = HEADER_BYTES + encoded[1] * MARK_BYTES;
    }

    /** @param offsets where each of the {@code count} replies begins */
    public static byte[] encode(byte[] replies, int[] offsets, int count) {
        int errorCount = 0;
        for (int i = 0; i < count; i++) {
            errorCount += isError(replies, offsets[i]) ? 1 : 0;
        }
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + errorCount * MARK_BYTES + replies.length).put((byte) count).put((byte) errorCount);
        for (int i = 0; errorCount > 0 && i < count; i++) {
            if (isError(replies, offsets[i])) {
                out.put((byte) i).putInt(offsets[i]);
            }
        }
        return out.put(replies).array();
    }

    private static boolean isError(byte[] replies, int offset) {
        return offset < replies.length && replies[offset] == '-';
    }

    int count() {
        return bytes[0];
    }

    /** All replies, as the client gets them. */
    ByteBuffer toBuffer() {
        return ByteBuffer.wrap(bytes, start, bytes.length - start);
    }

    /** Whether the first reply is an array that is not null, as that of a transaction which has run. */
    boolean beginsWithArray() {
        return bytes[start] == '*' && bytes[start + 1] != '-';
    }

    boolean endsWithMissingScript() {
        int mark = start - MARK_BYTES;
        return mark >= HEADER_BYTES && bytes[mark] == count() - 1 && errorAt(mark).equals(MISSING_SCRIPT);
    }

    /** These replies without the last one, which is an error. */
    LeaderReplies withoutLastError() {
        int mark = start - MARK_BYTES;
        return new LeaderReplies(ByteBuffer.allocate(mark + offsetAt(mark)).put((byte) (count() - 1)).put((byte) (bytes[1] - 1))
                .put(bytes, HEADER_BYTES, mark - HEADER_BYTES).put(bytes, start, offsetAt(mark)).array());
    }

    /** Passes the text of each error, and the index of its command. */
    void forEachError(ObjIntConsumer<String> action) {
        for (int mark = HEADER_BYTES; mark < start; mark += MARK_BYTES) {
            action.accept(errorAt(mark), bytes[mark]);
        }
    }

    private int offsetAt(int mark) {
        return ByteBuffer.wrap(bytes).getInt(mark + 1);
    }

    private String errorAt(int mark) {
        int from = start + offsetAt(mark) + 1;
        int to = from;
        while (bytes[to] != '\r') {
            to++;
        }
        return new String(bytes, from, to - from, StandardCharsets.UTF_8);
    }
}
