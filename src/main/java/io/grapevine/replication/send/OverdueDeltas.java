package io.grapevine.replication.send;

import io.grapevine.protocol.ReplicationMessage.DeltaAck;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;

/**
 * The deltas to one peer that count as lost, because no acknowledgement came in time. If one comes after all, nothing was lost: the network or an event loop was
 * late. No sequence number is used twice, so it is clear which delta is acknowledged, and what followed from the supposed loss can be undone (Eifel, RFC 3522).
 */
final class OverdueDeltas {

    private static final int MAX_REMEMBERED = 64;

    private final TreeMap<Long, Overdue> bySequence = new TreeMap<>();

    private record Overdue(DeltaQueue.SentDelta sent, Batch batch) {}

    /** Those that counted as lost at the same time. */
    static final class Batch {

        private final double window;
        private int missing;

        /** @param window how many datagrams could be in flight before; 0 if there can be as many now */
        Batch(double window) {
            this.window = window;
        }
    }

    /**
     * A delta that has arrived.
     *
     * @param window how many datagrams could be in flight before it counted as lost; 0 if others are missing that counted as lost with it
     */
    record Late(DeltaQueue.SentDelta sent, double window) {}

    void add(DeltaQueue.SentDelta sent, Batch batch) {
        batch.missing++;
        bySequence.put(sent.sequence(), new Overdue(sent, batch));
        if (bySequence.size() > MAX_REMEMBERED) {
            bySequence.pollFirstEntry().getValue().batch.missing--;
        }
    }

    /** Takes out those that have arrived. Forgets those that are too old for the acknowledgement to name them. */
    List<Late> take(DeltaAck ack) {
        if (bySequence.isEmpty()) {
            return List.of();
        }
        List<Late> arrived = new ArrayList<>();
        Iterator<Overdue> older = bySequence.headMap(ack.highest(), true).values().iterator();
        while (older.hasNext()) {
            Overdue next = older.next();
            boolean isArrived = DeltaQueue.isArrived(ack, next.sent.sequence());
            if (isArrived) {
                next.batch.missing--;
                arrived.add(new Late(next.sent, next.batch.missing == 0 ? next.batch.window : 0));
            }
            if (isArrived || ack.highest() - next.sent.sequence() > AckTracker.MAX_NAMED) {
                older.remove();
            }
        }
        return arrived;
    }
}
