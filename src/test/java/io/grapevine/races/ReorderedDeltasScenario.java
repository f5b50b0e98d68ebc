package io.grapevine.races;

import static io.grapevine.races.RaceCluster.MILLI;
import static io.grapevine.races.RaceCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.WriteOptions;
import io.grapevine.testkit.TestSize;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A value that the same three nodes keep changing does not grow, in whatever order their deltas arrive. */
class ReorderedDeltasScenario {

    private static final String KEY = "key";
    /** Room for numbers that get longer. */
    private static final int SLACK_BYTES = 64;

    @ParameterizedTest
    @ValueSource(strings = {"add", "patch", "HINCRBY"})
    void reorderedDeltasDoNotGrowAValue(String name) {
        Request request = Requests.named(name);
        SplittableRandom random = new SplittableRandom(TestSize.seed(1));
        try (RaceCluster cluster = new RaceCluster(TestSize.seed(1))) {
            int before = settledBytes(cluster, request);
            for (int round = 0; round < 1_000; round++) {
                // The third node gets the changes of the connected two later, and the last one first.
                int first = random.nextInt(3);
                cluster.reverseHeldDatagrams();
                cluster.connectOnly(first, (first + 1) % 3);
                for (int count = 0; count < 3; count++) {
                    change(cluster, request, random.nextInt(3));
                    cluster.run(2 * MILLI);
                }
            }
            assertThat(settledBytes(cluster, request))
                    .as("bytes, from %d", before)
                    .isLessThanOrEqualTo(before + SLACK_BYTES);
        }
    }

    /** The size of the value after each node has changed it in turn. */
    private static int settledBytes(RaceCluster cluster, Request request) {
        cluster.connectAll();
        for (int node = 0; node < 3; node++) {
            cluster.run(SECOND);
            change(cluster, request, node);
        }
        return Objects.requireNonNull(cluster.client(2).get(KEY)).weightBytes();
    }

    private static void change(RaceCluster cluster, Request request, int node) {
        cluster.client(node).send(KEY, request, node, WriteOptions.FOREVER);
    }
}
