package io.grapevine.cache;

import io.grapevine.store.block.EntryKind;
import io.grapevine.store.redis.HashSlotIndex;

/**
 * Builds the classes of the Redis part that programs are compiled against, which keeps them in this package. The cache
 * neither holds nor names them: those that follow a kind of entries are the map's observers of that kind.
 */
public final class RedisSupport {

    private RedisSupport() {}

    /** The messages that clients of all nodes send each other. The first call begins to receive them. */
    public static Messages messages(ByteKeyCache cache) {
        return cache.atomically(() -> cache.map.observers().of(EntryKind.MESSAGE) instanceof Messages running
                ? running
                : new Messages(cache));
    }

    /** How many subscribers channels have at the other nodes. The first call begins to count them. */
    public static SubscriberCounts subscriberCounts(ByteKeyCache cache) {
        return cache.atomically(
                () -> cache.map.observers().of(EntryKind.SUBSCRIBERS) instanceof SubscriberCounts running
                        ? running
                        : new SubscriberCounts(cache.driver));
    }

    /**
     * Begins a scan that collects the keys of a database from a cursor on.
     *
     * @param cursor 0, or {@link CursorScan#cursor} of an earlier scan, also on another node of the cluster
     * @param maxEntries the most entries to look at, at least 1
     */
    public static CursorScan scan(
            ByteKeyCache cache, int database, long cursor, long maxEntries, CursorScan.KeyFilter filter) {
        return new CursorScan(cache, database, cursor, maxEntries, filter);
    }

    /** Begins a scan that collects the keys of a database in a hash slot of Redis Cluster. */
    public static CursorScan scanHashSlot(ByteKeyCache cache, HashSlotIndex index, int database, int hashSlot) {
        return new CursorScan(cache, index, database, hashSlot);
    }

    /** Whether another node can write the key at the same time. */
    public static boolean hasOtherWriters(ByteKeyCache cache, byte[] key) {
        return cache.driver()
                .<Boolean>call((node, now) -> !node.map().isStrong(cache.key(key))
                        && !node.replication().expiry().isOnlyReplica());
    }

    /** Reports that the running step has moved a value or an element from one key to another. */
    public static void onMoved(ByteKeyCache cache, byte[] from, byte[] to) {
        cache.driver().run((node, now) -> node.writes().onMoved(now, cache.key(from), cache.key(to)));
    }
}
