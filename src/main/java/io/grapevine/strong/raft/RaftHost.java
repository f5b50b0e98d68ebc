package io.grapevine.strong.raft;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.strong.wire.AwakeClock;
import io.grapevine.strong.wire.LogRecord;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Voter;
import java.util.random.RandomGenerator;

/** What a {@link RaftMember} needs from its node. */
public interface RaftHost {

    AwakeClock clock();

    RandomGenerator random();

    /** The node's monotonic clock, which also counts pauses. */
    long nanos();

    /** As {@code StrongSettings.compactionInterval}. */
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
    Output beginMessage(Origin to, boolean isOfElection);

    /** As {@code Mailbox.isLongInTransit}. */
    boolean isLongInTransit(Origin to);
}
