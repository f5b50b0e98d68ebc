package io.grapevine.transfer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads one value with the commands of its type, a page at a time. It is for what {@code DUMP} and {@code RESTORE} cannot carry. */
final class PlainReader {

    static final int MAX_TOGETHER = 100;
    private static final int PAGE = 500;
    private static final String STRING = "string";
    private static final String DOCUMENT = "ReJSON-RL";

    private final Side side;
    private final byte[] key;
    private final ValuePart.Sink sink;

    private PlainReader(Side side, byte[] key, ValuePart.Sink sink) {
        this.side = side;
        this.key = key;
        this.sink = sink;
    }

    /** A key that is missing has no parts. */
    static void read(Side side, byte[] key, ValuePart.Sink sink) throws IOException, KeyRefusal {
        new PlainReader(side, key, sink).read();
    }

    /**
     * Reads the strings and documents among some keys, in two round trips for all of them.
     *
     * @param keys at most {@link #MAX_TOGETHER}
     * @return the only part of each such value, by its key
     */
    static Map<KeyName, ValuePart> readTogether(Side side, List<byte[]> keys) throws IOException {
        for (byte[] key : keys) {
            side.send(key, "TYPE", key);
        }
        Map<KeyName, String> types = new LinkedHashMap<>();
        for (byte[] key : keys) {
            types.put(new KeyName(key), side.next().text());
        }
        types.values().retainAll(List.of(STRING, DOCUMENT));
        for (Map.Entry<KeyName, String> one : types.entrySet()) {
            side.send(one.getKey().bytes(), readOf(one.getValue()), one.getKey().bytes());
        }
        Map<KeyName, ValuePart> parts = new LinkedHashMap<>();
        for (Map.Entry<KeyName, String> one : types.entrySet()) {
            ServerReply value = side.next();
            if (!value.isError() && !value.isNull()) {
                parts.put(one.getKey(), whole(one.getValue(), value));
            }
        }
        return parts;
    }

    private static String readOf(String type) {
        return type.equals(STRING) ? "GET" : "JSON.GET";
    }

    private static ValuePart whole(String type, ServerReply value) {
        return type.equals(STRING) ? ValuePart.of("SET", (Object) value.bytes()) : ValuePart.of("JSON.SET", "$", value.bytes());
    }

    private void read() throws IOException, KeyRefusal {
        String type = call("TYPE", key).text();
        switch (type) {
            case "none" -> { }
            case STRING, DOCUMENT -> readWhole(type);
            case "hash", "set", "zset" -> scan(type);
            case "list" -> readList();
            case "stream" -> readStream();
            default -> throw new KeyRefusal("it has the type " + type + "; allowed: strings, hashes, lists, sets, sorted sets, streams and JSON documents");
        }
    }

    private ServerReply call(Object... words) throws IOException, KeyRefusal {
        ServerReply reply = side.call(key, words);
        if (reply.isError()) {
            throw new KeyRefusal(side + " refuses " + words[0] + ": " + reply.text());
        }
        return reply;
    }

    private void readWhole(String type) throws IOException, KeyRefusal {
        ServerReply value = call(readOf(type), key);
        if (!value.isNull()) {
            sink.accept(whole(type, value));
        }
    }

    private void scan(String type) throws IOException, KeyRefusal {
        String cursor = "0";
        do {
            ServerReply page = call(type.substring(0, 1) + "scan", key, cursor, "COUNT", PAGE);
            List<ServerReply> items = page.item(1).items();
            for (int i = 0; i < items.size(); i += type.equals("set") ? 1 : 2) {
                byte[] name = items.get(i).bytes();
                sink.accept(switch (type) {
                    case "set" -> ValuePart.of("SADD", (Object) name);
                    case "hash" -> ValuePart.of("HSET", name, page.item(1).item(i + 1).bytes());
                    default -> ValuePart.of("ZADD", score(page.item(1).item(i + 1).text()), name);
                });
            }
            if (type.equals("hash") && !items.isEmpty()) {
                readDeadlines(items);
            }
            cursor = page.item(0).text();
        } while (!cursor.equals("0"));
    }

    /** Servers print one number with different digits. */
    private static String score(String text) {
        return text.endsWith("inf") ? text : score(Double.parseDouble(text));
    }

    static String score(double score) {
        return Double.isInfinite(score) ? score > 0 ? "inf" : "-inf" : Double.toString(score + 0.0);
    }

    private void readDeadlines(List<ServerReply> pairs) throws IOException, KeyRefusal {
        List<Object> words = new ArrayList<>(List.of("HPEXPIRETIME", key, "FIELDS", pairs.size() / 2));
        for (int i = 0; i < pairs.size(); i += 2) {
            words.add(pairs.get(i).bytes());
        }
        // A server whose fields cannot expire answers with an error.
        List<ServerReply> deadlines = side.call(key, words.toArray()).items();
        for (int i = 0; i < deadlines.size(); i++) {
            if (deadlines.get(i).number() > 0) {
                sink.accept(ValuePart.of("HPEXPIREAT", deadlines.get(i).number(), "FIELDS", 1, pairs.get(2 * i).bytes()));
            }
        }
    }

    private void readList() throws IOException, KeyRefusal {
        for (long from = 0, count = PAGE; count == PAGE; from += PAGE) {
            List<ServerReply> page = call("LRANGE", key, from, from + PAGE - 1).items();
            for (ServerReply element : page) {
                sink.accept(ValuePart.of("RPUSH", (Object) element.bytes()));
            }
            count = page.size();
        }
    }

    private void readStream() throws IOException, KeyRefusal {
        String lastId = field(call("XINFO", "STREAM", key).fields(), "last-generated-id").text();
        boolean isEmpty = true;
        for (List<ServerReply> page = entriesFrom("-"); !page.isEmpty(); page = entriesFrom(after(page))) {
            isEmpty = false;
            for (ServerReply entry : page) {
                List<Object> arguments = new ArrayList<>(List.of(entry.item(0).text()));
                entry.item(1).items().forEach(word -> arguments.add(word.bytes()));
                sink.accept(ValuePart.of("XADD", arguments.toArray()));
            }
        }
        if (isEmpty) {
            // Only an entry creates a stream on all servers.
            sink.accept(ValuePart.of("XADD", "MAXLEN", 0, "0-1", "", ""));
        }
        sink.accept(ValuePart.of("XSETID", lastId));
        for (ServerReply group : call("XINFO", "GROUPS", key).items()) {
            readGroup(field(group.fields(), "name").bytes(), field(group.fields(), "last-delivered-id").text());
        }
    }

    private List<ServerReply> entriesFrom(String id) throws IOException, KeyRefusal {
        return call("XRANGE", key, id, "+", "COUNT", PAGE).items();
    }

    /** The least ID behind the last one of a page. Redis 5 has no exclusive ranges. */
    private static String after(List<ServerReply> page) {
        String[] id = page.get(page.size() - 1).item(0).text().split("-", 2);
        long sequence = Long.parseUnsignedLong(id[1]) + 1;
        return sequence != 0 ? id[0] + "-" + Long.toUnsignedString(sequence) : "(" + id[0] + "-" + id[1];
    }

    private void readGroup(byte[] group, String lastDelivered) throws IOException, KeyRefusal {
        sink.accept(ValuePart.of("XGROUP CREATE", group, lastDelivered));
        for (ServerReply consumer : call("XINFO", "CONSUMERS", key, group).items()) {
            byte[] name = field(consumer.fields(), "name").bytes();
            // The empty name stands for the entries that no consumer has.
            if (name.length > 0) {
                sink.accept(ValuePart.of("XGROUP CREATECONSUMER", group, name));
            }
        }
        for (List<ServerReply> page = pendingFrom(group, "-"); !page.isEmpty(); page = pendingFrom(group, after(page))) {
            for (ServerReply pending : page) {
                sink.accept(new ValuePart(List.of("XCLAIM"), List.of(group, pending.item(1).bytes(), 0, pending.item(0).text(), "RETRYCOUNT", pending.item(3).number(),
                        "FORCE", "JUSTID"), List.of("IDLE", Math.max(0, pending.item(2).number()))));
            }
        }
    }

    private List<ServerReply> pendingFrom(byte[] group, String id) throws IOException, KeyRefusal {
        return call("XPENDING", key, group, id, "+", PAGE).items();
    }

    private static ServerReply field(Map<String, ServerReply> fields, String name) {
        return fields.getOrDefault(name, ServerReply.NULL);
    }
}
