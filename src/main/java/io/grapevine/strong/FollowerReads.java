package io.grapevine.strong;

import io.grapevine.strong.leader.CommandRunner;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.EngineHost;
import io.grapevine.strong.wire.Group;
import io.grapevine.strong.wire.Outcome;
import io.grapevine.strong.wire.Payload;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers reads from this node's own memory, linearizably, by a read index (section 6.4 of the Raft thesis). All reads that have arrived since the last turn share one
 * request for the leader's commit index, and run when this node has applied the log that far. So no value crosses the network, and no follower needs a lease.
 *
 * <p>A read goes to the leader after all if this node lags, or if its result depends on the leader's clock. Used under the node's lock.
 */
final class FollowerReads {

    /** After running reads for so long, it lets other work have the node's lock. */
    private static final long TURN_NANOS = 10_000_000L;

    private final EngineHost host;
    private final StrongState state;
    private final Replica replica;
    private final RequestClient client;
    private final Supplier<@Nullable CommandRunner> runner;
    /** The reads that have not asked for an index yet. */
    private List<Read> waiting = new ArrayList<>();
    /** The reads whose request for an index has ended. */
    private final Deque<Read> due = new ArrayDeque<>();

    FollowerReads(EngineHost host, StrongState state, Replica replica, RequestClient client, Supplier<@Nullable CommandRunner> runner) {
        this.host = host;
        this.state = state;
        this.replica = replica;
        this.client = client;
        this.runner = runner;
    }

    /** @param commands that change nothing; empty for a read barrier, which only waits */
    StrongService.Cancellation submit(byte[] commands, StrongService.Callback callback) {
        Read read = new Read(commands, callback);
        waiting.add(read);
        return read;
    }

    /** Returns whether there is more to do at once. */
    boolean run() {
        if (!waiting.isEmpty()) {
            List<Read> batch = waiting;
            waiting = new ArrayList<>();
            client.submit(Payload.EMPTY.bytes(), RequestClient.Kind.REPEATABLE, (outcome, none) -> batch.forEach(read -> read.onIndex(outcome == Outcome.DONE)));
        }
        long startNanos = due.isEmpty() ? 0 : host.nanos();
        while (!due.isEmpty() && host.nanos() - startNanos < TURN_NANOS) {
            due.element().run();
            due.remove();
        }
        return !due.isEmpty();
    }

    /** Gives up all reads, because the node ends. The client has given up its requests before. */
    void close() {
        waiting.forEach(Read::giveUp);
        due.forEach(Read::giveUp);
    }

    private final class Read implements StrongService.Cancellation {

        private final byte[] commands;
        /** Covers both the request for an index and the read at the leader. */
        private final long deadlineNanos;
        /** Null once the read has ended, or was passed to the leader. */
        private StrongService.@Nullable Callback callback;
        private StrongService.@Nullable Cancellation forwarded;
        /** The state that was known to have every acknowledged write; null if this node has not got that far. */
        private @Nullable Group group;
        private long index;

        Read(byte[] commands, StrongService.Callback callback) {
            this.commands = commands;
            this.deadlineNanos = client.newDeadlineNanos(commands.length);
            this.callback = callback;
        }

        void onIndex(boolean isApplied) {
            if (commands.length == 0) {
                end(isApplied ? Outcome.DONE : Outcome.NOT_RUN, Payload.EMPTY.bytes());
            } else if (!isApplied && (!client.hasLeader() || client.hasPassed(deadlineNanos))) {
                giveUp();
            } else {
                group = isApplied ? replica.group() : null;
                index = state.index();
                due.add(this);
            }
        }

        void run() {
            StrongService.Callback open = callback;
            if (open == null) {
                return;
            }
            CommandRunner local = runner.get();
            // If the engine fails in this read, the next turn passes it to the leader.
            boolean isCurrent = state.isOf(group) && state.index() >= index && replica.leader() == null;
            group = null;
            byte[] replies = local != null && isCurrent ? local.readAsFollower(commands) : null;
            if (replies != null) {
                end(Outcome.DONE, replies);
            } else {
                callback = null;
                forwarded = client.submit(commands, RequestClient.Kind.REPEATABLE, deadlineNanos, open);
            }
        }

        void giveUp() {
            end(Outcome.NOT_RUN, Payload.EMPTY.bytes());
        }

        private void end(Outcome outcome, byte[] replies) {
            StrongService.Callback open = callback;
            callback = null;
            if (open != null) {
                open.onOutcome(outcome, replies);
            }
        }

        @Override
        public void cancel() {
            host.run(now -> {
                if (forwarded != null) {
                    forwarded.cancel();
                }
                giveUp();
            });
        }

        @Override
        public boolean hasEnded() {
            return host.call(now -> forwarded != null ? forwarded.hasEnded() : callback == null);
        }
    }
}
