package io.grapevine.node.atomic;

import io.grapevine.base.Bytes;

/**
 * A lock that is held.
 *
 * @param token the fencing token of the holder. Tokens of a lock only rise.
 * @param ttlMillis how long the lock is held without a renewal
 * @param renewal names the acquisition or the last renewal: changes with each
 * @param holder what the holder calls itself, in UTF-8; may be empty
 */
public record LockEntry(long token, long ttlMillis, long renewal, Bytes holder) {}
