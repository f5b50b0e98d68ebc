package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The election timeout backs off while voters pause, as for garbage collection, and stays short otherwise. */
final class PausesScenario {

    /** The node without a vote, to which the client connects. */
    private static final int CLIENT_NODE = 4;

    @ParameterizedTest
    @CsvSource({"1, 1200", "1, 2000", "5, 2000", "1, 3000"})
    void aWriteThatPausesEachVoterCommits(long seed, long pauseMillis) {
        simulate(seed, run -> {
            int term = run.leader().replica().term();
            voters(run).forEach(voter -> voter.links().pauseAtLongMessages(pauseMillis * MILLI));

            assertThat(Stories.call(run, CLIENT_NODE, "SET s:k " + "v".repeat(500_000)))
                    .isEqualTo("+OK");
            assertThat(run.leader().replica().term()).isLessThanOrEqualTo(term + 2);
        });
    }

    @Test
    void aLeaderThatKeepsPausingStaysAfterTheFirstFailover() {
        simulate(run -> {
            pauseLeader(run, 2 * SECOND);

            run.checkNoElection(() -> {
                for (int i = 0; i < 4; i++) {
                    run.simulator.run(10 * SECOND);
                    pauseLeader(run, 2 * SECOND);
                }
            });
        });
    }

    @Test
    void aLeaderWaitsForFollowersThatKeepPausing() {
        simulate(run -> {
            // Each voter may have to lose the lead once.
            voters(run).forEach(voter -> pauseFollowers(run));

            run.checkNoElection(() -> pauseFollowers(run));
        });
    }

    @Test
    void aKilledLeaderIsReplacedQuicklyDuringABackoff() {
        simulate(run -> {
            pauseLeader(run, 2 * SECOND);

            assertThat(failoverNanos(run, run.faults::kill)).isLessThan(Plan.FAILOVER_NANOS);
        });
    }

    @Test
    void theBackoffIsBounded() {
        simulate(run -> {
            pauseLeader(run, 4 * SECOND);

            assertThat(failoverNanos(run, run.faults::powerOff)).isLessThan(4 * SECOND + Plan.FAILOVER_NANOS);
        });
    }

    @Test
    void theBackoffEndsWhenThePausesDo() {
        simulate(run -> {
            pauseLeader(run, 2 * SECOND);
            run.simulator.run(30 * SECOND);

            assertThat(failoverNanos(run, run.faults::powerOff)).isLessThan(Plan.FAILOVER_NANOS);
        });
    }

    @Test
    void crashesLongOutagesAndPausesOfOneFollowerCauseNoBackoff() {
        simulate(run -> {
            pauseLeader(run, 8 * SECOND);
            run.faults.pause(followers(run).get(0), 2 * SECOND);
            run.simulator.run(3 * SECOND);

            for (int i = 0; i < 3; i++) {
                assertThat(failoverNanos(run, run.faults::powerOff)).isLessThan(Plan.FAILOVER_NANOS);
                run.faults.heal();
                run.awaitReady();
            }
        });
    }

    private static long failoverNanos(Run run, Consumer<NodeProcess> fault) {
        fault.accept(run.leader());
        long startNanos = run.simulator.nanos();
        assertThat(Stories.call(run, CLIENT_NODE, "SET s:k v")).isEqualTo("+OK");
        return run.simulator.nanos() - startNanos;
    }

    private static void pauseLeader(Run run, long nanos) {
        run.faults.pause(run.leader(), nanos);
        run.simulator.run(nanos + SECOND);
    }

    private static void pauseFollowers(Run run) {
        followers(run).forEach(follower -> run.faults.pause(follower, 2 * SECOND));
        run.simulator.run(4 * SECOND);
    }

    private static List<NodeProcess> followers(Run run) {
        NodeProcess leader = run.leader();
        return voters(run).stream().filter(voter -> voter != leader).toList();
    }

    private static List<NodeProcess> voters(Run run) {
        return run.cluster.processes().subList(0, SimulatedCluster.VOTER_COUNT);
    }

    private static void simulate(Consumer<Run> steps) {
        simulate(1, steps);
    }

    private static void simulate(long seed, Consumer<Run> steps) {
        Stories.simulate(seed, CLIENT_NODE, true, run -> {
            run.cluster.cacheBytes = 128 << 20;
            Stories.start(run);
            Stories.call(run, CLIENT_NODE, "SET s:first v");
            steps.accept(run);
        });
    }
}
