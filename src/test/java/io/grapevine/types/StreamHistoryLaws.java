package io.grapevine.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import org.junit.jupiter.api.Test;

/** Checks random histories of one stream, see {@link StreamHistory}. */
final class StreamHistoryLaws {

    private static final int HISTORIES = Integer.getInteger("histories", 60);
    private static final int FIRST_SEED = Integer.getInteger("firstSeed", TestSize.seed(0));
    private static final int STEPS = 100;

    @Test
    @Slow
    void noEntryIsLostOrOutOfOrder() throws InvalidValueException {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
            assertThat(StreamHistory.run(seed, STEPS)).as("seed %d", seed).isNull();
        }
    }
}
