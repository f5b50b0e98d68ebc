package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.MembershipOperatorLaws.holds;
import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.WriteOptions;
import io.grapevine.lease.Standby.Phase;
import io.grapevine.strong.sim.Deployment.Layout;
import io.grapevine.testkit.TestSize;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A cluster with a steady writer at each node, in which a scenario makes members slow. */
final class SlowMemberRun {

    enum Fault {
        SLOW_LINK,
        CPU_QUOTA,
        LONG_PAUSES,
        FLAPPING_LINK
    }

    final FreshnessOperator operator;
    final Simulator simulator;
    final SlowFaults faults;
    /** The machines whose writer rests. */
    final Set<Machine> resting = new HashSet<>();
    /** The writes since the last {@link #run} began. */
    final List<Write> writes = new ArrayList<>();

    long meanGapNanos = 60 * MILLI;
    int batchSize = 1;

    record Write(Machine machine, long nanos, boolean isMarked) {}

    private int serial;

    private SlowMemberRun(Deployment deployment) {
        operator = new FreshnessOperator(deployment);
        simulator = deployment.simulator;
        faults = new SlowFaults(deployment);
        deployment.cluster.machines.forEach(this::write);
    }

    static void with(int size, Consumer<Deployment> setup, Consumer<SlowMemberRun> steps) {
        int first = TestSize.seed(1);
        int count = Integer.getInteger("grapevine.slow.seeds", TestSize.of(1, 50));
        for (long seed = first; seed < first + count; seed++) {
            holds(seed, simulator -> {
                try (Deployment deployment = new Deployment(simulator, Layout.PODS, size, false)) {
                    setup.accept(deployment);
                    steps.accept(new SlowMemberRun(deployment));
                }
            });
        }
    }

    void cause(Fault fault, Machine machine) {
        switch (fault) {
            case SLOW_LINK -> faults.delay(machine, 100 * MILLI);
            case CPU_QUOTA -> faults.throttle(machine, 80 * MILLI, 100 * MILLI);
            case LONG_PAUSES -> faults.throttle(machine, 1_200 * MILLI, 4 * SECOND);
            case FLAPPING_LINK -> faults.flap(machine, 2 * SECOND, 4 * SECOND);
        }
    }

    void run(int seconds) {
        writes.clear();
        simulator.run(seconds * SECOND);
    }

    Machine machine(int index) {
        return operator.machine(index);
    }

    Phase phase(int index) {
        return operator.process(index).standbyPhase();
    }

    /** Returns how long it took, to a tenth of a second. */
    long await(int index, Phase phase, int maxSeconds) {
        long beganNanos = simulator.nanos();
        while (phase(index) != phase) {
            assertThat(simulator.nanos() - beganNanos)
                    .as("the wait for %s in %s", phase, phase(index))
                    .isLessThan(maxSeconds * SECOND);
            simulator.run(100 * MILLI);
        }
        return simulator.nanos() - beganNanos;
    }

    /** The members that a node reports as slow. */
    List<String> slowAt(int index) {
        return operator.process(index).driver().call((node, now) -> node.slowMembers());
    }

    private void write(Machine machine) {
        NodeProcess node = machine.process();
        if (node != null && node.isReady() && !resting.contains(machine)) {
            long beganNanos = simulator.nanos();
            SimulatedRequest request = operator.clients.requestAt(node);
            request.begin(true, () -> {
                for (int count = 0; count < batchSize; count++) {
                    node.cache().put(("k" + serial++ % 10_000).getBytes(UTF_8), new byte[100], WriteOptions.DEFAULT);
                }
                request.reply(isMarked -> writes.add(new Write(machine, simulator.nanos() - beganNanos, isMarked)));
            });
        }
        simulator.after(simulator.random.nextLong(1, 2 * meanGapNanos), () -> write(machine));
    }
}
