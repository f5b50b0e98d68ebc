package io.grapevine.strong;

import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * The keys of the writes that this node has acknowledged before it has applied them, which happens when it lags or has
 * just lost its leader. Until it has caught up, its own copy of such a key must not answer a read, even as stale: a
 * client would see its write undone on the same node.
 *
 * <p>It may include too many keys, because it keeps only their hashes and ignores their databases. It misses keys
 * that a script with {@code KEYS} writes without having them as arguments, and keys written before a restart. Their
 * reads are only marked as stale. Thread-safe.
 */
public final class UnappliedWrites {

    /** Beyond this many keys, all keys count as written. */
    static final int MAX_KEYS = 16_384;

    /** By the hash of a key, a log index that covers its last write. */
    private final Map<Integer, Long> indexes = new HashMap<>();
    /** The same for writes that concern all keys. */
    private long indexOfAll;
    /** The highest log index that this node has acknowledged before applying it; 0 once it has caught up. */
    private volatile long answeredIndex;

    private long appliedIndex;

    /** Whether writers have to {@link #add} their keys before they acknowledge them. Takes no lock. */
    public boolean isLagging() {
        return answeredIndex > 0;
    }

    /** Adds a key of a write that the leader has just answered. */
    public synchronized void add(byte[] key) {
        if (indexes.size() >= MAX_KEYS) {
            addAllKeys();
        } else if (isLagging()) {
            indexes.put(hash(key), answeredIndex);
        }
    }

    public synchronized void addAllKeys() {
        indexOfAll = answeredIndex;
    }

    public synchronized boolean includes(byte[] key) {
        return indexOfAll > appliedIndex || indexes.containsKey(hash(key));
    }

    /** Called before a client gets an answer whose effects this node has not applied. */
    synchronized void onEarlyAnswer(long index) {
        answeredIndex = Math.max(answeredIndex, index);
    }

    /** Takes the index up to which this node has applied the log. */
    void onApplied(long index) {
        if (isLagging()) {
            forgetUpTo(index);
        }
    }

    private synchronized void forgetUpTo(long index) {
        if (index >= answeredIndex) {
            clear();
        } else if (index != appliedIndex) {
            appliedIndex = index;
            indexes.values().removeIf(written -> written <= index);
        }
    }

    synchronized void clear() {
        indexes.clear();
        indexOfAll = 0;
        answeredIndex = 0;
        appliedIndex = 0;
    }

    private static int hash(byte[] key) {
        CRC32C checksum = new CRC32C();
        checksum.update(key);
        return (int) checksum.getValue();
    }
}
