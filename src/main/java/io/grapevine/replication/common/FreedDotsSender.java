package io.grapevine.replication.common;

import io.grapevine.base.Address;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.protocol.ReplicationMessage.FreedDots;
import java.util.List;

/**
 * Tells peers which expired entries this node has freed, so that their digests change together with its own. Nothing
 * acknowledges these messages: if one is lost, an exchange finds the difference.
 */
public final class FreedDotsSender {

    private final ReplicationOutput wire;
    private final int payloadBytes;

    public FreedDotsSender(ReplicationOutput wire, int payloadBytes) {
        this.wire = wire;
        this.payloadBytes = payloadBytes;
    }

    /** @param areDead false if the dots have lapsed */
    public void send(List<Address> peers, Origin origin, boolean areDead, LongRangeSet numbers) {
        LongRangeSet rest = numbers.copy();
        while (!rest.isEmpty() && !peers.isEmpty()) {
            LongRangeSet head = TouchRequest.head(rest, payloadBytes);
            peers.forEach(peer -> wire.send(peer, new FreedDots(origin, areDead, head)));
            rest.remove(1, head.highest());
        }
    }
}
