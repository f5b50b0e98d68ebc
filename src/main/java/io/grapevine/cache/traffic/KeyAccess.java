package io.grapevine.cache.traffic;

/** What has happened to a key. */
public enum KeyAccess {
    /** A read has found it. */
    HIT,
    /** A read has not found it. */
    MISS,
    WRITE,
    EVICTION
}
