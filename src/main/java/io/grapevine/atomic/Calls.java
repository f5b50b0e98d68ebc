package io.grapevine.atomic;

import io.grapevine.atomic.AtomicMessage.Answer;
import io.grapevine.atomic.Operation.Acquire;
import io.grapevine.atomic.Operation.Clear;
import io.grapevine.atomic.Operation.Get;
import io.grapevine.atomic.Operation.GetAll;
import io.grapevine.atomic.Operation.GetLock;
import io.grapevine.base.Now;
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

    Call submit(Now now, int register, Operation operation, long deadlineNanos, Runnable onEnd) {
        // To find out whether it was done never takes longer than it was allowed to take.
        QueuedCall waiting = new QueuedCall(register, operation, deadlineNanos, deadlineNanos - now.nanos(), onEnd);
        if (closed || count >= MAX_CALLS) {
            waiting.call.end(Outcome.UNAVAILABLE);
            ended.add(waiting.call);
            return waiting.call;
        }
        count++;
        ArrayDeque<QueuedCall> queue = queues.computeIfAbsent(register, any -> new ArrayDeque<>());
        queue.add(waiting);
        if (queue.size() == 1) {
            ready.add(waiting);
        } else {
            context.requests.open(waiting.timer, waiting, deadlineNanos);
        }
        return waiting.call;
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

    /** The operations that run or wait. */
    int count() {
        return count;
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

        QueuedCall(int register, Operation operation, long deadlineNanos, long settleNanos, Runnable onEnd) {
            this.register = register;
            this.call = new Call(operation, onEnd);
            this.deadlineNanos = deadlineNanos;
            this.settleNanos = settleNanos;
        }

        void run(Now now) {
            Operation asked = call.operation();
            Operation operation = asked instanceof Acquire acquire ? locks.judge(now, acquire) : asked;
            boolean looksFirst = operation instanceof Get || operation instanceof GetAll || operation instanceof GetLock || operation instanceof Clear
                    || operation instanceof Acquire acquire && acquire.expired() == 0;
            Proposal begun = Proposal.ofClient(context, register, looksFirst, (when, base) -> Operations.apply(
                    base instanceof Register held ? held : Register.EMPTY, operation, context.clock.tick(when)), deadlineNanos, settleNanos,
                    (when, done) -> {
                        if (operation instanceof GetAll && done.decision() instanceof Register decided) {
                            call.setEntries(decided.entries());
                        }
                        end(when, done.outcome());
                    });
            proposal = begun;
            begun.start(now);
        }

        void abort(Now now) {
            if (proposal == null) {
                end(now, Outcome.UNAVAILABLE);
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
            end(now, Outcome.UNAVAILABLE);
        }

        private void end(Now now, Outcome outcome) {
            context.requests.close(timer);
            if (call.operation() instanceof Acquire acquire) {
                locks.onOutcome(now, acquire, outcome);
            }
            call.end(outcome);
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
