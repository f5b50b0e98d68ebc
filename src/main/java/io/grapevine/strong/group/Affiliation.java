package io.grapevine.strong.group;

import io.grapevine.base.Origin;
import io.grapevine.strong.wire.Fork;
import io.grapevine.strong.wire.Group;
import io.grapevine.strong.wire.Status;
import io.grapevine.strong.wire.Voter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a node has learned about the group that it is in, apart from the Raft log. */
public final class Affiliation {

    private final Group group;
    private @Nullable Fork fork;
    private List<Voter> voters;
    private @Nullable Origin lastLeader;

    /** @param voters those that an earlier run has known */
    public Affiliation(Group group, @Nullable Fork fork, List<Voter> voters) {
        this.group = group;
        this.fork = fork;
        this.voters = voters;
    }

    /** Takes the status of another node that leads the group. */
    public void onLeader(Origin leader, Status.View view) {
        lastLeader = leader;
        voters = view.voters();
        fork = fork == null ? view.fork() : fork;
    }

    public Group group() {
        return group;
    }

    /** The state from which the group was founded; null if no node has reported it. */
    public @Nullable Fork fork() {
        return fork;
    }

    /** The voters as a leader has last reported them. */
    public List<Voter> voters() {
        return voters;
    }

    /** The last other node that led the group; null if there was none. */
    public @Nullable Origin lastLeader() {
        return lastLeader;
    }
}
