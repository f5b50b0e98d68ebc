package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.PrefixChanger.allExcept;

import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Keys move between the log and the map any number of times, and none is lost or comes back.
 * {@code -Dgrapevine.prefixes.seeds} sets the number of seeds, and {@code -Dgrapevine.prefixes.first} the first one.
 */
@Slow
final class PrefixChangeLaws {

    static LongStream seeds() {
        long first = Long.getLong("grapevine.prefixes.first", 1);
        return LongStream.range(first, first + Long.getLong("grapevine.prefixes.seeds", TestSize.of(24, 600)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keysOutliveRandomChanges(long seed) {
        int size = seed % 3 == 0 ? 3 : 4;
        Stories.simulate(seed, size, size > SimulatedCluster.VOTER_COUNT, run -> {
            run.cluster.machines.forEach(machine -> machine.hasDisk = seed % 2 == 0);
            new PrefixChanger(run).changeAtRandom(seed % 4 >= 2);
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void keysOutliveASecondException(long seed) {
        Stories.simulate(seed, 3, false, run -> {
            run.cluster.machines.forEach(machine -> machine.hasDisk = seed % 2 == 0);
            PrefixChanger operator = new PrefixChanger(run);
            operator.start(allExcept(List.of()));
            operator.rollOut(allExcept(List.of("a:")), () -> {});
            operator.rollOut(allExcept(List.of("a:", "b:")), () -> {});
            operator.check();
        });
    }
}
