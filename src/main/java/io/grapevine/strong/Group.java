package io.grapevine.strong;

import java.util.Comparator;

/**
 * Identifies one Raft group. The founder starts it alone, from the state that it has, and then adds the other voters.
 *
 * @param generation 1 for the first group of a cluster; higher for each one that replaces a group which has lost its majority
 * @param foundedMillis by the founder's wall clock. It only breaks ties between groups of the same generation
 */
record Group(long generation, long foundedMillis, Voter founder) {

    /** The greater group is the one to keep: the later generation, then the older group. */
    static final Comparator<Group> ORDER = Comparator.comparingLong(Group::generation)
            .thenComparing(Comparator.comparingLong(Group::foundedMillis).reversed())
            .thenComparing(group -> group.founder().firstRun());

    static Group read(Input in) {
        return new Group(in.i64(), in.i64(), Voter.read(in));
    }

    void write(Output out) {
        founder.write(out.i64(generation).i64(foundedMillis));
    }

    /** A short form for messages. Origins are random, so two groups do not share it. */
    long tag() {
        return founder.firstRun().low() + generation;
    }
}
