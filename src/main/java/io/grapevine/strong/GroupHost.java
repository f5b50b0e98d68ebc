package io.grapevine.strong;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import java.util.random.RandomGenerator;

/** Connects the Raft member of one group to the parts of this node. */
record GroupHost(StrongContext context, Group group) implements RaftHost {

    @Override
    public AwakeClock clock() {
        return context.clock();
    }

    @Override
    public RandomGenerator random() {
        return context.random();
    }

    @Override
    public long nanos() {
        return context.driver().readNanos();
    }

    @Override
    public int compactionInterval() {
        return context.settings().compactionInterval();
    }

    @Override
    public boolean hasState() {
        return context.state().isOf(group);
    }

    @Override
    public long appliedIndex() {
        return context.state().index();
    }

    @Override
    public void apply(Now now, long index, LogRecord record) {
        context.state().apply(now, index, record);
    }

    @Override
    public Origin runOf(Voter voter) {
        return context.peers().runOf(voter);
    }

    @Override
    public Output beginMessage(Origin to) {
        return context.mailbox().begin(to, MessageKind.RAFT);
    }
}
