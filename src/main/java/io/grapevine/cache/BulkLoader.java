package io.grapevine.cache;

import java.util.Map;
import java.util.Set;

/**
 * As {@link Loader}, for several keys with one request. Concurrent misses are batched, up to 256 keys at a time.
 *
 * @param <V> the type of the values
 */
@FunctionalInterface
public interface BulkLoader<V> {

    /** @return the values that exist, by key. For the other keys nothing is stored, and the next read asks again */
    Map<String, V> loadAll(Set<String> keys) throws Exception;
}
