package io.grapevine.ops.admin.redis;

import static io.grapevine.node.atomic.Operation.TOKEN_PROBE;

import io.grapevine.cache.AtomicCondition;
import io.grapevine.cache.AtomicKeys;
import io.grapevine.cache.AtomicMap;
import io.grapevine.cache.AtomicResult;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.LockResult;
import io.grapevine.cache.Locks;
import io.grapevine.crdt.HybridClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Restores atomic keys, and raises the fencing tokens. For one request. */
final class AtomicRestore {

    /** No clock gets here. Nodes take such a timestamp for damage. */
    private static final long MAX_TOKEN = 1L << 61;

    private final ByteKeyCache cache;
    private final Executor executor;
    private final BatchRestore.Options options;
    private final RestoreResult result;

    AtomicRestore(ByteKeyCache cache, Executor executor, BatchRestore.Options options, RestoreResult result) {
        this.cache = cache;
        this.executor = executor;
        this.options = options;
        this.result = result;
    }

    /** Writes or deletes a key. It gets a new version. */
    CompletionStage<?> change(int index, RestoreItem item) {
        AtomicMap keys = AtomicKeys.of(cache).map(null, executor);
        boolean isDeletion = item.kind() == RestoreItem.Kind.DELETE_ATOMIC;
        try {
            byte[] address = ByteKeyCache.address(item.database(), item.key());
            CompletionStage<AtomicResult> answer = options.isDryRun() ? keys.get(address)
                    : isDeletion ? keys.remove(address, AtomicCondition.NONE)
                    : keys.put(address, item.value(), item.type(), options.overwrites() ? AtomicCondition.NONE : AtomicCondition.ABSENT);
            return answer.thenAccept(done -> onResult(index, isDeletion, done.status()));
        } catch (IllegalArgumentException e) {
            result.set(index, RestoreOutcome.FAILED, String.valueOf(e.getMessage()));
            return CompletableFuture.completedFuture(result);
        }
    }

    private void onResult(int index, boolean isDeletion, AtomicResult.Status status) {
        RestoreOutcome outcome = switch (status) {
            case CREATED -> RestoreOutcome.CREATED;
            case REPLACED -> RestoreOutcome.REPLACED;
            case PRECONDITION_FAILED -> RestoreOutcome.KEPT;
            case REMOVED -> RestoreOutcome.DELETED;
            case FOUND -> isDeletion ? RestoreOutcome.DELETED : options.predict(true);
            case NOT_FOUND -> isDeletion ? RestoreOutcome.IGNORED : options.predict(false);
            case FULL -> RestoreOutcome.REFUSED;
            case NOT_A_NUMBER, UNAVAILABLE, UNKNOWN -> RestoreOutcome.RETRY;
        };
        if (outcome == RestoreOutcome.REFUSED || outcome == RestoreOutcome.RETRY) {
            result.set(index, outcome, outcome == RestoreOutcome.RETRY
                    ? orNoAnswer(AtomicKeys.keyProblem(cache))
                    : "the memory for atomic keys and locks is full");
        } else {
            result.set(index, outcome);
        }
    }

    /**
     * Takes a lock and releases it. Its token is in the Raft log then, and all later ones are higher. Tokens follow the cluster's clock, so this node moves that
     * clock past the floor first. The leader hears of it by gossip, which may take another attempt.
     */
    CompletionStage<?> raiseTokens(int index, RestoreItem item) {
        long floor = ByteBuffer.wrap(item.value()).getLong();
        boolean isFollowed = floor < MAX_TOKEN && cache.driver().call((node, now) -> {
            // The clocks of all nodes follow, so a backup must not carry them far ahead.
            if (HybridClock.millis(floor) - now.wallMillis() <= HybridClock.MAX_AHEAD_MILLIS) {
                node.map().hlc().observe(floor);
            }
            return node.map().hlc().at(now) >= floor;
        });
        Locks locks = AtomicKeys.of(cache).locks(null, executor);
        return locks.acquire(TOKEN_PROBE, cache.driver().name(), Locks.MIN_TTL, Duration.ZERO).thenCompose(probe -> {
            if (probe.status() != LockResult.Status.ACQUIRED) {
                result.set(index, RestoreOutcome.RETRY, orNoAnswer(AtomicKeys.problem(cache)));
                return CompletableFuture.completedFuture(probe);
            }
            if (probe.held().token() > floor) {
                result.set(index, RestoreOutcome.IGNORED);
            } else {
                result.set(index, isFollowed ? RestoreOutcome.RETRY : RestoreOutcome.REFUSED, "the fencing tokens of the backup are ahead of this cluster's clock;"
                        + " correct the clocks of the nodes, or restore the backup into stopped nodes");
            }
            return locks.release(TOKEN_PROBE, probe.held().token());
        });
    }

    private static String orNoAnswer(@Nullable String problem) {
        return Objects.requireNonNullElse(problem, "the leader of the strong keys has not answered");
    }
}
