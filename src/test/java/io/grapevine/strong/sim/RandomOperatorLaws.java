package io.grapevine.strong.sim;

import io.grapevine.strong.sim.StrongSimulation.Result;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Runs the {@link RandomOperator}. {@code -Dgrapevine.strong.seeds} and {@code -Dgrapevine.strong.first} choose the seeds, as in {@link StrongLaws}. */
@Slow
final class RandomOperatorLaws {

    private static LongStream seeds() {
        long first = Long.getLong("grapevine.strong.first", TestSize.seed(1));
        int count = Integer.getInteger("grapevine.strong.seeds", TestSize.of(20, 50, 1_000));
        return LongStream.range(first, first + count);
    }

    @Test
    void noSequenceOfActionsLosesAnAcknowledgedWrite() {
        seeds().forEach(seed -> {
            Result result = StrongSimulation.run(seed, RandomOperator::run);
            if (result.violation() != null) {
                throw new AssertionError("seed " + seed + ": " + result.violation() + "\n" + String.join("\n", result.trace().format(false)));
            }
        });
    }
}
