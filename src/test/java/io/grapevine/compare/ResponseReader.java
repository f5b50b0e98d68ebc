package io.grapevine.compare;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Collects one HTTP/1.1 response at a time from the reads of a connection. A body needs a {@code Content-Length}. */
final class ResponseReader {

    private static final String LENGTH = "\r\ncontent-length:";
    private static final String CHUNKED = "\r\ntransfer-encoding:";
    private static final String STALE = "\r\ngrapevine-stale:";
    private static final int STATUS_AT = "HTTP/1.1 ".length();

    private byte[] bytes = new byte[1_024];
    private int size;
    /** Where the body begins; 0 until the head is complete. */
    private int bodyAt;

    private int bodyBytes;
    private int status;
    private boolean isMarked;

    /** @param body one character per byte */
    record Response(int status, String body) {}

    /** Takes the remaining bytes of a buffer, and returns the response if they complete it. */
    @Nullable
    Response add(ByteBuffer received) {
        int count = received.remaining();
        if (size + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * (size + count));
        }
        received.get(bytes, size, count);
        size += count;
        if (bodyAt == 0) {
            readHead();
        }
        if (bodyAt == 0 || size < bodyAt + bodyBytes) {
            return null;
        }
        // Surplus bytes stay in the body, so that the check sees them.
        Response response = new Response(status, new String(bytes, bodyAt, size - bodyAt, StandardCharsets.ISO_8859_1));
        size = 0;
        bodyAt = 0;
        return response;
    }

    /** Whether the last response was marked as stale. */
    boolean wasMarked() {
        return isMarked;
    }

    private void readHead() {
        String text = new String(bytes, 0, size, StandardCharsets.ISO_8859_1);
        int end = text.indexOf("\r\n\r\n");
        if (end < 0) {
            return;
        }
        status = Integer.parseInt(text, STATUS_AT, STATUS_AT + 3, 10);
        bodyAt = end + 4;
        bodyBytes = 0;
        isMarked = false;
        for (int at = text.indexOf('\r'); at < end; at = text.indexOf('\r', at + 1)) {
            if (text.regionMatches(true, at, LENGTH, 0, LENGTH.length())) {
                bodyBytes = Integer.parseInt(text.substring(at + LENGTH.length(), text.indexOf('\r', at + 1))
                        .strip());
            } else if (text.regionMatches(true, at, STALE, 0, STALE.length())) {
                isMarked = true;
            } else if (text.regionMatches(true, at, CHUNKED, 0, CHUNKED.length())) {
                throw new IllegalStateException("a response has no Content-Length:\n" + text);
            }
        }
    }
}
