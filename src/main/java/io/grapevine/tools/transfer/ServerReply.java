package io.grapevine.tools.transfer;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A reply in RESP2. Immutable. */
final class ServerReply {

    enum Kind {
        /** A string or a number. */
        TEXT,
        ARRAY,
        NULL,
        ERROR,
        /** A reply that the connection has discarded. It counts as an error. */
        TOO_LARGE
    }

    static final ServerReply NULL = new ServerReply(Kind.NULL, new byte[0], List.of());

    private final Kind kind;
    private final byte[] bytes;
    private final List<ServerReply> items;

    ServerReply(Kind kind, byte[] bytes, List<ServerReply> items) {
        this.kind = kind;
        this.bytes = bytes;
        this.items = items;
    }

    boolean isNull() {
        return kind == Kind.NULL;
    }

    boolean isError() {
        return kind == Kind.ERROR || isTooLarge();
    }

    boolean isTooLarge() {
        return kind == Kind.TOO_LARGE;
    }

    /** The bytes of all strings in it. A discarded reply counts as the largest possible one. */
    long totalBytes() {
        long total = isTooLarge() ? RespConnection.MAX_REPLY_BYTES : bytes.length;
        for (ServerReply item : items) {
            total += item.totalBytes();
        }
        return total;
    }

    /** Empty for an array and for null. Not copied. */
    byte[] bytes() {
        return bytes;
    }

    String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    long number() {
        try {
            return Long.parseLong(text());
        } catch (NumberFormatException e) {
            throw new TransferException("a server has answered '" + text() + "' in place of a number");
        }
    }

    /** Empty unless it is an array. */
    List<ServerReply> items() {
        return items;
    }

    /** Null's reply if there is no such item. */
    ServerReply item(int index) {
        return index < items.size() ? items.get(index) : NULL;
    }

    /** An array of names and values. */
    Map<String, ServerReply> fields() {
        Map<String, ServerReply> fields = new LinkedHashMap<>();
        for (int i = 0; i + 1 < items.size(); i += 2) {
            fields.put(items.get(i).text(), items.get(i + 1));
        }
        return fields;
    }
}
