package io.grapevine.tools.trial;

import io.grapevine.net.replies.MalformedReplyException;
import io.grapevine.net.replies.RespParser;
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
        try {
            return read(new RespParser(from, MAX_LINE));
        } catch (MalformedReplyException e) {
            throw new MalformedAnswerException(String.valueOf(e.getMessage()));
        }
    }

    private static Reply read(RespParser from) throws IOException {
        char kind = from.next();
        if (from.bulkBytes() > MAX_BYTES || from.itemCount() > MAX_ITEMS) {
            throw new MalformedAnswerException("an answer with the length " + from.number());
        }
        return switch (kind) {
            case '+' -> Reply.text(from.text());
            case '-' -> Reply.error(from.text());
            case ':' -> Reply.number(from.number());
            case '$' -> from.isNull() ? Reply.NOTHING : Reply.text(from.text());
            case '*' -> from.isNull() ? Reply.NOTHING : readList(from);
            default -> throw new MalformedAnswerException("'" + kind + "' where an answer in RESP2 should begin");
        };
    }

    private static Reply readList(RespParser from) throws IOException {
        List<Reply> items = new ArrayList<>();
        for (long left = from.itemCount(); left > 0; left--) {
            items.add(read(from));
        }
        return Reply.list(items);
    }
}
