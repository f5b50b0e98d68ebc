package io.grapevine.membership;

import io.grapevine.base.LruMap;
import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MembershipMessage.Ack;
import io.grapevine.protocol.MembershipMessage.FullState;
import io.grapevine.protocol.MembershipMessage.Ping;
import io.grapevine.protocol.MembershipMessage.Refusal;
import io.grapevine.protocol.MembershipMessage.Updates;
import io.grapevine.protocol.NodeMessage;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Tells the nodes of this cluster from strangers. A member's address can pass to a node of another cluster with the
 * same name and secret, which then gets messages that were meant for the member. Neither side may take that for a join.
 *
 * <p>A sender that is not in the member table belongs to this cluster if it has this node as a seed, if it answers as a
 * seed of this node, or if it names this node's origin, which only members learn. The origins of earlier runs
 * {@linkplain RememberedSeats count too}, both this node's and those of the seats. Every other sender is a stranger
 * until a member passes on its record.
 */
final class Introductions {

    /** How many introduced senders are remembered. One that is forgotten before it joins introduces itself again. */
    private static final int MAX_REMEMBERED = 1_024;

    private final LocalMember self;
    private final MemberTable table;
    private final Seeds seeds;
    private final RememberedSeats remembered;
    private final Set<Origin> introduced = Collections.newSetFromMap(new LruMap<>(MAX_REMEMBERED));

    Introductions(MembershipContext common, Seeds seeds, RememberedSeats remembered) {
        this.self = common.self();
        this.table = common.table();
        this.seeds = seeds;
        this.remembered = remembered;
    }

    /** Whether the sender of an envelope with these messages belongs to this cluster. */
    boolean admits(Origin sender, List<? extends NodeMessage> messages) {
        if (table.get(sender) != null || sender.equals(self.origin()) || introduced.contains(sender)) {
            return true;
        }
        // Build d1f46f1d pings back whoever probes it, along with its ack. That is no ping to a seed.
        boolean isReply = messages.stream().anyMatch(Ack.class::isInstance);
        if (!remembered.hasSeat(sender) && messages.stream().noneMatch(message -> introduces(message, isReply))) {
            return false;
        }
        introduced.add(sender);
        return true;
    }

    private boolean introduces(NodeMessage message, boolean isReply) {
        if (message instanceof Ping ping) {
            return ping.target() == null
                    ? !isReply
                    : self.origin().equals(ping.target()) || remembered.wasSelf(ping.target());
        }
        return message instanceof Ack ack && seeds.awaits(ack.sequence())
                || message instanceof Refusal refusal && refusal.refused().equals(self.origin())
                || message instanceof Updates updates && namesSelf(updates.records())
                || message instanceof FullState state && namesSelf(state.records());
    }

    private boolean namesSelf(List<MemberRecord> records) {
        return records.stream().anyMatch(record -> record.origin().equals(self.origin()));
    }
}
