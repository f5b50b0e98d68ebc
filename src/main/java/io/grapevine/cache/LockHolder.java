package io.grapevine.cache;

import io.grapevine.node.atomic.Operation;
import java.time.Duration;

/**
 * Who holds a lock.
 *
 * @param holder what the holder calls itself; empty if it gave no name
 * @param token the fencing token: each holder of a lock has a higher one than all before. Pass it to the resource that the lock protects, and have
 *     the resource reject any token below the highest that it has seen
 * @param ttl how long the holder keeps the lock without a renewal
 */
public record LockHolder(String holder, long token, Duration ttl) {

    /** The most bytes of a holder's name, in UTF-8. */
    public static final int MAX_NAME_BYTES = Operation.MAX_LABEL_BYTES;
}
