package io.grapevine.crdt;

import io.grapevine.base.LargeValue;
import io.grapevine.base.Origin;
import io.grapevine.base.ValueId;
import io.grapevine.store.block.EntryBlock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** For tests whose copies are arbitrary bytes: all copies of a key are concurrent versions of one value. */
final class OneValueReader implements CopyReader {

    @Override
    public long lastWrite(EntryBlock copy, Origin run) {
        return 0;
    }

    @Override
    public @Nullable ValueId idOf(EntryBlock copy) {
        return ValueId.ofChange(1, 0, List.of());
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
