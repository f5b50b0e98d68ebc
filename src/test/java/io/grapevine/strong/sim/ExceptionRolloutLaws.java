package io.grapevine.strong.sim;

import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rolling restarts change {@code strong.except} under load, with the guarantees of a {@link PrefixRollout}. */
@Slow
final class ExceptionRolloutLaws {

    static LongStream seeds() {
        return LongStream.rangeClosed(1, TestSize.of(1, 60)).map(seed -> TestSize.seed((int) seed));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void losesNoWrite(long seed) {
        Stories.simulate(seed, 3, seed % 2 == 0, run -> new PrefixRollout(run).dropAndAddAnException());
    }
}
