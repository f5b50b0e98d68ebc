package io.grapevine.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import org.junit.jupiter.api.Test;

/** Runs one kind of rare fault at a time, often enough to have an effect. */
@Slow
final class RareFaultsScenario {

    private static final long SECOND = 1_000_000_000L;
    private static final WriteLoad LOAD = new WriteLoad(100, 20, 0.3, 0.3, SECOND / 2, 3 * SECOND, 8, 200, 0.05, 3_000);
    private static final WriteLoad BULK = new WriteLoad(100, 40, 0.3, 0.3, SECOND / 2, 3 * SECOND, 2_000, 8_000, 0.05, 20_000);
    private static final RareFaults NONE = RareFaults.NONE;

    private static SimulationResult holds(int nodes, WriteLoad load, RareFaults mishaps, Scenario of) {
        SimulationResult outcome = Simulation.run(of.sized(nodes, 8 * SECOND).with(load).with(mishaps), nodes);
        assertThat(outcome.violation()).as("%s", String.join("\n", outcome.lastEvents())).isNull();
        return outcome;
    }

    private static Scenario calm() {
        return Scenario.calm(2, SECOND);
    }

    /** Half of the processes run the previous release, and each of them may be replaced by one of the other. */
    @Test
    void releasesWorkTogether() {
        Faults restarts = new Faults(0, 0, 0, 20, 0.5, 0.3, 0, SECOND, 0, 10, 3 * SECOND, 0);
        holds(6, LOAD, new RareFaults(0, 0, 0, 0, 0, 0, 0, 0.5, 0, 0), calm().with(restarts));
    }

    @Test
    void aNodeWithAWrongClockIsRefused() {
        SimulationResult outcome = holds(6, LOAD, new RareFaults(0, 30, 0, 0, 0, 0, 0, 0, 0, 0), calm());
        assertThat(outcome.figures().refusals()).isPositive();
    }

    @Test
    void aClusterSurvivesARestartOfAllNodes() {
        SimulationResult outcome = holds(5, LOAD, new RareFaults(30, 0, 0, 0, 0, 0, 0, 0, 0, 0), calm());
        assertThat(outcome.figures().processStarts()).isGreaterThanOrEqualTo(10);
    }

    @Test
    void crashesDuringStreamsDoNoHarm() {
        Faults crashes = new Faults(0, 0, 0, 40, 0, 0, 0, SECOND, 0, 0, SECOND, 0);
        SimulationResult outcome = holds(4, BULK, new RareFaults(0, 0, 0.2, 0, 0, 0, 0, 0, 0, 0), calm().with(crashes));
        assertThat(outcome.figures().processStarts()).isGreaterThan(6);
    }

    @Test
    void flippedAndForeignDatagramsAreDroppedAndCounted() {
        holds(4, LOAD, new RareFaults(0, 0, 0, 0.2, 0.2, 0, 0, 0, 0, 0), calm());
    }

    @Test
    void seedNamesMayResolveLate() {
        Faults crashes = new Faults(0, 0, 0, 30, 0, 0.5, 0, SECOND, 0, 0, SECOND, 0);
        holds(5, LOAD, new RareFaults(0, 0, 0, 0, 0, 1, 0, 0, 0, 0), calm().with(crashes));
    }

    @Test
    void localEntriesStayOnTheirNode() {
        holds(3, LOAD, new RareFaults(0, 0, 0, 0, 0, 0, 0.5, 0, 0, 0), calm());
    }

    /** Entries get another ttl on one node while others overwrite them, also while the network is cut. */
    @Test
    void touchesLoseNoWrite() {
        Faults cuts = new Faults(20, 10, 0, 20, 0.5, 0.3, 10, SECOND, 10, 0, 3 * SECOND, 0);
        for (int nodes : new int[] {3, TestSize.of(4, 5), TestSize.of(5, 8)}) {
            holds(nodes, LOAD, new RareFaults(0, 0, 0, 0, 0, 0, 0, 0, 0, 0.5), calm().with(cuts));
        }
    }

    /** All nodes increment the same counters, also while the network is cut, and while processes crash and come back with their snapshots. */
    @Test
    void eachIncrementCountsOnce() {
        Faults cuts = new Faults(20, 10, 0, 20, 0.5, 0.3, 10, SECOND, 10, 0, 3 * SECOND, 0);
        for (int nodes : new int[] {3, TestSize.of(4, 5), TestSize.of(5, 8)}) {
            holds(nodes, LOAD, new RareFaults(0, 0, 0, 0, 0, 0, 0.1, 0, 0.7, 0), calm().with(cuts));
        }
    }

    /** The entries do not fit into memory. They are evicted on all nodes, and the replicas become equal. */
    @Test
    void aMemoryLimitEvictsEntriesOnAllNodes() {
        Tuning usual = Tuning.DEFAULT;
        Tuning tight = usual.withMaxBytes(100 << 10);
        holds(4, BULK, NONE, calm().with(tight));
    }
}
