package io.grapevine.testkit;

import io.grapevine.driver.NodeClock;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.NodeSettings;
import io.grapevine.tools.sim.SimulatedNodes;
import java.util.random.RandomGenerator;

/** Adds the driver to {@link SimulatedNodes}, which may depend only on the core. */
public final class SimulatedDrivers {

    private SimulatedDrivers() {}

    public static NodeDriver create(NodeSettings settings, RandomGenerator random, NodeClock clock) {
        NodeDriver driver = new NodeDriver(SimulatedNodes.create(settings, random, clock.now()), clock);
        driver.trackStaleness();
        return driver;
    }
}
