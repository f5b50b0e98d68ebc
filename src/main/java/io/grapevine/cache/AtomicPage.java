package io.grapevine.cache;

import io.grapevine.base.Bytes;
import io.grapevine.cache.keys.KeyText;
import io.grapevine.node.atomic.AtomicEntry;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A page of atomic keys, in the order of their bytes.
 *
 * @param next the key after which the next page begins; null on the last page
 */
public record AtomicPage(List<Row> keys, @Nullable String next) {

    static final int MAX_KEYS = 10_000;

    /** A key and its value. */
    public record Row(String key, AtomicValue value) {}

    /** @param found has one key more than the limit if there is another page */
    static AtomicPage of(SortedMap<Bytes, AtomicEntry> found, int limit) {
        List<Row> rows = found.entrySet().stream().limit(limit)
                .map(key -> new Row(KeyText.ofAddress(key.getKey().toArray()), new AtomicValue(key.getValue()))).toList();
        return new AtomicPage(rows, found.size() > limit ? rows.get(limit - 1).key() : null);
    }
}
