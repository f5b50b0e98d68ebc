package io.grapevine.cache;

import io.grapevine.base.IdempotencyKey;
import io.grapevine.cache.LockResult.Status;
import io.grapevine.node.atomic.Operation.Acquire;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One client that wants a lock, and waits for it if somebody else holds it. Thread-safe. */
final class LockWait {

    /** When the client asks again, until its wait is over. Each constant includes the previous ones. */
    enum Retry {
        /** While somebody else holds the lock. The request gets at most one grant, so it is a single linearizable operation. */
        WHILE_HELD,
        /** Also if it lost the lock before the grant arrived. */
        AFTER_LOST_GRANT,
        /** Also while there is no quorum. */
        WITHOUT_QUORUM
    }

    private static final long SHORTEST_PAUSE_NANOS = 5_000_000L;
    private static final long LONGEST_PAUSE_NANOS = 200_000_000L;
    private static final long LONGEST_WAIT_NANOS = TimeUnit.DAYS.toNanos(365);
    /** How often a lock is renewed whose ttl may be over soon. If that takes long every time, the voters are far away. */
    private static final int MOST_RENEWALS = 3;

    private final Locks locks;
    private final LockQueues queues;
    private final String name;
    private final Acquire operation;
    private final Retry retry;
    private final LockDeadline deadline;
    private final CompletableFuture<LockResult> result = new CompletableFuture<>();
    private volatile boolean queued;
    /** The holder that was seen last, and since when. Used only while an answer is being handled. */
    private long seenToken;
    private long seenNanos;
    private boolean asking;
    private boolean askAgain;
    private int renewals;
    private volatile long askedNanos;

    LockWait(Locks locks, LockQueues queues, String name, Acquire operation, Duration wait, Retry retry) {
        this.locks = locks;
        this.queues = queues;
        this.name = name;
        this.operation = operation;
        this.retry = retry;
        long waitNanos = wait.compareTo(Duration.ofNanos(LONGEST_WAIT_NANOS)) > 0 ? LONGEST_WAIT_NANOS : Math.max(0, wait.toNanos());
        this.seenNanos = nanos();
        this.deadline = new LockDeadline(seenNanos, waitNanos, retry == Retry.WITHOUT_QUORUM);
    }

    String name() {
        return name;
    }

    /** Gets the answer. If the client completes it before, for instance by cancelling it, the lock is released should it be acquired. */
    CompletableFuture<LockResult> result() {
        return result;
    }

    /** When the question was sent that was answered last: the ttl counts from then. */
    long askedNanos() {
        return askedNanos;
    }

    /** Asks at once, or once the clients of this node have had their turn that came before. A client that does not want to wait asks once. */
    void begin() {
        long waitNanos = deadline.waitLeftNanos(nanos());
        // Set first: once it is in the queue, others may let it ask.
        queued = waitNanos > 0 && !isRetryOfGrant();
        if (queued && !queues.add(this)) {
            queued = false;
        }
        if (queued) {
            CompletableFuture<?> lastAttempt = Completer.later(waitNanos, this::ask);
            result.whenComplete((answer, failure) -> {
                lastAttempt.cancel(false);
                queues.remove(this);
            });
        }
        if (!queued || queues.isFirst(this)) {
            ask();
        }
    }

    /** Such a request must not queue behind those that wait for its own lock. */
    private boolean isRetryOfGrant() {
        IdempotencyKey key = locks.calls().attempt().key();
        return key != null && locks.calls().keys().service.remembers(key);
    }

    /** Releases a grant that the client will not get, unless a retry of the request can get it, or already has. */
    private void abandon(LockHolder held) {
        if (!locks.calls().attempt().isRemembered()) {
            locks.plain().release(name, held.token());
        }
    }

    /** Asks for the lock, unless that is already being done. */
    void ask() {
        long restNanos = queued ? Math.min(queues.restNanos(name, nanos()), deadline.waitLeftNanos(nanos())) : 0;
        if (restNanos > 0) {
            Completer.later(restNanos, this::ask);
            return;
        }
        synchronized (this) {
            if (result.isDone()) {
                return;
            }
            if (asking) {
                askAgain = true;
                return;
            }
            asking = true;
            renewals = 0;
            askedNanos = nanos();
        }
        try {
            deadline.forAttempt(locks, askedNanos).run(operation).whenComplete(this::onAnswer);
        } catch (RuntimeException e) {
            // Not on this stack: the next client in the queue asks then, and fails as well if the node has stopped.
            Completer.later(0, () -> onAnswer(null, e));
        }
    }

    private void onAnswer(@Nullable LockResult answer, @Nullable Throwable failure) {
        if (answer != null && answer.status() == Status.ACQUIRED) {
            long passedNanos = nanos() - askedNanos;
            long ttlNanos = answer.held().ttl().toNanos();
            if (passedNanos > ttlNanos / 3 && mayRenew()) {
                renewals++;
                renew(answer.held());
                return;
            } else if (passedNanos >= ttlNanos) {
                giveUp(answer.held());
                return;
            }
        }
        if (answer == null) {
            result.completeExceptionally(failure == null ? new IllegalStateException("no answer") : failure);
        } else if (goesOn(answer)) {
            retryAfter(answer);
        } else {
            finish(answer);
        }
    }

    /** Leaves {@link #asking} set, so that no other thread can start an attempt before the result is complete. */
    private void finish(LockResult answer) {
        boolean isAcquired = answer.status() == Status.ACQUIRED;
        if (isAcquired) {
            queues.onAcquired(name, nanos());
        }
        if (!result.complete(answer) && isAcquired) {
            abandon(answer.held());
        }
    }

    private void retryAfter(LockResult answer) {
        boolean again;
        synchronized (this) {
            asking = false;
            again = askAgain;
            askAgain = false;
        }
        if (again) {
            ask();
        } else if (queues.isFirst(this)) {
            Completer.later(Math.min(nextPause(answer.holder()), deadline.waitLeftNanos(nanos())), this::ask);
        }
    }

    /** A grant that comes at the deadline still gets one renewal, because it would often be useless otherwise. */
    private boolean mayRenew() {
        return renewals == 0 || renewals < MOST_RENEWALS && !deadline.hasPassed(locks, nanos());
    }

    /** Renews a lock before its client hears of it: the voters took so long to answer that its ttl may be over soon. */
    private void renew(LockHolder held) {
        askedNanos = nanos();
        try {
            deadline.forRenewal(locks.plain(), askedNanos).renew(name, held.token(), held.ttl()).whenComplete((renewed, failure) -> {
                Status status = renewed == null ? Status.UNKNOWN : switch (renewed.status()) {
                    case RENEWED -> Status.ACQUIRED;
                    case NOT_HELD -> afterLostGrant(Status.HELD);
                    default -> Status.UNKNOWN;
                };
                onAnswer(renewed == null ? null : new LockResult(status, renewed.holder()), failure);
            });
        } catch (RuntimeException e) {
            onAnswer(null, e);
        }
    }

    /** Gives a lock back that nobody can hold: its ttl is over before its holder hears of a renewal. */
    private void giveUp(LockHolder held) {
        try {
            abandon(held);
        } catch (RuntimeException e) {
            onAnswer(null, e);
            return;
        }
        onAnswer(new LockResult(afterLostGrant(Status.UNAVAILABLE), null), null);
    }

    /** Other clients may have seen the lost grant. A refusal would contradict them, and so would a second grant to the same request. */
    private Status afterLostGrant(Status cause) {
        return retry == Retry.WHILE_HELD ? Status.UNKNOWN : cause;
    }

    /** Whether the client has to wait. */
    private boolean goesOn(LockResult answer) {
        boolean mayHelp = answer.status() == Status.HELD || retry == Retry.WITHOUT_QUORUM && answer.status() == Status.UNAVAILABLE;
        return mayHelp && !result.isDone() && queued && deadline.waitLeftNanos(nanos()) > 0;
    }

    /** How long to wait after somebody else was found to hold the lock. Random, so that nodes do not ask at the same time. */
    private long nextPause(@Nullable LockHolder holder) {
        long nanos = nanos();
        long token = holder == null ? 0 : holder.token();
        if (token != seenToken) {
            seenToken = token;
            seenNanos = nanos;
        }
        long pause = Math.max(SHORTEST_PAUSE_NANOS, pauseAfter(nanos - seenNanos));
        return pause / 2 + ThreadLocalRandom.current().nextLong(pause / 2);
    }

    /** A tenth of the time for which the lock was held: the end of a short hold is noticed soon, and a long one causes few questions. */
    static long pauseAfter(long heldNanos) {
        return Math.min(LONGEST_PAUSE_NANOS, heldNanos / 10);
    }

    private long nanos() {
        return locks.calls().cache().nanos();
    }
}
