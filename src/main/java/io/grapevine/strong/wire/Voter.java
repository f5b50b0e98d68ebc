package io.grapevine.strong.wire;

import io.grapevine.base.Origin;

/**
 * The identity of a node in one Raft group. A node that has lost its Raft log never uses the same identity again, so it cannot vote twice in a term,
 * or be counted for entries that it no longer has.
 *
 * @param firstRun the run of the node that has created the identity. {@code Peers.runOf} knows the run that has it now
 * @param serial rises whenever the node gives up a Raft log
 * @param isDurable whether the log is on disk, so that the identity can outlive a run
 */
public record Voter(String name, Origin firstRun, int serial, boolean isDurable) {

    public static Voter read(Input in) {
        return new Voter(in.text(), in.origin(), in.i32(), in.flag());
    }

    public void write(Output out) {
        out.text(name).origin(firstRun).i32(serial).flag(isDurable);
    }

    /** The identity that takes the place of this one when the node gives up its log. */
    public Voter next() {
        return new Voter(name, firstRun, serial + 1, isDurable);
    }
}
