package io.grapevine.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Predicate;

/** Stretches a run of fixed duration, which can be over before a busy machine has done enough to check. */
public final class TimeScale {

    private static final int MAX_SCALE = 16;

    /** A run whose durations are multiplied by a scale. */
    @FunctionalInterface
    public interface Run<T> {
        T at(int scale) throws Exception;
    }

    private TimeScale() {}

    /** Doubles the scale, starting at 1, and returns the first result with enough work in it. A run that throws is not repeated. */
    public static <T> T until(Predicate<T> didEnough, Run<T> run) throws Exception {
        for (int scale = 1; ; scale *= 2) {
            T result = run.at(scale);
            if (didEnough.test(result)) {
                return result;
            }
            assertThat(scale).as("the scale at which the run still did too little: %s", result).isLessThan(MAX_SCALE);
        }
    }
}
