package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.strong.sim.StrongSimulation.Result;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What failed seeds of {@link StrongLaws} have shown, as explicit steps. A seed itself gives another run after each change of the code. */
final class StrongScenario {

    @Test
    void aTransactionAbortsIfAMissingKeyWasWrittenAndRemoved() {
        simulate(run -> {
            NodeProcess node = run.leader();
            ClientConnection watcher = run.clients.send(node, List.of(command("WATCH s:k")));
            run.simulator.run(SECOND / 10);
            run.clients.call(node, List.of(command("SET s:k a"), command("DEL s:k")));
            assertThat(call(run, watcher, "CAS s:k nil b")).isEqualTo(Model.NIL);

            call(run, watcher, "WATCH s:k");
            run.clients.call(node, List.of(command("SET s:other a"), command("DEL s:other"), command("WATCH s:k")));
            assertThat(call(run, watcher, "CAS s:k nil b")).isEqualTo("[+OK]");
        });
    }

    private static void simulate(Consumer<Run> steps) {
        Result result = StrongSimulation.run(1, simulator -> {
            try (Run run = new Run(simulator, MILLI)) {
                run.startMachines();
                run.awaitReady();
                steps.accept(run);
            }
        });
        if (result.violation() != null) {
            throw new AssertionError(result.violation() + "\n" + String.join("\n", result.trace().format(true)));
        }
    }

    private static String call(Run run, ClientConnection connection, String words) {
        Operation operation = command(words);
        connection.send(List.of(operation), () -> {});
        run.await("no reply", () -> operation.reply != null, operation::toString);
        return String.valueOf(operation.reply);
    }

    private static Operation command(String words) {
        return new Operation(Workload.UNCHECKED, (Object[]) words.split(" ", -1));
    }
}
