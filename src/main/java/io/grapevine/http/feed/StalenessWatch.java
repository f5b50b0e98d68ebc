package io.grapevine.http.feed;

import io.grapevine.cache.ChangeLog;
import io.grapevine.cache.KeyLeader;
import io.grapevine.cache.ReadBarrier;
import io.grapevine.node.Staleness;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the log of changes may lack writes, because the node is stale or has no leader of the strong keys. For
 * one event loop.
 */
final class StalenessWatch {

    private static final long NEVER = Long.MAX_VALUE;
    private static final byte[] ALL_KEYS = {};

    private final Supplier<Staleness> ofNode;
    private final KeyLeader keys;
    private final ChangeLog log;
    private Staleness staleness = Staleness.FRESH;
    /** The changes before this number have all merged writes that this node had missed. */
    private long mergedFreshFrom;
    /** The same for strong keys; {@link #NEVER} until it has caught up. */
    private long freshFrom;

    private @Nullable ReadBarrier barrier;

    StalenessWatch(Supplier<Staleness> ofNode, KeyLeader keys, ChangeLog log) {
        this.ofNode = ofNode;
        this.keys = keys;
        this.log = log;
    }

    /** Called once a second, and for each new client. */
    void check() {
        boolean wasStale = staleness.isStale();
        staleness = ofNode.get();
        if (wasStale) {
            mergedFreshFrom = log.end();
        }
        if (!keys.hasAnyWith(0, ALL_KEYS)) {
            freshFrom = 0;
        } else if (staleness.isStale() || !keys.hasLeader()) {
            // A stale node may still count on a replaced leader, and know the new one by the next check.
            freshFrom = NEVER;
            close();
        } else if (barrier != null && barrier.isPassed()) {
            freshFrom = log.end();
            close();
        } else if (freshFrom == NEVER && (barrier == null || barrier.hasFailed())) {
            barrier = keys.barrier(() -> {});
        }
    }

    /** Why the log may lack writes to keys with this prefix; null if it does not. */
    @Nullable
    String staleReason(byte[] prefix) {
        if (staleness.isStale()) {
            return staleness.reason();
        }
        return freshFrom == NEVER && keys.hasAnyWith(0, prefix)
                ? "this node has no leader of the strong keys or has not caught up with it, and may lack changes"
                : null;
    }

    /** Whether the changes before this number include all with this prefix that the node had missed. */
    boolean isFreshBefore(long number, byte[] prefix) {
        return !staleness.isStale()
                && number >= mergedFreshFrom
                && (number >= freshFrom || !keys.hasAnyWith(0, prefix));
    }

    void close() {
        if (barrier != null) {
            barrier.end();
            barrier = null;
        }
    }
}
