package io.grapevine.crdt;

import io.grapevine.base.BytePatch;
import io.grapevine.base.LargeValue;
import io.grapevine.base.VersionContext;
import io.grapevine.store.block.EntryBlock;
import org.jspecify.annotations.Nullable;

/** Reads the copies of values that merge, whose content the map does not know. */
public interface CopyReader {

    /** Null if this release cannot read the copy. */
    @Nullable VersionContext contextOf(EntryBlock copy);

    /** When the put that began the value of a copy was really made, whatever its rank; 0 if the copy does not tell. */
    default long putTimestamp(EntryBlock copy) {
        return 0;
    }

    /** Reads the value of a copy that has come as bytes, if it is a large one; null if not. That depends only on the value, so that all nodes agree. */
    default @Nullable LargeValue largeValue(EntryBlock copy) {
        return null;
    }

    /** Whether a copy has so many writers that it needs a {@link #stablePatch} instead of a plain one. */
    default boolean hasManyWriters(EntryBlock copy) {
        return false;
    }

    /** A patch whose length does not depend on the number of writers; null if there is none within the limit. */
    default @Nullable BytePatch stablePatch(EntryBlock earlier, EntryBlock later, int maxBytes) {
        return null;
    }

    /** The later block of a {@link #stablePatch}; null if the patch does not fit. */
    default byte @Nullable [] applyStable(BytePatch patch, EntryBlock earlier) {
        return null;
    }
}
