package io.grapevine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.LoneNode;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Counts the steps of listings and removals on N and on 10 N entries. A scan can release the node's lock after each
 * step, so one with too few steps would hold it for long.
 */
final class ScanWorkTest {

    /** A smaller map is always scanned whole. */
    private static final int FEW = 5_000;

    private static final int STEP_ENTRIES = 64;
    private static final int PAGE = 100;
    /** A page may span several ranges of the key order, and each ends a step. */
    private static final int MAX_PAGE_STEPS = 8;

    private final Cache cache = new Cache(
            new LoneNode().driver(),
            new CacheSettings(1_000, Duration.ofHours(1).toNanos()));

    @ParameterizedTest
    @ValueSource(ints = {FEW, 10 * FEW})
    void theFirstListingsPassOverTheEntriesOnceAndLaterOnesReadOnlyTheirPage(int count) {
        fill("session:", count);
        byte[] after = {};
        for (int number = 0; number < 10; number++) {
            PageScan scan = cache.keys.scans().list(new KeyQuery(bytes("session:"), after, PAGE));
            // Three pages are found without the key order, and the fourth builds it.
            int passSteps = number < 4 ? count / STEP_ENTRIES : 0;
            assertThat(stepCount(scan)).as("page %d", number).isBetween(passSteps, passSteps + MAX_PAGE_STEPS);
            assertThat(scan.page().entries()).hasSize(PAGE);
            after = bytes(scan.page().entries().get(PAGE - 1).key());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {FEW, 10 * FEW})
    void aRemovalOfAllKeysPassesOverThemOnce(int count) {
        fill("session:", count);
        PrefixRemoval removal = cache.keys.scans().removePrefix(0, bytes("session:"));
        assertThat(stepCount(removal)).isBetween(count / STEP_ENTRIES, count / STEP_ENTRIES + 1);
        assertThat(removal.removedCount()).isEqualTo(count);
    }

    @ParameterizedTest
    @ValueSource(ints = {FEW, 10 * FEW})
    void aRemovalOfAFewKeysReadsOnlyThoseOnceTheKeysAreInOrder(int count) {
        fill("session:", count);
        fill("cart:", PAGE);
        stepCount(new KeyOrdering(cache.keys));
        PrefixRemoval removal = cache.keys.scans().removePrefix(0, bytes("cart:"));
        assertThat(stepCount(removal)).isLessThanOrEqualTo(MAX_PAGE_STEPS);
        assertThat(removal.removedCount()).isEqualTo(PAGE);
    }

    private void fill(String prefix, int count) {
        for (int number = 0; number < count; number++) {
            cache.put(prefix + HexFormat.of().toHexDigits(number * 0x9E3779B9), new byte[1]);
        }
    }

    private int stepCount(Scan scan) {
        int count = 1;
        while (cache.keys.driver().call((node, now) -> scan.step(node, now, STEP_ENTRIES))) {
            count++;
        }
        return count;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
