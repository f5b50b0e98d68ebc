package io.grapevine.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.http.RequestTextFuzzer;
import io.grapevine.net.tcp.FrameFuzzer;
import io.grapevine.protocol.DatagramFuzzer;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Runs the targets of {@link FuzzRun} without Jazzer, on random mutations of their first inputs. */
final class FuzzTargetsTest {

    private static final int MUTATIONS = TestSize.of(3_000, 20_000);

    @FunctionalInterface
    private interface Target {
        void fuzzerTestOneInput(byte[] input) throws Exception;
    }

    @Test
    void everyTargetHandlesMutationsOfItsFirstInputs() throws Exception {
        takes(DatagramFuzzer::fuzzerTestOneInput, DatagramFuzzer.seeds());
        takes(FrameFuzzer::fuzzerTestOneInput, FrameFuzzer.seeds());
        takes(RequestTextFuzzer::fuzzerTestOneInput, RequestTextFuzzer.seeds());
    }

    private static void takes(Target target, List<byte[]> seeds) throws Exception {
        assertThat(seeds).isNotEmpty();
        for (byte[] seed : seeds) {
            target.fuzzerTestOneInput(seed);
        }
        SplittableRandom random = new SplittableRandom(9);
        for (int i = 0; i < MUTATIONS; i++) {
            byte[] seed = seeds.get(random.nextInt(seeds.size()));
            target.fuzzerTestOneInput(Mutator.mutate(random, seed, 0, 0, seeds.get(random.nextInt(seeds.size()))));
        }
    }
}
