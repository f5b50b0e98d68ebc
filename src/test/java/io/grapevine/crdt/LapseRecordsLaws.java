package io.grapevine.crdt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.testkit.TestSize;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The table of lapsed dots behaves like a map in the order of insertion, while it grows, overflows and empties. */
final class LapseRecordsLaws {

    private static final Now NOW = new Now(1, 1_800_000_000_000L);
    private static final int KEY_COUNT = 5_000;

    @Test
    void recordsMatchAModel() {
        SplittableRandom random = new SplittableRandom(TestSize.seed(1));
        OrMap map = new OrMap(new Origin(1, 2), Replica.HASH, random);
        LapseRecords records = new LapseRecords();
        Map<Dot, Entry> model = new LinkedHashMap<>();
        for (int round = 0; round < 2; round++) {
            List<Entry> written = new ArrayList<>();
            while (written.size() < 2 * LapseRecords.MIN_LIMIT) {
                byte[] key = ("k" + random.nextInt(KEY_COUNT)).getBytes(UTF_8);
                Entry entry = requireNonNull(
                        map.put(NOW, map.key(key), "", key, 1_000).entry());
                written.add(entry);
                if (model.size() == LapseRecords.MIN_LIMIT) {
                    model.remove(model.keySet().iterator().next());
                }
                model.put(entry.dot(), entry);
                records.add(entry, map.values().idOf(entry));
                if (random.nextInt(3) == 0) {
                    Dot removed = written.get(random.nextInt(written.size())).dot();
                    model.remove(removed);
                    records.remove(removed);
                }
            }
            assertMatches(records, model, written);
            written.forEach(entry -> records.remove(entry.dot()));
            model.clear();
            assertMatches(records, model, written);
            assertThat(records.lastRow()).as("rows of an empty table").isZero();
        }
    }

    private static void assertMatches(LapseRecords records, Map<Dot, Entry> model, List<Entry> written) {
        for (Entry entry : written) {
            boolean isKept = model.containsKey(entry.dot());
            assertThat(records.touch(entry.dot())).isEqualTo(isKept ? 0 : -1);
            boolean isFoundByKey = records.of(entry.keyHash()).stream()
                    .anyMatch(lapse -> lapse.dot().equals(entry.dot())
                            && lapse.timestamp() == entry.timestamp()
                            && lapse.typeLetter() == entry.typeLetter()
                            && lapse.isExclusive());
            assertThat(isFoundByKey).isEqualTo(isKept);
        }
        List<Dot> scanned = new ArrayList<>();
        for (TouchScan scan = new TouchScan(records, dot -> false); !scan.isDone(); ) {
            scan.next(100).forEach(touch -> scanned.add(touch.dot()));
        }
        assertThat(scanned.stream().sorted().toList())
                .isEqualTo(model.keySet().stream().sorted().toList());
    }
}
