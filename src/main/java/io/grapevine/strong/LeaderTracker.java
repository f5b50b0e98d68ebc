package io.grapevine.strong;

import io.grapevine.strong.group.Peers;
import io.grapevine.strong.wire.Group;
import io.grapevine.strong.wire.Status;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the leader that takes requests among the statuses of the other nodes, and explains why there is none. Used under the node's lock, except for {@link #target}. */
final class LeaderTracker {

    private final Peers peers;
    private final Replica replica;
    private volatile RequestClient.@Nullable Target target;
    private int highestTerm;
    private @Nullable Group groupOfTerm;

    LeaderTracker(Peers peers, Replica replica) {
        this.peers = peers;
        this.replica = replica;
    }

    /** Null while no leader takes requests. Takes no lock. */
    RequestClient.@Nullable Target target() {
        return target;
    }

    /** Reads the statuses again. The leader of an earlier term than one that was seen never becomes the target. */
    void update() {
        Group group = replica.group();
        Status leader = peers.leaderOf(group);
        Status.View view = leader == null ? null : leader.view();
        highestTerm = Math.max(Objects.equals(group, groupOfTerm) ? highestTerm : 0, view == null ? 0 : view.term());
        groupOfTerm = group;
        boolean isServing = view != null && view.role() == Status.Role.SERVING && view.term() == highestTerm;
        target = leader != null && view != null && isServing ? new RequestClient.Target(leader.origin(), view.group(), view.term()) : null;
    }

    /** Why requests do not run, in words for people. */
    String problem() {
        String reported = replica.isInConflict() ? "" : problemOfLeader().isEmpty() ? problemOfDisks() : problemOfLeader();
        if (!reported.isEmpty()) {
            return reported;
        } else if (!replica.obstacle().isEmpty()) {
            return replica.obstacle();
        }
        return target == null ? "no leader is known, which takes a majority of the voters"
                : "the leader is slow to answer or still taking over the keys of a new prefix,"
                        + " or this node is catching up with the leader";
    }

    /** What the leader itself reports; empty if there is no leader, or it has no problem. */
    String problemOfLeader() {
        Status leader = peers.leaderOf(replica.group());
        Status.View view = leader == null ? null : leader.view();
        return view == null ? "" : view.problem();
    }

    private String problemOfDisks() {
        return replica.voters().stream().map(peers::of).filter(status -> status != null && !status.diskProblem().isEmpty())
                .map(status -> "the voter " + status.self().name() + " cannot write its log (" + status.diskProblem() + ")").collect(Collectors.joining("; "));
    }
}
