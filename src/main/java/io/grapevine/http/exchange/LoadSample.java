package io.grapevine.http.exchange;

/**
 * What a node did in the seconds before a moment, and what it held then.
 *
 * @param unixMillis when that was
 * @param reads entries read over HTTP, a second
 * @param writes entries written and removed over HTTP, a second
 * @param commands commands of Redis clients, a second
 * @param medianNanos the p50 of the latency of Redis commands and of reads and writes over HTTP; 0 if there were none
 * @param slowNanos the p99 of that latency
 * @param behindDots how many writes the member lacked that was furthest behind
 * @param behindNanos for how long
 * @param entries how many entries the node held
 * @param entryBytes what they weighed
 * @param maxBytes {@code cache.maxBytes}
 * @param heapBytes how much of the heap was in use, with garbage
 * @param evicted entries that ended for lack of memory, a second
 * @param hits reads of all clients that found their key, a second
 * @param misses those whose key was not there
 */
public record LoadSample(
        long unixMillis,
        double reads,
        double writes,
        double commands,
        long medianNanos,
        long slowNanos,
        long behindDots,
        long behindNanos,
        long entries,
        long entryBytes,
        long maxBytes,
        long heapBytes,
        double evicted,
        double hits,
        double misses) {}
