package io.grapevine.node.strong;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.ClusterKey;
import io.grapevine.base.KeyedHash;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.store.block.KeyPrefixes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A node that was away while a prefix began and ended gets the keys by gossip, as merged ones, before it applies the records from the time when they were strong. */
final class LateStrongRecordsTest {

    private static final Now NOW = new Now(0, 1_800_000_000_000L);
    private static final KeyPrefixes NONE = new KeyPrefixes(List.of());
    private static final KeyPrefixes PREFIX = new KeyPrefixes(List.of("p:"));
    private static final Origin WRITER = new Origin(2, 2);
    private static final Origin HANDED_BACK = new Origin(3, 3);

    private final OrMap map = new OrMap(new Origin(1, 1), KeyedHash.derive(new ClusterKey("test"), "digest"), new SplittableRandom(1));
    private final StrongEntries strong = StrongEntries.attachTo(map);
    private final long activation = map.tick(NOW);

    private byte[] block(String key, String value) {
        return StrongEntries.block(map.keyAt(key.getBytes(StandardCharsets.UTF_8)), "text/plain", value.getBytes(StandardCharsets.UTF_8));
    }

    private Dot merge(Dot dot, long timestamp, String key, String value) {
        map.merge(NOW, VersionedEntry.of(dot, timestamp, 0, VersionedEntry.FOREVER, block(key, value)), List.of());
        return dot;
    }

    private void install(long number, String key, String value) {
        strong.install(NOW, strong.create(number, activation + number, VersionedEntry.FOREVER, block(key, value), null));
    }

    @Test
    void endOnlyTheMergedEntriesThatTheyHaveReplaced() {
        Dot adopted = merge(new Dot(WRITER, 1), activation - 1, "p:adopted", "old");
        Dot untouched = merge(new Dot(HANDED_BACK, 2), activation + 2, "p:untouched", "old");
        Dot changed = merge(new Dot(HANDED_BACK, 5), activation + 5, "p:changed", "strong");
        Dot later = merge(new Dot(WRITER, 2), activation + 6, "p:later", "merged again");

        strong.setPrefixes(NONE, new long[0], PREFIX);
        install(1, "p:adopted", "old");
        install(2, "p:untouched", "old");
        install(3, "p:changed", "old");
        install(4, "p:later", "old");
        strong.setPrefixes(PREFIX, new long[] {activation}, PREFIX);
        install(5, "p:changed", "strong");
        strong.setPrefixes(NONE, new long[0], NONE);
        strong.handBack(NOW, NONE, HANDED_BACK);

        assertThat(Stream.of(adopted, untouched, changed, later).map(map.dots()::state)).as("a dead dot would end its entry on all nodes")
                .containsExactly(OrMap.State.DEAD, OrMap.State.LIVE, OrMap.State.LIVE, OrMap.State.UNKNOWN);
    }
}
