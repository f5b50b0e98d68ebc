package io.grapevine.node;

import io.grapevine.caspaxos.CasPaxos;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import java.util.List;
import java.util.function.Consumer;

/** Gives {@link CasPaxos} the members of a node, and reports its events. */
record CasPaxosHost(Membership membership, Consumer<NodeEvent> events) implements CasPaxos.Host {

    @Override
    public List<MemberRecord> remainingMembers() {
        return ClusterSize.remaining(membership.members(), membership.self().origin());
    }

    @Override
    public void warn(String kind, String text) {
        events.accept(new NodeEvent(NodeEvent.Level.WARN, kind, text));
    }

    @Override
    public void alarm(String kind, String text) {
        events.accept(new NodeEvent(NodeEvent.Level.ALARM, kind, text));
    }
}
