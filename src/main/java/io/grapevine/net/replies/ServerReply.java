package io.grapevine.net.replies;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** A whole reply in the Redis protocol, as a tree. Immutable. */
public final class ServerReply {

    /** More than any value that a node can hold. */
    public static final int MAX_BYTES = 72 << 20;

    private static final byte[] EMPTY = {};
    /** The kind of a reply that was discarded. */
    private static final char TOO_LARGE = 0;
    private static final int MAX_DEPTH = 16;

    public static final ServerReply NULL = new ServerReply('_', EMPTY, List.of());

    private final char kind;
    private final byte[] bytes;
    private final List<ServerReply> items;

    private ServerReply(char kind, byte[] bytes, List<ServerReply> items) {
        this.kind = kind;
        this.bytes = bytes;
        this.items = items;
    }

    /** Reads a reply from bytes that are known to hold it completely. */
    public static ServerReply read(byte[] reply) {
        return read(new RespParser(reply, 0, reply.length));
    }

    /** Reads the next of several replies in an array. */
    public static ServerReply read(RespParser from) {
        try {
            return new Builder(from, Long.MAX_VALUE).read(Integer.MAX_VALUE);
        } catch (IOException e) {
            throw new MalformedReplyException("a reply ends early");
        }
    }

    /**
     * Reads the next reply of a server. If its strings have more than {@code maxBytes}, it is {@linkplain #isTooLarge discarded}.
     *
     * @param describeSize makes the text of a discarded reply from its size
     */
    public static ServerReply read(RespParser from, int maxBytes, LongFunction<String> describeSize) throws IOException {
        Builder builder = new Builder(from, maxBytes);
        ServerReply reply = builder.read(MAX_DEPTH);
        return builder.budgetBytes >= 0 ? reply
                : new ServerReply(TOO_LARGE, describeSize.apply(maxBytes - builder.budgetBytes).getBytes(StandardCharsets.UTF_8), List.of());
    }

    private static final class Builder {
        final RespParser from;
        /** How many more bytes of the reply are kept; negative once it is too large. */
        long budgetBytes;

        Builder(RespParser from, long budgetBytes) {
            this.from = from;
            this.budgetBytes = budgetBytes;
        }

        ServerReply read(int levelsLeft) throws IOException {
            if (levelsLeft < 0) {
                throw new MalformedReplyException("a reply has more than " + MAX_DEPTH + " levels");
            }
            char kind = from.next();
            if (from.isNull()) {
                return NULL;
            }
            if ("*~>%|".indexOf(kind) >= 0) {
                List<ServerReply> items = new ArrayList<>();
                for (long left = from.itemCount(); left > 0; left--) {
                    items.add(read(levelsLeft - 1));
                }
                return kind == '|' ? items.get(items.size() - 1) : new ServerReply(kind, EMPTY, items);
            }
            budgetBytes -= Math.max(0, from.bulkBytes());
            if (budgetBytes < 0) {
                from.skipContent();
                return NULL;
            }
            return new ServerReply(kind, from.content(), List.of());
        }
    }

    /** The first byte, and {@code _} for every form of null. */
    public char kind() {
        return kind;
    }

    public boolean isNull() {
        return kind == '_';
    }

    public boolean isError() {
        return kind == '-' || kind == '!' || isTooLarge();
    }

    /** Whether the reply was discarded for its size. It counts as an error. */
    public boolean isTooLarge() {
        return kind == TOO_LARGE;
    }

    /** The bytes of all strings in it. A discarded reply counts as the largest possible one. */
    public long totalBytes() {
        long total = isTooLarge() ? MAX_BYTES : bytes.length;
        for (ServerReply item : items) {
            total += item.totalBytes();
        }
        return total;
    }

    /** Empty for an array and for null. Not copied. */
    public byte[] bytes() {
        return bytes;
    }

    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** @throws MalformedReplyException if the reply is neither an integer nor a string of digits */
    public long number() {
        return RespParser.parseNumber(bytes, 0, bytes.length);
    }

    /** The items of an array, or the keys and values of a map. Empty for other replies. */
    public List<ServerReply> items() {
        return items;
    }

    /** {@link #NULL} if there is no such item. */
    public ServerReply item(int index) {
        return index < items.size() ? items.get(index) : NULL;
    }

    /** A map, or an array of names and values, as RESP2 has in its place. */
    public Map<String, ServerReply> fields() {
        Map<String, ServerReply> fields = new LinkedHashMap<>();
        for (int i = 0; i + 1 < items.size(); i += 2) {
            fields.put(items.get(i).text(), items.get(i + 1));
        }
        return fields;
    }

    /** The text of one of the {@link #fields}; null if there is none. */
    public @Nullable String get(String name) {
        ServerReply field = fields().get(name);
        return field == null ? null : field.text();
    }
}
