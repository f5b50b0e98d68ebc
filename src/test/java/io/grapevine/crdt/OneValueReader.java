package io.grapevine.crdt;

import io.grapevine.base.Origin;
import io.grapevine.base.ValueId;
import io.grapevine.base.VersionContext;
import io.grapevine.store.block.EntryBlock;
import java.util.List;

/** For tests whose copies are arbitrary bytes: all copies of a key are concurrent versions of one value. */
final class OneValueReader implements CopyReader, VersionContext {

    @Override
    public VersionContext contextOf(EntryBlock copy) {
        return this;
    }

    @Override
    public ValueId id() {
        return ValueId.ofChange(1, 0, List.of());
    }

    @Override
    public long lastWrite(Origin run) {
        return 0;
    }

    @Override
    public boolean overlaps(VersionContext other) {
        return true;
    }

    @Override
    public boolean contains(VersionContext other) {
        return false;
    }
}
