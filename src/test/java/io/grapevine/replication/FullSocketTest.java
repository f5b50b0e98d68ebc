package io.grapevine.replication;

import static io.grapevine.replication.Side.MILLI;
import static io.grapevine.replication.Side.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.DeltaAck;
import io.grapevine.replication.send.AckTracker;
import io.grapevine.replication.send.DeltaQueue;
import io.grapevine.replication.send.PendingChange;
import java.util.ArrayDeque;
import org.junit.jupiter.api.Test;

/** A peer takes a delta each 12 ms. Its socket has room for 24 of them, and loses the others. There is always more to send. */
final class FullSocketTest {

    private static final long TAKING_NANOS = 12 * MILLI;
    private static final int ROOM = 24;
    private static final int KEYS = 200;

    private final Side side = new Side(1);
    private final DeltaQueue deltaQueue = side.deltaQueue(Side.origin(2));
    private final AckTracker ackTracker = new AckTracker();
    private final ArrayDeque<Delta> socket = new ArrayDeque<>();
    private int sent;
    private int lost;

    private void send(Now now, int number) {
        if (deltaQueue.changeCount() < KEYS / 2) {
            MapChange put = side.put("k" + number % KEYS, new byte[900], VersionedEntry.FOREVER);
            deltaQueue.offer(now, new PendingChange(put.key(), Side.dot(put), put.kills(), put.cause(), 0));
        }
        for (Delta next = deltaQueue.next(now); next != null; next = deltaQueue.next(now)) {
            sent++;
            if (socket.size() < ROOM) {
                socket.add(next);
            } else {
                lost++;
            }
        }
    }

    /** Most acknowledgements come after the first time-outs. Those that do must not hide that others never come. */
    @Test
    void lateAnswersAmongLossesDoNotKeepItFlooded() {
        long takenNanos = NOW.nanos();
        DeltaAck ack = null;
        for (int step = 0; step < 20_000; step++) {
            Now now = NOW.plusNanos(step * MILLI);
            if (ack != null) {
                deltaQueue.onAck(now, ack);
            }
            if (now.nanos() >= deltaQueue.nextWakeupNanos()) {
                deltaQueue.onWakeup(now);
            }
            send(now, step);
            if (!socket.isEmpty() && now.nanos() - takenNanos >= TAKING_NANOS) {
                ackTracker.onDelta(now, socket.remove());
                takenNanos = now.nanos();
            }
            ack = ackTracker.hasPendingAck() && ackTracker.isDue(now) ? ackTracker.ack(now) : null;
        }
        assertThat(sent).as("the peer is never idle").isGreaterThan(1_600);
        assertThat(100 * lost / sent).as("percent that found the socket full").isLessThan(8);
    }
}
