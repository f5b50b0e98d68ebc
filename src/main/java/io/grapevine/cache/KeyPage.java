package io.grapevine.cache;

import io.grapevine.types.TypedValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of entries, in the order of their keys' UTF-8 bytes.
 *
 * @param prefixes the common prefixes of keys that are not listed individually
 * @param next the key after which the next page begins; null on the last page
 */
public record KeyPage(List<Row> entries, List<String> prefixes, @Nullable String next) {

    /** A page of keys that are all listed one by one. */
    public KeyPage(List<Row> entries, @Nullable String next) {
        this(entries, List.of(), next);
    }

    /**
     * One entry, without its value.
     *
     * @param version as {@link CacheEntry#version}
     * @param ttlNanos as {@link CacheEntry#ttlNanos}
     * @param type as {@link CacheEntry#type}
     */
    public record Row(String key, int valueLength, String contentType, long ttlNanos, String version, TypedValue.@Nullable Type type) {

        /** The entry of a plain value. */
        public Row(String key, int valueLength, String contentType, long ttlNanos, String version) {
            this(key, valueLength, contentType, ttlNanos, version, null);
        }
    }
}
