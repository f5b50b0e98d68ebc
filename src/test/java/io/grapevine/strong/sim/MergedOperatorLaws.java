package io.grapevine.strong.sim;

import io.grapevine.strong.sim.StrongSimulation.Result;
import io.grapevine.testkit.TestSize;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs the {@link MergedOperator} against the {@link MergedModel}. {@code -Dgrapevine.merged.seeds} and
 * {@code -Dgrapevine.merged.first} choose the seeds, and {@link SeedSweep} replays one with its whole trace.
 */
final class MergedOperatorLaws {

    private static final int FIRST_SEED = Integer.getInteger("grapevine.merged.first", TestSize.seed(1));
    private static final int SEEDS = Integer.getInteger("grapevine.merged.seeds", TestSize.of(12, 300, 10_000));

    @Test
    void nodesShowOnlyWhatTheModelAllows() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            Result result = StrongSimulation.run(seed, MergedOperator::run);
            if (result.violation() != null) {
                List<String> trace = result.trace().format(false);
                throw new AssertionError("seed " + seed + ": " + result.violation() + "\n" + String.join("\n", trace));
            }
        }
    }
}
