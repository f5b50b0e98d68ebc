package io.grapevine.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class LongTableLaws {

    @Test
    void holdsWhatAMapHolds() {
        for (int seed = 0; seed < 50; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            long[] keys = random.longs(1 + random.nextInt(300)).toArray();
            keys[0] = 0;
            LongTable table = new LongTable();
            Map<Long, Long> expected = new HashMap<>();
            for (int step = 0; step < 2_000; step++) {
                long key = keys[random.nextInt(keys.length)];
                // It grows at first, and shrinks later.
                if (random.nextInt(2_000) > step) {
                    table.put(key, 1L + step);
                    expected.put(key, 1L + step);
                } else {
                    table.remove(key);
                    expected.remove(key);
                }
                long probe = keys[random.nextInt(keys.length)];
                assertThat(table.get(probe)).as("seed %d", seed).isEqualTo(expected.getOrDefault(probe, LongTable.ABSENT));
            }
            assertThat(table.size()).isEqualTo(expected.size());
        }
    }

    @Test
    void theRowsThatItPromisesFitIntoTheMemory() {
        LongTable table = new LongTable();
        new SplittableRandom(1).longs(LongTable.rowsIn(100_000)).forEach(key -> table.put(key, 1));
        assertThat(16 * table.slotCount()).isBetween(50_000, 100_000);
    }
}
