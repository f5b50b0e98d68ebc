package io.grapevine.http.fast;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.http.syntax.RetryHeaders;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What a plain request has besides its method, its key and its body: the query, the version and the headers. Another
 * request with the same bytes, apart from the {@link VaryingValues}, means the same, and need not be decoded.
 */
final class KnownHead {

    /** Longer heads are not remembered. */
    static final int MAX_BYTES = 1_024;

    private static final byte[] GET = "GET /v1/entries/".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PUT = "PUT /v1/entries/".getBytes(StandardCharsets.US_ASCII);
    /** Where a key begins, behind either of them. */
    static final int KEY_FROM = GET.length;
    /** The characters that stand for themselves in the key of a request line, and that no query, escape or version begins with. */
    private static final boolean[] OF_KEYS = new boolean[256];

    /** A body whose length has more digits does not fit into the buffer of {@link RepeatedRequests}. */
    private static final int MAX_LENGTH_DIGITS = 4;

    /** Where the body of a request is, among the bytes that have arrived, and which values of its head differ. */
    static final class Body {
        int from;
        int length;
        /** The values of {@link RetryHeaders}; null if they are as in the known head. They share the arrived bytes. */
        @Nullable AsciiString deadline;
        @Nullable AsciiString idempotencyKey;
    }

    static {
        for (int c = '!'; c <= '~'; c++) {
            OF_KEYS[c] = c != '%' && c != '?' && c != '#';
        }
    }

    private final byte[] bytes;
    private final VaryingValues varying;
    private final int lineBytes;
    private final int bodyBytes;
    private final @Nullable String authorization;
    private final @Nullable PutTemplate put;

    private KnownHead(byte[] bytes, int bodyBytes, @Nullable CharSequence authorization, @Nullable PutTemplate put) {
        this.bytes = bytes;
        this.varying = new VaryingValues(bytes, put != null);
        this.lineBytes = indexOfNewline(bytes) + 1;
        this.bodyBytes = bodyBytes;
        this.authorization = authorization == null ? null : authorization.toString();
        this.put = put;
    }

    /**
     * The head of a request that was answered; null if its key has other than plain characters, because it is not clear then where the key ends.
     *
     * @param whole the bytes of the request without its body
     * @param put null for a request to read
     */
    static @Nullable KnownHead of(byte[] whole, int bodyBytes, @Nullable CharSequence authorization, @Nullable PutTemplate put) {
        int keyEnd = keyEnd(whole, KEY_FROM, whole.length);
        boolean isPlain = keyEnd < whole.length && (whole[keyEnd] == ' ' || whole[keyEnd] == '?');
        return isPlain ? new KnownHead(Arrays.copyOfRange(whole, keyEnd, whole.length), bodyBytes, authorization, put) : null;
    }

    /** Whether a request to read an entry begins at {@code from}. */
    static boolean beginsGet(byte[] all, int from, int to) {
        return to - from > KEY_FROM && Arrays.equals(all, from, from + KEY_FROM, GET, 0, KEY_FROM);
    }

    /** Whether a request to write an entry begins at {@code from}. */
    static boolean beginsPut(byte[] all, int from, int to) {
        return to - from > KEY_FROM && Arrays.equals(all, from, from + KEY_FROM, PUT, 0, KEY_FROM);
    }

    /** Where the key ends that begins at {@code from}, as far as it has plain characters only. */
    static int keyEnd(byte[] all, int from, int to) {
        int at = from;
        while (at < to && OF_KEYS[all[at] & 0xff]) {
            at++;
        }
        return at;
    }

    private static int indexOfNewline(byte[] bytes) {
        int at = 0;
        while (bytes[at] != '\n') {
            at++;
        }
        return at;
    }

    /**
     * Whether a request with a key from {@code keyFrom} to {@code keyTo} has this head, and has arrived completely.
     *
     * @param body is set if so
     */
    boolean follows(byte[] all, int keyFrom, int keyTo, int to, Body body) {
        int keyBytes = keyTo - keyFrom;
        if (keyBytes < 1
                || keyBytes > ByteKeyCache.MAX_KEY_BYTES
                || KEY_FROM + keyBytes + lineBytes > HttpSettings.MAX_REQUEST_LINE_BYTES) {
            return false;
        }
        body.length = bodyBytes;
        body.deadline = null;
        body.idempotencyKey = null;
        int known = 0;
        int at = keyTo;
        while (true) {
            int rest = bytes.length - known;
            int equal = Arrays.mismatch(bytes, known, bytes.length, all, at, Math.min(to, at + rest));
            if (equal < 0) {
                body.from = at + rest;
                return body.length >= 0 && body.length <= to - body.from;
            }
            VaryingValues.Value value = varying.at(known + equal);
            if (value == null || value.from() <= known) {
                return false;
            }
            int valueFrom = at + value.from() - known;
            at = printableEnd(all, at + equal, to);
            known = value.to();
            switch (value.kind()) {
                case LENGTH -> body.length = parseLength(all, valueFrom, at);
                case DEADLINE -> body.deadline = trimmed(all, valueFrom, at);
                case IDEMPOTENCY_KEY -> body.idempotencyKey = trimmed(all, valueFrom, at);
                case UNREAD -> {}
            }
        }
    }

    private static AsciiString trimmed(byte[] all, int from, int to) {
        int start = from;
        int end = to;
        while (start < end && all[start] == ' ') {
            start++;
        }
        while (end > start && all[end - 1] == ' ') {
            end--;
        }
        return new AsciiString(all, start, end - start, false);
    }

    private static int printableEnd(byte[] all, int from, int to) {
        int at = from;
        while (at < to && all[at] >= ' ' && all[at] <= '~') {
            at++;
        }
        return at;
    }

    /** Returns -1 for anything but a space and digits, and leaves it to Netty. */
    private static int parseLength(byte[] all, int from, int to) {
        int digits = to - from - 1;
        if (digits < 1 || digits > MAX_LENGTH_DIGITS || all[from] != ' ') {
            return -1;
        }
        int length = 0;
        for (int at = from + 1; at < to; at++) {
            if (all[at] < '0' || all[at] > '9') {
                return -1;
            }
            length = 10 * length + all[at] - '0';
        }
        return length;
    }

    /** The {@code Authorization} header; null if there is none. */
    @Nullable String authorization() {
        return authorization;
    }

    /** Null for a request to read. */
    @Nullable PutTemplate put() {
        return put;
    }
}
