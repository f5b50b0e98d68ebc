package io.grapevine.crdt;

import io.grapevine.base.LargeValue;
import io.grapevine.base.Origin;
import io.grapevine.base.ValueId;
import io.grapevine.store.block.EntryBlock;
import org.jspecify.annotations.Nullable;

/** Reads the copies of values that merge, whose content the map does not know. */
public interface CopyReader {

    /** Reads nothing. */
    CopyReader NONE = new CopyReader() {
        @Override
        public long lastWrite(EntryBlock copy, Origin run) {
            return 0;
        }

        @Override
        public @Nullable ValueId idOf(EntryBlock copy) {
            return null;
        }

        @Override
        public boolean containsWrites(EntryBlock one, EntryBlock other) {
            return false;
        }

        @Override
        public @Nullable LargeValue largeValue(EntryBlock copy) {
            return null;
        }
    };

    /** The timestamp of the last write of this run that a copy contains; 0 if there is none. */
    long lastWrite(EntryBlock copy, Origin run);

    /** The value that a copy is a version of; null if this release cannot read it. */
    @Nullable ValueId idOf(EntryBlock copy);

    /** Whether the first copy has seen each write that has added something to the other one. */
    boolean containsWrites(EntryBlock one, EntryBlock other);

    /** Reads the value of a copy that has come as bytes, if it is a large one; null if not. That depends only on the value, so that all nodes agree. */
    @Nullable LargeValue largeValue(EntryBlock copy);
}
