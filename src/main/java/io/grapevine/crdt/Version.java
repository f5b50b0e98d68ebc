package io.grapevine.crdt;

import io.grapevine.base.Origin;
import io.grapevine.store.block.EntryBlock;

/** One write to a key, whether it is in this replica ({@link Entry}) or in a message ({@link VersionedEntry}). */
public interface Version extends EntryBlock {

    Origin origin();

    long timestamp();
}
