package io.grapevine.tools.trial;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** RESP2. */
final class RedisProtocol implements Protocol {

    private static final int MAX_LINE = 65_536;
    private static final int MAX_BYTES = 64 << 20;
    private static final int MAX_ITEMS = 1_000_000;

    @Override
    public void write(Command command, OutputStream to) throws IOException {
        write(command.words(), to);
    }

    static void write(List<String> words, OutputStream to) throws IOException {
        to.write(ascii("*" + words.size() + "\r\n"));
        for (String word : words) {
            byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
            to.write(ascii("$" + bytes.length + "\r\n"));
            to.write(bytes);
            to.write(ascii("\r\n"));
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public Reply read(Command command, InputStream from) throws IOException {
        return read(from);
    }

    static Reply read(InputStream from) throws IOException {
        String line = Lines.read(from, MAX_LINE);
        String rest = line.isEmpty() ? "" : line.substring(1);
        return switch (line.isEmpty() ? ' ' : line.charAt(0)) {
            case '+' -> Reply.text(rest);
            case '-' -> Reply.error(rest);
            case ':' -> Reply.number(number(line, Long.MIN_VALUE, Long.MAX_VALUE));
            case '$' -> {
                int length = (int) number(line, -1, MAX_BYTES);
                yield length < 0 ? Reply.NOTHING : Reply.text(text(from, length));
            }
            case '*' -> {
                int count = (int) number(line, -1, MAX_ITEMS);
                List<Reply> items = new ArrayList<>();
                for (int i = 0; i < count; i++) {
                    items.add(read(from));
                }
                yield count < 0 ? Reply.NOTHING : Reply.list(items);
            }
            default -> throw new MalformedAnswerException("'" + line + "' where an answer should begin");
        };
    }

    private static long number(String line, long least, long most) throws MalformedAnswerException {
        try {
            long number = Long.parseLong(line.substring(1));
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new MalformedAnswerException("'" + line + "' where a number should be");
    }

    private static String text(InputStream from, int length) throws IOException {
        byte[] bytes = from.readNBytes(length + 2);
        if (bytes.length < length + 2) {
            throw new EOFException("the connection was closed");
        }
        if (bytes[length] != '\r' || bytes[length + 1] != '\n') {
            throw new MalformedAnswerException("a text of another length than " + length);
        }
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }
}
