package io.grapevine.replication.send;

import static io.grapevine.crdt.VersionedEntry.FOREVER;
import static io.grapevine.replication.Side.MILLI;
import static io.grapevine.replication.Side.NOW;
import static io.grapevine.replication.Side.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import io.grapevine.base.Slice;
import io.grapevine.crdt.Entry;
import io.grapevine.node.TypedCopies;
import io.grapevine.protocol.ReplicationMessage.Edit;
import io.grapevine.protocol.ReplicationMessage.Part;
import io.grapevine.replication.Side;
import io.grapevine.store.block.LargeDifference;
import io.grapevine.types.SetValue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change that waits on its receiver for other messages must end up with the TTL that it has on its sender. */
final class WaitingChangesTest {

    private final Side writer = new Side(1);
    private final Side reader = new Side(2);

    /** A wrong TTL under the latest touch would stay, because digests cover the touch and not the TTL. */
    @ParameterizedTest
    @CsvSource({
        "1, 60, false", "1, 60, true", "60, 1, false", "60, 1, true",
        "1, , false", "1, , true", ", 1, false", ", 1, true"
    })
    void anEntryThatIsTouchedBetweenItsPartsGetsTheTtlOfTheTouch(Long before, Long after, boolean isReordered) {
        Entry entry = Side.entry(writer.put("key", new byte[1_500], before == null ? FOREVER : before * SECOND));
        Part first = parts(entry).get(0);
        Entry touched = writer.map.touch(NOW, entry, after == null ? FOREVER : after * SECOND).get(0);
        Part second = parts(touched).get(1);

        reader.intake.onItem(NOW, writer.address, isReordered ? second : first);
        reader.intake.onItem(NOW, writer.address, isReordered ? first : second);

        Entry arrived = requireNonNull(reader.map.peek(reader.key("key"), NOW.nanos()));
        assertThat(arrived.leftNanos(NOW.nanos())).isEqualTo(touched.leftNanos(NOW.nanos()));
        assertThat(arrived.touch()).isEqualTo(touched.touch());
    }

    @Test
    void anEditThatWaitsForItsBaseVersionDoesNotOutliveItsTtl() {
        reader.map.typed().setReader(TypedCopies.READER);
        Entry base = addElements(0, 1_000);
        Entry edited = addElements(1_000, 1_001);
        LargeDifference difference = requireNonNull(LargeDifference.between(base, edited, 1_000));
        Now later = new Now(NOW.nanos() + 400 * MILLI, NOW.wallMillis() + 400);

        reader.intake.onItem(NOW, writer.address, new Edit(edited.dot(), edited.timestamp(), edited.touch(), SECOND,
                base.dot(), difference, edited.wholeBytes(), List.of(base.dot()), 0));
        reader.intake.mergeEntry(later, writer.address, base.version(later), List.of(), 0);

        Entry arrived = requireNonNull(reader.map.peek(reader.key("key"), later.nanos()));
        assertThat(arrived.dot()).isEqualTo(edited.dot());
        assertThat(arrived.leftNanos(later.nanos())).isEqualTo(600 * MILLI);
    }

    private List<Part> parts(Entry entry) {
        Part whole = new Part(entry.dot(), entry.timestamp(), entry.touch(), entry.leftNanos(NOW.nanos()),
                entry.block().length, 0, Slice.of(entry.block()), List.of(), 0);
        return new DeltaItems(Side.PAYLOAD_BYTES, writer.map, writer.replaced, writer.replacedLarge, writer.moves)
                .cut(whole);
    }

    private Entry addElements(int from, int to) {
        List<Entry> copies = writer.map.siblings(writer.key("key"), NOW.nanos());
        SetValue before = copies.isEmpty() ? SetValue.EMPTY : (SetValue) TypedCopies.merge(copies);
        SetValue after = before.addAll(TypedCopies.beginWrite(writer.map, NOW, copies, before),
                IntStream.range(from, to).mapToObj(i -> ("element " + i).getBytes(StandardCharsets.UTF_8)).toList());
        return Side.entry(writer.map.typed().put(NOW, writer.key("key"), 's', after, SECOND, true));
    }
}
