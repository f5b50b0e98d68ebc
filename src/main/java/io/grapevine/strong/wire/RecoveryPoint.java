package io.grapevine.strong.wire;

import java.util.List;

/**
 * What an operator has accepted by forcing a generation.
 *
 * @param group the forced generation
 * @param parentTag the {@linkplain Group#tag tag} of the group whose state it continues; 0 if that is not known
 * @param writeCount as {@code StrongState.writeCount}, of that state; 0 if it is not known
 * @param settled the logs that the operator has seen, each up to a mark. The state has their writes, or the operator
 *     has given those up
 */
public record RecoveryPoint(Group group, long parentTag, long writeCount, List<LogMark> settled) {

    /**
     * How much earlier than the recovery a write has to be, by the wall clocks of two nodes, so that their order is
     * beyond doubt. By default, gossip admits no node whose clock is off by more.
     */
    public static final long DOUBT_MILLIS = 300_000;

    /** Further marks are dropped, the oldest first. An operator may then be asked about their logs again. */
    private static final int MAX_SETTLED = 16;

    public RecoveryPoint {
        settled = settled.stream().distinct().limit(MAX_SETTLED).toList();
    }

    static RecoveryPoint read(Input in) {
        return new RecoveryPoint(Group.read(in), in.i64(), in.i64(), in.list(LogMark::read));
    }

    void write(Output out) {
        group.write(out);
        out.i64(parentTag).i64(writeCount).list(settled, LogMark::write);
    }

    /** Whether this is the latest recovery in the history of a group. */
    public boolean isLatestOf(Group other) {
        return group.lineage() == other.lineage() && group.generation() == other.recoveredGeneration();
    }

    /** Whether the operator has accepted to continue without a history that ends with this write. */
    public boolean givesUp(LastWrite last) {
        return settled.stream().anyMatch(mark -> mark.covers(last.mark()))
                || last.generation() < group.generation() && last.wallMillis() < group.foundedMillis() - DOUBT_MILLIS;
    }
}
