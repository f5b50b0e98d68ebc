package io.grapevine.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import io.grapevine.types.KeyHistory.Mix;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Checks random histories of one key, see {@link KeyHistory}.
 *
 * <p>{@code -Dhistories=100000 -DfirstSeed=5000} runs more histories, from another seed.
 */
@Slow
final class KeyHistoryLaws {

    private static final int HISTORIES = Integer.getInteger("histories", 60);
    private static final int FIRST_SEED = Integer.getInteger("firstSeed", TestSize.seed(0));
    private static final int STEPS = 100;

    @Test
    void noChangeIsLostOrDoubled() throws InvalidValueException {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
            for (Mix mix : Mix.values()) {
                assertThat(KeyHistory.run(seed, STEPS, mix, false)).as("%s, seed %d", mix, seed).isNull();
            }
        }
    }

    /** Counters add up what runs have written that have ended long ago. */
    @Test
    void noIncrementIsLostOrDoubledInWeeks() throws InvalidValueException {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + TestSize.of(1, Math.max(1, HISTORIES / 12)); seed++) {
            for (Mix mix : List.of(Mix.INCREMENTS, Mix.INCREMENTS_AND_REMOVES, Mix.INCREMENTS_AND_TEXTS)) {
                assertThat(KeyHistory.runForWeeks(seed, STEPS / 4, mix)).as("%s, seed %d", mix, seed).isNull();
            }
        }
    }

    /** A copy that came back from another node may lack the last writes of this node. */
    @Test
    void incrementsGetLostIfEachCopyIsTakenForComplete() throws InvalidValueException {
        assertThat(firstBroken()).contains("lost");
    }

    private static @Nullable String firstBroken() throws InvalidValueException {
        for (int seed = 0; seed < 3_000; seed++) {
            String broken = KeyHistory.run(seed, STEPS, Mix.INCREMENTS, true);
            if (broken != null) {
                return broken;
            }
        }
        return null;
    }
}
