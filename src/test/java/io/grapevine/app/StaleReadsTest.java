package io.grapevine.app;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.testkit.FeedClient;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Slow;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** A read of strong keys over HTTP returns every acknowledged write, or says that it may not. */
@Slow
final class StaleReadsTest {

    private static final byte[] NO_BODY = {};

    private static boolean isStale(NodeClient.Answer response) {
        return "true".equals(response.header("Grapevine-Stale"));
    }

    private static void awaitKind(FeedClient feed, String kind) {
        String found;
        do {
            found = Objects.requireNonNull(feed.next()).path("kind").asText();
        } while (!found.equals(kind));
    }

    private static @Nullable CacheEntry readAtLeader(GrapevineNode node, String key) {
        return ByteKeyCache.of(node.cache()).router()
                .readAtLeader(key.getBytes(StandardCharsets.UTF_8), ForkJoinPool.commonPool()).join().entry();
    }

    @Test
    void responsesAndFeedsSayWhenThereIsNoLeader(@TempDir Path directory) {
        try (OperatedCluster cluster = new OperatedCluster(directory, 3, OperatedCluster::strong).startAll();
                Jedis redis = cluster.redis(2)) {
            cluster.awaitVoters();
            redis.set("s:key", "old");
            soon().until(() -> !isStale(cluster.http(1).getEntry("s:key")));
            int port = cluster.node(1).http().port();
            try (FeedClient strong = FeedClient.ofLines(port, "prefix=s");
                    FeedClient merged = FeedClient.ofLines(port, "prefix=m")) {
                cluster.http(1).must("POST", "/v1/cluster/disconnect", NO_BODY);
                awaitKind(strong, "stale");
                soon().ignoreExceptions().until(() -> redis.set("s:key", "new").equals("OK"));
                for (String path : List.of("/v1/entries/s:key", "/v1/entries/s:none", "/v1/entries", "/cache/s:key")) {
                    assertThat(isStale(cluster.http(1).must("GET", path, NO_BODY))).as(path).isTrue();
                }
                assertThat(cluster.run(1, "get", "s:key")).startsWith("0 old").contains("may be out of date");
                try (FeedClient late = FeedClient.ofLines(port, "prefix=s:key")) {
                    assertThat(Objects.requireNonNull(late.next()).path("kind").asText()).isEqualTo("stale");
                }
                cluster.http(1).must("PUT", "/v1/entries/m", NO_BODY);
                // A disconnected node reaches no majority either.
                assertThat(isStale(cluster.http(1).getEntry("m"))).isTrue();
                awaitKind(merged, "created");

                cluster.http(1).must("POST", "/v1/cluster/connect", NO_BODY);
                awaitKind(strong, "fresh");
                assertThat(cluster.node(1).cache().get("s:key")).extracting(CacheEntry::text).isEqualTo("new");
            }
        }
    }

    @Test
    void theLeaderReturnsAcknowledgedValuesToAnyNode(@TempDir Path directory) {
        try (OperatedCluster cluster = new OperatedCluster(directory, 3, OperatedCluster::strong).startAll();
                Jedis redis = cluster.redis(1)) {
            cluster.awaitVoters();
            for (int node = 1; node <= 3; node++) {
                redis.hset("s:hash", "field", "value " + node);
                assertThat(readAtLeader(cluster.node(node), "s:hash")).extracting(CacheEntry::text)
                        .isEqualTo("{\"field\":\"value " + node + "\"}");
                redis.del("s:hash");
                assertThat(readAtLeader(cluster.node(node), "s:hash")).isNull();
            }
        }
    }
}
