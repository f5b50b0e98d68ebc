package io.grapevine.crdt;

import io.grapevine.base.LargeValue;
import io.grapevine.base.VersionContext;
import io.grapevine.store.block.EntryBlock;
import org.jspecify.annotations.Nullable;

/** Reads the copies of values that merge, whose content the map does not know. */
public interface CopyReader {

    /** Null if this release cannot read the copy. */
    @Nullable VersionContext contextOf(EntryBlock copy);

    /** Reads the value of a copy that has come as bytes, if it is a large one; null if not. That depends only on the value, so that all nodes agree. */
    default @Nullable LargeValue largeValue(EntryBlock copy) {
        return null;
    }
}
