package io.grapevine.cache;

import org.jspecify.annotations.Nullable;

/**
 * Loads a value from its origin, such as a database, after a cache miss. It runs on a thread of its own, which is interrupted at the timeout.
 *
 * @param <V> the type of the values
 */
@FunctionalInterface
public interface Loader<V> {

    /** @return null if there is no such value. Then nothing is stored, and the next read asks again */
    @Nullable V load(String key) throws Exception;
}
