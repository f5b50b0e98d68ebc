package io.grapevine.replication.eviction;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Entry;
import io.grapevine.replication.common.Rendezvous;
import io.grapevine.replication.send.PeerState;
import io.grapevine.replication.send.PeerSummary;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Decides which member may evict a key: the ready member with the highest hash of key and member. All nodes that know the same
 * ready members agree without asking (rendezvous hashing; Thaler, Ravishankar: "Using Name-Based Mappings to Increase Hit Rates",
 * 1998).
 *
 * <p>If no member is ready, all members own keys. A node becomes ready only by a complete exchange, and if the members together
 * hold more than fits, no exchange can complete before somebody evicts.
 */
public final class EvictionOwners {

    private final List<Origin> owners = new ArrayList<>();
    private final LongSupplier farBelowBytes;
    private boolean self;
    private boolean othersBehind;

    /** @param farBelowBytes who holds less is far from evicting anything */
    public EvictionOwners(LongSupplier farBelowBytes) {
        this.farBelowBytes = farBelowBytes;
    }

    void update(Origin self, boolean selfReady, Collection<PeerSummary> peers) {
        boolean anyReady = selfReady || peers.stream().anyMatch(peer -> peer.ready);
        owners.clear();
        this.self = selfReady || !anyReady;
        if (this.self) {
            owners.add(self);
        }
        for (PeerSummary peer : peers) {
            if (peer.ready || !anyReady) {
                owners.add(peer.origin);
            }
        }
        othersBehind = anyReady && owners.size() > 1 && peers.stream().allMatch(peer -> !peer.ready || isFarBelow(peer));
    }

    private boolean isFarBelow(PeerSummary peer) {
        PeerState peerState = peer.peerStateIfAny();
        return peerState != null && peerState.hasGossiped() && peerState.liveBytes() < farBelowBytes.getAsLong();
    }

    /** Whether no other ready member holds enough to evict anything. Long values may take longer to arrive than a full node keeps them. */
    boolean areOthersBehind() {
        return self && othersBehind;
    }

    int count() {
        return owners.size();
    }

    /** Whether this node owns keys. */
    boolean haveSelf() {
        return self;
    }

    boolean owns(Origin member, Entry entry) {
        return ownerOf(entry.keyHash()).equals(member);
    }

    /** The eviction owner of a key. */
    Origin ownerOf(long keyHash) {
        Origin best = owners.get(0);
        long bestWeight = Rendezvous.mix(keyHash ^ best.low());
        for (int i = 1; i < owners.size(); i++) {
            Origin member = owners.get(i);
            long weight = Rendezvous.mix(keyHash ^ member.low());
            int order = Long.compareUnsigned(weight, bestWeight);
            if (order > 0 || order == 0 && member.compareTo(best) > 0) {
                best = member;
                bestWeight = weight;
            }
        }
        return best;
    }
}
