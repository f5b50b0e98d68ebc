package io.grapevine.traffic;

import org.jspecify.annotations.Nullable;

/**
 * How often a key was used, per second, as the mean of the last minute.
 *
 * @param misses the reads that did not find the key
 * @param client the client that sent most of the requests; null if no single client is known to have done so
 */
public record KeyRate(KeyName key, double reads, double misses, double writes, double evictions, @Nullable String client) {

    public double requests() {
        return reads + writes;
    }

    /** Adds the rates of the same key on another node. */
    KeyRate plus(KeyRate other) {
        return new KeyRate(key, reads + other.reads, misses + other.misses, writes + other.writes, evictions + other.evictions,
                requests() >= other.requests() ? client : other.client);
    }
}
