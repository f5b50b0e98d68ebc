package io.grapevine.strong.leader;

import io.grapevine.base.LruMap;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.base.WriteAttempt.Verdict;
import io.grapevine.node.strong.WriteStaging;
import io.grapevine.strong.state.ReplyTable;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.Answer;
import io.grapevine.strong.wire.Lane;
import io.grapevine.strong.wire.Mailbox;
import io.grapevine.strong.wire.Outcome;
import io.grapevine.strong.wire.Payload;
import io.grapevine.strong.wire.Request;
import io.grapevine.strong.wire.Slot;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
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

    /** A node's requests wait while so many bytes of answers for it wait for their commit or for the network. */
    private static final long MAX_ANSWER_BACKLOG_BYTES = 4 << 20;
    /** How often the backlog is checked meanwhile. */
    private static final long BACKLOG_POLL_NANOS = 2_000_000L;
    /** Shorter replies are not counted before their commit. */
    private static final int LONG_REPLY_BYTES = 4 << 10;

    /** Past it, the slot that was not used for longest is forgotten, and a repetition of its request gets {@code UNKNOWN}. */
    private static final int MAX_RELEASED = 2_048;

    private final StrongState state;
    private final Journal journal;
    private final Retries retries;
    private final SideEffects sideEffects;
    private final Supplier<CommandRunner> runner;
    private final Supplier<Now> time;
    private final BiConsumer<Origin, Answer> answers;
    private final Mailbox mailbox;
    /** The requests that have no answer yet: queued, blocked, or waiting for their commit. */
    private final Map<Slot, Running> open = new LinkedHashMap<>();
    private final Deque<Running> queued = new ArrayDeque<>();
    /** The short replies of requests whose side effects this leader has released. The reply table lacks them. */
    private final Map<Slot, Answer> released = new LruMap<>(MAX_RELEASED);
    /** By sender, the requests that wait for the backlog of its answers. */
    private final Map<Origin, Deque<Running>> throttled = new LinkedHashMap<>();
    /** By sender, the bytes of the long replies that wait for their commit. */
    private final Map<Origin, Long> uncommittedBytes = new HashMap<>();
    private final NavigableSet<Running> timeouts =
            new TreeSet<>(Comparator.<Running>comparingLong(running -> running.deadlineNanos).thenComparingLong(running -> running.serial));
    private final long beganNanos;
    private long serial;
    /** The request that is running, or whose commands have thrown. */
    private @Nullable Running executing;

    RequestServer(StrongState state, Journal journal, Retries retries, SideEffects sideEffects,
            Supplier<CommandRunner> runner, Supplier<Now> time, BiConsumer<Origin, Answer> answers, Mailbox mailbox) {
        this.state = state;
        this.journal = journal;
        this.retries = retries;
        this.sideEffects = sideEffects;
        this.runner = runner;
        this.time = time;
        this.answers = answers;
        this.mailbox = mailbox;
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
        Answer earlier = row != null && replies == null ? released.get(request.slot()) : null;
        replies = earlier != null && earlier.number() == request.number() ? earlier.replies() : replies;
        if (replies != null) {
            Verdict verdict = retries.rowOf(request) == null ? Verdict.NONE : Verdict.REMEMBERED;
            answers.accept(from, Answer.to(request, Outcome.DONE, state.index(), replies).with(verdict));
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
        Running next = queued.remove();
        if (isBacklogged(next.sender)) {
            throttled.computeIfAbsent(next.sender, sender -> new ArrayDeque<>()).add(next);
            return;
        }
        executing = next;
        next.run();
        executing = null;
    }

    private boolean isBacklogged(Origin sender) {
        return uncommittedBytes.getOrDefault(sender, 0L) + mailbox.backlogBytes(sender, Lane.BULK) > MAX_ANSWER_BACKLOG_BYTES;
    }

    /** Queues the requests again whose senders have got their earlier answers. */
    void resumeThrottled() {
        throttled.entrySet().removeIf(waiting -> {
            boolean isResumed = !isBacklogged(waiting.getKey());
            if (isResumed) {
                waiting.getValue().descendingIterator().forEachRemaining(queued::addFirst);
            }
            return isResumed;
        });
    }

    /** Answers the blocked requests whose time is over. Returns the nanoseconds until the next timeout, or the next look at a backlog. */
    long expire(Now now) {
        while (!timeouts.isEmpty() && timeouts.first().deadlineNanos <= now.nanos() - beganNanos) {
            Running due = timeouts.first();
            timeouts.remove(due);
            Objects.requireNonNull(due.onTimeout).run();
        }
        long timeoutNanos = timeouts.isEmpty() ? Long.MAX_VALUE : timeouts.first().deadlineNanos - (now.nanos() - beganNanos);
        return throttled.isEmpty() ? timeoutNanos : Math.min(timeoutNanos, BACKLOG_POLL_NANOS);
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
        boolean hasSideEffects;
        long changesBefore;

        Running(Origin sender, Request request) {
            this.sender = sender;
            this.request = request;
        }

        void run() {
            hasBegun = true;
            changesBefore = journal.changeCount();
            if (request.needsQuorum()) {
                journal.requireRecord();
            }
            if (request.commands().size() == 0) {
                complete(Payload.EMPTY.bytes(), false);
            } else if (admit()) {
                runner.get().run(request.commands().bytes(), this);
            }
        }

        @Override
        public boolean admit() {
            Verdict verdict = retries.judge(request);
            if (verdict == Verdict.NONE) {
                return true;
            }
            unblock();
            boolean isReplayed = verdict == Verdict.REPLAYED;
            Payload replies = isReplayed ? Objects.requireNonNull(retries.rowOf(request)).replies() : Payload.EMPTY;
            // The first attempt may not be committed yet, and another leader may know of one that this node lacks.
            journal.whenCommitted(time.get(), () -> {
                open.remove(request.slot(), this);
                Outcome outcome = isReplayed ? Outcome.DONE : Outcome.NOT_RUN;
                answers.accept(sender, Answer.to(request, outcome, state.index(), replies).with(verdict));
            });
            return false;
        }

        @Override
        public boolean hasIdempotencyKey() {
            return request.idempotencyKey() != null;
        }

        @Override
        public void complete(byte[] bytes, boolean hasWritten) {
            Payload replies = new Payload(bytes);
            boolean wasBlocked = onCancel != null;
            unblock();
            if (hasSideEffects) {
                // A later leader cannot know whether this one has lived to release them. A row without replies makes it answer UNKNOWN.
                journal.remember(request.slot(), request.number(), null);
            } else if (hasWritten || !wasBlocked && journal.changeCount() != changesBefore) {
                journal.remember(request.slot(), request.number(), replies);
            }
            boolean isRemembered = hasWritten && retries.remember(request, replies);
            long longBytes = replies.size() > LONG_REPLY_BYTES ? replies.size() : 0;
            countUncommitted(longBytes);
            Runnable answer = () -> {
                countUncommitted(-longBytes);
                open.remove(request.slot(), this);
                Answer done = Answer.to(request, Outcome.DONE, state.index(), replies);
                if (hasSideEffects && longBytes == 0) {
                    released.put(request.slot(), done);
                }
                answers.accept(sender, isRemembered ? done.with(Verdict.REMEMBERED) : done);
            };
            journal.whenCommitted(time.get(), hasSideEffects ? () -> sideEffects.whenReplicated(answer) : answer);
        }

        @Override
        public boolean runCommand(Runnable command, long maxBytes) {
            WriteStaging staging = sideEffects.staging();
            long position = staging.position();
            long stagedBytes = staging.uncommittedBytes();
            Journal.Savepoint savepoint = journal.beginCommand();
            staging.runUncommitted(command);
            boolean fits = staging.uncommittedBytes() - stagedBytes <= maxBytes && !journal.commandExceeds(maxBytes);
            if (!fits) {
                journal.rollBack(time.get(), savepoint);
            }
            hasSideEffects |= staging.position() != position;
            return fits;
        }

        @Override
        public Runnable setSavepoint() {
            Journal.Savepoint savepoint = journal.setSavepoint();
            return () -> journal.rollBack(time.get(), savepoint);
        }

        private void countUncommitted(long bytes) {
            if (bytes != 0 && uncommittedBytes.merge(sender, bytes, Long::sum) == 0) {
                uncommittedBytes.remove(sender);
            }
        }

        @Override
        public void refuse(Exception cause) {
            open.remove(request.slot(), this);
            mailbox.malformed().add(sender, 1, "the commands of a request: " + cause);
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
                throttled.values().forEach(waiting -> waiting.remove(this));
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
