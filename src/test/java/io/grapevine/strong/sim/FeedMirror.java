package io.grapevine.strong.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.Change;
import io.grapevine.cache.ChangeLog;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A client that mirrors keys of one node, as with {@code /v1/changes?list=true&values=true}. */
final class FeedMirror {

    private final ByteKeyCache cache;
    private final ChangeLog log;
    private final Map<String, byte[]> values = new HashMap<>();
    private long next;

    FeedMirror(ByteKeyCache cache, List<String> keys) {
        this.cache = cache;
        log = cache.changes().follow(() -> {});
        next = log.end();
        for (String key : keys) {
            values.put(key, read(key));
        }
    }

    private byte[] read(String key) {
        CacheEntry entry = new MergedValues(cache, key).read();
        return entry == null ? new byte[0] : entry.value();
    }

    /** The elements of a key, after all changes so far. */
    BitSet elementsOf(String key) {
        for (; next < log.end(); next++) {
            Change change = Objects.requireNonNull(log.get(next));
            String changed = new String(change.key(), UTF_8);
            byte[] value = change.kind().isLive() ? change.value() : new byte[0];
            // The feed leaves out large values, and a client then reads them.
            values.put(changed, value == null ? read(changed) : value);
        }
        return MergedValues.elementsOf(values.get(key));
    }
}
