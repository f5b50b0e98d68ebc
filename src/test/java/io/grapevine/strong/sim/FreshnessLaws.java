package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.FreshnessOperator.link;
import static io.grapevine.strong.sim.MembershipOperatorLaws.holds;
import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.strong.sim.Deployment.Layout;
import io.grapevine.strong.sim.FreshnessJudge.Kind;
import io.grapevine.strong.sim.Network.Protocol;
import io.grapevine.testkit.TestSize;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No unmarked answer is old, which the {@link FreshnessJudge} checks throughout, and marks are no more than needed. */
final class FreshnessLaws {

    private static final int FIRST_SEED = TestSize.seed(1);
    private static final Set<Protocol> BOTH = EnumSet.allOf(Protocol.class);

    @Test
    void noUnmarkedAnswerIsOld() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + TestSize.of(10, 80, 5_000); seed++) {
            holds(seed, FreshnessOperator::run);
        }
    }

    @Test
    void aCutLinkMakesOneOfItsEndsStale() {
        with(3, run -> {
            run.cut(BOTH, "one link", link(run.machine(0), run.machine(1)));
            run.clients.run(5 * SECOND);
            assertThat(run.clients.longestWriteNanos).isLessThan(1_300 * MILLI);
            run.clients.resetCounts();
            run.clients.run(5 * SECOND);
            assertThat(run.clients.marking).hasSize(1).doesNotContain(run.machine(2));
            run.recover();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheNodeThatCannotSendOrReceiveIsStale(boolean isMute) {
        with(3, run -> {
            run.cut(BOTH, "one direction", (from, to) -> (isMute ? from : to) == run.machine(0));
            run.clients.run(5 * SECOND);
            assertThat(run.clients.marking).containsOnly(run.machine(0));
            run.recover();
        });
    }

    /** The fresh end of the link misses both removals, and gets the second put only after that has ended. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3_000, 70_000, 300_000})
    void aPutThatAStaleNodeRemovesAtOnceStillEndsTheOldValue(int padding) {
        with(5, run -> {
            run.cut(BOTH, "one link", link(run.machine(0), run.machine(1)));
            run.clients.run(3 * SECOND);
            NodeProcess stale = run.process(NodeClient.at(run.machine(0)).isFresh() ? 1 : 0);
            run.deployment.cluster.network.setRoughness(0.2);
            for (int round = 0; round < 25; round++) {
                run.clients.write(run.process(2), "plain-0", Kind.PUT, 0);
                run.simulator.run(60 * MILLI);
                run.clients.write(stale, "plain-0", Kind.DELETE, 0);
                run.simulator.run(10 * MILLI);
                run.clients.write(run.process(3), "plain-0", Kind.PUT, padding);
                run.simulator.run(round % 5 * MILLI / 2);
                run.clients.write(stale, "plain-0", Kind.DELETE, 0);
                run.simulator.run(100 * MILLI);
            }
        });
    }

    @Test
    void aNodeThatCannotFetchALargeValueIsStale() {
        with(3, run -> {
            run.cut(Set.of(Protocol.TCP), "one node", (from, to) -> from == run.machine(0) || to == run.machine(0));
            run.clients.write(run.process(1), "plain-0", 70_000);
            run.simulator.run(30 * SECOND);
            run.clients.readEverywhere("plain-0");
            run.simulator.run(2 * SECOND);
            assertThat(run.clients.marking).containsOnly(run.machine(0));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void aRollingUpdateMarksNoAnswer(int size) {
        with(
                size,
                run -> run.demandNoMarks(() -> {
                    for (Machine machine : run.deployment.running()) {
                        run.restart(machine, true, SECOND);
                        run.await("not ready", machine::isReady);
                        run.clients.run(SECOND);
                    }
                }));
    }

    @Test
    void theSurvivorsOfACrashNeitherMarkNorWait() {
        with(3, run -> {
            run.process(0).kill();
            run.demandNoMarks(() -> run.clients.run(15 * SECOND));
            assertThat(run.clients.longestWriteNanos).isLessThan(100 * MILLI);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 800, 3_000})
    void requestsAtAPausedNodeWaitUntilItHasCaughtUp(int millis) {
        with(3, run -> {
            run.process(0).pause(millis * MILLI);
            run.demandNoMarks(() -> run.clients.run(6 * SECOND));
        });
    }

    @Test
    void anIdleClusterAsksForNoLeasesAndMarksNoFirstRequest() {
        with(3, run -> {
            long busyBytes = bytesIn(run, 30 * SECOND);
            run.simulator.run(35 * SECOND);
            assertThat(bytesIn(run, 30 * SECOND)).isLessThan(busyBytes / 4);
            run.demandNoMarks(() -> run.clients.run(SECOND));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {17, 64})
    void writesAreSynchronousInALargeRegion(int size) {
        with(3, 1, deployment -> {}, run -> {
            while (run.deployment.running().size() < size) {
                run.deployment.addApplication().start();
            }
            run.simulator.run(8 * SECOND);
            run.demandNoMarks(() -> run.clients.run(SECOND));
            assertThat(run.clients.serving).hasSize(size);
        });
    }

    @Test
    void aRegionThatIsCutOffIsMarkedWithinThreeSeconds() {
        Consumer<Deployment> threeRegions = deployment -> {
            for (int index = 0; index < 9; index++) {
                deployment.cluster.machines.get(index).labels = List.of("region=r" + index / 3);
            }
        };
        with(9, 1, threeRegions, run -> {
            List<Machine> region = run.deployment.running().subList(6, 9);
            run.deployment.running().forEach(machine -> NodeClient.at(machine).isFresh());
            run.simulator.run(10 * SECOND);
            assertThat(run.deployment.running())
                    .allMatch(machine -> NodeClient.at(machine).isFresh());
            run.deployment.cutOff(region);
            run.simulator.run(3 * SECOND);
            assertThat(run.deployment.running())
                    .allMatch(machine -> NodeClient.at(machine).isFresh() != region.contains(machine));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {90, 150, 300})
    void nodesThatAreFarApartStayFresh(int oneWayMillis) {
        with(3, 1, deployment -> deployment.cluster.network.setLatency(oneWayMillis * MILLI), run -> {
            run.clients.readEverywhere("set");
            run.simulator.run(10 * SECOND);
            run.demandNoMarks(() -> {
                for (int count = 0; count < 60; count++) {
                    run.clients.write(run.process(count % 3), "plain-" + count % 2, 0);
                    run.simulator.run(170 * MILLI);
                }
            });
        });
    }

    private static long bytesIn(FreshnessOperator run, long nanos) {
        long before = run.deployment.cluster.gossipBytes;
        run.simulator.run(nanos);
        return run.deployment.cluster.gossipBytes - before;
    }

    /** Runs the steps on a cluster whose nodes all have clients. */
    private static void with(int size, Consumer<FreshnessOperator> steps) {
        with(size, Integer.getInteger("grapevine.fresh.seeds", TestSize.of(1, 3, 100)), deployment -> {}, run -> {
            run.demandNoMarks(() -> run.clients.run(SECOND));
            run.simulator.run(100 * MILLI);
            steps.accept(run);
        });
    }

    private static void with(int size, int seeds, Consumer<Deployment> setup, Consumer<FreshnessOperator> steps) {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + seeds; seed++) {
            holds(seed, simulator -> {
                try (Deployment deployment = new Deployment(simulator, Layout.HOSTS, size, false)) {
                    setup.accept(deployment);
                    steps.accept(new FreshnessOperator(deployment));
                }
            });
        }
    }
}
