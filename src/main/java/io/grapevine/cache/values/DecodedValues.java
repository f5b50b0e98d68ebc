package io.grapevine.cache.values;

import io.grapevine.base.ChunkedBytes;
import io.grapevine.crdt.Entry;
import io.grapevine.node.TypedCopies;
import io.grapevine.types.TypedValue;
import java.lang.ref.SoftReference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps values that merge in their decoded form for a while. So a command that reads or changes one field does not decode all of them each time.
 * Thread-safe: threads may overwrite each other's places, which does no harm.
 */
public final class DecodedValues {

    private static final int SMALL_PLACES = 1_024;
    /** A value of more bytes is a large one. */
    private static final int SMALL_BYTES = 1_024;
    /** Decoded values take up to ten times the memory. The JVM may take that of the large ones back. */
    private static final int LARGE_PLACES = 16;

    private final @Nullable DecodedValue[] small = new DecodedValue[SMALL_PLACES];
    private final @Nullable SoftReference<DecodedValue>[] large = newArray();

    private static final class DecodedValue {
        /** The bytes of the entry, by which it is recognized. */
        private final Object block;
        private final TypedValue value;

        DecodedValue(Object block, TypedValue value) {
            this.block = block;
            this.value = value;
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static @Nullable SoftReference<DecodedValue>[] newArray() {
        return new SoftReference[LARGE_PLACES];
    }

    /** The value of one copy. */
    TypedValue valueOf(Entry copy) {
        if (copy.largeValue() instanceof TypedValue large) {
            return large;
        }
        DecodedValue known = find(copy);
        if (known != null && ChunkedBytes.equal(known.block, copy.storedBlock())) {
            return known.value;
        }
        TypedValue value = TypedCopies.merge(List.of(copy));
        add(copy, value);
        return value;
    }

    /** Remembers the value that a copy was made of. */
    public void add(Entry copy, TypedValue value) {
        DecodedValue decoded = new DecodedValue(copy.storedBlock(), value);
        if (copy.valueLength() <= SMALL_BYTES) {
            small[place(copy) & SMALL_PLACES - 1] = decoded;
        } else {
            large[place(copy) & LARGE_PLACES - 1] = new SoftReference<>(decoded);
        }
    }

    private @Nullable DecodedValue find(Entry copy) {
        if (copy.valueLength() <= SMALL_BYTES) {
            return small[place(copy) & SMALL_PLACES - 1];
        }
        SoftReference<DecodedValue> found = large[place(copy) & LARGE_PLACES - 1];
        return found == null ? null : found.get();
    }

    /** The next copy that the same origin writes takes the place of this one. */
    private static int place(Entry copy) {
        long mixed = (copy.keyHash() + copy.origin().low()) * 0x9e3779b97f4a7c15L;
        return (int) (mixed >>> Integer.SIZE);
    }
}
