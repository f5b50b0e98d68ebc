package io.grapevine.tools.transfer;

import io.grapevine.types.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Splits a large JSON document into several commands, because a node limits the bytes and the values of one. The text is a server's output, and so is valid. */
final class DocumentParts {

    /** A value takes at least two bytes, so a text of this size is within {@link Json#MAX_VALUES}. */
    static final int MAX_PART_BYTES = 512 << 10;

    private final byte[] text;
    private final ValuePart.Sink sink;

    private DocumentParts(byte[] text, ValuePart.Sink sink) {
        this.text = text;
        this.sink = sink;
    }

    static void read(byte[] text, ValuePart.Sink sink) throws IOException, KeyRefusal {
        new DocumentParts(text, sink).write("JSON.SET", "$", "$", 0, text.length, 0);
    }

    /**
     * Writes the value between two offsets. A large object or array is created empty, and then filled.
     *
     * @param target the path that the command takes
     * @param path the path of the value once it is written
     */
    private void write(String command, String target, String path, int from, int to, int depth) throws IOException, KeyRefusal {
        if (to - from <= MAX_PART_BYTES || text[from] != '{' && text[from] != '[' || depth > Json.MAX_DEPTH) {
            sink.accept(ValuePart.of(command, target, Arrays.copyOfRange(text, from, to)));
            return;
        }
        boolean isArray = text[from] == '[';
        sink.accept(ValuePart.of(command, target, new byte[] {text[from], (byte) (isArray ? ']' : '}')}));
        for (int at = from + 1, index = 0; at < to - 1; index++) {
            int end = endOf(at);
            if (isArray) {
                write("JSON.ARRAPPEND", path, path + "[" + index + "]", at, end, depth + 1);
            } else {
                String member = path + "[" + new String(text, at, end - at, StandardCharsets.UTF_8) + "]";
                int value = Math.min(end + 1, to);
                end = endOf(value);
                write("JSON.SET", member, member, value, end, depth + 1);
            }
            at = end + 1;
        }
    }

    /** The offset of the delimiter after a name or value. */
    private int endOf(int from) {
        int depth = 0;
        boolean isQuoted = false;
        for (int at = from; at < text.length; at++) {
            byte each = text[at];
            if (isQuoted) {
                at += each == '\\' ? 1 : 0;
                isQuoted = each != '"';
            } else if (depth == 0 && ",:]}".indexOf(each) >= 0) {
                return at;
            } else {
                isQuoted = each == '"';
                depth += each == '{' || each == '[' ? 1 : each == '}' || each == ']' ? -1 : 0;
            }
        }
        return text.length;
    }
}
