package io.grapevine.strong;

import io.grapevine.base.Origin;
import io.grapevine.strong.leader.Leader;
import io.grapevine.strong.wire.Status;
import io.grapevine.strong.wire.Voter;
import java.util.List;
import java.util.Objects;

/** Shows a simulation what {@link StrongView} leaves out. Only for the thread on which the node runs. */
public final class ReplicaProbe {

    private final Replica replica;

    public ReplicaProbe(StrongService service) {
        this.replica = service.replica();
    }

    /** Whether the node knows that it is a voter with its present log. */
    public boolean votes() {
        return replica.votes();
    }

    /** Whether the node takes itself for the leader, and takes requests. */
    public boolean isServing() {
        Leader leader = replica.leader();
        return leader != null && leader.isServing();
    }

    /** Whether the node has only a part of the leader's state. */
    public boolean isLoading() {
        return !replica.isRecovering() && !replica.status(true, false).details().isWhole();
    }

    /** The run that has created the node's identity. */
    public Origin firstRun() {
        return replica.self().firstRun();
    }

    /** The sorted first runs of the voters and learners in its own Raft log. */
    public List<Origin> members() {
        Status.View view = replica.status(true, false).view();
        return view == null ? List.of() : view.members().stream().map(Voter::firstRun).sorted().toList();
    }

    /** Equal for the nodes of one group. Only for a node that has a group. */
    public Object group() {
        return Objects.requireNonNull(replica.group());
    }

    /** Equal for all generations of a group. Only for a node that has a group. */
    public long lineage() {
        return Objects.requireNonNull(replica.group()).lineage();
    }

    /** The term of its own Raft log; 0 if it has none. */
    public int term() {
        Status.View view = replica.status(true, false).view();
        return view == null ? 0 : view.term();
    }

    @Override
    public String toString() {
        Status status = replica.status(true, false);
        Status.View view = status.view();
        return name(status.self()) + " at " + status.position() + (view == null ? ", no group" : ", " + view.role() + " in term " + view.term()
                + " of generation " + view.group().generation() + " by " + name(view.group().founder())
                + ", voters " + view.voters().stream().map(ReplicaProbe::name).toList()
                + ", members " + view.members().stream().map(ReplicaProbe::name).toList());
    }

    private static String name(Voter voter) {
        return voter.name() + "/" + voter.firstRun().toString().substring(0, 4) + "/" + voter.serial();
    }
}
