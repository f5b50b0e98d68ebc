package io.grapevine.replication.expiry;

import io.grapevine.base.Address;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.replication.common.FreedDotsSender;
import io.grapevine.replication.common.PeerLevels;
import io.grapevine.replication.common.ReplicationSettings;
import io.grapevine.replication.send.PeerSummary;
import io.grapevine.replication.send.PeerTable;
import java.util.List;

/**
 * The peers that free expired entries together with this node: those of protocol level 1, in a cluster that is small
 * enough for each member to send to all others.
 */
public final class ExpiryPeers {

    private final ReplicationSettings settings;
    private final PeerTable peers;
    private final PeerLevels levels;
    private final FreedDotsSender sender;

    public ExpiryPeers(ReplicationSettings settings, PeerTable peers, PeerLevels levels, FreedDotsSender sender) {
        this.settings = settings;
        this.peers = peers;
        this.levels = levels;
        this.sender = sender;
    }

    /** Whether there are peers, and each of them takes part. */
    boolean canAllConfirm() {
        return peers.size() > 0 && addresses().size() == peers.size();
    }

    /** As {@link FreedDotsSender#send}. */
    void sendFreed(Origin origin, boolean areDead, LongRangeSet numbers) {
        if (!numbers.isEmpty()) {
            sender.send(addresses(), origin, areDead, numbers);
        }
    }

    private List<Address> addresses() {
        return settings.direct(peers.size() + 1)
                ? peers.all().stream()
                        .filter(peer -> levels.comparesTouches(peer.origin))
                        .map(PeerSummary::address)
                        .toList()
                : List.of();
    }
}
