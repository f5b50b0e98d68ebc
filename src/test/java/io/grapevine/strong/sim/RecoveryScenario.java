package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.SECOND;
import static io.grapevine.strong.sim.Stories.call;
import static io.grapevine.strong.sim.Stories.cutOff;
import static io.grapevine.strong.sim.Stories.machines;
import static io.grapevine.strong.sim.Stories.node;
import static io.grapevine.strong.sim.Stories.simulate;
import static io.grapevine.strong.sim.Stories.start;
import static io.grapevine.strong.sim.Stories.writeCheckpoints;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.strong.group.QuorumPolicy;
import io.grapevine.testkit.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator recovers n1, and the other nodes turn out not to be lost: which history stays, and who decides. */
@Slow
final class RecoveryScenario {

    private static final long HOUR = 3_600 * SECOND;

    @ParameterizedTest(name = "disks: {0}")
    @ValueSource(booleans = {false, true})
    void twoHistoriesWithWritesWaitForTheOperator(boolean haveDisks) {
        simulate(3, true, run -> {
            splitAndRecover(run, haveDisks);
            call(run, 1, "SET s:k n1");
            List.of("a", "b", "n2").forEach(value -> call(run, 2, "SET s:k " + value));
            awaitConflict(run);
            for (int number = 1; number <= 3; number++) {
                assertThat(call(run, number, "GET s:k"))
                        .contains("TRYAGAIN", "one on n1 (recovered at ", "about 1 write of its own, the last at ")
                        .contains("one on n2, n3 (about 3 writes of its own", "'grapevine recover --confirm'");
                assertThat(call(run, number, "SET merged 1")).endsWith("OK");
            }
            assertThat(node(run, 2).health().contestedWriteCount()).isEqualTo(3);
            assertThat(node(run, 3).strong().recover(false).risk())
                    .contains("keeps the one on n2, n3 (", "sets aside one on n1 (");

            assertThat(node(run, 3).strong().recover(true).refusal()).isEmpty();
            awaitValue(run, "n2");
        });
    }

    /** A rolling restart goes on when a node is ready, and would stop the last node that has a history. */
    @Test
    void aRestartedNodeIsNotReadyWhileAConflictingHistoryIsOnlyInMemory() {
        simulate(3, true, run -> {
            splitAndRecover(run, false);
            call(run, 1, "SET s:k n1");
            call(run, 2, "SET s:k n2");
            awaitConflict(run);
            assertThat(call(run, 1, "GET s:k")).contains("Restart no node before that");

            Machine restarted = machines(run, 3).get(0);
            run.faults.powerOff(restarted);
            restarted.start();
            run.simulator.run(120 * SECOND);
            assertThat(restarted.isReady()).isFalse();

            assertThat(node(run, 2).strong().recover(true).refusal()).isEmpty();
            awaitValue(run, "n2");
        });
    }

    @Test
    void aRemovalIsAWriteAndTheConflictOutlastsRestarts() {
        simulate(3, true, run -> {
            splitAndRecover(run, true);
            call(run, 1, "SET s:k n1");
            call(run, 2, "DEL s:k");
            awaitConflict(run);
            run.cluster.machines.forEach(run.faults::powerOff);
            run.simulator.skippedNanos += HOUR;
            awaitConflict(run);

            assertThat(node(run, 2).strong().choose("n1", true).refusal()).isEmpty();
            awaitValue(run, "n1");
        });
    }

    @Test
    void aNodeThatMissesTheChoiceFollowsItLater() {
        simulate(3, true, run -> {
            splitAndRecover(run, true);
            call(run, 1, "SET s:k n1");
            call(run, 2, "SET s:k n2");
            awaitConflict(run);
            run.faults.powerOff(machines(run, 3).get(0));
            assertThat(node(run, 1).strong().recover(true).refusal()).isEmpty();
            call(run, 1, "SET s:k chosen");
            machines(run, 1, 2).forEach(run.faults::powerOff);
            awaitValue(run, "chosen");
        });
    }

    @Test
    void theMajorityStaysIfOnlyItHasWrites() {
        simulate(3, true, run -> {
            splitAndRecover(run, true);
            assertThat(call(run, 1, "GET s:k")).endsWith("shared");
            call(run, 2, "SET s:k n2");
            awaitValue(run, "n2");
            assertThat(node(run, 1).strong().view().generation()).isOne();
        });
    }

    /** The returning nodes expire a key before they meet n1, which is no write of a client. */
    @Test
    void theRecoveredSideStaysIfTheOtherWritesWereLongBefore() {
        simulate(3, true, run -> {
            loseTwoWithAWrite(run, HOUR);
            run.faults.powerOff(machines(run, 1).get(0));
            machines(run, 2, 3).forEach(Machine::start);
            run.leader();
            assertThat(call(run, 2, "MGET s:k s:session")).contains("tail").doesNotContain("open");
            awaitValue(run, "n1");
        });
    }

    @Test
    void theOperatorIsAskedIfTheOtherWritesWereShortlyBefore() {
        simulate(3, true, run -> {
            loseTwoWithAWrite(run, 120 * SECOND);
            awaitConflict(run);
        });
    }

    @Test
    void theOperatorIsAskedIfTheOtherWritesWereRightBefore() {
        simulate(3, true, run -> {
            loseTwoWithAWrite(run, 0);
            awaitConflict(run);
        });
    }

    @Test
    void aConfigThatAcceptsLossesLetsTheRecoveredSideWin() {
        simulate(3, true, run -> {
            run.cluster.quorumPolicy = QuorumPolicy.REACHABLE;
            run.cluster.machines.forEach(machine -> machine.hasDisk = true);
            start(run);
            call(run, 1, "SET s:k shared");
            cutOff(run, 1);
            run.await("no recovery", () -> !node(run, 1).strong().recover(true).isRefused(), run.cluster::describe);
            call(run, 1, "SET s:k n1");
            call(run, 2, "SET s:k n2");
            awaitValue(run, "n1");
        });
    }

    private static void splitAndRecover(Run run, boolean haveDisks) {
        run.cluster.machines.forEach(machine -> machine.hasDisk = haveDisks);
        start(run);
        call(run, 1, "SET s:k shared");
        cutOff(run, 1);
        recover(run);
    }

    /** n2 and n3 are lost with writes that n1 lacks, and stay down for a time before n1 is recovered. */
    private static void loseTwoWithAWrite(Run run, long downNanos) {
        run.cluster.machines.forEach(machine -> machine.hasDisk = true);
        start(run);
        call(run, 1, "SET s:k shared");
        run.faults.powerOff(machines(run, 1).get(0));
        run.simulator.run(3 * SECOND);
        call(run, 2, "SET s:k tail");
        call(run, 2, "SET s:session open EX 600");
        writeCheckpoints(run);
        machines(run, 2, 3).forEach(run.faults::powerOff);
        run.simulator.skippedNanos += downNanos;
        machines(run, 1).forEach(Machine::start);
        recover(run);
        call(run, 1, "SET s:k n1");
    }

    private static void recover(Run run) {
        run.simulator.run(8 * SECOND);
        assertThat(node(run, 1).strong().recover(true).refusal()).isEmpty();
    }

    private static void awaitConflict(Run run) {
        run.faults.heal();
        run.simulator.run(SECOND);
        run.await("no conflict", () -> isInConflict(run), run.cluster::describe);
        run.simulator.run(25 * SECOND);
        assertThat(isInConflict(run)).isTrue();
    }

    private static boolean isInConflict(Run run) {
        return run.cluster.processes().stream().allMatch(node -> node.health().isInConflict());
    }

    private static void awaitValue(Run run, String value) {
        run.faults.heal();
        run.await(
                "two groups",
                () -> run.cluster.isReady()
                        && run.cluster.hasAllVoters()
                        && run.cluster.processes().stream()
                                        .map(node -> node.replica().group())
                                        .distinct()
                                        .count()
                                == 1,
                run.cluster::describe);
        for (int number = 1; number <= 3; number++) {
            assertThat(call(run, number, "GET s:k")).endsWith(value);
        }
    }
}
