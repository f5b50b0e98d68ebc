package io.grapevine.node;

import io.grapevine.crdt.HybridClock.Position;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import java.util.List;
import java.util.function.Supplier;

/** This node's position among the living members, by origin. It is computed again only after those have changed. */
final class MemberPosition implements Supplier<Position> {

    private final Membership membership;
    private Position position = Position.ALONE;
    private int membersHash;

    MemberPosition(Membership membership) {
        this.membership = membership;
    }

    @Override
    public Position get() {
        if (membersHash != membership.stateHash()) {
            membersHash = membership.stateHash();
            List<MemberRecord> peers = membership.peers();
            long index = peers.stream()
                    .filter(peer -> peer.origin().compareTo(membership.self().origin()) < 0)
                    .count();
            position = new Position((int) index, peers.size() + 1);
        }
        return position;
    }
}
