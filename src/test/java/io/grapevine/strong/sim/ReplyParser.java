package io.grapevine.strong.sim;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Cuts the bytes of a connection into RESP2 replies, written as {@code +OK}, {@code -ERR ...}, {@code :7}, {@code text}, {@code nil} or {@code [a, b]}. */
final class ReplyParser {

    private final StringBuilder input = new StringBuilder();
    private int position;

    void add(byte[] bytes) {
        input.append(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    /** Null if the next reply is not complete yet. */
    @Nullable String poll() {
        position = 0;
        String reply = parse();
        if (reply != null) {
            input.delete(0, position);
        }
        return reply;
    }

    /** The elements of an array without nested arrays, or else the reply itself. */
    static List<String> elements(String reply) {
        return reply.equals("[]") ? List.of() : reply.startsWith("[") ? List.of(reply.substring(1, reply.length() - 1).split(", ", -1)) : List.of(reply);
    }

    private @Nullable String parse() {
        int end = input.indexOf("\r\n", position);
        if (end < 0) {
            return null;
        }
        String line = input.substring(position, end);
        position = end + 2;
        if (line.equals("$-1") || line.equals("*-1")) {
            return Model.NIL;
        }
        return switch (line.charAt(0)) {
            case '+', '-', ':' -> line;
            case '$' -> parseText(Integer.parseInt(line.substring(1)));
            case '*' -> parseArray(Integer.parseInt(line.substring(1)));
            default -> throw new Violation("malformed reply", line);
        };
    }

    private @Nullable String parseText(int length) {
        int start = position;
        position += length + 2;
        return position > input.length() ? null : input.substring(start, start + length);
    }

    private @Nullable String parseArray(int count) {
        List<String> elements = new ArrayList<>();
        while (elements.size() < count) {
            String element = parse();
            if (element == null) {
                return null;
            }
            elements.add(element);
        }
        return elements.toString();
    }
}
