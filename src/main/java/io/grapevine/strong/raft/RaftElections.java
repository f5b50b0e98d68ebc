package io.grapevine.strong.raft;

import io.microraft.RaftRole;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.CandidateState;
import io.microraft.impl.state.RaftState;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteResponse;
import org.jspecify.annotations.Nullable;

/**
 * Paces elections, so that one term is enough also where a vote takes seconds. It only delays and drops messages, so it has no part in the safety of Raft.
 *
 * <p>In MicroRaft, a candidate begins the next term after a fixed timeout and without a pre-vote, and a node that has just voted campaigns at once. With slow disks or
 * busy machines, each election then ends the one before. Here, a node that has voted waits for the outcome, and each term begins with a pre-vote (sections 3.4 and 9.6
 * of the Raft thesis).
 */
final class RaftElections {

    /** In seconds of the {@link RaftScheduler}. A majority has just granted the pre-vote, so this only has to cover a crash or a lost message. */
    private static final int TIMEOUT_SECONDS = 10;
    /** The same after a refusal, which makes it likely that the vote is split. */
    private static final int REFUSED_TIMEOUT_SECONDS = 1;
    /** The timeout doubles with each term without a leader, at most this often. */
    private static final int MAX_DOUBLINGS = 2;

    /** An election in which this node has voted, for itself or for another one. */
    private static final class Ballot {
        final long castNanos;
        /** In percent. Each node waits up to twice the timeout, so that two candidates do not collide again. */
        final int spread;
        /** How long the vote took to become durable; -1 until it is. */
        long syncNanos = -1;
        boolean isRefused;

        Ballot(long castNanos, int spread) {
            this.castNanos = castNanos;
            this.spread = spread;
        }
    }

    private final RaftNodeImpl raft;
    private final RaftState internals;
    private final RaftScheduler scheduler;
    private final RaftHost host;
    /** Null on a node without a disk. */
    private final @Nullable RaftStorage storage;
    /** Null unless this node waits for the outcome of an election. */
    private @Nullable Ballot ballot;
    private int lastBallotTerm;
    /** The latest term in which this node knew a leader, or else the term with which it started. */
    private int lastTermWithLeader;
    /** The round of this node's pre-vote that it has given up for that of another node. */
    private @Nullable CandidateState yielded;

    RaftElections(RaftNodeImpl raft, RaftScheduler scheduler, RaftHost host, @Nullable RaftStorage storage) {
        this.raft = raft;
        this.internals = raft.state();
        this.scheduler = scheduler;
        this.host = host;
        this.storage = storage;
        this.lastBallotTerm = internals.term();
        this.lastTermWithLeader = internals.term();
    }

    /** Whether this node has voted and waits for the outcome. Until then it takes no part in pre-votes. */
    boolean isUnderWay() {
        return ballot != null;
    }

    /** Returns whether Raft should see a message. */
    boolean admits(RaftMessage message) {
        if (message instanceof PreVoteRequest request) {
            onPreVoteRequest(request);
            return !isUnderWay();
        } else if (message instanceof PreVoteResponse) {
            return !isUnderWay() && internals.preCandidateState() != yielded;
        } else if (message instanceof VoteResponse vote && ballot != null) {
            ballot.isRefused |= !vote.isGranted() && vote.getTerm() == internals.term();
        }
        return true;
    }

    private void onPreVoteRequest(PreVoteRequest request) {
        if (request.getTerm() > internals.term() && request.getSender().equals(internals.votedEndpoint())) {
            // The candidate has given up.
            ballot = null;
        }
        // If the pre-votes of two nodes cross, both would win and then split the vote.
        if (RaftId.voterOf(request.getSender()).name().compareTo(RaftId.voterOf(internals.localEndpoint()).name()) < 0) {
            yielded = internals.preCandidateState();
        }
    }

    /** To be called after each message, and in each turn. */
    void run() {
        int term = internals.term();
        if (internals.leader() != null) {
            lastTermWithLeader = term;
            lastBallotTerm = term;
            ballot = null;
        } else if (term > lastBallotTerm && internals.votedEndpoint() != null) {
            lastBallotTerm = term;
            ballot = new Ballot(host.clock().nanos(), 100 + host.random().nextInt(100));
        } else if (term > lastBallotTerm) {
            ballot = null;
        }
        if (ballot != null && isOverdue(ballot)) {
            ballot = null;
            if (internals.role() == RaftRole.CANDIDATE) {
                scheduler.execute(() -> raft.toFollower(term));
                scheduler.runReady();
            }
        }
    }

    private boolean isOverdue(Ballot cast) {
        long passedNanos = host.clock().nanos() - cast.castNanos;
        if (cast.syncNanos < 0 && (storage == null || storage.isDurable(storage.termMark()))) {
            cast.syncNanos = passedNanos;
        }
        int doublings = Math.min(MAX_DOUBLINGS, internals.term() - lastTermWithLeader - 1);
        long timeoutNanos = (cast.isRefused ? REFUSED_TIMEOUT_SECONDS : TIMEOUT_SECONDS) * scheduler.secondNanos() * cast.spread / 100 << doublings;
        // After this node's own sync, each other voter may have to finish one sync and then make one for its vote.
        return cast.syncNanos >= 0 && passedNanos > 3 * cast.syncNanos + timeoutNanos;
    }
}
