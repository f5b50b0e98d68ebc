package io.grapevine.replication.send;

import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The entries that exchanges have found missing on peers. They enter a peer's {@link DeltaQueue} only while that is
 * nearly empty, so a client's write never waits behind more than a few of them.
 */
final class RepairBacklog {

    /** Repairs enter a delta queue while it holds less than this. */
    static final int MAX_QUEUED_BYTES = 32 << 10;
    /** The weight of the entries that may wait for one peer. The rest is left to the next exchange of either node. */
    static final int MAX_WAITING_BYTES = 2 << 20;

    private record Repair(Dot dot, int weightBytes) {}

    private static final class Waiting {
        final ArrayDeque<Repair> repairs = new ArrayDeque<>();
        long weightBytes;
    }

    private final OrMap map;
    private final ActivePeers activePeers;
    private final Map<PeerState, Waiting> byPeer = new LinkedHashMap<>();

    RepairBacklog(OrMap map, ActivePeers activePeers) {
        this.map = map;
        this.activePeers = activePeers;
    }

    /** Returns false if there is no room for the entry. */
    boolean add(Now now, PeerState peer, Entry entry) {
        if (peer.fillBytes() < MAX_QUEUED_BYTES && !byPeer.containsKey(peer)) {
            offer(now, peer, entry);
            return true;
        }
        Waiting waiting = byPeer.computeIfAbsent(peer, any -> new Waiting());
        if (waiting.weightBytes >= MAX_WAITING_BYTES) {
            return false;
        }
        waiting.repairs.add(new Repair(entry.dot(), entry.weightBytes()));
        waiting.weightBytes += entry.weightBytes();
        return true;
    }

    /** Refills the queues that have room. To be called after each acknowledgement. */
    void advance(Now now) {
        if (!byPeer.isEmpty()) {
            byPeer.entrySet().removeIf(next -> next.getKey().gone || refill(now, next.getKey(), next.getValue()));
        }
    }

    /** Returns whether no repair is left. */
    private boolean refill(Now now, PeerState peer, Waiting waiting) {
        while (!waiting.repairs.isEmpty() && peer.fillBytes() < MAX_QUEUED_BYTES) {
            Repair repair = waiting.repairs.remove();
            waiting.weightBytes -= repair.weightBytes();
            Entry entry = map.dots().entry(repair.dot());
            if (entry != null) {
                offer(now, peer, entry);
            }
        }
        return waiting.repairs.isEmpty();
    }

    private void offer(Now now, PeerState peer, Entry entry) {
        PendingChange change = new PendingChange(
                map.key(entry.keyBytes()),
                entry.dot(),
                List.of(),
                RemovalCause.OVERWRITTEN,
                Disseminator.NOT_FORWARDED);
        activePeers.offer(now, peer, change);
    }
}
