package io.grapevine.replication;

import static io.grapevine.replication.Side.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Slice;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Deaths;
import io.grapevine.protocol.ReplicationMessage.Part;
import io.grapevine.replication.send.DeltaItems;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An entry is sent in parts, and is evicted elsewhere before the last one arrives. */
final class EvictedPartsTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theValueThatItReplacedEnds(boolean isFoundByExchange) {
        Side writer = new Side(1);
        Side reader = new Side(2);
        Entry old = requireNonNull(writer.put("key", new byte[1], VersionedEntry.FOREVER).entry());
        reader.map.merge(NOW, old.version(NOW), List.of());
        Entry entry = requireNonNull(writer.put("key", new byte[1_500], VersionedEntry.FOREVER).entry());
        Part whole = new Part(entry.dot(), entry.timestamp(), 0, VersionedEntry.FOREVER, entry.block().length, 0, Slice.of(entry.block()), List.of(old.dot()),
                0);
        List<Part> parts = new DeltaItems(Side.PAYLOAD_BYTES, writer.map, writer.replaced, writer.replacedLarge, writer.moves).cut(whole);

        reader.intake.onItem(NOW, writer.address, parts.get(0));
        if (isFoundByExchange) {
            reader.map.mergeDead(NOW, List.of(entry.dot()), RemovalCause.UNKNOWN);
            reader.intake.onItem(NOW, writer.address, parts.get(1));
        } else {
            reader.intake.onItem(NOW, Side.address(3), new Deaths(List.of(entry.dot()), RemovalCause.EVICTED, 0));
        }

        assertThat(reader.map.peek(reader.key("key"), NOW.nanos())).isNull();
    }
}
