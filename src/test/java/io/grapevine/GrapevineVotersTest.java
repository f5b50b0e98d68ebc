package io.grapevine;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.AtomicResult.Status;
import io.grapevine.config.NodeConfig;
import io.grapevine.config.NodeConfigBuilder;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Embedded nodes with atomic keys. Apart from {@link GrapevineTest}, because both mostly wait, and are the last tests to run. */
final class GrapevineVotersTest {

    private static NodeConfigBuilder config(String name, Grapevine... seeds) {
        return NodeConfig.builder(name)
                .gossip("127.0.0.1", 0)
                .maxBytes(16 << 20)
                .voters("first", "second", "third")
                .seeds(List.of(seeds).stream().map(seed -> seed.gossip().toString()).toList());
    }

    @Test
    void theFirstAtomicOperationOfAReadyNodeFindsTheVoters() {
        try (Grapevine first = Grapevine.start(config("first").build());
                Grapevine second = Grapevine.start(config("second", first).build());
                Grapevine third = Grapevine.start(config("third", first).build());
                Grapevine other = Grapevine.start(config("other", first).build())) {
            for (Grapevine node : List.of(other, first, second, third)) {
                assertThat(node.awaitReady(Patience.TIME)).isTrue();
                assertThat(node.cache().atomic().add("visits", 1).toCompletableFuture().join().isDone()).isTrue();
            }
        }
    }

    @Test
    @Slow
    void doesNotWaitForeverForAVoterThatIsMissing() {
        try (Grapevine node = Grapevine.start(config("first").build());
                Grapevine other = Grapevine.start(config("other", node).build())) {
            assertThat(other.awaitReady(Duration.ofDays(1_000_000))).isTrue();
            assertThat(node.awaitReady(Patience.TIME)).isTrue();
            assertThat(other.cache().atomic(Duration.ofMillis(1)).get("visits").toCompletableFuture().join().status()).isEqualTo(Status.UNAVAILABLE);
        }
    }
}
