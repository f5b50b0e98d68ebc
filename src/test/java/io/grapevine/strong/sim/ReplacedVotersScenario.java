package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Stories.call;
import static io.grapevine.strong.sim.Stories.machines;
import static io.grapevine.strong.sim.Stories.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Voters without disks crash in turn, and nodes with other names take their places, as in a Deployment. */
@Slow
final class ReplacedVotersScenario {

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theNextVoterMayCrashWhenTheReplacementOfTheLastIsReady(long seed) {
        simulate(seed, 5, false, run -> {
            List<Machine> first = machines(run, 1, 2, 3);
            run.cluster.seeds = first;
            first.forEach(Machine::start);
            run.await("not ready", () -> first.stream().allMatch(Machine::isReady), run.cluster::describe);
            Stories.awaitVoters(run, "n1", "n2", "n3");
            assertThat(call(run, 3, "SET s:k kept")).endsWith("OK");

            for (int number = 1; number <= 2; number++) {
                run.faults.powerOff(first.get(number - 1));
                Machine replacement = machines(run, number + 3).get(0);
                replacement.start();
                run.await("the replacement is not ready", replacement::isReady, run.cluster::describe);
            }

            assertThat(call(run, 5, "GET s:k")).endsWith("kept");
        });
    }
}
