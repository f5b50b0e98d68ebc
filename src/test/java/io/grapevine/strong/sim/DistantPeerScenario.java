package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.MembershipOperatorLaws.holds;
import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.admission.KeyUse;
import io.grapevine.cache.admission.Work;
import io.grapevine.strong.sim.Deployment.Layout;
import io.grapevine.testkit.TestSize;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients write beside a peer that has moved 300 ms away. */
final class DistantPeerScenario {
    private static final int CLIENTS = 300;
    private static final int WRITES = 5 * CLIENTS;

    private final List<Long> durations = new ArrayList<>();

    @Test
    void threeHundredWritesASecondTakeOneRoundTripAndThePeerStaysFresh() {
        withDistantPeer(run -> run.demandNoMarks(() -> {
            for (int i = 0; i < WRITES; i++) {
                write(run, "key" + i, 100, () -> {});
                run.simulator.run(SECOND / 300);
            }
            run.clients.read(SECOND);

            assertThat(durations).hasSize(WRITES).allMatch(nanos -> nanos > 300 * MILLI && nanos < 700 * MILLI);
        }));
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 4_000, 20_000})
    void noneOfThreeHundredBusyClientsWaitsMoreThanTwoSeconds(int valueBytes) {
        withDistantPeer(run -> writeWithAllClients(run, valueBytes));
    }

    @Test
    void thatAlsoHoldsWithTheBuffersOfTheSmallestPod() {
        withDistantPeer(run -> {
            run.process(0).driver().run((node, now) -> node.replication().shrinkBuffers(0.16));
            writeWithAllClients(run, 20_000);
        });
    }

    private void writeWithAllClients(FreshnessOperator run, int valueBytes) {
        for (int client = 0; client < CLIENTS; client++) {
            writeAgainAndAgain(run, "client" + client, valueBytes);
        }
        run.await("the writes do not end", () -> durations.size() == WRITES + CLIENTS - 1);

        assertThat(durations).allMatch(nanos -> nanos < 2 * SECOND);
    }

    private static void withDistantPeer(Consumer<FreshnessOperator> steps) {
        holds(TestSize.seed(1), simulator -> {
            try (Deployment deployment = new Deployment(simulator, Layout.HOSTS, 3, false)) {
                FreshnessOperator run = new FreshnessOperator(deployment);
                run.clients.run(SECOND);
                new SlowFaults(deployment).delay(run.machine(2), 300 * MILLI);
                run.clients.read(3 * SECOND);
                // A burst from idle would go in datagrams, and skip the peer.
                for (int i = 0; i < 25; i++) {
                    run.clients.write(run.process(0), "plain-0", FreshnessJudge.Kind.PUT, 0);
                    run.clients.readEverywhere("plain-0");
                    simulator.run(200 * MILLI);
                }
                steps.accept(run);
            }
        });
    }

    private void writeAgainAndAgain(FreshnessOperator run, String key, int valueBytes) {
        if (durations.size() < WRITES) {
            write(run, key, valueBytes, () -> writeAgainAndAgain(run, key, valueBytes));
        }
    }

    private void write(FreshnessOperator run, String key, int valueBytes, Runnable then) {
        long beganNanos = run.simulator.nanos();
        SimulatedRequest request = run.clients.requestAt(run.process(0));
        request.begin(KeyUse.WRITE, Work.ofEntry(valueBytes), () -> {
            byte[] value = new byte[valueBytes];
            run.simulator.random.nextBytes(value);
            run.process(0).cache().put(key.getBytes(UTF_8), value, WriteOptions.DEFAULT);
            request.reply(isMarked -> {
                durations.add(run.simulator.nanos() - beganNanos);
                then.run();
            });
        });
    }
}
