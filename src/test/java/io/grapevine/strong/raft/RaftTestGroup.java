package io.grapevine.strong.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.strong.wire.AwakeClock;
import io.grapevine.strong.wire.Group;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.LogRecord;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Voter;
import io.microraft.model.message.RaftMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Raft members without the rest of their nodes. The test decides which messages arrive, when disks sync, and when time passes. */
final class RaftTestGroup {

    static final int COMPACTION_INTERVAL = 100;

    private static final int STEP_MILLIS = 5;

    record Sent(Member from, Member to, Output bytes) {

        RaftCodec.Addressed decode() {
            return RaftCodec.read(new Input(bytes.toBuffer()), 0);
        }

        boolean is(Class<? extends RaftMessage> type) {
            return type.isInstance(decode().message());
        }

        void deliver() {
            to.raft.onMessage(decode());
        }
    }

    record Item(LogItem kind, Output fields) {}

    /** All messages, delivered or not. */
    final List<Sent> sent = new ArrayList<>();
    final Member founder;
    Predicate<Sent> arrives = message -> true;

    private final List<Member> members = new ArrayList<>();
    private final Deque<Sent> inFlight = new ArrayDeque<>();
    private final AwakeClock clock = new AwakeClock(0);
    private final RandomGenerator random = new SplittableRandom(1);
    private final Group group = new Group(1, 0, identity(0));

    RaftTestGroup() {
        founder = new Member();
    }

    private static Voter identity(int number) {
        return new Voter("n" + number, new Origin(1, number), 0, true);
    }

    Member addLearner() {
        Member learner = new Member();
        founder.raft.addLearner(learner.id);
        run(300);
        return learner;
    }

    Member addVoter() {
        Member voter = addLearner();
        founder.raft.promote(voter.id);
        run(300);
        assertThat(voter.raft.votes()).isTrue();
        return voter;
    }

    /** Separates some members from the others, in place of all earlier faults of the network. */
    void partition(Member... side) {
        arrives = message -> List.of(side).contains(message.from) == List.of(side).contains(message.to);
    }

    void heal() {
        partition();
    }

    void run(int millis) {
        runUntil(() -> false, millis);
    }

    /** Stops right after the message that makes the condition true. Returns false if the time is over first. */
    boolean runUntil(BooleanSupplier condition, int millis) {
        for (int passed = 0; passed < millis; passed += STEP_MILLIS) {
            clock.advance(clock.nanos() + STEP_MILLIS * 1_000_000L);
            members.forEach(member -> member.raft.run());
            while (!condition.getAsBoolean() && !inFlight.isEmpty()) {
                Sent next = inFlight.remove();
                if (arrives.test(next)) {
                    next.deliver();
                }
            }
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    List<Sent> sentBy(Member member, Class<? extends RaftMessage> type) {
        return sent.stream().filter(message -> message.from == member && message.is(type)).toList();
    }

    enum FailurePoint { SEND, STORE, APPLY, RANDOM }

    final class Member implements RaftHost {

        final Voter id = identity(members.size());
        final List<Item> disk = new ArrayList<>();
        RaftMember raft;
        long appliedIndex;
        boolean hasState = true;
        /** Whether its long messages count as still being on their way. */
        boolean isLinkSlow;
        /** How many items the disk syncs before it hangs. */
        long syncLimit = Long.MAX_VALUE;
        /** The next call of this callback throws. */
        @Nullable FailurePoint failing;

        private Member() {
            members.add(this);
            raft = create(null);
            raft.start();
        }

        private RaftMember create(@Nullable StoredRaft stored) {
            RaftStorage storage = new RaftStorage(this::store, disk::size, mark -> mark <= syncLimit, this::appliedIndex, 0);
            return new RaftMember(this, group, id, (index, record) -> {
                onCall(FailurePoint.APPLY);
                appliedIndex = Math.max(appliedIndex, index);
            }, storage, stored);
        }

        void restart() {
            StoredRaft stored = new StoredRaft(id);
            disk.stream().filter(item -> item.kind != LogItem.JOINED).forEach(item -> stored.read(item.kind, new Input(item.fields.toBuffer()), 0, 0));
            disk.clear();
            raft = create(stored);
            raft.start();
        }

        /** Appends short records as the leader, and returns the last index. */
        long append(int count) {
            return append(count, 1);
        }

        long append(int count, int bytes) {
            for (int i = 0; i < count; i++) {
                assertThat(raft.append(new LogRecord(raft.term(), 0, new byte[bytes]))).isTrue();
            }
            return lastIndex();
        }

        long lastIndex() {
            return raft.position().index();
        }

        private void store(LogItem kind, Consumer<Output> fields) {
            onCall(FailurePoint.STORE);
            Output out = new Output(64);
            fields.accept(out);
            disk.add(new Item(kind, out));
        }

        private void onCall(FailurePoint callback) {
            if (callback == failing) {
                failing = null;
                throw new OutOfMemoryError(callback.name());
            }
        }

        @Override
        public AwakeClock clock() {
            return clock;
        }

        @Override
        public RandomGenerator random() {
            return () -> {
                onCall(FailurePoint.RANDOM);
                return random.nextLong();
            };
        }

        @Override
        public long nanos() {
            return clock.nanos();
        }

        @Override
        public int compactionInterval() {
            return COMPACTION_INTERVAL;
        }

        @Override
        public boolean hasState() {
            return hasState;
        }

        @Override
        public long appliedIndex() {
            return appliedIndex;
        }

        @Override
        public void apply(Now now, long index, LogRecord record) {
            appliedIndex = index;
        }

        @Override
        public Origin runOf(Voter voter) {
            return voter.firstRun();
        }

        @Override
        public boolean isLongInTransit(Origin to) {
            return isLinkSlow;
        }

        @Override
        public Output beginMessage(Origin to, boolean isOfElection) {
            onCall(FailurePoint.SEND);
            Sent message = new Sent(this, members.get((int) to.low()), new Output(128));
            sent.add(message);
            inFlight.add(message);
            return message.bytes;
        }
    }
}
