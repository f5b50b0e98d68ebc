package io.grapevine.transfer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Finds the keys whose values or ttls differ between the two sides. */
final class KeyComparer {

    private static final long MISSING = -2;
    private static final long FOREVER = -1;

    /** @param digest null if the dump could not be decoded */
    private record Seen(@Nullable ByteBuffer digest, long ttlMillis) {}

    private final Side source;
    private final Side destination;
    private final Databases databases;
    private final ValueDigest digests = new ValueDigest();
    private final BatchSize batchSize = new BatchSize();

    KeyComparer(Side source, Side destination, Databases databases) {
        this.source = source;
        this.destination = destination;
        this.databases = databases;
    }

    /** How many keys the next batch should have. */
    int batchKeys() {
        return batchSize.keys();
    }

    /** Returns how each key differs. Equal ones are left out. */
    Map<ByteBuffer, String> compare(int database, List<byte[]> keys) throws IOException {
        source.select(database);
        destination.select(databases.destinationOf(database));
        long beganNanos = System.nanoTime();
        for (Side side : List.of(source, destination)) {
            for (byte[] key : keys) {
                side.send(key, "DUMP", key);
                side.send(key, "PTTL", key);
            }
            side.flush();
        }
        List<Seen> here = read(source, keys.size());
        List<Seen> there = read(destination, keys.size());
        long slackMillis = KeyCopier.TTL_SLACK_MILLIS + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
        Map<ByteBuffer, String> differences = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            String difference = difference(keys.get(i), here.get(i), there.get(i), slackMillis);
            if (difference != null) {
                differences.put(ByteBuffer.wrap(keys.get(i)), difference);
            }
        }
        return differences;
    }

    private List<Seen> read(Side side, int count) throws IOException {
        List<Seen> all = new ArrayList<>();
        long bytes = 0;
        while (all.size() < count) {
            ServerReply dump = side.next();
            ServerReply ttl = side.next();
            bytes += dump.bytes().length;
            all.add(new Seen(dump.isNull() ? null : digests.ofDump(dump), dump.isNull() || ttl.isError() ? MISSING : ttl.number()));
        }
        if (side.equals(source)) {
            batchSize.onBatch(count, bytes);
        }
        return all;
    }

    private @Nullable String difference(byte[] key, Seen here, Seen there, long slackMillis) throws IOException {
        if (here.ttlMillis == MISSING || there.ttlMillis == MISSING) {
            long otherMillis = Math.max(here.ttlMillis, there.ttlMillis);
            boolean isEnding = otherMillis != FOREVER && otherMillis <= slackMillis;
            return isEnding ? null : "only " + (here.ttlMillis == MISSING ? destination : source) + " has it";
        }
        if ((here.ttlMillis == FOREVER) != (there.ttlMillis == FOREVER) || Math.abs(here.ttlMillis - there.ttlMillis) > slackMillis) {
            return "its ttls differ: " + here.ttlMillis + " and " + there.ttlMillis + " ms";
        }
        try {
            boolean isEqual = here.digest != null && here.digest.equals(there.digest) || digests.ofParts(source, key).equals(digests.ofParts(destination, key));
            return isEqual ? null : "its values differ";
        } catch (KeyRefusal e) {
            return e.reason();
        }
    }

    /** Those of the destination's keys that the source lacks, or had to the last moment. */
    List<byte[]> missingAtSource(int database, List<byte[]> keys) throws IOException {
        source.select(database);
        for (byte[] key : keys) {
            source.send(key, "PTTL", key);
        }
        List<byte[]> missing = new ArrayList<>();
        for (byte[] key : keys) {
            ServerReply ttl = source.next();
            if (!ttl.isError() && ttl.number() == MISSING) {
                missing.add(key);
            }
        }
        return missing;
    }
}
