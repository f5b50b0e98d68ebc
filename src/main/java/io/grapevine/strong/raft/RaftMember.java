package io.grapevine.strong.raft;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.strong.state.Effects;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.Group;
import io.grapevine.strong.wire.LastWrite;
import io.grapevine.strong.wire.LogRecord;
import io.grapevine.strong.wire.Position;
import io.grapevine.strong.wire.Voter;
import io.microraft.MembershipChangeMode;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.FollowerState;
import io.microraft.impl.state.LeaderState;
import io.microraft.impl.state.RaftState;
import io.microraft.impl.statemachine.InternalCommitAware;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.persistence.RaftStore;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * This node as a member of one Raft group: MicroRaft, run on the caller's thread. Each method returns when Raft has done all that follows from the call.
 *
 * <p>Raft's own snapshots are empty, and old records lose their effects. This class lets Raft accept either only when the {@link StrongState} has reached
 * that index through the feed. So a member never acknowledges an entry whose effects it lacks.
 *
 * <p>An exception in a callback or in MicroRaft reaches the caller. From then on the member sends, stores and applies nothing, and has to be replaced.
 */
public final class RaftMember {

    /** What stands for the state in a snapshot of Raft. */
    static final Object EMPTY_CHUNK = "";
    /** The most records that a leader may have uncommitted. */
    public static final int MAX_PENDING_RECORDS = 1_000;

    /** In seconds of the {@link RaftScheduler}. For so long after a message of the leader, a follower votes for nobody else. */
    private static final int HEARTBEAT_TIMEOUT_SECONDS = 7;
    /** The shortest real time after which a silent leader is replaced. */
    public static final long TIMEOUT_NANOS = HEARTBEAT_TIMEOUT_SECONDS * RaftScheduler.SECOND_NANOS;
    /** A leader whose records did not get through has the longest log, and would win again. So it leaves the next election to the others for this long. */
    private static final long ABSTENTION_NANOS = 3_000_000_000L;
    /** How long a leader may answer reads after it has sent a record that a quorum then acknowledged. Clocks may differ in speed by the remaining 40 %. */
    public static final long LEASE_NANOS = (HEARTBEAT_TIMEOUT_SECONDS - 2) * RaftScheduler.SECOND_NANOS;

    /** Gets the committed entries of the log, in order. */
    public interface Applier {

        /** @param record null for a change of the voters */
        void onCommitted(long index, @Nullable LogRecord record);
    }

    private final Group group;
    private final Voter self;
    private final RaftHost host;
    private final RaftFailures failures = new RaftFailures();
    private final RaftScheduler scheduler;
    private final RaftSender sender;
    private final RaftNodeImpl raft;
    private final RaftQuorum quorum;
    private final RaftElections elections;
    /** The public interface of MicroRaft has no access to the uncommitted end of the log, nor a cheap one to the match indexes. */
    private final RaftState internals;
    /** Null on a node without a disk. */
    private final @Nullable RaftStorage storage;
    private final boolean isRestored;
    private long neededIndex;
    /** This node does not campaign before this time. */
    private long campaignNanos;

    /**
     * @param storage null on a node without a disk
     * @param restored null to begin with an empty log
     */
    public RaftMember(RaftHost host, Group group, Voter self, Applier applier, @Nullable RaftStorage storage, @Nullable StoredRaft restored) {
        this.group = group;
        this.self = self;
        this.host = host;
        this.scheduler = new RaftScheduler(host.clock(), host.random(), this::runTask);
        this.storage = storage;
        this.isRestored = restored != null;
        // The earlier run may have promised a leader not to vote for so long, not even for itself.
        this.campaignNanos = restored == null ? 0 : host.clock().nanos() + TIMEOUT_NANOS;
        this.sender = new RaftSender(group.tag(), host, this::mayCampaign, this::commitIndex, storage);
        RaftNode.RaftNodeBuilder builder = restored == null
                ? RaftNode.newBuilder().setLocalEndpoint(new RaftId(self)).setInitialGroupMembers(List.of(new RaftId(group.founder())))
                : RaftNode.newBuilder().setRestoredState(restored.toRestored(group));
        if (storage != null) {
            builder.setStore(failures.guard(RaftStore.class, storage));
        }
        this.raft = (RaftNodeImpl) builder.setGroupId(group.tag()).setConfig(config(host.compactionInterval()))
                .setExecutor(failures.guard(RaftNodeExecutor.class, scheduler)).setClock(scheduler)
                .setRandom(new Random(host.random().nextLong())).setTransport(failures.guard(Transport.class, sender))
                .setStateMachine(failures.guard(StateMachine.class, new Machine(applier))).build();
        this.internals = raft.state();
        this.quorum = new RaftQuorum(raft, scheduler, host.clock(), storage);
        this.elections = new RaftElections(raft, scheduler, host, storage);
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

    private boolean mayCampaign(RaftMessage request) {
        return host.hasState() && host.clock().nanos() >= campaignNanos && (request instanceof VoteRequest || !elections.isUnderWay());
    }

    private void runTask(Runnable task) {
        failures.run(task, raft::getStatus);
    }

    public void start() {
        store();
        if (isRestored) {
            raft.leaderHeartbeatReceived();
        }
        failures.watchStart(raft.start());
        scheduler.runReady();
    }

    /** Writes all that Raft has stored to the log on disk, if there is one. */
    public void store() {
        failures.check();
        if (storage != null) {
            storage.writeAll(internals);
        }
    }

    // ---- inputs

    public void onMessage(RaftCodec.Addressed addressed) {
        failures.check();
        RaftMessage message = addressed.groupTag() == group.tag() && addressed.receiverSerial() == self.serial() ? acceptable(addressed.message()) : null;
        if (message instanceof AppendEntriesFailureResponse failure) {
            rewind(failure);
        }
        if (message instanceof AppendEntriesSuccessResponse success) {
            quorum.onAcknowledged(success);
        } else if (message instanceof PreVoteResponse refusal && refusal.getTerm() > term() + 1 && internals.preCandidateState() != null) {
            // MicroRaft ignores the term of a refusal. A voter with the longer log and one with the higher term would refuse each other for ever.
            scheduler.execute(() -> raft.toFollower(refusal.getTerm()));
        } else if (message != null && elections.admits(message)) {
            raft.handle(message);
        }
        scheduler.runReady();
        elections.run();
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
        if (!host.hasState()) {
            // While it loads, the node may vote by its log, but it can neither apply records nor lead.
            return message instanceof PreVoteRequest || message instanceof VoteRequest ? message : null;
        }
        if (message instanceof InstallSnapshotRequest snapshot && snapshot.getSnapshotIndex() > host.appliedIndex()) {
            neededIndex = snapshot.getSnapshotIndex();
            return null;
        }
        if (message instanceof AppendEntriesRequest append) {
            List<LogEntry> entries = append.getLogEntries();
            for (int i = 0; i < entries.size(); i++) {
                if (entries.get(i).getIndex() > host.appliedIndex() && entries.get(i).getOperation() instanceof LogRecord record && record.effects() == null) {
                    neededIndex = entries.get(i).getIndex();
                    return RaftCodec.shortened(append, i);
                }
            }
        }
        return message;
    }

    public void onLoss(Origin peer) {
        sender.onLoss(peer);
    }

    /** The leader of a term has sent its status. That postpones the next election, as a heartbeat of Raft does. */
    public void onLeaderAlive(int leaderTerm) {
        if (leaderTerm >= term()) {
            scheduler.execute(raft::leaderHeartbeatReceived);
            scheduler.runReady();
        }
    }

    /** A member that has the state and hears this node has sent its status. */
    public void onFollowerAlive(Voter follower, int followerTerm) {
        if (followerTerm == term()) {
            quorum.onAlive(new RaftId(follower));
        }
    }

    /** Runs the timers that are due, and returns the nanoseconds until the next one. */
    public long run() {
        failures.check();
        sender.sendDurable();
        quorum.countOwnLog();
        quorum.checkProgress();
        if (quorum.isStalled()) {
            // This cannot wait for the check below: a timer of MicroRaft may demote the leader first.
            campaignNanos = host.clock().nanos() + ABSTENTION_NANOS;
        }
        elections.run();
        scheduler.runDue();
        if (lacksQuorum()) {
            scheduler.execute(() -> raft.toFollower(term()));
            scheduler.runReady();
        }
        return scheduler.nanosUntilDue();
    }

    private boolean lacksQuorum() {
        return quorum.isSilentSince(scheduler.millis() - TimeUnit.SECONDS.toMillis(HEARTBEAT_TIMEOUT_SECONDS));
    }

    public void setRoundTrip(long nanos) {
        scheduler.setRoundTrip(nanos);
    }

    // ---- for the leader

    /** Returns false if the record was not appended. */
    public boolean append(LogRecord record) {
        CompletableFuture<?> result = raft.replicate(record);
        failures.watchRequest(result);
        scheduler.runReady();
        quorum.countOwnLog();
        return !result.isCompletedExceptionally();
    }

    /** Whether the last change of the voters is committed, and no transfer of the lead is under way. */
    public boolean isSettled() {
        return raft.getStatus() == RaftNodeStatus.ACTIVE && internals.leadershipTransferState() == null;
    }

    public void addLearner(Voter node) {
        change(node, MembershipChangeMode.ADD_LEARNER);
    }

    public void promote(Voter learner) {
        change(learner, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER);
    }

    /** Removes a voter or a learner. */
    public void remove(Voter member) {
        change(member, MembershipChangeMode.REMOVE_MEMBER);
    }

    private void change(Voter member, MembershipChangeMode mode) {
        failures.watchRequest(raft.changeMembership(new RaftId(member), mode, raft.getCommittedMembers().getLogIndex()));
        scheduler.runReady();
    }

    public void transferLead(Voter to) {
        raft.transferLeadership(new RaftId(to));
        scheduler.runReady();
    }

    /** Up to which index a member has acknowledged the log. */
    public long matchIndex(Voter member) {
        LeaderState leader = internals.leaderState();
        FollowerState follower = leader == null ? null : leader.getFollowerStateOrNull(new RaftId(member));
        return follower == null ? 0 : follower.matchIndex();
    }

    // ---- state

    public boolean isLeader() {
        return internals.leaderState() != null;
    }

    public boolean knowsLeader() {
        return internals.leader() != null;
    }

    private long commitIndex() {
        return internals.commitIndex();
    }

    public int term() {
        return internals.term();
    }

    /** Whether it was removed from the group. */
    public boolean hasEnded() {
        return raft.getStatus() == RaftNodeStatus.TERMINATED;
    }

    /** Whether Raft waits for the feed. */
    public boolean needsFeed() {
        return neededIndex > host.appliedIndex() || !host.hasState();
    }

    /** The voters by the last change in the log, committed or not. */
    public List<Voter> voters() {
        return asVoters(raft.getEffectiveMembers().getVotingMembers().stream());
    }

    /** The voters and the learners, including one whose removal is not committed. */
    public List<Voter> members() {
        return asVoters(Stream.concat(raft.getCommittedMembers().getMembers().stream(), raft.getEffectiveMembers().getMembers().stream()).distinct());
    }

    /** The index of the last change of the members. */
    public long membersIndex() {
        return raft.getEffectiveMembers().getLogIndex();
    }

    /** Whether this node knows that its promotion is committed. */
    public boolean votes() {
        return raft.getCommittedMembers().getVotingMembers().contains(internals.localEndpoint());
    }

    /** The end of the log, which may be uncommitted. */
    public Position position() {
        return new Position(group.generation(), internals.log().lastLogOrSnapshotTerm(), internals.log().lastLogOrSnapshotIndex());
    }

    /** The last write among the records that are not applied yet, or else the given last write of the state. */
    public LastWrite lastWrite(Now now, LastWrite applied) {
        for (long index = internals.log().lastLogOrSnapshotIndex(); index > host.appliedIndex(); index--) {
            if (internals.log().getLogEntry(index).getOperation() instanceof LogRecord record
                    && Effects.hasWrites(record.effects())) {
                return applied.next(now, new Position(position().generation(), record.term(), index), record);
            }
        }
        return applied;
    }

    /** Applies the records that are not known to be committed. The lost leader of a group may have answered them. */
    public void applyTail(Now now) {
        for (long index = host.appliedIndex() + 1; index <= internals.log().lastLogOrSnapshotIndex(); index++) {
            if (internals.log().getLogEntry(index).getOperation() instanceof LogRecord record) {
                host.apply(now, index, record);
            }
        }
    }

    private static List<Voter> asVoters(Stream<RaftEndpoint> endpoints) {
        return endpoints.map(RaftId::voterOf).toList();
    }

    private final class Machine implements StateMachine, InternalCommitAware {

        private final Applier applier;

        Machine(Applier applier) {
            this.applier = applier;
        }

        @Override
        public @Nullable Object runOperation(long index, Object operation) {
            applier.onCommitted(index, (LogRecord) operation);
            return null;
        }

        @Override
        public void onInternalCommit(long index) {
            if (internals.log().getLogEntry(index).getOperation() instanceof UpdateRaftGroupMembersOp change
                    && change.getMode() == MembershipChangeMode.REMOVE_MEMBER && change.getEndpoint().equals(internals.localEndpoint())) {
                failures.onRemoved();
            }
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
            return new LogRecord(term(), host.nanos(), new byte[0]);
        }
    }
}
