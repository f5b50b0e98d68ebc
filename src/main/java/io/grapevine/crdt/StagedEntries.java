package io.grapevine.crdt;

import io.grapevine.base.LargeValue;
import io.grapevine.base.Now;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.Key;
import io.grapevine.store.block.LargeContent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates {@linkplain Entry#isStaged staged entries}, and later writes them to the map. A staged entry has the content, the timestamp and the deadline of a write,
 * but creating it changes nothing in the map. For the writing thread.
 */
public final class StagedEntries {

    private static final byte[] NO_BYTES = {};

    private final OrMap map;

    /** Gives the entries this node's origin. It is not the state that the map has for that origin, and never records a dot. */
    private @Nullable OriginState originState;

    public StagedEntries(OrMap map) {
        this.map = map;
    }

    public Entry plain(Key key, String contentType, byte[] value, long timestamp, long deadlineNanos) {
        return create(key.hash(), EntryBlock.pack(key, contentType, value), timestamp, deadlineNanos, false);
    }

    /**
     * An entry with a value that merges. The arguments are those of {@link TypedEntries#put}.
     *
     * @param encoded empty if the value is a large one
     * @param large null unless the value is a large one
     */
    public Entry typed(Now now, Key key, char type, byte[] encoded, @Nullable LargeValue large, long timestamp, long deadlineNanos, boolean complete) {
        byte[] block = map.typed().versionKey(now, key).packCopy(type, large == null ? encoded : NO_BYTES);
        return create(key.hash(), large == null ? block : new LargeContent(block, large), timestamp, deadlineNanos, complete);
    }

    /** An entry with a block that the caller has packed. */
    public Entry packed(long keyHash, byte[] block, long timestamp, long deadlineNanos) {
        return create(keyHash, block, timestamp, deadlineNanos, EntryBlock.kind(block) == EntryKind.TYPED);
    }

    /** An entry with the content and the timestamp of another one. */
    public Entry withDeadline(Entry entry, long deadlineNanos) {
        return create(entry.keyHash(), entry.content(), entry.timestamp(), deadlineNanos, entry.isComplete());
    }

    /** The same entry, with another answer to {@link Entry#isComplete}. */
    public Entry withCompleteness(Entry entry, boolean complete) {
        return create(entry.keyHash(), entry.content(), entry.timestamp(), entry.deadlineNanos(), complete);
    }

    private Entry create(long keyHash, Object content, long timestamp, long deadlineNanos, boolean complete) {
        OriginState state = originState;
        if (state == null || !state.origin().equals(map.self())) {
            state = map.detachedState();
            originState = state;
        }
        return Entry.staged(state, timestamp, deadlineNanos, content, keyHash).markComplete(complete);
    }

    /** Writes a staged entry in the place of all entries of its key. It gets a dot, and keeps its timestamp. */
    public MapChange write(Now now, Entry staged) {
        long leftNanos = Math.max(1, staged.leftNanos(now.nanos()));
        // The entry stands for several writes. They have kept the TTL if the key still has its deadline.
        boolean mayKeepTtl = staged.expires() && staged.kind().isOfClients();
        return map.writes().put(now, Key.of(staged, staged.keyHash()), staged.head(), staged.content(),
                mayKeepTtl ? OrMap.keptTtl(leftNanos) : leftNanos, staged.isComplete(), staged.timestamp(), List.of());
    }
}
