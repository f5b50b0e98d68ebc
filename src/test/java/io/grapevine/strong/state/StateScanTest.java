package io.grapevine.strong.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.ClusterKey;
import io.grapevine.base.KeyedHash;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.store.block.Key;
import io.grapevine.strong.wire.LogRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how much a scan of the strong keys sends while they are overwritten. */
final class StateScanTest {

    private static final Now NOW = new Now(1_000_000_000L, 1_800_000_000_000L);
    private static final int KEYS = 500;
    private static final byte[] VALUE = new byte[10_000];

    private final SplittableRandom random = new SplittableRandom(1);
    private final OrMap map = new OrMap(new Origin(1, 1), KeyedHash.derive(new ClusterKey("test"), "digest"), random);
    private final StrongEntries strong = StrongEntries.attachTo(map);
    private final StrongState state = new StrongState(map, List.of(""), 64 << 20, () -> {});

    private void put(int index) {
        long number = state.lastNumber() + 1;
        Key key = map.key(("k" + index).getBytes(StandardCharsets.UTF_8));
        strong.install(NOW, strong.create(number, number, VersionedEntry.FOREVER, StrongEntries.block(key, "text/plain", VALUE), null));
        state.commit(NOW, number, new LogRecord(1, NOW.nanos(), null), number, 1, List.of());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20, 100, 500})
    void sendsAtMostTwiceTheStateAtAnyWriteRate(int writesPerChunk) {
        for (int i = 0; i < KEYS; i++) {
            put(i);
        }
        long bytes = 0;
        for (StateScan scan = new StateScan(state, false); !scan.isDone();) {
            bytes += scan.next(NOW.nanos()).length;
            random.ints(writesPerChunk, 0, KEYS).forEach(this::put);
        }
        assertThat(bytes).isBetween((long) KEYS * VALUE.length, 2 * strong.bytes());
    }
}
