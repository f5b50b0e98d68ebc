package io.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.TestSize;
import io.grapevine.types.CounterValue;
import io.grapevine.types.ListValue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Checks random histories of counters, see {@link TypedHistory}.
 *
 * <p>{@code -Dhistories=100000 -DfirstSeed=5000} runs more histories, from another seed.
 */
final class TypedHistoryLaws {

    private static final int HISTORIES = Integer.getInteger("histories", TestSize.of(80, 400, 10_000));
    private static final int FIRST_SEED = Integer.getInteger("firstSeed", TestSize.seed(0));
    private static final int STEPS = 120;

    @Test
    void noIncrementIsLostOrDoubled() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
            assertThat(TypedHistory.run(seed, STEPS, CounterValue.ZERO, false)).as("seed %d", seed).isNull();
        }
    }

    @Test
    void noElementOfAListIsLostOrDoubled() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES / 4; seed++) {
            assertThat(TypedHistory.run(seed, STEPS, ListValue.EMPTY, false)).as("seed %d", seed).isNull();
        }
    }

    /** A copy that came back from another node may lack the last increments of this node. */
    @Test
    void incrementsGetLostIfEachCopyIsTakenForComplete() {
        assertThat(firstBroken()).contains("lost");
    }

    private static @Nullable String firstBroken() {
        for (int seed = 0; seed < 5_000; seed++) {
            String broken = TypedHistory.run(seed, STEPS, CounterValue.ZERO, true);
            if (broken != null) {
                return broken;
            }
        }
        return null;
    }
}
