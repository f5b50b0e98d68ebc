package io.grapevine.strong;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.FollowerState;
import io.microraft.impl.state.LeaderState;
import io.microraft.impl.state.RaftState;
import io.microraft.impl.statemachine.InternalCommitAware;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.statemachine.StateMachine;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * This node as a member of one Raft group: MicroRaft, run on the caller's thread. Each method returns when Raft has done all that follows from the call.
 *
 * <p>Raft's own snapshots are empty, and old records lose their effects. This class lets Raft accept either only when the {@link StrongState} has reached
 * that index through the feed. So a member never acknowledges an entry whose effects it lacks.
 */
final class RaftMember {

    /** What stands for the state in a snapshot of Raft. */
    static final Object EMPTY_CHUNK = "";
    /** The most records that a leader may have uncommitted. */
    static final int MAX_PENDING_RECORDS = 1_000;

    /** In seconds of the {@link RaftScheduler}. For so long after a message of the leader, a follower votes for nobody else. */
    private static final int HEARTBEAT_TIMEOUT_SECONDS = 7;
    /** How long a leader may answer reads after it has sent a record that a quorum then acknowledged. Clocks may differ in speed by the remaining 40 %. */
    static final long LEASE_NANOS = (HEARTBEAT_TIMEOUT_SECONDS - 2) * RaftScheduler.SECOND_NANOS;

    private static final long HOLD_NANOS = 300_000_000L;

    /** Gets the committed entries of the log, in order. */
    interface Applier {

        /** @param record null for a change of the voters */
        void onCommitted(long index, @Nullable LogRecord record);
    }

    private final Group group;
    private final Voter self;
    private final StrongState state;
    private final Peers peers;
    private final RaftScheduler scheduler;
    private final RaftSender sender;
    private final RaftNode raft;
    /** The public interface of MicroRaft has no access to the uncommitted end of the log, nor a cheap one to the match indexes. */
    private final RaftState internals;
    /** Null on a node without a disk. */
    private final @Nullable RaftStorage storage;
    private final boolean isRestored;
    private long neededIndex;
    /** The latest term in which this node knew a leader, or else the term with which it started. */
    private int lastTermWithLeader;

    /**
     * @param storage null on a node without a disk
     * @param restored null to begin with an empty log
     */
    RaftMember(StrongContext context, Group group, Voter self, Applier applier, @Nullable RaftStorage storage, @Nullable StoredRaft restored) {
        LongSupplier nanos = context.driver()::readNanos;
        this.group = group;
        this.self = self;
        this.state = context.state();
        this.peers = context.peers();
        this.scheduler = new RaftScheduler(context.clock(), context.random());
        this.storage = storage;
        this.isRestored = restored != null;
        // The earlier run may have promised a leader not to vote for so long, not even for itself.
        long promisedNanos = restored == null ? 0 : context.clock().nanos() + HEARTBEAT_TIMEOUT_SECONDS * RaftScheduler.SECOND_NANOS;
        this.sender = new RaftSender(group.tag(), context.mailbox(), peers, context.clock(), nanos,
                () -> state.isOf(group) && context.clock().nanos() >= promisedNanos, this::commitIndex, storage);
        RaftNode.RaftNodeBuilder builder = restored == null ? RaftNode.newBuilder().setLocalEndpoint(self).setInitialGroupMembers(List.of(group.founder()))
                : RaftNode.newBuilder().setRestoredState(restored.toRestored(group));
        if (storage != null) {
            builder.setStore(storage);
        }
        this.raft = builder.setGroupId(group.tag()).setConfig(config(context.settings().compactionInterval()))
                .setExecutor(scheduler).setClock(scheduler)
                .setRandom(new Random(context.random().nextLong())).setTransport(sender).setStateMachine(new Machine(applier, nanos)).build();
        this.internals = ((RaftNodeImpl) raft).state();
        this.lastTermWithLeader = internals.term();
    }

    /**
     * MicroRaft keeps a tenth of the interval behind each snapshot, and corrupts its log if an earlier snapshot has removed those entries. So snapshots are
     * only taken at multiples of the interval, and never by {@code takeSnapshot}.
     */
    private static RaftConfig config(int compactionInterval) {
        return RaftConfig.newBuilder()
                .setLeaderHeartbeatPeriodSecs(1)
                .setLeaderHeartbeatTimeoutSecs(HEARTBEAT_TIMEOUT_SECONDS)
                .setLeaderElectionTimeoutMillis(RaftScheduler.ELECTION_TIMEOUT_MILLIS)
                .setCommitCountToTakeSnapshot(compactionInterval)
                // With room for what earlier leaders have left uncommitted, and for changes of the voters.
                .setMaxPendingLogEntryCount(4 * MAX_PENDING_RECORDS)
                .setTransferSnapshotsFromFollowersEnabled(false)
                .setRaftNodeReportPublishPeriodSecs(Integer.MAX_VALUE)
                .build();
    }

    void start() {
        store();
        if (isRestored) {
            ((RaftNodeImpl) raft).leaderHeartbeatReceived();
        }
        raft.start();
        scheduler.runReady();
    }

    /** Writes all that Raft has stored to the log on disk, if there is one. */
    void store() {
        if (storage != null) {
            storage.writeAll(internals);
        }
    }

    // ---- inputs

    void onMessage(RaftCodec.Addressed addressed) {
        RaftMessage message = addressed.groupTag() == group.tag() && addressed.receiverSerial() == self.serial() ? acceptable(addressed.message()) : null;
        if (message instanceof AppendEntriesFailureResponse failure) {
            rewind(failure);
        }
        if (message != null) {
            raft.handle(message);
            scheduler.runReady();
        }
    }

    /** MicroRaft searches the end of a follower's log backwards, one entry a round trip. This jumps to where the follower's {@link RaftSender} has pointed. */
    private void rewind(AppendEntriesFailureResponse failure) {
        LeaderState leader = internals.leaderState();
        FollowerState follower = leader == null || failure.getTerm() != term() ? null : leader.getFollowerStateOrNull(failure.getSender());
        long index = failure.getExpectedNextIndex();
        if (follower != null && follower.nextIndex() - 1 <= follower.matchIndex()) {
            // The follower lacks entries that it has acknowledged, as after a restore of its disk. MicroRaft would never send them again.
            follower.matchIndex(0);
        }
        if (follower != null && index < follower.nextIndex() && index - 1 > follower.matchIndex()) {
            follower.nextIndex(index);
        }
    }

    /** The part of a message that the state allows Raft to see; null if there is none. */
    private @Nullable RaftMessage acceptable(RaftMessage message) {
        if (!state.isOf(group)) {
            // While it loads, the node may vote by its log, but it can neither apply records nor lead.
            return message instanceof PreVoteRequest || message instanceof VoteRequest ? message : null;
        }
        if (message instanceof AppendEntriesSuccessResponse && message.getTerm() < term()) {
            // MicroRaft would count it for the entries of the present term.
            return null;
        }
        if (message instanceof InstallSnapshotRequest snapshot && snapshot.getSnapshotIndex() > state.index()) {
            neededIndex = snapshot.getSnapshotIndex();
            return null;
        }
        if (message instanceof AppendEntriesRequest whole) {
            // A restored log has no entries before its snapshot, and MicroRaft fails if the leader repeats one.
            SnapshotEntry snapshot = internals.log().snapshotEntry();
            AppendEntriesRequest append = whole.getPreviousLogIndex() < snapshot.getIndex() ? RaftCodec.behind(whole, snapshot.getIndex(), snapshot.getTerm()) : whole;
            List<LogEntry> entries = append.getLogEntries();
            for (int i = 0; i < entries.size(); i++) {
                if (entries.get(i).getIndex() > state.index() && entries.get(i).getOperation() instanceof LogRecord record && record.effects() == null) {
                    neededIndex = entries.get(i).getIndex();
                    return RaftCodec.shortened(append, i);
                }
            }
            return append;
        }
        return message;
    }

    void onLoss(Origin peer) {
        sender.onLoss(peer);
    }

    /** A node reports that it is alive, but too busy for heartbeats. If it is the leader, the election timeout stands still. */
    void onBusy(Origin peer) {
        if (raft.getTerm().getLeaderEndpoint() instanceof Voter leader && peers.runOf(leader).equals(peer)) {
            scheduler.hold(HOLD_NANOS);
        }
    }

    /** Runs the timers that are due, and returns the nanoseconds until the next one. */
    long run() {
        sender.sendDurable();
        countOwnLog();
        if (raft.getTerm().getLeaderEndpoint() != null) {
            lastTermWithLeader = term();
        }
        scheduler.setLeaderlessTerms(term() - lastTermWithLeader);
        scheduler.runDue();
        if (lacksQuorum()) {
            scheduler.execute(() -> ((RaftNodeImpl) raft).toFollower(term()));
            scheduler.runReady();
        }
        return scheduler.nanosUntilDue();
    }

    /** Lets a leader count its own log towards the quorum as far as that is durable. */
    private void countOwnLog() {
        LeaderState leader = internals.leaderState();
        long index = storage == null ? 0 : storage.durableIndex();
        if (leader != null && index > leader.flushedLogIndex()) {
            leader.flushedLogIndex(index);
            scheduler.execute(((RaftNodeImpl) raft)::tryAdvanceCommitIndex);
            scheduler.runReady();
        }
    }

    /**
     * Whether this leader has to step down although MicroRaft does not notice. Its own check counts the answers of learners, so a learner would keep a leader
     * that can commit nothing, and no new generation could be founded.
     */
    private boolean lacksQuorum() {
        LeaderState leader = internals.leaderState();
        if (leader == null || internals.memberCount() == internals.votingMemberCount()) {
            return false;
        }
        long sinceMillis = scheduler.millis() - TimeUnit.SECONDS.toMillis(HEARTBEAT_TIMEOUT_SECONDS);
        long answering = internals.remoteVotingMembers().stream().filter(voter -> leader.getFollowerState(voter).responseTimestamp() > sinceMillis).count();
        return 1 + answering < internals.logReplicationQuorumSize();
    }

    void setRoundTrip(long nanos) {
        scheduler.setRoundTrip(nanos);
    }

    // ---- for the leader

    /** Returns false if the record was not appended. */
    boolean append(LogRecord record) {
        long before = internals.log().lastLogOrSnapshotIndex();
        CompletableFuture<?> result = raft.replicate(record);
        scheduler.runReady();
        countOwnLog();
        // The result also fails if Raft has appended the record and then failed to send it.
        return !result.isCompletedExceptionally() || internals.log().lastLogOrSnapshotIndex() > before;
    }

    /** Whether the last change of the voters is committed, and no transfer of the lead is under way. */
    boolean isSettled() {
        return raft.getStatus() == RaftNodeStatus.ACTIVE && internals.leadershipTransferState() == null;
    }

    void addLearner(Voter node) {
        change(node, MembershipChangeMode.ADD_LEARNER);
    }

    void promote(Voter learner) {
        change(learner, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER);
    }

    /** Removes a voter or a learner. */
    void remove(Voter member) {
        change(member, MembershipChangeMode.REMOVE_MEMBER);
    }

    private void change(Voter member, MembershipChangeMode mode) {
        raft.changeMembership(member, mode, raft.getCommittedMembers().getLogIndex());
        scheduler.runReady();
    }

    void transferLead(Voter to) {
        raft.transferLeadership(to);
        scheduler.runReady();
    }

    /** Up to which index a member has acknowledged the log. */
    long matchIndex(Voter member) {
        LeaderState leader = internals.leaderState();
        FollowerState follower = leader == null ? null : leader.getFollowerStateOrNull(member);
        return follower == null ? 0 : follower.matchIndex();
    }

    // ---- state

    boolean isLeader() {
        return internals.leaderState() != null;
    }

    private long commitIndex() {
        return internals.commitIndex();
    }

    int term() {
        return internals.term();
    }

    /** Whether it was removed from the group, or has failed. */
    boolean hasEnded() {
        return raft.getStatus() == RaftNodeStatus.TERMINATED;
    }

    /** Whether Raft waits for the feed. */
    boolean needsFeed() {
        return neededIndex > state.index() || !state.isOf(group);
    }

    /** The voters by the last change in the log, committed or not. */
    List<Voter> voters() {
        return asVoters(raft.getEffectiveMembers().getVotingMembers().stream());
    }

    /** The voters and the learners, including one whose removal is not committed. */
    List<Voter> members() {
        return asVoters(Stream.concat(raft.getCommittedMembers().getMembers().stream(), raft.getEffectiveMembers().getMembers().stream()).distinct());
    }

    /** The index of the last change of the members. */
    long membersIndex() {
        return raft.getEffectiveMembers().getLogIndex();
    }

    /** Whether this node knows that its promotion is committed. */
    boolean votes() {
        return raft.getCommittedMembers().getVotingMembers().contains(self);
    }

    /** The end of the log, which may be uncommitted. */
    Position position() {
        return new Position(group.generation(), internals.log().lastLogOrSnapshotTerm(), internals.log().lastLogOrSnapshotIndex());
    }

    /** Applies the records that are not known to be committed. The lost leader of a group may have answered them. */
    void applyTail(Now now) {
        for (long index = state.index() + 1; index <= internals.log().lastLogOrSnapshotIndex(); index++) {
            if (internals.log().getLogEntry(index).getOperation() instanceof LogRecord record) {
                state.apply(now, index, record);
            }
        }
    }

    private static List<Voter> asVoters(Stream<RaftEndpoint> endpoints) {
        return endpoints.map(Voter.class::cast).toList();
    }

    private final class Machine implements StateMachine, InternalCommitAware {

        private final Applier applier;
        private final LongSupplier nanos;

        Machine(Applier applier, LongSupplier nanos) {
            this.applier = applier;
            this.nanos = nanos;
        }

        @Override
        public @Nullable Object runOperation(long index, Object operation) {
            applier.onCommitted(index, (LogRecord) operation);
            return null;
        }

        @Override
        public void onInternalCommit(long index) {
            applier.onCommitted(index, null);
        }

        @Override
        public void takeSnapshot(long index, Consumer<Object> chunks) {
            chunks.accept(EMPTY_CHUNK);
        }

        @Override
        public void installSnapshot(long index, List<Object> chunks) {
            // The state has reached this index before Raft got the snapshot.
        }

        @Override
        public Object getNewTermOperation() {
            return new LogRecord(term(), nanos.getAsLong(), new byte[0]);
        }
    }
}
