package io.grapevine.replication.send;

import static io.grapevine.replication.Side.NOW;
import static io.grapevine.replication.Side.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Write;
import io.grapevine.replication.Side;
import org.junit.jupiter.api.Test;

/** The queue for a peer that is far behind. */
final class FloodedQueueTest {

    private final Side side = new Side(1);
    private final DeltaQueue queue = side.deltaQueue(Side.origin(2));

    private boolean offer(MapChange change) {
        Entry entry = change.entry();
        return queue.offer(NOW, new PendingChange(change.key(), entry == null ? null : entry.dot(), change.kills(), change.cause(), 0));
    }

    @Test
    void aLostMessageIsSentAgainAheadOfTheBacklog() {
        MapChange published = side.put("\0msg:1", new byte[10], 5 * SECOND);
        Dot message = requireNonNull(published.entry()).dot();
        offer(published);
        assertThat(queue.next(NOW)).isNotNull();
        for (int i = 0; i < 100; i++) {
            offer(side.put("flood" + i, new byte[1_000], VersionedEntry.FOREVER));
        }
        Now later = NOW.plusNanos(SECOND);
        queue.onWakeup(later);
        assertThat(requireNonNull(queue.next(later)).items()).singleElement()
                .isInstanceOfSatisfying(Write.class, write -> assertThat(write.version().dot()).isEqualTo(message));
        assertThat(queue.changeCount()).isEqualTo(100);
    }

    /** A removal takes a few bytes in a datagram, but its key stays in memory while it waits. */
    @Test
    void removalsOfLongKeysCountByTheirHeap() {
        queue.limitHeap(() -> 1 << 20);
        int queued = 0;
        for (int i = 0; i < 2_000; i++) {
            String key = i + "k".repeat(1_000);
            side.put(key, "1");
            queued += offer(side.remove(key)) ? 1 : 0;
        }
        assertThat(queued).isBetween(500, 1_000);
        assertThat(queue.fillBytes()).isGreaterThanOrEqualTo(DeltaQueue.MAX_QUEUED_BYTES);
    }
}
