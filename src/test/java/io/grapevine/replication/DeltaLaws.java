package io.grapevine.replication;

import static org.assertj.core.api.Assertions.fail;

import io.grapevine.testkit.TestSize;
import org.junit.jupiter.api.Test;

/** Exchanges are for what got lost for good. While nodes hear each other, deltas alone make them equal. */
final class DeltaLaws {

    private static final int SEEDS = TestSize.of(10, 60, 300);
    private static final double LOSS = 0.15;

    @Test
    void nodesAreEqualOnceAllDeltasHaveArrived() {
        for (long seed : TestSize.seeds(1, SEEDS)) {
            DeltaNetwork network = new DeltaNetwork(seed, 3, seed % 2 == 0 ? 0 : LOSS);
            for (int turn = 0; turn < 3; turn++) {
                network.write(15);
                network.run(3 * Side.SECOND);
                if (!network.isEqual()) {
                    fail("seed " + seed + ", turn " + turn + ": only some have " + network.held() + ", and these are unknown: " + network.unknown() + "\n" + network.log());
                }
            }
        }
    }
}
