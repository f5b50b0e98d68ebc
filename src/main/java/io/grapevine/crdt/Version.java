package io.grapevine.crdt;

import io.grapevine.base.Origin;
import io.grapevine.base.VersionContext;
import io.grapevine.store.block.EntryBlock;
import org.jspecify.annotations.Nullable;

/** One write to a key, whether it is in this replica ({@link Entry}) or in a message ({@link VersionedEntry}). */
public interface Version extends EntryBlock {

    Origin origin();

    long timestamp();

    /** What the reader finds in a version of a value that merges; null for any other. It is parsed only once. */
    @Nullable
    VersionContext context(CopyReader reader);
}
