package io.grapevine.replication.send;

import static io.grapevine.replication.Side.MILLI;
import static io.grapevine.replication.Side.NOW;
import static io.grapevine.replication.Side.dot;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.DeltaAck;
import io.grapevine.protocol.ReplicationMessage.Edit;
import io.grapevine.replication.Side;
import io.grapevine.types.SetValue;
import io.grapevine.types.Write;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ReplacedLargeEntriesTest {

    private final Side side = new Side(1);

    /** Clients may write to it without a pause, so the others would wait for ever. */
    @Test
    void otherKeysDoNotWaitForACollectionWhoseChangesTakeManyDatagrams() {
        DeltaQueue deltaQueue = side.deltaQueue(Side.origin(2));
        SetValue set = SetValue.EMPTY.addAll(new Write(side.origin, 1, false), IntStream.range(0, 200).mapToObj(i -> new byte[] {(byte) i}).toList());
        MapChange last = put(set);
        for (int i = 0; i < 300; i++) {
            set = set.add(new Write(side.origin, 2 + i, true), ("element " + i).getBytes(StandardCharsets.UTF_8));
            MapChange next = put(set);
            side.replacedLarge.keep(NOW, Side.entry(last), Side.entry(next));
            offer(deltaQueue, next);
            last = next;
        }
        offer(deltaQueue, side.put("other", new byte[900], VersionedEntry.FOREVER));

        List<Boolean> areEdits = new ArrayList<>();
        Dot latest = null;
        for (int i = 0; i < 20 && deltaQueue.changeCount() > 0; i++) {
            Now now = NOW.plusNanos(i * MILLI);
            Delta delta = requireNonNull(deltaQueue.next(now));
            deltaQueue.onAck(now.plusNanos(MILLI), new DeltaAck(delta.session(), delta.sequence(), 0));
            areEdits.add(delta.items().get(0) instanceof Edit);
            latest = delta.items().get(0) instanceof Edit edit ? edit.dot() : latest;
        }
        assertThat(areEdits).hasSizeGreaterThan(4).startsWith(true, false, true).containsOnlyOnce(false);
        assertThat(latest).isEqualTo(dot(last));
        assertThat(deltaQueue.changeCount()).isZero();
        assertThat(deltaQueue.queuedBytes()).isZero();
    }

    private MapChange put(SetValue set) {
        return side.map.typed().put(NOW, side.key("set"), 's', set, VersionedEntry.FOREVER, true);
    }

    private static void offer(DeltaQueue deltaQueue, MapChange change) {
        deltaQueue.offer(NOW, new PendingChange(change.key(), dot(change), change.kills(), change.cause(), 0));
    }

    /** A request for entries names those that this node has, so that it gets only what has changed. */
    @Test
    void aCollectionThatIsWrittenAllTheTimeDisplacesNoOther() {
        for (int number = 1; number < 100; number++) {
            side.replacedLarge.onShared(number == 1 ? 5 : 6, new Dot(side.origin, number));
        }
        assertThat(side.replacedLarge.lastShared()).containsExactly(new Dot(side.origin, 1), new Dot(side.origin, 99));
    }
}
