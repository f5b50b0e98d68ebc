package io.grapevine.strong;

import io.grapevine.strong.group.Affiliation;
import io.grapevine.strong.leader.Leader;
import io.grapevine.strong.raft.RaftMember;

/**
 * The role of a {@link Replica}. Each role holds exactly the parts that exist in it.
 *
 * <pre>{@code
 * Unassigned -> Observer <-> Follower <-> Leading
 * }</pre>
 * Any role becomes {@link Recovering} after a failure, and then whichever role the files on disk describe.
 */
sealed interface ReplicaRole {

    /** The engine has stopped, and is reading its files again. Like a node that has crashed, it sends nothing. */
    record Recovering() implements ReplicaRole {}

    /** The node knows no group. */
    record Unassigned() implements ReplicaRole {}

    /** The roles of a node that is in a group. */
    sealed interface InGroup extends ReplicaRole {

        Affiliation affiliation();
    }

    /** The node gets the committed log from the leader's feed, and has no Raft log of its own. */
    record Observer(Affiliation affiliation) implements InGroup {}

    /** The roles of a member of the Raft group. */
    sealed interface InRaft extends InGroup {

        RaftMember raft();
    }

    /**
     * The node is a learner, a follower or a candidate, or has been elected and has not committed its first record yet.
     *
     * @param listedIndex the end of the leader's log when the leader first listed this node as a member
     */
    record Follower(Affiliation affiliation, RaftMember raft, long listedIndex) implements InRaft {}

    /** The node runs the requests of one term. */
    record Leading(Affiliation affiliation, RaftMember raft, Leader leader) implements InRaft {}
}
