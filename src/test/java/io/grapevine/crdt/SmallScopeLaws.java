package io.grapevine.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import org.junit.jupiter.api.Test;

/**
 * Checks the laws of {@link SmallScopeLaw} in all states that three replicas can reach: with four writes, or with three
 * writes and exchanges, whose steps multiply the number of states by about two hundred.
 *
 * <p>{@code -Dgrapevine.scope.operations=4} adds one write to both. This takes minutes and a large heap.
 */
@Slow
final class SmallScopeLaws {

    private static final int OPERATIONS = Integer.getInteger("grapevine.scope.operations", 3);

    @Test
    void deltasKeepTheLaws() {
        assertKept("deltas", OPERATIONS + 1, 1, false, false);
    }

    @Test
    void deltasWithTtlsKeepTheLaws() {
        assertKept("deltas, ttls", 3, 1, true, false);
    }

    @Test
    void exchangesKeepTheLaws() {
        assertKept("deltas and comparisons", OPERATIONS, 1, false, true);
    }

    @Test
    void exchangesWithTtlsKeepTheLaws() {
        assertKept("deltas and comparisons, ttls", 2, 1, true, true);
    }

    @Test
    void twoKeysKeepTheLaws() {
        assertKept("deltas, two keys", 3, 2, false, false);
    }

    private static void assertKept(String what, int operations, int keys, boolean ttls, boolean compares) {
        long began = System.nanoTime();
        SmallScope.Report report = SmallScope.explore(operations, keys, ttls, compares, Long.MAX_VALUE);
        System.out.printf("small scope: %s, %d operations: %d states, %d transitions, %d completed, %d ms%n", what, operations,
                report.states(), report.transitions(), report.completions(), (System.nanoTime() - began) / 1_000_000);
        assertThat(report.violation()).isNull();
        assertThat(report.states()).isGreaterThan(500);
    }
}
