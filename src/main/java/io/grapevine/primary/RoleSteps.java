package io.grapevine.primary;

import io.grapevine.cache.LockResult;
import io.grapevine.cache.LockResult.Status;
import io.grapevine.driver.NodeDriver;
import io.grapevine.link.Countdown;
import io.grapevine.link.PeerLink;
import io.grapevine.link.PeerLinks;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.replication.MemberComparison;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Does what {@link PrimaryRole#poll} says, and passes the answer on. For the control thread of {@link Primaries}. */
final class RoleSteps {

    private static final long SOON_MILLIS = 2;
    /** How long commands may go on that have begun when the node gives its role back. */
    private static final long LEAVE_MILLIS = 2_000;

    private final Vertx vertx;
    private final NodeDriver driver;
    private final Prefixes prefixes;
    private final Candidates members;
    private final @Nullable PrimaryLocks locks;
    private final PeerLinks links;
    private final boolean needsMajority;
    private final IntConsumer onLeft;

    /**
     * @param locks null if there are no voters
     * @param needsMajority whether a new primary compares itself with a majority of the members
     * @param onLeft called when this node is not the primary of a prefix any more
     */
    RoleSteps(Vertx vertx, NodeDriver driver, Prefixes prefixes, Candidates members, @Nullable PrimaryLocks locks, PeerLinks links, boolean needsMajority,
            IntConsumer onLeft) {
        this.vertx = vertx;
        this.driver = driver;
        this.prefixes = prefixes;
        this.members = members;
        this.locks = locks;
        this.links = links;
        this.needsMajority = needsMajority;
        this.onLeft = onLeft;
    }

    void run(PrefixState state) {
        publish(state);
        for (PrimaryRole.Step step = state.role.poll(driver.nanos()); step != null; step = state.role.poll(driver.nanos())) {
            switch (step) {
                case ACQUIRE -> acquire(state);
                case RENEW -> renew(state);
                case COMPARE -> compare(state, driver.call((node, now) -> node.compare()), state.role.token());
                case RELEASE -> release(state);
            }
            if (step == PrimaryRole.Step.RELEASE) {
                return;
            }
        }
    }

    private void publish(PrefixState state) {
        if (state.publish(driver.nanos())) {
            onLeft.accept(state.prefix);
        }
    }

    private void compare(PrefixState state, MemberComparison running, long token) {
        int least = needsMajority ? driver.call((node, now) -> node.members().count() / 2 + 1) : 1;
        if (token != state.role.token()) {
            return;
        }
        if (driver.call((node, now) -> running.isDone(now, least))) {
            state.role.onCompared(token);
            vertx.runOnContext(now -> run(state));
        } else {
            vertx.setTimer(SOON_MILLIS, later -> compare(state, running, token));
        }
    }

    private void acquire(PrefixState state) {
        long asked = driver.nanos();
        if (locks == null) {
            claim(state, asked);
            return;
        }
        on(locks.acquire(prefixes.text(state.prefix), members.holderName()), state, result -> {
            if (result != null && result.status() == Status.ACQUIRED) {
                state.role.onAcquired(asked, result.held().token());
            } else {
                state.role.onRefused(driver.nanos());
            }
        });
    }

    private void renew(PrefixState state) {
        long asked = driver.nanos();
        if (locks == null) {
            MemberRecord first = members.first(prefixes.text(state.prefix));
            if (first != null && members.isSelf(first)) {
                state.role.onRenewed(asked);
            } else {
                state.role.onLost();
            }
            run(state);
            return;
        }
        on(locks.renew(prefixes.text(state.prefix), state.role.token()), state, result -> {
            if (result != null && result.status() == Status.RENEWED) {
                onRenewed(state, asked);
            } else if (result != null && result.status() == Status.NOT_HELD) {
                state.role.onLost();
                publish(state);
                driver.run((node, now) -> state.beforeLapse.clear());
            } else {
                state.role.onRefused(driver.nanos());
            }
        });
    }

    /** Undoes what the {@link Fence} has let in since the lease lapsed. Not if the answer is so late that another node may be the primary by now. */
    private void onRenewed(PrefixState state, long asked) {
        state.role.onRenewed(asked);
        driver.run((node, now) -> {
            if (state.role.untilNanos() - driver.nanos() > 0) {
                if (node.restore(now, state.beforeLapse)) {
                    state.written = node.heldWrites().last();
                }
                // Under the same lock, so that no change comes in between.
                state.publishLease();
            }
        });
    }

    /** @param then gets null if the node is stopping */
    private void on(CompletionStage<LockResult> answer, PrefixState state, Consumer<@Nullable LockResult> then) {
        answer.whenComplete((result, failure) -> {
            then.accept(result);
            run(state);
        });
    }

    /** Without voters, the others have to stop before this node begins. */
    private void claim(PrefixState state, long asked) {
        List<MemberRecord> others = members.others();
        Countdown answers = new Countdown(others.size() + 1, () -> {
            state.role.onAcquired(asked, asked == 0 ? 1 : asked);
            state.role.onRenewed(driver.nanos());
            run(state);
        });
        for (MemberRecord other : others) {
            links.to(other).ask(CommandServer.CLAIM, CommandServer.withPrefix(prefixes.text(state.prefix)), new PeerLink.Receiver() {
                @Override
                public void onAnswer(byte kind, ByteBuffer content) {
                    answers.countDown();
                }

                @Override
                public void onLost(boolean reached) {
                    state.forget(other);
                    members.onUnreachable(other);
                    answers.countDown();
                }
            });
        }
        answers.countDown();
    }

    /**
     * Another node becomes the primary.
     *
     * @param onStopped called when no command runs here any more
     */
    void onClaim(PrefixState state, Runnable onStopped) {
        if (locks != null || state.role.token() == 0) {
            onStopped.run();
            return;
        }
        state.role.beginToLeave();
        publish(state);
        whenQuiet(state, System.nanoTime(), () -> {
            state.onReturn(driver.nanos());
            state.role.onLost();
            state.publish(driver.nanos());
            onStopped.run();
        });
    }

    /** Gives the lock back once the last command has ended. The next primary compares itself with this node. */
    private void release(PrefixState state) {
        whenQuiet(state, System.nanoTime(), () -> {
            state.onReturn(driver.nanos());
            long token = state.role.takeToken();
            state.publish(driver.nanos());
            if (locks != null && token != 0) {
                locks.release(prefixes.text(state.prefix), token);
            }
        });
    }

    private void whenQuiet(PrefixState state, long beganNanos, Runnable then) {
        // Commands of clients of this node run under its lock.
        driver.call((node, now) -> true);
        if (state.running.get() == 0 || System.nanoTime() - beganNanos > TimeUnit.MILLISECONDS.toNanos(LEAVE_MILLIS)) {
            then.run();
        } else {
            vertx.setTimer(1, later -> whenQuiet(state, beganNanos, then));
        }
    }

    /** Gives all roles back, for good. */
    void end(List<PrefixState> states, Runnable onEnd) {
        for (PrefixState state : states) {
            state.role.stop();
            run(state);
        }
        awaitRelease(states, System.nanoTime(), onEnd);
    }

    private void awaitRelease(List<PrefixState> states, long beganNanos, Runnable onEnd) {
        if (states.stream().allMatch(state -> state.role.token() == 0) || System.nanoTime() - beganNanos > 2 * TimeUnit.MILLISECONDS.toNanos(LEAVE_MILLIS)) {
            onEnd.run();
        } else {
            vertx.setTimer(SOON_MILLIS, later -> awaitRelease(states, beganNanos, onEnd));
        }
    }
}
