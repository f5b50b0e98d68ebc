package io.grapevine.source;

import io.grapevine.net.replies.MalformedReplyException;
import io.grapevine.net.replies.RespParser;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Buffers what a Redis server sends until a reply is complete, for an event loop that cannot wait for the rest. */
final class ReplyCutter {

    /** As long as the longest value that a node can have. */
    static final int MAX_REPLY_BYTES = 64 << 20;

    private static final byte[] TOO_LONG = ("-ERR the reply has more than " + MAX_REPLY_BYTES + " bytes\r\n").getBytes(StandardCharsets.US_ASCII);
    private static final String NOT_RESP = "what the server sends is not the protocol of Redis";
    private static final int MAX_LINE_BYTES = 65_536;
    private static final int FIRST_BYTES = 8_192;

    private byte[] bytes = new byte[FIRST_BYTES];
    /** The present reply begins at {@link #from}, and was read up to {@link #at}. */
    private int from;
    private int at;
    private int to;
    /** How many values belong to the present reply that were not read. */
    private long open = 1;
    /** What still comes of a value that nobody wants. */
    private long skipped;
    private boolean isTooLong;

    void add(Buffer arrived) {
        int first = (int) Math.min(skipped, arrived.length());
        skipped -= first;
        int length = arrived.length() - first;
        if (bytes.length - to < length) {
            int kept = to - from;
            byte[] larger = kept + length <= bytes.length / 2 ? bytes : new byte[Math.max(FIRST_BYTES, 2 * (kept + length))];
            System.arraycopy(bytes, from, larger, 0, kept);
            bytes = larger;
            at -= from;
            to = kept;
            from = 0;
        }
        arrived.getBytes(first, arrived.length(), bytes, to);
        to += length;
    }

    /** The next reply, or null if it is not complete. */
    byte @Nullable [] next() throws IOException {
        while (open > 0) {
            if (skipped > 0 || !readValue()) {
                return null;
            }
            open--;
            if (at - from > MAX_REPLY_BYTES) {
                isTooLong = true;
                from = at;
            }
        }
        byte[] reply = isTooLong ? TOO_LONG : Arrays.copyOfRange(bytes, from, at);
        open = 1;
        isTooLong = false;
        from = at;
        if (from == to) {
            from = 0;
            at = 0;
            to = 0;
            if (bytes.length > 1 << 20) {
                bytes = new byte[FIRST_BYTES];
            }
        }
        return reply;
    }

    /** Reads a value, or the beginning of one that has others in it. Returns false if it is not complete. */
    private boolean readValue() throws IOException {
        RespParser value = new RespParser(bytes, at, to);
        if (!value.hasLine()) {
            if (to - at > MAX_LINE_BYTES) {
                throw new IOException(NOT_RESP);
            }
            return false;
        }
        try {
            value.next();
            long missing = value.bulkBytes() < 0 ? 0 : value.bulkBytes() + 2 - (to - value.position());
            if (missing > 0 && value.bulkBytes() > MAX_REPLY_BYTES) {
                isTooLong = true;
                skipped = missing;
                from = to;
                at = to;
                return true;
            }
            if (missing > 0) {
                return false;
            }
            value.skipContent();
        } catch (MalformedReplyException e) {
            throw new IOException(NOT_RESP, e);
        }
        open += value.itemCount();
        at = value.position();
        return true;
    }
}
