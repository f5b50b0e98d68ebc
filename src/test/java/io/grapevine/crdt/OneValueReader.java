package io.grapevine.crdt;

import io.grapevine.base.LargeValue;
import io.grapevine.base.Origin;
import io.grapevine.store.block.EntryBlock;
import org.jspecify.annotations.Nullable;

/** For tests whose copies are arbitrary bytes: all copies of a key are concurrent versions of one value. */
final class OneValueReader implements CopyReader {

    @Override
    public long lastWrite(EntryBlock copy, Origin run) {
        return 0;
    }

    @Override
    public long firstWrite(EntryBlock copy) {
        return 0;
    }

    @Override
    public boolean isSameValue(EntryBlock one, EntryBlock other) {
        return true;
    }

    @Override
    public boolean containsWrites(EntryBlock one, EntryBlock other) {
        return false;
    }

    @Override
    public @Nullable LargeValue largeValue(EntryBlock copy) {
        return null;
    }
}
