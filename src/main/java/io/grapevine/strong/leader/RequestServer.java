package io.grapevine.strong.leader;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.strong.state.ReplyTable;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.Answer;
import io.grapevine.strong.wire.MalformedMessages;
import io.grapevine.strong.wire.Outcome;
import io.grapevine.strong.wire.Payload;
import io.grapevine.strong.wire.Request;
import io.grapevine.strong.wire.Slot;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs requests on the leader, each at most once, and answers them when their effects are committed. It lives for one term. */
final class RequestServer {

    private final StrongState state;
    private final Journal journal;
    private final Supplier<CommandRunner> runner;
    private final Supplier<Now> time;
    private final BiConsumer<Origin, Answer> answers;
    private final MalformedMessages malformed;
    /** The requests that have no answer yet: queued, blocked, or waiting for their commit. */
    private final Map<Slot, Running> open = new LinkedHashMap<>();
    private final Deque<Running> queued = new ArrayDeque<>();
    private final NavigableSet<Running> timeouts =
            new TreeSet<>(Comparator.<Running>comparingLong(running -> running.deadlineNanos).thenComparingLong(running -> running.serial));
    private final long beganNanos;
    private long serial;
    /** The request that is running, or whose commands have thrown. */
    private @Nullable Running executing;

    RequestServer(StrongState state, Journal journal, Supplier<CommandRunner> runner, Supplier<Now> time, BiConsumer<Origin, Answer> answers,
            MalformedMessages malformed) {
        this.state = state;
        this.journal = journal;
        this.runner = runner;
        this.time = time;
        this.answers = answers;
        this.malformed = malformed;
        this.beganNanos = time.get().nanos();
    }

    /** Queues a request, unless it has been here before. */
    void onRequest(Origin from, Request request) {
        Running known = open.get(request.slot());
        if (known != null && known.request.number() == request.number()) {
            known.request = request;
            if (!request.mayRun() && known.withdraw()) {
                answers.accept(from, Answer.to(request, Outcome.NOT_RUN, 0, Payload.EMPTY));
            }
            return;
        }
        ReplyTable.Row row = state.replies().get(request.slot());
        Payload replies = row != null && row.number() == request.number() ? row.replies() : null;
        if (replies != null) {
            answers.accept(from, Answer.to(request, Outcome.DONE, state.index(), replies));
        } else if (row == null ? request.sinceNumber() > 0 && state.replies().mayHaveForgotten(request.sinceNumber()) : row.number() >= request.number()) {
            answers.accept(from, Answer.to(request, Outcome.UNKNOWN, 0, Payload.EMPTY));
        } else if (!request.mayRun()) {
            answers.accept(from, Answer.to(request, Outcome.NOT_RUN, 0, Payload.EMPTY));
        } else {
            Running running = new Running(from, request);
            open.put(request.slot(), running);
            queued.add(running);
        }
    }

    boolean hasQueued() {
        return !queued.isEmpty();
    }

    /** Runs the oldest queued request. The caller has allowed writes to strong keys. */
    void runNext() {
        executing = queued.remove();
        executing.run();
        executing = null;
    }

    /** Answers the blocked requests whose time is over. Returns the nanoseconds until the next timeout. */
    long expire(Now now) {
        while (!timeouts.isEmpty() && timeouts.first().deadlineNanos <= now.nanos() - beganNanos) {
            Running due = timeouts.first();
            timeouts.remove(due);
            Objects.requireNonNull(due.onTimeout).run();
        }
        return timeouts.isEmpty() ? Long.MAX_VALUE : timeouts.first().deadlineNanos - (now.nanos() - beganNanos);
    }

    /** The nodes that have requests here. */
    List<Origin> senders() {
        return open.values().stream().map(running -> running.sender).distinct().toList();
    }

    /** Rejects the queued and blocked requests of some nodes. Each sends them again if it is still there. */
    void reject(Predicate<Origin> senders) {
        for (Running running : List.copyOf(open.values())) {
            if (senders.test(running.sender) && running.withdraw()) {
                answers.accept(running.sender, Answer.rejecting(running.request));
            } else if (running == executing) {
                // It has stopped the engine, and would stop that of each new leader if it were sent again.
                answers.accept(running.sender, Answer.to(running.request, Outcome.UNKNOWN, 0, Payload.EMPTY));
            }
        }
    }

    private final class Running implements CommandRunner.Execution {

        final Origin sender;
        final long serial = RequestServer.this.serial++;
        /** The last attempt. */
        Request request;
        /** Since the beginning of the term. */
        long deadlineNanos;
        /** Both are set while the request is blocked. */
        @Nullable Runnable onTimeout;
        @Nullable Runnable onCancel;
        boolean hasBegun;
        long changesBefore;

        Running(Origin sender, Request request) {
            this.sender = sender;
            this.request = request;
        }

        void run() {
            hasBegun = true;
            changesBefore = journal.changeCount();
            if (request.commands().size() == 0) {
                complete(Payload.EMPTY.bytes(), false);
            } else {
                runner.get().run(request.commands().bytes(), this);
            }
        }

        @Override
        public void complete(byte[] bytes, boolean hasWritten) {
            Payload replies = new Payload(bytes);
            boolean wasBlocked = onCancel != null;
            unblock();
            if (hasWritten || !wasBlocked && journal.changeCount() != changesBefore) {
                journal.remember(request.slot(), request.number(), replies);
            }
            journal.whenCommitted(time.get(), () -> {
                open.remove(request.slot(), this);
                answers.accept(sender, Answer.to(request, Outcome.DONE, state.index(), replies));
            });
        }

        @Override
        public void refuse(Exception cause) {
            open.remove(request.slot(), this);
            malformed.add(sender, 1, "the commands of a request: " + cause);
            answers.accept(sender, Answer.to(request, Outcome.MALFORMED, 0, Payload.EMPTY));
        }

        @Override
        public void block(long millis, Runnable timeout, Runnable cancel) {
            onTimeout = timeout;
            onCancel = cancel;
            if (millis > 0) {
                long leftNanos = TimeUnit.MILLISECONDS.toNanos(millis - request.waitedMillis());
                deadlineNanos = time.get().nanos() - beganNanos + Math.min(leftNanos, Long.MAX_VALUE / 2);
                timeouts.add(this);
            }
        }

        /** Makes sure that a queued or blocked request never runs. Returns false if it has run. */
        boolean withdraw() {
            Runnable cancel = onCancel;
            if (cancel != null) {
                unblock();
                cancel.run();
            } else if (hasBegun) {
                return false;
            } else {
                queued.remove(this);
            }
            open.remove(request.slot(), this);
            return true;
        }

        private void unblock() {
            if (onCancel != null) {
                timeouts.remove(this);
                onTimeout = null;
                onCancel = null;
            }
        }
    }
}
