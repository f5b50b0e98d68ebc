package io.grapevine.cache;

/**
 * What one node holds, and what has happened on it since it started.
 *
 * @param entries the entries that it shows
 * @param bytes the size of all entries, as it counts against {@code cache.maxBytes}
 * @param maxBytes {@code cache.maxBytes}
 * @param puts writes that clients of this node made
 * @param removes removals that clients of this node made
 * @param expired entries that reached their ttl, whichever node wrote them
 * @param evicted entries that were lost for lack of memory, whichever node wrote them
 */
public record CacheStats(long entries, long bytes, long maxBytes, long puts, long removes, long expired, long evicted) {}
