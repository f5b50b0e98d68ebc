package io.grapevine.strong.raft;

import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Voter;
import io.microraft.RaftEndpoint;

/** A {@link Voter} as MicroRaft sees it. */
public record RaftId(Voter voter) implements RaftEndpoint {

    static RaftId read(Input in) {
        return new RaftId(Voter.read(in));
    }

    static Voter voterOf(RaftEndpoint endpoint) {
        return ((RaftId) endpoint).voter;
    }

    @Override
    public Object getId() {
        return voter.name();
    }
}
