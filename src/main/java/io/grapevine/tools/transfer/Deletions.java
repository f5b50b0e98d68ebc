package io.grapevine.tools.transfer;

import io.grapevine.net.replies.ServerReply;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Deletes keys at the destination, and counts them. It outlives the connections of a transfer. All database numbers are those of the destination. */
final class Deletions {

    private final OtherKeys otherKeys;
    /** With {@code --merge --follow}, the keys that were seen at the source. No others may be deleted. */
    private final @Nullable Fingerprints copied;
    /** Guarded by this, like the next field: a shutdown hook reads them. */
    private final SortedMap<Integer, Long> counts = new TreeMap<>();
    /** The {@code DEL} commands whose replies have not arrived. */
    private long unconfirmedCount;

    Deletions(OtherKeys otherKeys, boolean follows) {
        this.otherKeys = otherKeys;
        this.copied = otherKeys == OtherKeys.KEEP && follows ? new Fingerprints() : null;
    }

    void onSeenAtSource(int database, byte[] key) {
        if (copied != null) {
            copied.add(Fingerprints.ofKey(database, key));
        }
    }

    boolean allowsAny() {
        return otherKeys != OtherKeys.KEEP || copied != null;
    }

    /** Whether a key that the source lacks may be deleted. */
    boolean allows(int database, byte[] key) {
        return otherKeys != OtherKeys.KEEP || copied != null && copied.contains(Fingerprints.ofKey(database, key));
    }

    /**
     * Deletes those keys of the selected database that may be deleted.
     *
     * @param refused gets each key that the destination refuses to delete, and the reason
     * @return how many of the deleted keys were not about to expire
     */
    int delete(Side destination, List<byte[]> keys, BiConsumer<byte[], String> refused) throws IOException {
        int database = destination.database();
        List<byte[]> allowed = keys.stream().filter(key -> allows(database, key)).toList();
        addUnconfirmed(allowed.size());
        for (byte[] key : allowed) {
            destination.send(key, "PTTL", key);
            destination.send(key, "DEL", key);
        }
        int lastingCount = 0;
        for (byte[] key : allowed) {
            ServerReply ttl = destination.next();
            ServerReply removed = destination.next();
            addUnconfirmed(-1);
            if (removed.isError()) {
                refused.accept(key, destination + " refuses to remove it: " + removed.text());
                continue;
            }
            add(database, removed.number());
            lastingCount += !ttl.isError() && (ttl.number() == -1 || ttl.number() > KeyCopier.TTL_SLACK_MILLIS) ? 1 : 0;
            if (copied != null) {
                copied.remove(Fingerprints.ofKey(database, key));
            }
        }
        return lastingCount;
    }

    synchronized void add(int database, long count) {
        if (count > 0) {
            counts.merge(database, count, Long::sum);
        }
    }

    private synchronized void addUnconfirmed(int count) {
        unconfirmedCount += count;
    }

    synchronized String summary(RedisUrl destination) {
        String each = counts.entrySet().stream().map(one -> String.format(Locale.ROOT, "%,d in database %d", one.getValue(), one.getKey())).collect(Collectors.joining(", "));
        return "Deleted " + Words.count(Databases.total(counts), "key") + " at " + destination + (counts.isEmpty() ? "." : ": " + each + ".")
                + (unconfirmedCount > 0 ? " The outcome of " + Words.count(unconfirmedCount, "more deletion") + " is unknown." : "");
    }
}
