package io.grapevine.tools.transfer;

import java.io.IOException;

/** Notices when the destination evicts keys to make room for a transfer. Eviction takes keys of any database. */
final class EvictionWatch {

    private final Side destination;
    private final boolean hasKeysToKeep;
    private final long countBefore;

    EvictionWatch(Side destination, Databases databases, OtherKeys otherKeys) throws IOException {
        this.destination = destination;
        this.hasKeysToKeep = databases.countOutside(destination) > 0 || otherKeys == OtherKeys.KEEP && !databases.ofDestination(destination).isEmpty();
        this.countBefore = total(destination);
    }

    /** Whether this user may see the number of evictions. */
    boolean isReported() throws IOException {
        return destination.sum("stats", "evicted_keys").isPresent();
    }

    private static long total(Side destination) throws IOException {
        return destination.sum("stats", "evicted_keys").orElse(0);
    }

    /** Stops the transfer before it displaces more of the destination's own keys. */
    void onBatch() throws IOException {
        if (hasKeysToKeep) {
            requireNone();
        }
    }

    void requireNone() throws IOException {
        long count = total(destination) - countBefore;
        if (count > 0) {
            throw new TransferException(destination + " is full, and has evicted " + Words.count(count, "key") + ", so the copy is incomplete: raise "
                    + (destination.isGrapevine() ? "cache.maxBytes" : "its maxmemory"));
        }
    }
}
