package io.grapevine.replication.common;

/** Which entries of clients are evicted above {@code maxBytes}. The same on all nodes. */
public enum EvictionMode {
    /** Any. */
    ALL_KEYS,
    /** Entries without a ttl only when no others are left. */
    TTL_FIRST,
    /** None. Instead, writes that need more room are refused. */
    NONE
}
