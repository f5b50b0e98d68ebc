package io.grapevine.cache;

import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.node.Node;
import io.grapevine.node.TypedCopies;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.Key;
import io.grapevine.store.block.PlainBlock;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** What several writes of a batch do to one {@linkplain TypedValue#isLarge large value}, one after the other. The map gets the result once, as if one write had made it. */
final class LargeWrites {

    private final CacheSettings settings;
    /** The key, as {@link WriteBatch#packKey} has returned it. */
    private final byte[] packed;
    private final Key key;
    private final Entry copy;
    private final Write write;
    private final List<WrittenEntry> results = new ArrayList<>();
    private TypedValue value;

    private LargeWrites(CacheSettings settings, byte[] packed, Key key, Entry copy, Write write, TypedValue value) {
        this.settings = settings;
        this.packed = packed;
        this.key = key;
        this.copy = copy;
        this.write = write;
        this.value = value;
    }

    /**
     * Begins with what a key has.
     *
     * @param copy the only one that this node has
     * @return null if there is no large value of this type, or parts of it have deadlines
     */
    static @Nullable LargeWrites of(ByteKeyCache cache, Node node, Now now, byte[] packed, @Nullable Entry copy, TypedValue.Type type) {
        if (copy == null || !copy.isComplete() || copy.isHidden() || copy.isEmptied() || !TypedCopies.isOfType(copy, type)
                || !(copy.largeValue() instanceof TypedValue value) || value.hasDeadlines()) {
            return null;
        }
        Key key = cache.key(PlainBlock.key(packed));
        return new LargeWrites(cache.settings(), packed, key, copy, node.typedWrites().begin(now, key, List.of(copy), value), value);
    }

    /** Whether a write to this key is to the same value. */
    boolean isOf(byte[] otherKey) {
        int end = EntryBlock.HEADER_BYTES + EntryBlock.keyLength(packed);
        return EntryBlock.keyLength(packed) == EntryBlock.keyLength(otherKey) && Arrays.equals(packed, 0, end, otherKey, 0, end);
    }

    /** Whether the value has this type. */
    boolean isOfType(TypedValue.Type type) {
        return value.type() == type;
    }

    /** Makes another write. Returns how many elements are new. If it throws, nothing is changed. */
    @SuppressWarnings("unchecked")
    <V extends TypedValue> int add(WrittenEntry result, BiFunction<V, Write, V> change) {
        V after = change.apply((V) value, write);
        settings.checkGrowth(value, after);
        int growth = after.size() - value.size();
        value = after;
        results.add(result);
        return growth;
    }

    /** Stores the value, and tells the writes. */
    void end(WriteBatch batch, Node node, Now now) {
        if (!results.isEmpty()) {
            long leftNanos = Math.max(1, copy.leftNanos(now.nanos()));
            // A write that replaces a long text can make the value a small one.
            Entry written = value.isLarge() ? node.typedWrites().put(now, key, value, leftNanos, true)
                    : node.typedWrites().put(now, key, value, value.encode(), leftNanos, true);
            results.forEach(result -> result.onWritten(batch, written, false));
        }
    }
}
