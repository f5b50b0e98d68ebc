package io.grapevine.cache;

import io.grapevine.crdt.Dot;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of a write.
 *
 * @param entry the entry that a put or a touch wrote, or a remove removed. If a precondition did not hold, the entry that this
 *     node shows. Otherwise null
 * @param removed the write that a remove deleted on all nodes; null if there was none, and for other operations
 */
public record WriteResult(Status status, @Nullable CacheEntry entry, @Nullable Dot removed) {

    /** What the write did. */
    public enum Status {
        /** An entry was written under a key that had none. */
        CREATED,
        /** The entry replaced another one. */
        REPLACED,
        REMOVED,
        /** There was no entry to remove or to touch. */
        NOT_FOUND,
        /** Nothing was changed, because the precondition did not hold. */
        PRECONDITION_FAILED
    }

    static final WriteResult NOTHING = new WriteResult(Status.NOT_FOUND, null);

    WriteResult(Status status, @Nullable CacheEntry entry) {
        this(status, entry, null);
    }

    /** The entry that a put or a touch wrote. */
    public CacheEntry written() {
        return Objects.requireNonNull(entry);
    }

    /** Whether the write changed anything. */
    public boolean isDone() {
        return status != Status.NOT_FOUND && status != Status.PRECONDITION_FAILED;
    }

    /** What other members have to know of this write; null if it did nothing, or changed only this node. */
    @Nullable Dot dot() {
        return status == Status.REMOVED ? removed : isDone() && entry != null ? entry.dot() : null;
    }
}
