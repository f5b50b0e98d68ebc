package io.grapevine.transfer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Makes keys of the destination what they are at the source now: it writes them, or removes them. */
final class KeyCopier {

    /** A key that was about to expire at the destination has probably expired at the source, and was not removed by a client. */
    static final long TTL_SLACK_MILLIS = 2_000;
    /** A node takes no longer command. */
    static final int MAX_DUMP_BYTES = 15 << 20;

    private enum Step {
        RESTORE,
        REMOVE,
        COPY_PLAINLY
    }

    private final Side source;
    private final Side destination;
    private final Databases databases;
    private final Problems refusals;
    private final BatchSize batchSize = new BatchSize();

    KeyCopier(Side source, Side destination, Databases databases, Problems refusals) {
        this.source = source;
        this.destination = destination;
        this.databases = databases;
        this.refusals = refusals;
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
        List<Step> steps = new ArrayList<>();
        long bytes = 0;
        for (byte[] key : keys) {
            ServerReply dump = source.next();
            bytes += dump.bytes().length;
            steps.add(forward(key, dump, source.next()));
        }
        batchSize.onBatch(keys.size(), bytes);
        int liveCount = 0;
        List<byte[]> left = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            if (steps.get(i) == Step.REMOVE) {
                liveCount += readRemoval(database, keys.get(i)) ? 1 : 0;
                continue;
            }
            liveCount++;
            if (steps.get(i) == Step.COPY_PLAINLY || !readRestore(destination, database, keys.get(i), refusals)) {
                left.add(keys.get(i));
            }
        }
        for (int from = 0; from < left.size(); from += PlainReader.MAX_TOGETHER) {
            copyPlainly(database, left.subList(from, Math.min(left.size(), from + PlainReader.MAX_TOGETHER)));
        }
        return liveCount;
    }

    private Step forward(byte[] key, ServerReply dump, ServerReply ttl) throws IOException {
        if (dump.isError() || ttl.isError() || dump.bytes().length > MAX_DUMP_BYTES) {
            return Step.COPY_PLAINLY;
        } else if (dump.isNull() || ttl.number() == -2) {
            destination.send(key, "PTTL", key);
            destination.send(key, "DEL", key);
            return Step.REMOVE;
        }
        destination.send(key, "RESTORE", key, ttlOf(ttl), dump.bytes(), "REPLACE");
        return Step.RESTORE;
    }

    /** As {@code RESTORE} takes it: 0 stands for none. */
    private static long ttlOf(ServerReply ttl) {
        return ttl.number() == -1 ? 0 : Math.max(1, ttl.number());
    }

    /** Reads the reply to a {@code RESTORE}. Returns false if the destination has not understood it, so that other commands may succeed. */
    static boolean readRestore(Side destination, int database, byte[] key, Problems refusals) throws IOException {
        ServerReply reply = destination.next();
        String error = reply.isError() ? reply.text() : "";
        if (List.of("ERR Bad data format", "ERR DUMP payload", "ERR unknown command", "NOPERM").stream().anyMatch(error::startsWith)) {
            return false;
        } else if (reply.isError()) {
            refusals.add(database, key, destination + " refuses it: " + error);
        }
        return true;
    }

    /** Returns whether the key would have lasted. */
    private boolean readRemoval(int database, byte[] key) throws IOException {
        ServerReply ttl = destination.next();
        ServerReply removed = destination.next();
        if (removed.isError()) {
            refusals.add(database, key, destination + " refuses to remove it: " + removed.text());
        }
        return !ttl.isError() && (ttl.number() == -1 || ttl.number() > TTL_SLACK_MILLIS);
    }

    /** Writes strings and documents in one pipeline, and collections one after the other. */
    private void copyPlainly(int database, List<byte[]> keys) throws IOException {
        Map<KeyName, ValuePart> whole = PlainReader.readTogether(source, keys);
        for (byte[] key : keys) {
            source.send(key, "PTTL", key);
        }
        Map<KeyName, Long> ttls = new LinkedHashMap<>();
        for (byte[] key : keys) {
            ServerReply ttl = source.next();
            if (ttl.isError()) {
                refusals.add(database, key, source + " refuses PTTL: " + ttl.text());
            } else {
                ttls.put(new KeyName(key), ttlOf(ttl));
            }
        }
        Map<KeyName, PlainWriter> begun = new LinkedHashMap<>();
        for (Map.Entry<KeyName, Long> one : ttls.entrySet()) {
            ValuePart part = whole.get(one.getKey());
            if (part != null) {
                begun.put(one.getKey(), PlainWriter.begin(destination, one.getKey().bytes(), one.getValue(), part));
            }
        }
        for (Map.Entry<KeyName, PlainWriter> one : begun.entrySet()) {
            String refusal = one.getValue().readReplies();
            if (refusal != null) {
                refusals.add(database, one.getKey().bytes(), refusal);
            }
        }
        ttls.keySet().removeAll(begun.keySet());
        for (Map.Entry<KeyName, Long> one : ttls.entrySet()) {
            byte[] key = one.getKey().bytes();
            try {
                PlainWriter.write(destination, key, one.getValue(), sink -> PlainReader.read(source, key, sink));
            } catch (KeyRefusal e) {
                refusals.add(database, key, e.reason());
            }
        }
    }
}
