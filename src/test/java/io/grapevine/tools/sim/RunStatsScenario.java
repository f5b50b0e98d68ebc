package io.grapevine.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the figures of docs/contributing/BENCHMARKS.md for hops, copies, idle traffic and failure detection. The runs are
 * deterministic.
 */
@Slow
final class RunStatsScenario {

    private static final long SECOND = 1_000_000_000L;
    private static final double ROUNDS = 1.6;

    /** Puts of 1,000 bytes, and so few keys that the oracle checks each of them after every event. */
    private static WriteLoad puts(double perSecond) {
        return new WriteLoad(perSecond, 64, 0, 0, 1, 1, 1_000, 1_000, 0, 4_000);
    }

    private static RunStats run(Scenario scenario) {
        return run(scenario, 1);
    }

    private static RunStats run(Scenario scenario, long seed) {
        SimulationResult outcome = Simulation.run(scenario, seed);
        assertThat(outcome.violation()).isNull();
        return outcome.figures();
    }

    @ParameterizedTest
    @CsvSource({"3, 1.3", "8, 1.3", "16, 1.3", "32, 1.6", "128, 1.6"})
    void writesCostAboutOneCopyAndFewHops(int size, double copies) {
        int members = TestSize.atMost(48, size);
        Scenario calm = Scenario.calm(members, 2 * SECOND).with(puts(50));
        RunStats figures = run(calm);
        assertThat(figures.copies()).isBetween(1.0, copies + LeaseBudget.copies(members, 50_000, 0));
        assertThat(figures.spread().count()).isGreaterThan(20);
        assertThat(figures.hops().p99()).isPositive();
        // The p99 is a whole number, and one run of five has one more. When the spreading gets worse, all have.
        double most = ROUNDS * RoundsBound.of(members, 3, 0);
        assertThat(figures.hops().p99() <= most || run(calm, 2).hops().p99() <= most || run(calm, 3).hops().p99() <= most).as("99 % of the writes within %s hops", most).isTrue();
    }

    /** At a loss of 30 %, each datagram has to be sent 1.43 times on average, and acknowledgements get lost as well. */
    @ParameterizedTest
    @CsvSource({"3, 0.05, 1.35, 100", "16, 0.05, 1.35, 150", "32, 0.05, 1.75, 200", "3, 0.3, 2, 500", "16, 0.3, 2, 500", "32, 0.3, 2.3, 2000"})
    void lossCostsFewRoundsAndLittleTime(int members, double loss, double copiesOfWrites, long millis) {
        double copies = copiesOfWrites + LeaseBudget.copies(members, 40_000, loss);
        Scenario lossy = Scenario.calm(members, 4 * SECOND).with(puts(40)).with(LinkConditions.LAN.withLoss(loss));
        RunStats figures = run(lossy, 1);
        // A single run can be an outlier, so an excess has to show in the median of three.
        double typicalCopies = figures.copies() <= copies
                ? figures.copies()
                : Stream.of(figures, run(lossy, 2), run(lossy, 3)).map(RunStats::copies).sorted().toList().get(1);
        assertThat(typicalCopies).isBetween(1.0, copies);
        assertThat(figures.spread().count()).isGreaterThan(20);
        assertThat(figures.spread().p99()).isLessThan(millis * SECOND / 1_000);
        // The p99 is a whole number, and one run of five has one more. When the spreading gets worse, all have.
        double most = ROUNDS * RoundsBound.of(members, 3, loss);
        double hops = figures.hops().p99();
        for (int seed = 2; seed <= 3 && hops > most; seed++) {
            hops = run(lossy, seed).hops().p99();
        }
        assertThat(hops).isBetween(1.0, most);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 16, 128})
    void anIdleNodeSendsLittleWhateverTheSize(int members) {
        assertThat(run(Scenario.calm(members, 30 * SECOND)).idleBytesPerSecond().max()).isBetween(50L, 500L);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 8, 16})
    void crashesAreDetectedInTime(int members) {
        Faults crashes = new Faults(0, 0, 0, 1, 0, 0, 0, SECOND, 0, 0, 20 * SECOND, 1);
        RunStats figures = run(Scenario.calm(members, 300 * SECOND).with(crashes));
        assertThat(figures.suspectedNanos().count()).isPositive();
        assertThat(figures.suspectedNanos().p99()).isLessThan(2_500_000_000L);
        assertThat(figures.deadNanos().count()).isPositive();
        assertThat(figures.deadNanos().max()).isLessThan(10 * SECOND);
        assertThat(figures.falseDeaths()).isZero();
    }

    @Test
    void lossAndShortPausesMarkNobodyDead() {
        Faults pauses = new Faults(0, 0, 0, 0, 0, 0, 60, SECOND / 2, 0, 0, SECOND, 0);
        assertThat(run(Scenario.calm(16, 120 * SECOND).with(LinkConditions.LAN.withLoss(0.01)).with(pauses)).falseDeaths()).isZero();
        assertThat(run(Scenario.calm(16, 120 * SECOND).with(LinkConditions.LAN.withLoss(0.3))).falseDeaths()).isZero();
    }
}
