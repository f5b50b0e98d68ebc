package io.grapevine.primary;

import io.grapevine.crdt.Key;
import io.grapevine.replication.HeldWrites;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Commands of another node that are running here, and whose outcome goes into the {@link ReplyCache}. {@link #begin} and {@link #end} are called under the node's lock, in the
 * step of each command that may write. One command runs at a time.
 */
public final class RecordedRequest {

    private final ReplyCache cache;
    private final HeldWrites writes;
    private final Key slot;
    private final long number;
    private int left;
    private long lastBefore;
    private boolean hasWritten;

    RecordedRequest(ReplyCache cache, HeldWrites writes, int prefix, RequestId id) {
        this.cache = cache;
        this.writes = writes;
        this.slot = cache.key(prefix, id);
        this.number = id.number();
        this.left = id.count();
    }

    /** Counts a command. Returns whether it needs a step even if it only reads, because it completes the replies. */
    public boolean onCommand() {
        return --left <= 0 && hasWritten;
    }

    /** Whether a command has changed something. */
    public boolean hasWritten() {
        return hasWritten;
    }

    /** Returns false if the command must not run, because its sender was told that it has not run. */
    public boolean begin() {
        lastBefore = writes.last();
        ReplyCache.Outcome known = hasWritten ? null : cache.get(slot);
        return known == null || known.number() < number;
    }

    /** @param replies returns the replies to all commands so far; null if there are none yet, or if they have more bytes than it is told */
    public void end(IntFunction<byte @Nullable []> replies) {
        boolean isFirstWrite = !hasWritten && writes.last() != lastBefore;
        hasWritten |= isFirstWrite;
        if (isFirstWrite || hasWritten && left <= 0) {
            cache.put(slot, number, left <= 0 ? replies.apply(cache.maxReplyBytes()) : null);
        }
    }
}
