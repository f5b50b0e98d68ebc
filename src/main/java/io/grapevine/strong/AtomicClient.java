package io.grapevine.strong;

import io.grapevine.base.Now;
import io.grapevine.base.WriteAttempt.Verdict;
import io.grapevine.base.WriteAttempt;
import io.grapevine.node.atomic.AtomicEntry;
import io.grapevine.node.atomic.Condition;
import io.grapevine.node.atomic.LockEntry;
import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Renew;
import io.grapevine.node.atomic.Operation;
import io.grapevine.node.atomic.Operation.Add;
import io.grapevine.node.atomic.Operation.Get;
import io.grapevine.node.atomic.Operation.Put;
import io.grapevine.node.atomic.Operation.Remove;
import io.grapevine.node.atomic.Operations;
import io.grapevine.node.atomic.Outcome;
import io.grapevine.node.atomic.Outcome.Status;
import io.grapevine.strong.state.AtomicCodec;
import io.grapevine.strong.state.AtomicCodec.AtomicReply;
import io.grapevine.strong.state.AtomicCodec.AtomicRequest;
import io.grapevine.strong.wire.EngineHost;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Takes the operations of this node's clients to the leader as requests, and ends each by its deadline. Used under the node's lock. */
final class AtomicClient {

    /** How long after its deadline a write waits to hear whether it was made, unless it was given less time than that itself. */
    private static final long SETTLE_NANOS = 4_000_000_000L;
    /** The same while no leader is known. */
    private static final long LEADERLESS_SETTLE_NANOS = 1_000_000_000L;

    private final EngineHost host;
    private final StrongService strong;
    private final Set<Call> open = new LinkedHashSet<>();
    /** The calls that have a next request. It is not sent from within the answer to the last one. */
    private final Deque<Call> due = new ArrayDeque<>();

    AtomicClient(EngineHost host, StrongService strong) {
        this.host = host;
        this.strong = strong;
    }

    /** @param operation null for a read barrier */
    void submit(Now now, @Nullable Operation operation, WriteAttempt attempt, long waitNanos, Consumer<Outcome> onEnd) {
        Call call = new Call(operation, attempt, now.nanos(), waitNanos, onEnd);
        open.add(call);
        call.send();
    }

    /** Returns whether it has sent a request. */
    boolean run(Now now, boolean isTick) {
        if (isTick && !open.isEmpty()) {
            List.copyOf(open).forEach(call -> call.tick(now));
        }
        boolean hasDue = !due.isEmpty();
        for (int left = due.size(); left > 0; left--) {
            due.remove().send();
        }
        return hasDue;
    }

    /** Ends all calls, because the node ends. */
    void close() {
        for (Call call : List.copyOf(open)) {
            call.cancel();
            call.giveUp();
        }
    }

    private enum Phase {
        /** Its next request is about to be sent. */
        DUE,
        SENT,
        /** Its last request has done nothing. It begins again at the next tick. */
        REFUSED,
        /** Its time is over, and the leader is asked whether the last request has run. */
        CANCELLED,
        ENDED
    }

    /** One operation. With a {@link Condition.Kind#TEST}, it reads the key, and then writes under the condition that the key has not changed. */
    private final class Call {
        private final @Nullable Operation operation;
        private final WriteAttempt attempt;
        private final long beganNanos;
        private final long waitNanos;
        private final Consumer<Outcome> onEnd;
        private final long ticket;
        /** The next request, or the one that was sent; null for a barrier. */
        private @Nullable AtomicRequest request;
        private Phase phase = Phase.DUE;
        private StrongService.@Nullable Cancellation cancellation;
        private boolean hasCleared;

        Call(@Nullable Operation operation, WriteAttempt attempt, long beganNanos, long waitNanos,
                Consumer<Outcome> onEnd) {
            this.operation = operation;
            this.attempt = attempt;
            this.beganNanos = beganNanos;
            this.waitNanos = waitNanos;
            this.onEnd = onEnd;
            this.ticket = operation != null && operation.condition().kind() == Condition.Kind.TEST ? host.random().nextLong() | 1 : 0;
            this.request = firstRequest();
        }

        private @Nullable AtomicRequest firstRequest() {
            return operation == null ? null : ticket == 0 ? new AtomicRequest(operation, 0, false) : new AtomicRequest(new Get(operation.key()), ticket, true);
        }

        /** The request that ends a turn without a write is sent after the call has ended. */
        void send() {
            if (phase == Phase.DUE) {
                phase = Phase.SENT;
                cancellation = strong.submit(request == null ? new byte[0] : AtomicCodec.encode(request),
                        isRenewingGrant() ? WriteAttempt.PLAIN : attempt, this::onAnswer);
            } else if (operation != null && ticket != 0) {
                strong.submit(AtomicCodec.encode(new AtomicRequest(new Get(operation.key()), ticket, false)), (outcome, replies) -> {});
            }
        }

        private boolean isRenewingGrant() {
            return operation instanceof Acquire && request != null && request.operation() instanceof Renew;
        }

        private void onAnswer(io.grapevine.strong.wire.Outcome delivery, byte[] replies) {
            AtomicRequest sent = request;
            if (phase == Phase.ENDED) {
                endTurnIf(delivery == io.grapevine.strong.wire.Outcome.DONE && sent != null && sent.takesTurn());
            } else if (attempt.verdict().isRefusal()) {
                end(Outcome.UNAVAILABLE);
                endTurnIf(ticket != 0);
            } else if (delivery == io.grapevine.strong.wire.Outcome.DONE) {
                onReply(sent, sent == null ? new AtomicReply(Outcome.DONE, false) : decode(replies));
            } else if (delivery == io.grapevine.strong.wire.Outcome.MALFORMED) {
                end(hasCleared ? Outcome.UNKNOWN : Outcome.UNAVAILABLE);
            } else if (delivery == io.grapevine.strong.wire.Outcome.UNKNOWN && mayHaveWritten()) {
                end(Outcome.UNKNOWN);
            } else {
                goOn(Phase.REFUSED, firstRequest());
            }
        }

        private AtomicReply decode(byte[] reply) {
            try {
                return AtomicCodec.decodeReply(reply);
            } catch (RuntimeException e) {
                strong.malformed().add(null, 1, "the reply to an atomic call: " + e);
                return new AtomicReply(mayHaveWritten() ? Outcome.UNKNOWN : Outcome.UNAVAILABLE, false);
            }
        }

        private void onReply(@Nullable AtomicRequest sent, AtomicReply reply) {
            Outcome outcome = reply.outcome();
            if (outcome.status() == Status.UNAVAILABLE) {
                goOn(Phase.REFUSED, firstRequest());
            } else if (attempt.verdict() == Verdict.REPLAYED && outcome.status() == Status.DONE && !isRenewingGrant()) {
                onReplayed(outcome);
            } else if (operation != null && sent != null && sent.takesTurn()) {
                test(operation, outcome.entry());
            } else if (ticket != 0 && outcome.status() == Status.CONDITION_FAILED) {
                goOn(Phase.DUE, firstRequest());
            } else if (reply.hasMore()) {
                hasCleared = true;
                goOn(Phase.DUE, sent);
            } else {
                end(hasCleared ? Outcome.DONE : outcome);
            }
        }

        /**
         * An earlier attempt has made the write. A client counts the ttl of a lock from this attempt, so such a grant is
         * renewed first. That also finds out whether the lock has been lost since.
         */
        private void onReplayed(Outcome outcome) {
            LockEntry granted = outcome.lock();
            if (operation instanceof Acquire acquire && granted != null) {
                Renew renew = new Renew(acquire.key(), granted.token(), acquire.ttlMillis());
                goOn(Phase.DUE, new AtomicRequest(renew, 0, false));
            } else {
                end(outcome);
                endTurnIf(ticket != 0);
            }
        }

        private void test(Operation tested, @Nullable AtomicEntry entry) {
            Outcome outcome = Operations.onKey(tested, entry, 0);
            if (Operations.changes(tested, outcome)) {
                goOn(Phase.DUE, new AtomicRequest(withCondition(tested, entry == null ? Condition.ABSENT : Condition.version(entry.version())), ticket, false));
            } else {
                end(outcome);
            }
            endTurnIf(phase == Phase.ENDED);
        }

        private void endTurnIf(boolean hasTurn) {
            if (hasTurn) {
                due.add(this);
            }
        }

        private void goOn(Phase next, @Nullable AtomicRequest nextRequest) {
            if (phase == Phase.CANCELLED) {
                end(Outcome.UNAVAILABLE);
                return;
            }
            phase = next;
            request = nextRequest;
            if (next == Phase.DUE) {
                due.add(this);
            }
        }

        void tick(Now now) {
            long overdueNanos = now.nanos() - beganNanos - waitNanos;
            if (overdueNanos >= 0 && phase == Phase.SENT) {
                cancel();
            }
            long settleNanos = Math.min(waitNanos, strong.hasLeader() ? SETTLE_NANOS : LEADERLESS_SETTLE_NANOS);
            if (overdueNanos >= (mayHaveWritten() ? settleNanos : 0)) {
                giveUp();
            } else if (phase == Phase.REFUSED) {
                goOn(Phase.DUE, request);
            }
        }

        void cancel() {
            if (phase == Phase.SENT && cancellation != null) {
                phase = Phase.CANCELLED;
                cancellation.cancel();
            }
        }

        void giveUp() {
            end(mayHaveWritten() ? Outcome.UNKNOWN : Outcome.UNAVAILABLE);
        }

        private boolean mayHaveWritten() {
            return (phase == Phase.SENT || phase == Phase.CANCELLED) && request != null && !request.operation().isRead();
        }

        private void end(Outcome outcome) {
            if (phase != Phase.ENDED) {
                phase = Phase.ENDED;
                open.remove(this);
                onEnd.accept(outcome);
            }
        }
    }

    private static Operation withCondition(Operation write, Condition condition) {
        return write instanceof Put put ? new Put(put.key(), put.value(), put.contentType(), condition)
                : write instanceof Add add ? new Add(add.key(), add.by(), condition) : new Remove(write.key(), condition);
    }
}
