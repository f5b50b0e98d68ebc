package io.grapevine.app;

import static io.grapevine.testkit.Patience.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.driver.NodeClock;
import io.grapevine.testkit.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** A node that is its only seed listens for former peers before it founds a cluster. */
@Slow
final class FoundingTest {

    private static final byte[] NO_BODY = {};

    @ParameterizedTest(name = "Redis: {0}")
    @ValueSource(booleans = {false, true})
    void theFirstRequestWaitsInsteadOfFailing(boolean isRedis, @TempDir Path directory) {
        try (OperatedCluster cluster = new OperatedCluster(directory, 1, config -> {})) {
            cluster.start(1, NodeClock.ofSystem());
            // On a busy machine, the node may already be ready.
            soon().untilAsserted(() -> {
                byte[] probe =
                        cluster.http(1).must("GET", "/health/ready", NO_BODY).body();
                assertThat(new String(probe, UTF_8)).containsAnyOf("listening for", "\"ready\"");
            });
            if (isRedis) {
                try (Jedis redis = cluster.redis(1)) {
                    assertThat(redis.get("key")).isNull();
                }
            } else {
                var answer = cluster.http(1).must("GET", "/v1/entries/key", NO_BODY);
                assertThat(answer.statusCode()).isEqualTo(404);
            }
        }
    }
}
