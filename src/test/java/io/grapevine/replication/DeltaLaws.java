package io.grapevine.replication;

import static org.assertj.core.api.Assertions.fail;

import io.grapevine.testkit.TestSize;
import org.junit.jupiter.api.Test;

/** Exchanges are for what got lost for good. While nodes hear each other, deltas alone make them equal. */
final class DeltaLaws {

    private static final int SEEDS = TestSize.of(10, 60);
    private static final double LOSS = 0.15;

    /** Whenever a node ends, each of the others has whole commands only, and so has who goes on with its work. */
    @Test
    void commandsArriveAsAWhole() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            DeltaNetwork network = new DeltaNetwork(seed, 3, seed % 2 == 0 ? 0 : LOSS);
            for (int turn = 0; turn < 3; turn++) {
                network.runCommands(15);
                network.run(5 * Side.SECOND);
                if (!network.isEqual()) {
                    fail("seed " + seed + ", turn " + turn + ": only some have " + network.held() + ", and these are unknown: " + network.unknown() + "\n" + network.log());
                }
            }
        }
    }

    /** An exchange fetches entries one by one. If it brought some of a command that no batch has brought yet, the rest would end with the node. */
    @Test
    void exchangesLeaveNoPartOfACommand() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            DeltaNetwork network = new DeltaNetwork(seed, 3, 0).withExchanges();
            for (long turn = 0; turn < 10 + seed % 20; turn++) {
                network.runCommands(2);
                network.run(40 * Side.MILLI);
            }
            network.endFirst();
            network.run(10 * Side.SECOND);
            network.checkWholeCommands();
        }
    }

    @Test
    void nodesAreEqualOnceAllDeltasHaveArrived() {
        for (long seed = 1; seed <= SEEDS; seed++) {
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
