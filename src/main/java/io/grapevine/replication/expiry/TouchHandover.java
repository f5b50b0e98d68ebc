package io.grapevine.replication.expiry;

import io.grapevine.base.Origin;
import io.grapevine.crdt.ExpiredTouch;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.Batch;
import io.grapevine.protocol.ReplicationMessage.BatchAck;
import io.grapevine.protocol.ReplicationMessage.Item;
import io.grapevine.protocol.ReplicationMessage.Touch;
import io.grapevine.replication.common.ReplicationOutput;
import io.grapevine.replication.send.PeerState;
import io.grapevine.replication.send.PeerTable;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sends the {@linkplain LapsedDots#touches touches of lapsed dots} to each member that joins. No digest covers them. Without them,
 * a rolling restart would let an absent member bring back an entry whose TTL was shortened.
 *
 * <p>One batch per peer is in flight, and is repeated each gossip interval until it is acknowledged.
 */
public final class TouchHandover {

    /** The most bytes of a touch in a datagram, with its origin. */
    private static final int TOUCH_BYTES = 56;
    /** In a larger cluster, about this many members send their touches to a new one. */
    private static final int SENDERS = 16;

    private static final class Transfer {
        List<ExpiredTouch> touches = List.of();
        int position;
        long batchNumber;
        boolean hasBegun;
        /** Entries that lapse while the peer loads would reach it neither way, so the transfer is repeated when it is ready. */
        boolean isFinal;
    }

    private final OrMap map;
    private final PeerTable peers;
    private final ReplicationOutput wire;
    private final int batchSize;
    private final Map<Origin, Transfer> transfers = new TreeMap<>();
    private long lastBatchNumber;

    public TouchHandover(OrMap map, PeerTable peers, ReplicationOutput wire, int payloadBytes) {
        this.map = map;
        this.peers = peers;
        this.wire = wire;
        batchSize = Math.max(1, payloadBytes / TOUCH_BYTES - 1);
    }

    public void onJoined(Origin peer) {
        if (Math.floorMod(peer.low() ^ map.self().low(), peers.size() + 1) < SENDERS) {
            transfers.put(peer, new Transfer());
        }
    }

    public void onTick() {
        List<ExpiredTouch> current = null;
        for (Iterator<Map.Entry<Origin, Transfer>> all = transfers.entrySet().iterator(); all.hasNext();) {
            Map.Entry<Origin, Transfer> next = all.next();
            PeerState peer = peers.get(next.getKey());
            Transfer transfer = next.getValue();
            boolean isDone = transfer.position >= transfer.touches.size();
            if (peer == null || isDone && transfer.isFinal) {
                all.remove();
                continue;
            }
            if (isDone && (!transfer.hasBegun || peer.isReady())) {
                current = current == null ? map.lapsed().touches() : current;
                transfer.touches = current;
                transfer.position = 0;
                transfer.batchNumber = ++lastBatchNumber;
                transfer.hasBegun = true;
                transfer.isFinal = peer.isReady();
            }
            send(peer, transfer);
        }
    }

    public void onAck(PeerState peer, BatchAck ack) {
        Transfer transfer = transfers.get(peer.origin);
        if (transfer != null && transfer.batchNumber == ack.number()) {
            transfer.position += batchSize;
            transfer.batchNumber = ++lastBatchNumber;
            send(peer, transfer);
        }
    }

    private void send(PeerState peer, Transfer transfer) {
        List<Item> items = new ArrayList<>();
        for (int i = transfer.position; i < transfer.touches.size() && items.size() < batchSize; i++) {
            ExpiredTouch touch = transfer.touches.get(i);
            items.add(Touch.expired(touch.dot(), touch.touch()));
        }
        if (!items.isEmpty()) {
            wire.send(peer.address(), new Batch(1, transfer.batchNumber, items));
        }
    }
}
