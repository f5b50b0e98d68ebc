package io.grapevine.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs clusters in several regions, with long links between them that lose datagrams: {@code -Dgrapevine.regions.seeds=100} runs that many. */
@Slow
final class RegionsLaws {

    private static final long MILLI = 1_000_000L;
    private static final long SECOND = 1_000_000_000L;
    /** Number of random clusters to run; set another with {@code -Dgrapevine.regions.seeds}. */
    private static final int SEEDS = Integer.getInteger("grapevine.regions.seeds", TestSize.of(2, 8, 100));

    /** All kinds of faults at once; whole regions are cut off, too. */
    @Test
    void guaranteesHoldAcrossRegions() throws Exception {
        ChaosLaws.holds(IntStream.of(TestSize.seeds(1, SEEDS)).asLongStream(), seed ->
                Chaos.scenario(seed).with(new RegionLinks(2 + (int) (seed % 2), 20 * (1 + seed % 4) * MILLI, 0.01, 10, true)));
    }

    /** Compares the same load with and without region labels. */
    @Test
    void relaysSaveMoreThanHalfOfTheBytesBetweenRegionsAndMostOfTheWaiting() {
        RunStats with = run(true);
        RunStats without = run(false);
        assertThat(with.farBytesPerWrite()).isLessThan(without.farBytesPerWrite() / 2);
        assertThat(with.spread().p99()).isLessThan(without.spread().p99() / 2);
        assertThat(with.falseDeaths()).isZero();
    }

    private static RunStats run(boolean labels) {
        WriteLoad load = new WriteLoad(100, 64, 0, 0, 1, 1, 200, 200, 0, 4_000);
        Scenario scenario = Scenario.calm(15, 4 * SECOND).with(load).with(new RegionLinks(3, 80 * MILLI, 0.01, 0, labels));
        SimulationResult outcome = Simulation.run(scenario, 1);
        assertThat(outcome.violation()).isNull();
        return outcome.figures();
    }
}
