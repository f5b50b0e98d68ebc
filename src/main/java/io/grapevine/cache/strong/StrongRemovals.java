package io.grapevine.cache.strong;

import io.grapevine.base.WriteAttempt;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.Completer;
import io.grapevine.cache.EntryWrite;
import io.grapevine.cache.KeyLeader;
import io.grapevine.cache.OutcomeUnknownException;
import io.grapevine.cache.Precondition;
import io.grapevine.cache.ReadBarrier;
import io.grapevine.strong.StrongService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link io.grapevine.cache.PrefixRemoval} that concerns strong keys. The scan begins when this node shows all acknowledged writes, and each strong key that it finds is
 * removed by the leader. After the first failure, no further key is sent. Used under the node's lock.
 */
final class StrongRemovals implements KeyLeader.Removal {

    /** The scan pauses while so many removals are under way. */
    private static final int MAX_PENDING = 1_024;

    private final ByteKeyCache cache;
    private final StrongService service;
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicLong removed = new AtomicLong();
    private @Nullable ReadBarrier barrier;
    private volatile @Nullable String problem;

    StrongRemovals(ByteKeyCache cache, StrongService service) {
        this.service = service;
        this.cache = cache;
    }

    @Override
    public boolean isBusy() {
        barrier = barrier == null ? new LogBarrier(service, () -> {}) : barrier;
        if (barrier.hasFailed() && problem == null) {
            problem = service.problem();
        }
        return !barrier.isPassed() && !barrier.hasFailed() || pending.get() >= MAX_PENDING;
    }

    @Override
    public void remove(byte[] address, long deadlineMillis) {
        if (problem != null) {
            return;
        }
        pending.incrementAndGet();
        EntryWrite removal = EntryWrite.remove(address, Precondition.NONE).withoutValueInResult();
        cache.router().submit(removal.as(WriteAttempt.of(deadlineMillis, null)), Completer.EXECUTOR).whenComplete((result, failure) -> {
            if (failure != null) {
                problem = String.valueOf(failure.getMessage());
            } else if (result.isDone()) {
                removed.incrementAndGet();
            }
            pending.decrementAndGet();
        });
    }

    @Override
    public boolean hasPending() {
        return pending.get() > 0;
    }

    @Override
    public long removedCount() {
        return removed.get();
    }

    @Override
    public void checkComplete(long totalCount) {
        if (problem != null) {
            throw new OutcomeUnknownException(totalCount + " keys were removed, but strong keys with the prefix may be left: " + problem + ". Repeat the removal");
        }
    }
}
