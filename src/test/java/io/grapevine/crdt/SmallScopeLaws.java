package io.grapevine.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.crdt.SmallScope.Bounds;
import io.grapevine.crdt.SmallScope.Kind;
import io.grapevine.crdt.SmallScope.Repair;
import io.grapevine.testkit.Slow;
import org.junit.jupiter.api.Test;

/**
 * Checks the laws of {@link SmallScopeLaw} in all states that replicas can reach with a few operations. Steps of
 * exchanges, TTLs and a third replica each multiply the number of states by a hundred or more, so each test trades
 * some of them for others.
 *
 * <p>{@code -Dgrapevine.scope.moreOperations=1} adds an operation to all. This takes long, and needs a large heap.
 */
@Slow
final class SmallScopeLaws {

    private static final int MORE = Integer.getInteger("grapevine.scope.moreOperations", 0);

    @Test
    void deltasKeepTheLaws() {
        assertKept(new Bounds(3, 4 + MORE, 1, Kind.WITHOUT_TTLS, Repair.NONE));
    }

    @Test
    void exchangesKeepTheLaws() {
        assertKept(new Bounds(3, 3 + MORE, 1, Kind.WITHOUT_TTLS, Repair.IN_STEPS));
    }

    @Test
    void twoKeysKeepTheLaws() {
        assertKept(new Bounds(3, 3 + MORE, 2, Kind.WITHOUT_TTLS, Repair.NONE));
    }

    @Test
    void renewalAndExpiryKeepTheLawsOnTwoReplicas() {
        assertKept(new Bounds(2, 3 + MORE, 1, Kind.ALL, Repair.AT_ONCE));
    }

    @Test
    void renewalAndExpiryKeepTheLawsOnThreeReplicas() {
        assertKept(new Bounds(3, 2 + MORE, 1, Kind.ALL, Repair.AT_ONCE));
    }

    @Test
    void renewalAndExpiryKeepTheLawsDuringExchanges() {
        assertKept(new Bounds(2, 2 + MORE, 1, Kind.ALL, Repair.IN_STEPS));
    }

    private static void assertKept(Bounds bounds) {
        long began = System.nanoTime();
        SmallScope.Report report = SmallScope.explore(bounds);
        System.out.printf("small scope: %s: %d states, %d transitions, %d completed, %d ms%n", bounds, report.states(),
                report.transitions(), report.completions(), (System.nanoTime() - began) / 1_000_000);
        assertThat(report.violation()).isNull();
        assertThat(report.states()).isGreaterThan(500);
    }
}
