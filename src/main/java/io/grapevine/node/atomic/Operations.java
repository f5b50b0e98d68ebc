package io.grapevine.node.atomic;

import io.grapevine.base.Bytes;
import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Add;
import io.grapevine.node.atomic.Operation.Put;
import io.grapevine.node.atomic.Operation.Release;
import io.grapevine.node.atomic.Operation.Remove;
import io.grapevine.node.atomic.Operation.Renew;
import io.grapevine.node.atomic.Outcome.Status;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * What each {@link Operation} does to its key or lock. These are pure functions. If {@link #changes} holds, the caller stores the entry or the lock of the
 * outcome, or removes it if the outcome has none.
 */
public final class Operations {

    /** The content type of a number that was created by an addition. */
    private static final Bytes TEXT = Bytes.of("text/plain; charset=utf-8");
    /** Two clocks may differ by 0.1 % each. */
    private static final int DRIFT = 500;

    private Operations() {}

    public static boolean changes(Operation operation, Outcome outcome) {
        return outcome.status() == Status.DONE && !operation.isRead();
    }

    /**
     * @param operation one on a single key
     * @param entry null if the key does not exist
     * @param version for a write
     */
    public static Outcome onKey(Operation operation, @Nullable AtomicEntry entry, long version) {
        if (operation instanceof Add add) {
            return add(add, entry, version);
        } else if (!operation.condition().holds(entry)) {
            return Outcome.of(Status.CONDITION_FAILED, entry);
        } else if (operation instanceof Put put) {
            return written(entry, new AtomicEntry(version, put.value(), put.contentType()));
        }
        return Outcome.of(entry == null ? Status.NOT_FOUND : Status.DONE, operation instanceof Remove ? null : entry);
    }

    private static Outcome add(Add add, @Nullable AtomicEntry entry, long version) {
        Long number = entry == null ? Long.valueOf(0) : entry.number();
        BigInteger sum = number == null ? null : BigInteger.valueOf(number).add(BigInteger.valueOf(add.by()));
        if (sum == null || sum.bitLength() > 63) {
            return Outcome.of(Status.NOT_A_NUMBER, entry);
        } else if (!add.condition().holds(entry)) {
            return Outcome.of(Status.CONDITION_FAILED, entry);
        }
        return written(entry, new AtomicEntry(version, Bytes.of(sum.toString()), entry == null ? TEXT : entry.contentType()));
    }

    private static Outcome written(@Nullable AtomicEntry before, AtomicEntry after) {
        return new Outcome(Status.DONE, after, null, before == null);
    }

    /**
     * A lock whose ttl is over stays with its holder, who may still renew it, until another client acquires it.
     *
     * @param held null if nobody holds the lock
     * @param isExpired whether {@link #lifetimeNanos} has passed since its last renewal
     * @param version for a token or a renewal
     */
    public static Outcome onLock(Operation operation, @Nullable LockEntry held, boolean isExpired, long version) {
        return switch (operation) {
            case Acquire acquire ->
                held != null && !isExpired ? Outcome.of(Status.CONDITION_FAILED, held)
                        : Outcome.of(Status.DONE,
                                new LockEntry(version, acquire.ttlMillis(), version, acquire.holder()));
            case Renew renew ->
                held == null || held.token() != renew.token() ? Outcome.of(Status.NOT_FOUND, held)
                        : Outcome.of(Status.DONE,
                                new LockEntry(held.token(), renew.ttlMillis(), version, held.holder()));
            case Release release ->
                held == null || held.token() != release.token() ? Outcome.of(Status.NOT_FOUND, held) : Outcome.DONE;
            default -> Outcome.of(held == null ? Status.NOT_FOUND : Status.DONE, held);
        };
    }

    /** How long a node has to wait by its own monotonic clock, until a ttl is also over by that of the holder. */
    public static long lifetimeNanos(long ttlMillis) {
        long ttlNanos = ttlMillis * 1_000_000;
        return ttlNanos + ttlNanos / DRIFT;
    }
}
