package io.grapevine.strong;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import java.util.random.RandomGenerator;

/** What a {@link RaftMember} needs from its node. */
interface RaftHost {

    AwakeClock clock();

    RandomGenerator random();

    /** The node's monotonic clock, which also counts pauses. */
    long nanos();

    /** As {@link StrongSettings#compactionInterval}. */
    int compactionInterval();

    /** Whether the node has a whole state of the member's group. */
    boolean hasState();

    /** The index that the state has reached, through Raft or through the feed. */
    long appliedIndex();

    /** Applies a record that may not be committed. */
    void apply(Now now, long index, LogRecord record);

    /** The run that was last known to have an identity. */
    Origin runOf(Voter voter);

    /** Begins a Raft message, whose fields the caller has to write at once. */
    Output beginMessage(Origin to);
}
