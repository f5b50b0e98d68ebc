package io.grapevine.cache;

import io.grapevine.cache.strong.ReadBarrier;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link PrefixRemoval} that concerns strong keys. The scan begins when this node shows all acknowledged writes, and each strong key that it finds is
 * removed by the leader. After the first failure, no further key is sent. Used under the node's lock.
 */
final class StrongRemovals {

    /** The scan pauses while so many removals are under way. */
    private static final int MAX_PENDING = 1_024;

    private final ByteKeyCache cache;
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicLong removed = new AtomicLong();
    private @Nullable ReadBarrier barrier;
    private volatile @Nullable String problem;

    StrongRemovals(ByteKeyCache cache) {
        this.cache = cache;
    }

    /** Whether the scan has to pause. */
    boolean isBusy() {
        barrier = barrier == null ? cache.strongKeys().barrier(() -> {}) : barrier;
        if (barrier.hasFailed() && problem == null) {
            problem = Objects.requireNonNull(cache.strongKeys().service()).problem();
        }
        return !barrier.isPassed() && !barrier.hasFailed() || pending.get() >= MAX_PENDING;
    }

    void remove(byte[] address) {
        if (problem != null) {
            return;
        }
        pending.incrementAndGet();
        cache.router().submit(EntryWrite.remove(address, Precondition.NONE).withoutValueInResult(), Completer.EXECUTOR).whenComplete((result, failure) -> {
            if (failure != null) {
                problem = String.valueOf(failure.getMessage());
            } else if (result.isDone()) {
                removed.incrementAndGet();
            }
            pending.decrementAndGet();
        });
    }

    boolean hasPending() {
        return pending.get() > 0;
    }

    long removedCount() {
        return removed.get();
    }

    /** Throws if strong keys may be left. */
    void checkComplete(long totalCount) {
        if (problem != null) {
            throw new OutcomeUnknownException(totalCount + " keys were removed, but strong keys with the prefix may be left: " + problem + ". Repeat the removal");
        }
    }
}
