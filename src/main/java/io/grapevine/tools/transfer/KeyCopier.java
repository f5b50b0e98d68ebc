package io.grapevine.tools.transfer;

import io.grapevine.net.replies.ServerReply;
import io.grapevine.redis.resp.ByteName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Makes keys of the destination what they are at the source now: it writes them, or removes them. */
final class KeyCopier {

    /** A key that was about to expire at the destination has probably expired at the source, and was not removed by a client. */
    static final long TTL_SLACK_MILLIS = 2_000;
    /** A larger value goes to Redis in parts. */
    private static final int MAX_DUMP_BYTES = 15 << 20;
    /** Servers refuse a TTL that overflows when they add the current time. */
    static final long MAX_TTL_MILLIS = Long.MAX_VALUE / 2;
    /** The errors of {@code RESTORE} after which ordinary commands may succeed. */
    private static final List<String> RESTORE_ERRORS = List.of("ERR Bad data format", "ERR DUMP payload", "ERR unknown command", "NOPERM", "ERR the command needs more",
            "ERR the command has more");

    private final Side source;
    private final Side destination;
    private final Databases databases;
    private final Problems refusals;
    private final Deletions deletions;
    private final BatchSize batchSize = new BatchSize();

    KeyCopier(Side source, Side destination, Databases databases, Problems refusals, Deletions deletions) {
        this.source = source;
        this.destination = destination;
        this.databases = databases;
        this.refusals = refusals;
        this.deletions = deletions;
    }

    /** How many keys the next batch should have. */
    int batchKeys() {
        return batchSize.keys();
    }

    /** Returns how many of the keys exist, or were removed by a client. */
    int copy(int database, List<byte[]> keys) throws IOException {
        source.select(database);
        destination.select(databases.destinationOf(database));
        for (byte[] key : keys) {
            source.send(key, "DUMP", key);
            source.send(key, "PTTL", key);
        }
        List<byte[]> missing = new ArrayList<>();
        List<byte[]> restored = new ArrayList<>();
        List<byte[]> plain = new ArrayList<>();
        List<byte[]> large = new ArrayList<>();
        long bytes = 0;
        for (byte[] key : keys) {
            ServerReply dump = source.next(MAX_DUMP_BYTES);
            ServerReply ttl = source.next();
            bytes += dump.totalBytes();
            if (ttl.isError()) {
                refusals.add(database, key, source + " refuses PTTL: " + ttl.text());
            } else if (dump.isNull() || ttl.number() == -2) {
                missing.add(key);
            } else {
                deletions.onSeenAtSource(destination.database(), key);
                if (dump.isTooLarge() || !dump.isError() && destination.isGrapevine() && !DumpParts.isRestorable(dump.bytes())) {
                    large.add(key);
                } else if (dump.isError()) {
                    plain.add(key);
                } else {
                    destination.send(key, "RESTORE", key, ttlOf(ttl), dump.bytes(), "REPLACE");
                    restored.add(key);
                }
            }
        }
        batchSize.onBatch(keys.size(), bytes);
        for (byte[] key : restored) {
            if (!readRestore(destination, database, key, refusals)) {
                plain.add(key);
            }
        }
        int removedCount = deletions.delete(destination, missing, (key, reason) -> refusals.add(database, key, reason));
        for (int from = 0; from < plain.size(); from += PlainReader.MAX_TOGETHER) {
            large.addAll(copyTogether(plain.subList(from, Math.min(plain.size(), from + PlainReader.MAX_TOGETHER))));
        }
        for (byte[] key : large) {
            copyInParts(database, key);
        }
        return keys.size() - missing.size() + removedCount;
    }

    /** As {@code RESTORE} takes it: 0 stands for none. */
    private static long ttlOf(ServerReply ttl) {
        return ttl.number() == -1 ? 0 : Math.max(1, Math.min(MAX_TTL_MILLIS, ttl.number()));
    }

    /** Reads the reply to a {@code RESTORE}. Returns false if the destination has not understood it, so that other commands may succeed. */
    static boolean readRestore(Side destination, int database, byte[] key, Problems refusals) throws IOException {
        ServerReply reply = destination.next();
        String error = reply.isError() ? reply.text() : "";
        if (RESTORE_ERRORS.stream().anyMatch(error::startsWith)) {
            return false;
        } else if (reply.isError()) {
            refusals.add(database, key, destination + " refuses it: " + error);
        }
        return true;
    }

    /** Copies small strings and documents in one pipeline. Returns the other keys, and those that have failed. */
    private List<byte[]> copyTogether(List<byte[]> keys) throws IOException {
        Map<ByteName, ValuePart> whole = PlainReader.readTogether(source, keys);
        for (byte[] key : keys) {
            source.send(key, "PTTL", key);
        }
        List<byte[]> left = new ArrayList<>();
        Map<ByteName, PlainWriter> begun = new LinkedHashMap<>();
        for (byte[] key : keys) {
            ServerReply ttl = source.next();
            ValuePart part = whole.get(new ByteName(key));
            if (part == null || ttl.isError()) {
                left.add(key);
            } else if (!begun.containsKey(new ByteName(key))) {
                PlainWriter writer = new PlainWriter(destination, key, deletions);
                writer.begin(ttlOf(ttl), part);
                begun.put(new ByteName(key), writer);
            }
        }
        for (Map.Entry<ByteName, PlainWriter> one : begun.entrySet()) {
            if (one.getValue().readReplies() != null) {
                left.add(one.getKey().bytes());
            }
        }
        return left;
    }

    private void copyInParts(int database, byte[] key) throws IOException {
        try {
            new PlainWriter(destination, key, deletions).write(sink -> PlainReader.read(source, key, sink), () -> {
                ServerReply ttl = source.call(key, "PTTL", key);
                if (ttl.isError()) {
                    throw new KeyRefusal(source + " refuses PTTL: " + ttl.text());
                }
                return ttlOf(ttl);
            });
        } catch (KeyRefusal e) {
            refusals.add(database, key, e.reason());
        }
    }
}
