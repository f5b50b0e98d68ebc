package io.grapevine.strong;

import io.grapevine.base.Origin;
import io.microraft.RaftEndpoint;

/**
 * The identity of a node in one Raft group. A node that has lost its Raft log never uses the same identity again, so it cannot vote twice in a term,
 * or be counted for entries that it no longer has.
 *
 * @param origin the run of the node, by which messages find it
 * @param serial counts the groups that this run has left
 */
record Voter(String name, Origin origin, int serial) implements RaftEndpoint {

    static Voter read(Input in) {
        return new Voter(in.text(), in.origin(), in.i32());
    }

    void write(Output out) {
        out.text(name).origin(origin).i32(serial);
    }

    @Override
    public Object getId() {
        return name;
    }
}
