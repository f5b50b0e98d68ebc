package io.grapevine.replication;

import static io.grapevine.replication.Side.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Slice;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Part;
import io.grapevine.protocol.ReplicationMessage.Write;
import io.grapevine.replication.send.DeltaItems;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A first part is acknowledged and not sent again, so the dots that it names must die however the entry arrives. */
final class PartKillsTest {

    private final Side writer = new Side(1);
    private final Side reader = new Side(2);
    private final Dot first = put(1).dot();
    private final Dot second = put(2).dot();
    private final Entry entry = put(1_500);

    @Test
    void anEntryThatIsCutTwiceEndsTheDotsOfBothFirstParts() {
        reader.intake.onItem(NOW, writer.address, cut(first).get(0));
        cut(second).forEach(part -> reader.intake.onItem(NOW, writer.address, part));

        assertBothAreReplaced();
    }

    @Test
    void anEntryThatArrivesWholeEndsTheDotsOfItsFirstPart() {
        reader.intake.onItem(NOW, writer.address, cut(first).get(0));
        reader.intake.onItem(NOW, writer.address, new Write(entry.version(NOW), List.of(second), 0));

        assertBothAreReplaced();
    }

    private void assertBothAreReplaced() {
        assertThat(reader.map.dots().state(entry.dot())).isEqualTo(OrMap.State.LIVE);
        assertThat(reader.map.dots().state(first)).isEqualTo(OrMap.State.DEAD);
        assertThat(reader.map.dots().state(second)).isEqualTo(OrMap.State.DEAD);
    }

    private Entry put(int bytes) {
        return requireNonNull(
                writer.put("key", new byte[bytes], VersionedEntry.FOREVER).entry());
    }

    private List<Part> cut(Dot kill) {
        Part whole = new Part(
                entry.dot(),
                entry.timestamp(),
                0,
                VersionedEntry.FOREVER,
                entry.block().length,
                0,
                Slice.of(entry.block()),
                List.of(kill),
                0);
        return new DeltaItems(Side.PAYLOAD_BYTES, writer.map, writer.replaced, writer.replacedLarge, writer.moves)
                .cut(whole);
    }
}
