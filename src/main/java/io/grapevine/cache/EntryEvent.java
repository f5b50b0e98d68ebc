package io.grapevine.cache;

import org.jspecify.annotations.Nullable;

/**
 * An entry was created, replaced, removed, expired or evicted on this node. There are no events for local entries.
 *
 * @param entry the current entry, or the last one if there is none now
 * @param old the entry that was replaced; null if none was
 */
public record EntryEvent(Kind kind, CacheEntry entry, @Nullable CacheEntry old) {

    /** What happened. */
    public enum Kind {
        CREATED,
        REPLACED,
        REMOVED,
        EXPIRED,
        /** The entry was removed for lack of memory. */
        EVICTED
    }
}
