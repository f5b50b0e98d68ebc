package io.grapevine.tools.sim;

import static io.grapevine.tools.sim.ChaosLaws.holds;

import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Does the same as {@link ChaosLaws} with clusters of hundreds of nodes, {@code -Dgrapevine.chaos.nodes} at most. */
@Slow
final class LargeClustersLaws {

    /** Number of nodes in the largest cluster; set another with {@code -Dgrapevine.chaos.nodes}. The time grows faster than the number. */
    private static final int MOST_NODES = Integer.getInteger("grapevine.chaos.nodes", TestSize.of(130, 200));
    private static final int SEEDS_OF_100 = 1;
    private static final long SECOND = 1_000_000_000L;

    @Test
    void guaranteesHoldWithAHundredNodes() throws Exception {
        holds(LongStream.rangeClosed(1, SEEDS_OF_100), seed -> hundred());
    }

    /** Hundreds of nodes join, take a few writes, and lose some processes and datagrams. */
    @Test
    void guaranteesHoldWithHundredsOfNodes() throws Exception {
        WriteLoad load = new WriteLoad(4, 12, 0.3, 0.3, SECOND, 5 * SECOND, 8, 200, 0, 3_000);
        Faults faults = new Faults(0, 0, 0, 60, 0, 0.3, 60, SECOND / 2, 0, 0, 2 * SECOND, 0);
        Scenario large = Scenario.calm(MOST_NODES, 3 * SECOND).with(LinkConditions.LAN.withLoss(0.01)).with(faults).with(load);
        holds(LongStream.of(1), seed -> large);
    }

    /** Many faults on a bad network, and so few keys that the oracle checks each of them after every event. */
    private static Scenario hundred() {
        WriteLoad load = new WriteLoad(20, 12, 0.3, 0.3, SECOND / 2, 5 * SECOND, 8, 200, 0.05, 3_000);
        Faults faults = new Faults(10, 10, 5, 30, 0.5, 0.3, 30, 2 * SECOND, 5, 5, 5 * SECOND, 0.2);
        return Scenario.calm(100, TestSize.of(2, 5) * SECOND).with(new LinkConditions(0.05, 0.02, 0.05, 50_000, 5_000_000)).with(faults)
                .with(new Clocks(1_000, 200)).with(load);
    }
}
