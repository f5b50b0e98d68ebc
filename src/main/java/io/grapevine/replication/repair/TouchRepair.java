package io.grapevine.replication.repair;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.protocol.ReplicationMessage.RangeDigests;
import io.grapevine.replication.common.DigestServer;
import io.grapevine.replication.common.ReplicationOutput;
import io.grapevine.replication.send.Disseminator;
import io.grapevine.replication.send.PeerState;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Repairs missed touches with a peer of protocol level 0. Where an exchange finds a range in which both nodes have the same live entries and other digests, they send each other the digests of
 * its 32 parts, and then the ttls of the entries in those that differ. Each keeps the later touch.
 *
 * <p>What gets lost is found again by the next exchange. A node that is not ready makes sure with a {@link TtlCheck}.
 */
public final class TouchRepair {

    /** The number of an exchange that stands for none: the digests are an answer. */
    private static final int ANSWER = 0;

    private final DigestServer digests;
    private final Disseminator disseminator;
    private final ReplicationOutput wire;

    public TouchRepair(DigestServer digests, Disseminator disseminator, ReplicationOutput wire) {
        this.digests = digests;
        this.disseminator = disseminator;
        this.wire = wire;
    }

    /**
     * Begins to compare a range of 1,024 numbers.
     *
     * @param exchange its number, not 0
     */
    void begin(Address peer, int exchange, Origin origin, long first) {
        wire.send(peer, new RangeDigests(exchange, origin, 0, first, digests.rangeDigests(origin, 0, first)));
    }

    public void onDigests(Now now, PeerState peer, RangeDigests there) {
        if (there.exchange() != ANSWER) {
            begin(peer.address(), ANSWER, there.origin(), there.first());
        }
        forEachDifferingPart(there, first -> digests.live(there.origin(), first)
                .forEach(number -> disseminator.pushTouch(now, peer, new Dot(there.origin(), number))));
    }

    /** Passes on the first number of each part whose digest differs from the peer's. */
    void forEachDifferingPart(RangeDigests there, LongConsumer action) {
        List<Long> here = digests.rangeDigests(there.origin(), 0, there.first());
        for (int part = 0; part < here.size(); part++) {
            if (!here.get(part).equals(there.digests().get(part))) {
                action.accept(there.first() + part * DigestServer.rangeNumbers(-1));
            }
        }
    }
}
