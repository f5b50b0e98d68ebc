package io.grapevine.redis.resp;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A command that somebody typed as a line of words, for instance with telnet. Quotes work as in redis-cli. */
final class InlineCommand {

    private static final String UNBALANCED = "Protocol error: unbalanced quotes in request";
    private static final String ESCAPES = "nrtba";
    private static final String ESCAPED = "\n\r\t\b\u0007";

    private final byte[] line;
    private final int end;
    private int at;

    private InlineCommand(byte[] line, int from, int end) {
        this.line = line;
        this.at = from;
        this.end = end;
    }

    /**
     * Splits a line into its words. The connection has to end without an answer if the line is HTTP: a web page can make a browser send requests to
     * this port, whose bodies would be commands.
     */
    static List<byte[]> split(byte[] line, int from, int end) throws ProtocolException {
        List<byte[]> words = new InlineCommand(line, from, end).words();
        if (!words.isEmpty() && isHttp(text(words.get(0)), text(words.get(words.size() - 1)))) {
            throw new ProtocolException("");
        }
        return words;
    }

    private static boolean isHttp(String first, String last) {
        return first.equalsIgnoreCase("POST") || first.equalsIgnoreCase("Host:") || last.startsWith("HTTP/1.");
    }

    private static String text(byte[] word) {
        return new String(word, StandardCharsets.ISO_8859_1);
    }

    private List<byte[]> words() throws ProtocolException {
        List<byte[]> words = new ArrayList<>();
        while (true) {
            while (at < end && isSpace(line[at])) {
                at++;
            }
            if (at == end) {
                return words;
            }
            words.add(word());
        }
    }

    private byte[] word() throws ProtocolException {
        ByteArrayOutputStream word = new ByteArrayOutputStream();
        while (at < end && !isSpace(line[at])) {
            byte next = line[at++];
            if (next == '"' || next == '\'') {
                quoted(next, word);
                if (at < end && !isSpace(line[at])) {
                    throw new ProtocolException(UNBALANCED);
                }
            } else {
                word.write(next);
            }
        }
        return word.toByteArray();
    }

    private void quoted(byte quote, ByteArrayOutputStream word) throws ProtocolException {
        while (at < end && line[at] != quote) {
            byte next = line[at++];
            if (next != '\\' || at == end) {
                word.write(next);
            } else if (quote == '"') {
                word.write(escaped());
            } else if (line[at] == '\'') {
                word.write(line[at++]);
            } else {
                word.write(next);
            }
        }
        if (at == end) {
            throw new ProtocolException(UNBALANCED);
        }
        at++;
    }

    /** Reads what follows a backslash. */
    private int escaped() {
        byte next = line[at++];
        if (next == 'x' && at + 1 < end) {
            int high = Character.digit(line[at], 16);
            int low = Character.digit(line[at + 1], 16);
            if (high >= 0 && low >= 0) {
                at += 2;
                return 16 * high + low;
            }
        }
        int known = ESCAPES.indexOf(next);
        return known < 0 ? next : ESCAPED.charAt(known);
    }

    private static boolean isSpace(byte letter) {
        return letter == ' ' || letter >= '\t' && letter <= '\r' || letter == 0;
    }
}
