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
    Map<KeyName, String> compare(int database, List<byte[]> keys) throws IOException {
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
        Map<KeyName, String> differences = new LinkedHashMap<>();
        List<byte[]> undecided = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            Seen one = here.get(i);
            Seen other = there.get(i);
            String difference = differenceOfTtls(one.ttlMillis, other.ttlMillis, slackMillis);
            if (difference != null) {
                differences.put(new KeyName(keys.get(i)), difference);
            } else if (one.ttlMillis != MISSING && other.ttlMillis != MISSING && (one.digest == null || !one.digest.equals(other.digest))) {
                undecided.add(keys.get(i));
            }
        }
        for (int from = 0; from < undecided.size(); from += PlainReader.MAX_TOGETHER) {
            comparePlainly(undecided.subList(from, Math.min(undecided.size(), from + PlainReader.MAX_TOGETHER)), differences);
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

    /** A key that is about to expire may be missing on one side. */
    private @Nullable String differenceOfTtls(long hereMillis, long thereMillis, long slackMillis) {
        if (hereMillis == MISSING || thereMillis == MISSING) {
            long otherMillis = Math.max(hereMillis, thereMillis);
            return otherMillis != FOREVER && otherMillis <= slackMillis ? null : "only " + (hereMillis == MISSING ? destination : source) + " has it";
        }
        boolean isEqual = (hereMillis == FOREVER) == (thereMillis == FOREVER) && Math.abs(hereMillis - thereMillis) <= slackMillis;
        return isEqual ? null : "its ttls differ: " + hereMillis + " and " + thereMillis + " ms";
    }

    private void comparePlainly(List<byte[]> keys, Map<KeyName, String> differences) throws IOException {
        Map<KeyName, ValuePart> here = PlainReader.readTogether(source, keys);
        Map<KeyName, ValuePart> there = PlainReader.readTogether(destination, keys);
        for (byte[] key : keys) {
            ValuePart one = here.get(new KeyName(key));
            ValuePart other = there.get(new KeyName(key));
            try {
                boolean isEqual = one != null && other != null ? digests.of(one, 0).equals(digests.of(other, 0))
                        : digests.ofParts(source, key).equals(digests.ofParts(destination, key));
                if (!isEqual) {
                    differences.put(new KeyName(key), "its values differ");
                }
            } catch (KeyRefusal e) {
                differences.put(new KeyName(key), e.reason());
            }
        }
    }

    /** Those of the destination's keys that the source lacks. */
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
