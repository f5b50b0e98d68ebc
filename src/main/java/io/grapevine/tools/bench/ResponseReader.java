package io.grapevine.tools.bench;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * Splits the bytes of a connection into HTTP answers (RFC 9112). Bodies are counted, not kept.
 *
 * <p>A library would cost the client more than the server needs, and then the benchmark would measure itself. This reader
 * looks at each byte of a header once, and at no byte of a body.
 */
final class ResponseReader {

    /** Receives each answer when it is complete. */
    interface Listener {

        /** @param waitAsked whether the answer has {@code Retry-After} */
        void onAnswer(int status, boolean waitAsked, long bytes) throws NotHttpException;
    }

    private enum Part { STATUS, HEADERS, BODY, CHUNK_LENGTH, CHUNK, CHUNK_END, TRAILERS }

    private static final String VERSION = "HTTP/1.1 ";
    private static final int STATUS_END = VERSION.length() + 3;
    private static final int SHOWN = 40;
    private static final int MAX_LINE_BYTES = 16_384;
    private static final int MAX_DIGITS = 18;
    private static final int MAX_HEX_DIGITS = 15;
    private static final long UNKNOWN = -1;

    private final Listener listener;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private Part part = Part.STATUS;
    private int status;
    private boolean hasRetryAfter;
    private boolean chunked;
    private boolean closes;
    private long length;
    private long left;
    private long bytes;

    ResponseReader(Listener listener) {
        this.listener = listener;
    }

    /** Reads the next bytes of the connection. */
    void read(byte[] came) throws NotHttpException {
        int at = 0;
        while (at < came.length) {
            at = part == Part.BODY || part == Part.CHUNK ? skip(came, at) : readLine(came, at);
        }
    }

    /** Whether the last answer of the connection has been read (RFC 9112 §9.6). */
    boolean hasEnded() {
        return closes && part == Part.STATUS;
    }

    private int skip(byte[] came, int at) throws NotHttpException {
        int skipped = (int) Math.min(left, came.length - at);
        left -= skipped;
        bytes += skipped;
        if (left == 0) {
            if (part == Part.CHUNK) {
                part = Part.CHUNK_END;
            } else {
                end();
            }
        }
        return at + skipped;
    }

    private int readLine(byte[] came, int from) throws NotHttpException {
        int at = from;
        while (at < came.length && came[at] != '\n') {
            at++;
        }
        line.write(came, from, at - from);
        if (line.size() > MAX_LINE_BYTES) {
            throw new NotHttpException("a line of more than " + MAX_LINE_BYTES + " bytes");
        }
        if (at == came.length) {
            bytes += at - from;
            return at;
        }
        bytes += at + 1 - from;
        String text = line.toString(StandardCharsets.ISO_8859_1);
        line.reset();
        onLine(text.endsWith("\r") ? text.substring(0, text.length() - 1) : text);
        return at + 1;
    }

    private void onLine(String text) throws NotHttpException {
        switch (part) {
            case STATUS -> onStatus(text);
            case HEADERS -> onHeader(text);
            case CHUNK_LENGTH -> onChunkLength(text);
            case CHUNK_END -> part = Part.CHUNK_LENGTH;
            case TRAILERS -> {
                if (text.isEmpty()) {
                    end();
                }
            }
            case BODY, CHUNK -> throw new IllegalStateException(part + " has no lines");
        }
    }

    private void onStatus(String text) throws NotHttpException {
        if (!text.startsWith(VERSION) || text.length() < STATUS_END) {
            throw new NotHttpException("'" + text.substring(0, Math.min(SHOWN, text.length())) + "' where HTTP/1.1 and a status should be");
        }
        status = (int) number(text.substring(VERSION.length(), STATUS_END), 10, 3);
        hasRetryAfter = false;
        chunked = false;
        length = UNKNOWN;
        part = Part.HEADERS;
    }

    private void onHeader(String text) throws NotHttpException {
        if (text.isEmpty()) {
            onHead();
            return;
        }
        int colon = text.indexOf(':');
        if (colon < 1) {
            throw new NotHttpException("a header without a colon");
        }
        String value = text.substring(colon + 1).strip();
        switch (text.substring(0, colon).toLowerCase(Locale.ROOT)) {
            case "content-length" -> length = number(value, 10, MAX_DIGITS);
            case "transfer-encoding" -> chunked = value.toLowerCase(Locale.ROOT).endsWith("chunked");
            case "retry-after" -> hasRetryAfter = true;
            case "connection" -> closes = value.equalsIgnoreCase("close");
            default -> {}
        }
    }

    private void onHead() throws NotHttpException {
        if (status < 200) {
            part = Part.STATUS;
        } else if (status == 204 || status == 304) {
            end();
        } else if (chunked) {
            part = Part.CHUNK_LENGTH;
        } else if (length == UNKNOWN) {
            throw new NotHttpException("an answer without a length");
        } else {
            left = length;
            part = Part.BODY;
            if (left == 0) {
                end();
            }
        }
    }

    private void onChunkLength(String text) throws NotHttpException {
        int extension = text.indexOf(';');
        left = number((extension < 0 ? text : text.substring(0, extension)).strip(), 16, MAX_HEX_DIGITS);
        part = left == 0 ? Part.TRAILERS : Part.CHUNK;
    }

    private static long number(String text, int radix, int maxDigits) throws NotHttpException {
        if (!text.isEmpty() && text.length() <= maxDigits && text.chars().allMatch(c -> Character.digit(c, radix) >= 0)) {
            return Long.parseLong(text, radix);
        }
        throw new NotHttpException("'" + text + "' where a number should be");
    }

    private void end() throws NotHttpException {
        part = Part.STATUS;
        long all = bytes;
        bytes = 0;
        listener.onAnswer(status, hasRetryAfter, all);
    }
}
