package io.grapevine.strong.raft;

import io.grapevine.strong.wire.AwakeClock;
import io.grapevine.strong.wire.LogRecord;
import io.microraft.RaftEndpoint;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.FollowerState;
import io.microraft.impl.state.LeaderState;
import io.microraft.impl.state.RaftState;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import java.util.Arrays;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The leader's commit rule: an entry of its term is committed when a majority of the voters has stored it.
 *
 * <p>It replaces the rule of MicroRaft, which is content with two of four voters. Those overlap with every election among the same four, but not with two of the
 * three that remain after a removal. Each replacement of a voter passes through four, and the read lease rests on commits, too.
 */
final class RaftQuorum {

    /** A record that takes longer to commit than this, plus the time for its size, shows that the log no longer gets through. It outlasts a reconnection. */
    private static final long STALL_NANOS = 10_000_000_000L;
    /** The time for a byte at 100 kB/s. */
    private static final long STALL_NANOS_PER_BYTE = 10_000;
    /** Matches no request, so it leaves the flow control of MicroRaft as it is. */
    private static final long NO_SEQUENCE_NUMBER = -1;

    private final RaftNodeImpl raft;
    private final RaftState internals;
    private final RaftScheduler scheduler;
    private final AwakeClock clock;
    /** Null on a node without a disk. */
    private final @Nullable RaftStorage storage;
    /** When this node last committed a record, or had none to commit. */
    private long progressNanos;

    RaftQuorum(RaftNodeImpl raft, RaftScheduler scheduler, AwakeClock clock, @Nullable RaftStorage storage) {
        this.raft = raft;
        this.internals = raft.state();
        this.scheduler = scheduler;
        this.clock = clock;
        this.storage = storage;
    }

    /** Takes a follower's acknowledgement. MicroRaft tries to commit only when one raises the match index, so this method raises it first. */
    void onAcknowledged(AppendEntriesSuccessResponse success) {
        LeaderState leader = internals.leaderState();
        FollowerState follower = leader == null || success.getTerm() != internals.term() ? null : leader.getFollowerStateOrNull(success.getSender());
        if (follower == null) {
            // An acknowledgement from an earlier term may be for entries that have been replaced since.
            return;
        }
        long index = success.getLastLogIndex();
        // This only queues the handler, which is still needed for flow control.
        raft.handle(success);
        if (index > follower.matchIndex()) {
            follower.matchIndex(index);
            follower.nextIndex(index + 1);
            scheduler.execute(() -> {
                if (!tryCommit() && (index < internals.log().lastLogOrSnapshotIndex() || index == internals.commitIndex())) {
                    raft.sendAppendEntriesRequest(success.getSender());
                }
            });
        }
    }

    /** Lets a leader count its own log as far as that is durable. */
    void countOwnLog() {
        LeaderState leader = internals.leaderState();
        long index = storage == null ? 0 : storage.durableIndex();
        if (leader != null && index > leader.flushedLogIndex()) {
            leader.flushedLogIndex(index);
            scheduler.execute(this::tryCommit);
            scheduler.runReady();
        }
    }

    /** To be called in each turn. */
    void checkProgress() {
        if (internals.leaderState() == null || internals.commitIndex() == internals.log().lastLogOrSnapshotIndex()) {
            progressNanos = clock.nanos();
        }
    }

    /**
     * Counts a follower as having answered, although its answers may be waiting behind a long record or for its disk. That holds only while the log makes progress, so a
     * leader that cannot commit still steps down.
     */
    void onAlive(RaftEndpoint member) {
        LeaderState leader = internals.leaderState();
        FollowerState follower = leader == null ? null : leader.getFollowerStateOrNull(member);
        if (follower != null && !isStalled()) {
            scheduler.execute(() -> follower.responseReceived(NO_SEQUENCE_NUMBER, scheduler.millis()));
            scheduler.runReady();
        }
    }

    /** Whether this node leads, and has had a record to commit for too long. */
    boolean isStalled() {
        long waitedNanos = clock.nanos() - progressNanos - STALL_NANOS;
        return waitedNanos > 0 && waitedNanos > STALL_NANOS_PER_BYTE * LongStream.rangeClosed(internals.commitIndex() + 1, internals.log().lastLogOrSnapshotIndex())
                .map(index -> internals.log().getLogEntry(index).getOperation() instanceof LogRecord record ? record.size() : 0).max().orElse(0);
    }

    /** Whether this node leads, but no majority of the voters has answered since a time. MicroRaft's own check counts learners, and has its smaller quorum. */
    boolean isSilentSince(long millis) {
        LeaderState leader = internals.leaderState();
        return leader != null && reachedByMajority(leader, Long.MAX_VALUE, FollowerState::responseTimestamp) <= millis;
    }

    /** Returns whether the commit index has advanced. */
    private boolean tryCommit() {
        LeaderState leader = internals.leaderState();
        if (leader == null) {
            return false;
        }
        long index = reachedByMajority(leader, storage == null ? internals.log().lastLogOrSnapshotIndex() : leader.flushedLogIndex(), FollowerState::matchIndex);
        // Entries of earlier terms are only committed with a later one (Raft paper, section 5.4.2).
        if (index <= internals.commitIndex() || internals.log().getLogEntry(index).getTerm() != internals.term()) {
            return false;
        }
        internals.commitIndex(index);
        progressNanos = clock.nanos();
        raft.applyLogEntries();
        raft.broadcastAppendEntriesRequest();
        if (!internals.committedGroupMembers().isKnownMember(internals.localEndpoint())) {
            raft.terminate();
        }
        return true;
    }

    /** The highest value that more than half of the voters have reached. */
    private long reachedByMajority(LeaderState leader, long own, ToLongFunction<FollowerState> ofFollower) {
        long[] values = new long[internals.votingMemberCount()];
        // The followers overwrite all but the leader's place, and that too while the leader removes itself.
        Arrays.fill(values, own);
        int count = 0;
        for (RaftEndpoint voter : internals.remoteVotingMembers()) {
            values[count++] = ofFollower.applyAsLong(leader.getFollowerState(voter));
        }
        Arrays.sort(values);
        return values[(values.length - 1) / 2];
    }
}
