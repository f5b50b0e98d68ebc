package io.grapevine.replication.send;

import static io.grapevine.crdt.RemovalCause.OVERWRITTEN;
import static io.grapevine.crdt.VersionedEntry.FOREVER;
import static io.grapevine.replication.Side.NOW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.MapChange;
import io.grapevine.node.TypedCopies;
import io.grapevine.protocol.ReplicationMessage.Write;
import io.grapevine.replication.Side;
import io.grapevine.store.block.Key;
import io.grapevine.testkit.TestSize;
import io.grapevine.types.SetValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * A copy of a value that merges is sent only with the deaths of copies that it contains. Three nodes add to a set while
 * the first one keeps resending changes, as it does until a peer acknowledges them.
 */
final class ContainedCopiesLaws {

    private final Map<Dot, Set<Integer>> elements = new HashMap<>();
    private int checkedKillCount;

    @Test
    void aCopyEndsOnlyWithOneThatContainsIt() {
        for (int count = 1; count <= TestSize.of(200, 20_000); count++) {
            play(TestSize.seed(count));
        }
        assertThat(checkedKillCount).isGreaterThan(1_000);
    }

    private void play(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Side> sides = List.of(new Side(1), new Side(2), new Side(3));
        sides.forEach(side -> side.map.typed().setReader(TypedCopies.READER));
        Side sender = sides.get(0);
        DeltaItems items =
                new DeltaItems(Side.PAYLOAD_BYTES, sender.map, sender.replaced, sender.replacedLarge, sender.moves);
        List<PendingChange> queued = new ArrayList<>();
        for (int element = 0; element < 16; element++) {
            Side writer = sides.get(random.nextInt(3));
            MapChange change = add(writer, element);
            Entry written = Side.entry(change);
            List<Entry> before = copies(sender);
            for (Side peer : sides) {
                if (peer != writer && random.nextInt(3) > 0) {
                    peer.map.merge(NOW, written.version(NOW), change.kills());
                }
            }
            if (sender.map.dots().entry(written.dot()) != null) {
                queued.add(new PendingChange(keyOf(sender, written), written.dot(), change.kills(), OVERWRITTEN, 0));
                // A relay passes deaths on under the key of any copy that they have ended.
                before.stream()
                        .filter(copy -> change.kills().contains(copy.dot()))
                        .map(copy -> new PendingChange(keyOf(sender, copy), null, change.kills(), OVERWRITTEN, 1))
                        .forEach(queued::add);
            }
            for (PendingChange pending : queued) {
                if (random.nextBoolean() && items.item(NOW, pending) instanceof Write write) {
                    check(seed, write);
                }
            }
        }
    }

    private void check(long seed, Write write) {
        for (Dot kill : write.kills()) {
            assertThat(elements.get(write.version().dot()))
                    .as("seed %s: %s ends %s", seed, write.version().dot(), kill)
                    .containsAll(elements.get(kill));
            checkedKillCount++;
        }
    }

    private MapChange add(Side writer, int element) {
        List<Entry> copies = copies(writer);
        Set<Integer> contained = new TreeSet<>(List.of(element));
        copies.forEach(copy -> contained.addAll(requireNonNull(elements.get(copy.dot()))));
        SetValue before = copies.isEmpty() ? SetValue.EMPTY : (SetValue) TypedCopies.merge(copies);
        SetValue after = before.add(
                TypedCopies.beginWrite(writer.map, NOW, copies, before),
                String.valueOf(element).getBytes(UTF_8));
        MapChange change = writer.map.typed().put(NOW, writer.key("key"), 's', after.encode(), FOREVER, true);
        elements.put(Side.dot(change), contained);
        return change;
    }

    private static List<Entry> copies(Side side) {
        return side.map.siblings(side.key("key"), NOW.nanos());
    }

    private static Key keyOf(Side side, Entry copy) {
        return side.map.key(copy.keyBytes());
    }
}
