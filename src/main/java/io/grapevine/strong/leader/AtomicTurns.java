package io.grapevine.strong.leader;

import io.grapevine.base.Bytes;
import io.grapevine.base.Now;
import io.grapevine.node.atomic.Operation;
import io.grapevine.strong.leader.CommandRunner.Execution;
import io.grapevine.strong.state.AtomicCodec.AtomicRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Lets the clients that test a key with code of their own take turns, on the leader.
 *
 * <p>Such a client reads the key, runs its condition on its own node, and writes if the version is still the same. That alone is correct, but on a busy key a client
 * far from the leader would never win. So its read begins a turn, and other writes of the key wait until its next request, in the order of their arrival.
 */
final class AtomicTurns {

    /** A turn ends after this time, because its client may have crashed. */
    private static final long TURN_NANOS = 1_000_000_000L;

    private record Waiting(AtomicRequest request, Execution execution) {}

    private record Turn(long ticket, long beganNanos, Deque<Waiting> queue) {}

    /** Runs a request whose time has come. */
    interface Runner {
        void run(Now now, AtomicRequest request, Execution execution);
    }

    private final Runner runner;
    /** By key, the oldest first. */
    private final Map<Bytes, Turn> turns = new LinkedHashMap<>();

    AtomicTurns(Runner runner) {
        this.runner = runner;
    }

    /** Runs a request now, or when the turns before it have ended. */
    void run(Now now, AtomicRequest request, Execution execution) {
        Operation operation = request.operation();
        Turn turn = operation.isOfLock() ? null : turns.get(operation.key());
        if (turn != null && turn.ticket == request.ticket()) {
            runner.run(now, request, execution);
            if (!request.takesTurn()) {
                end(now, operation.key(), turn);
            }
        } else if (turn != null && (request.takesTurn() || !operation.isRead())) {
            Waiting waiting = new Waiting(request, execution);
            turn.queue.add(waiting);
            execution.block(0, () -> {}, () -> turn.queue.remove(waiting));
        } else {
            begin(now, new Waiting(request, execution), new ArrayDeque<>());
        }
    }

    /** Ends the turns whose time is over. */
    void expire(Now now) {
        while (!turns.isEmpty()) {
            Map.Entry<Bytes, Turn> oldest = turns.entrySet().iterator().next();
            if (now.nanos() - oldest.getValue().beganNanos < TURN_NANOS) {
                return;
            }
            end(now, oldest.getKey(), oldest.getValue());
        }
    }

    private void end(Now now, Bytes key, Turn turn) {
        turns.remove(key);
        while (!turn.queue.isEmpty() && !turns.containsKey(key)) {
            begin(now, turn.queue.remove(), turn.queue);
        }
    }

    private void begin(Now now, Waiting next, Deque<Waiting> behind) {
        if (next.request.takesTurn()) {
            turns.put(next.request.operation().key(), new Turn(next.request.ticket(), now.nanos(), behind));
        }
        runner.run(now, next.request, next.execution);
    }
}
