package io.grapevine.tools.transfer;

import io.grapevine.base.ContentHash;
import io.grapevine.base.LongTable;
import java.util.HashMap;
import java.util.Map;

/** A set of 64-bit hashes, at 21 to 43 bytes each. It has many small tables, so that growing never needs twice its memory. */
final class Fingerprints {

    private static final int TABLE_BITS = 10;

    private final Map<Long, LongTable> tables = new HashMap<>();

    static long ofKey(int database, byte[] key) {
        return ContentHash.of(ContentHash.of(key), key.length, database);
    }

    /** Returns whether the hash is new. */
    boolean add(long hash) {
        boolean isNew = !contains(hash);
        tableOf(hash).put(hash, 1);
        return isNew;
    }

    void remove(long hash) {
        tableOf(hash).remove(hash);
    }

    boolean contains(long hash) {
        return tableOf(hash).get(hash) != LongTable.ABSENT;
    }

    private LongTable tableOf(long hash) {
        return tables.computeIfAbsent(hash >>> Long.SIZE - TABLE_BITS, index -> new LongTable());
    }
}
