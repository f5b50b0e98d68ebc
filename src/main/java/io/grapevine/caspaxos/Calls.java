package io.grapevine.caspaxos;

import io.grapevine.atomic.Operation;
import io.grapevine.atomic.Operation.Acquire;
import io.grapevine.atomic.Outcome;
import io.grapevine.base.Now;
import io.grapevine.caspaxos.AtomicMessage.Answer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The operations of this node's clients. One at a time runs on each register, so that they do not compete with each other. */
final class Calls {

    /** The most operations that wait or run; further ones are refused. */
    static final int MAX_CALLS = 4_096;

    private final AtomicContext context;
    private final LockWatch locks = new LockWatch();
    private final TreeMap<Integer, ArrayDeque<QueuedCall>> queues = new TreeMap<>();
    /** The operations whose turn has come. They are not started by the one before, or a long queue would end on one stack. */
    private final ArrayDeque<QueuedCall> ready = new ArrayDeque<>();
    private final ArrayDeque<Call> ended = new ArrayDeque<>();
    private int count;
    private boolean closed;

    Calls(AtomicContext context) {
        this.context = context;
    }

    void submit(Now now, int register, Call call, long deadlineNanos) {
        // To find out whether it was done never takes longer than it was allowed to take.
        QueuedCall waiting = new QueuedCall(register, call, deadlineNanos, deadlineNanos - now.nanos());
        if (closed || count >= MAX_CALLS) {
            call.end(Outcome.UNAVAILABLE, null);
            ended.add(call);
            return;
        }
        count++;
        ArrayDeque<QueuedCall> queue = queues.computeIfAbsent(register, any -> new ArrayDeque<>());
        queue.add(waiting);
        if (queue.size() == 1) {
            ready.add(waiting);
        } else {
            context.requests.open(waiting.timer, waiting, deadlineNanos);
        }
    }

    /** Starts the next operation whose turn has come. Returns whether there was one. */
    boolean runNext(Now now) {
        QueuedCall next = ready.poll();
        if (next != null) {
            next.run(now);
        }
        return next != null;
    }

    /** Ends all operations, and refuses others from here on. */
    void close(Now now) {
        closed = true;
        for (ArrayDeque<QueuedCall> queue : List.copyOf(queues.values())) {
            for (QueuedCall waiting : List.copyOf(queue)) {
                waiting.abort(now);
            }
        }
        ready.clear();
    }

    void onPause() {
        locks.clear();
    }

    @Nullable Call pollEnded() {
        return ended.poll();
    }

    /** An operation that waits for its turn, and then runs. */
    private final class QueuedCall implements OpenRequests.Owner {
        final int register;
        final Call call;
        final long deadlineNanos;
        final long settleNanos;
        final long timer = context.requests.next();
        /** Null until its turn has come. */
        private @Nullable Proposal proposal;

        QueuedCall(int register, Call call, long deadlineNanos, long settleNanos) {
            this.register = register;
            this.call = call;
            this.deadlineNanos = deadlineNanos;
            this.settleNanos = settleNanos;
        }

        void run(Now now) {
            Operation operation = call.operation();
            long expired = operation instanceof Acquire ? locks.expired(now, operation.key()) : 0;
            boolean looksFirst = operation != null && (operation.isRead() || operation instanceof Acquire && expired == 0);
            Proposal begun = Proposal.ofClient(context, register, looksFirst, (when, base) -> {
                Register before = base instanceof Register held ? held : Register.EMPTY;
                return operation == null ? new Step(before.sealed(), !before.isSealed(), Outcome.DONE)
                        : before.apply(operation, expired, context.clock.tick(when));
            }, deadlineNanos, settleNanos, (when, done) -> end(when, done.outcome(), done.decision() instanceof Register decided ? decided : null));
            proposal = begun;
            begun.start(now);
        }

        void abort(Now now) {
            if (proposal == null) {
                end(now, Outcome.UNAVAILABLE, null);
            } else {
                proposal.abort(now);
            }
        }

        @Override
        public void onAnswer(Now now, Voter from, Answer answer) {
            throw new IllegalStateException("a timer has no answers");
        }

        @Override
        public void onDue(Now now) {
            end(now, Outcome.UNAVAILABLE, null);
        }

        private void end(Now now, Outcome outcome, @Nullable Register decided) {
            context.requests.close(timer);
            if (call.operation() instanceof Acquire acquire) {
                locks.onOutcome(now, acquire, outcome);
            }
            call.end(outcome, decided);
            ended.add(call);
            count--;
            ArrayDeque<QueuedCall> queue = queues.getOrDefault(register, new ArrayDeque<>());
            boolean ran = queue.peek() == this;
            queue.remove(this);
            QueuedCall next = queue.peek();
            if (next == null) {
                queues.remove(register);
            } else if (ran) {
                context.requests.close(next.timer);
                ready.add(next);
            }
        }
    }
}
