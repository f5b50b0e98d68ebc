package io.grapevine.strong.wire;

import java.util.Comparator;

/**
 * Identifies one Raft group. The founder starts it alone, from the state that it has, and then adds the other voters.
 *
 * @param generation 1 for the first group of a cluster; higher for each one that replaces a group which has lost its majority
 * @param foundedMillis by the founder's wall clock. It only breaks ties between groups of the same generation
 * @param lineage a random number that each generation inherits from the one before. It tells the groups of this cluster from those on a reused disk
 * @param recoveredGeneration the latest generation of the lineage that an operator has forced, this one included; 0 if there is none
 */
public record Group(long generation, long foundedMillis, Voter founder, long lineage, long recoveredGeneration) {

    /** The greater group is the one to keep: the later generation, then the older group. */
    public static final Comparator<Group> ORDER = Comparator.comparingLong(Group::generation)
            .thenComparing(Comparator.comparingLong(Group::foundedMillis).reversed())
            .thenComparing(group -> group.founder().firstRun());

    /** A group that begins a lineage. */
    public Group(long generation, long foundedMillis, Voter founder) {
        this(generation, foundedMillis, founder, founder.firstRun().low(), 0);
    }

    public static Group read(Input in) {
        return new Group(in.i64(), in.i64(), Voter.read(in), in.i64(), in.i64());
    }

    public void write(Output out) {
        founder.write(out.i64(generation).i64(foundedMillis));
        out.i64(lineage).i64(recoveredGeneration);
    }

    /** A short form for messages. Origins are random, so two groups do not share it. */
    public long tag() {
        return founder.firstRun().low() + generation;
    }

    /** Whether an operator has founded it with {@code grapevine voters recover}. */
    public boolean isForced() {
        return recoveredGeneration == generation;
    }

    /** Whether this group, or one of its predecessors, comes from a later recovery than the other group. */
    public boolean supersedes(Group other) {
        return lineage == other.lineage && recoveredGeneration > other.recoveredGeneration;
    }
}
