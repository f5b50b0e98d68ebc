package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;

import io.grapevine.strong.sim.Network.Cut;
import io.grapevine.strong.sim.Network.Delay;
import io.grapevine.strong.sim.Network.Protocol;
import java.util.EnumSet;

/** Makes machines slow without stopping them. Each fault lasts until {@link #heal}. */
final class SlowFaults {

    private final Deployment deployment;
    private final Simulator simulator;
    private int healCount;

    SlowFaults(Deployment deployment) {
        this.deployment = deployment;
        this.simulator = deployment.simulator;
    }

    void delay(Machine machine, long roundTripNanos) {
        deployment.note("adds " + roundTripNanos / MILLI + " ms to the round trips of " + machine);
        deployment.cluster.network.add(new Delay(roundTripNanos / 2, (from, to) -> from == machine || to == machine));
    }

    void delayLink(Machine one, Machine other, long roundTripNanos) {
        deployment.note("adds " + roundTripNanos / MILLI + " ms to the round trip of " + one + " and " + other);
        deployment.cluster.network.add(new Delay(roundTripNanos / 2, FreshnessOperator.link(one, other)));
    }

    /** As a CPU quota or a struggling garbage collector does. */
    void throttle(Machine machine, long pauseNanos, long periodNanos) {
        deployment.note("pauses " + machine + " for " + pauseNanos / MILLI + " of each " + periodNanos / MILLI + " ms");
        pauseAgain(machine, pauseNanos, periodNanos, healCount);
    }

    void flap(Machine machine, long downNanos, long periodNanos) {
        deployment.note(
                "cuts off " + machine + " for " + downNanos / MILLI + " of each " + periodNanos / MILLI + " ms");
        long beganNanos = simulator.nanos();
        deployment.cluster.network.add(new Cut(
                EnumSet.allOf(Protocol.class),
                (from, to) -> (from == machine || to == machine)
                        && (simulator.nanos() - beganNanos) % periodNanos < downNanos));
    }

    void heal() {
        deployment.note("heals all machines and links");
        healCount++;
        deployment.cluster.network.heal();
    }

    private void pauseAgain(Machine machine, long pauseNanos, long periodNanos, int sinceHealCount) {
        if (healCount == sinceHealCount) {
            NodeProcess node = machine.process();
            if (node != null) {
                node.pause(pauseNanos);
            }
            simulator.after(periodNanos, () -> pauseAgain(machine, pauseNanos, periodNanos, sinceHealCount));
        }
    }
}
