package io.grapevine.caspaxos;

import io.grapevine.atomic.AtomicEntry;
import io.grapevine.atomic.Bytes;
import io.grapevine.atomic.LockEntry;
import java.util.Collections;
import java.util.SortedMap;

/**
 * All that the registers held when they were sealed.
 *
 * @param lastVersion the highest version or token that they have issued
 * @param isLost whether there were registers, which nobody can read any more because a majority of their voters has restarted at once
 */
public record Contents(SortedMap<Bytes, AtomicEntry> entries, SortedMap<Bytes, LockEntry> locks, long lastVersion, boolean isLost) {

    /** Where there have never been registers. */
    public static final Contents NONE = new Contents(Collections.emptySortedMap(), Collections.emptySortedMap(), 0, false);
}
