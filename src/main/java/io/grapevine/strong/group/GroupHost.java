package io.grapevine.strong.group;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.strong.raft.RaftHost;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.AwakeClock;
import io.grapevine.strong.wire.EngineHost;
import io.grapevine.strong.wire.Group;
import io.grapevine.strong.wire.LogRecord;
import io.grapevine.strong.wire.Mailbox;
import io.grapevine.strong.wire.MessageKind;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Voter;
import java.util.random.RandomGenerator;

/** Connects the Raft member of one group to the parts of this node. */
public record GroupHost(EngineHost host, StrongSettings settings, StrongState state, Mailbox mailbox, Peers peers, Group group) implements RaftHost {

    @Override
    public AwakeClock clock() {
        return host.clock();
    }

    @Override
    public RandomGenerator random() {
        return host.random();
    }

    @Override
    public long nanos() {
        return host.readNanos();
    }

    @Override
    public int compactionInterval() {
        return settings.compactionInterval();
    }

    @Override
    public boolean hasState() {
        return state.isOf(group);
    }

    @Override
    public long appliedIndex() {
        return state.index();
    }

    @Override
    public void apply(Now now, long index, LogRecord record) {
        state.apply(now, index, record);
    }

    @Override
    public Origin runOf(Voter voter) {
        return peers.runOf(voter);
    }

    @Override
    public Output beginMessage(Origin to, boolean isOfElection) {
        return isOfElection ? mailbox.beginVote(to) : mailbox.begin(to, MessageKind.RAFT);
    }

    @Override
    public boolean isLongInTransit(Origin to) {
        return mailbox.isLongInTransit(to);
    }
}
