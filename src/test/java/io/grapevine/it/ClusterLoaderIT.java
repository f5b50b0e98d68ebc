package io.grapevine.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.app.GrapevineNode;
import io.grapevine.cache.Codec;
import io.grapevine.cache.LoadOptions;
import io.grapevine.cache.TypedCache;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.Patience;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that a loader runs once in a whole cluster, on real nodes that vote. */
@ExtendWith(VertxExtension.class)
class ClusterLoaderIT {

    private static final int KEYS = 20;
    private static final LoadOptions OPTIONS = LoadOptions.ttl(Duration.ofHours(1)).withTimeout(Patience.TIME);

    private final Map<String, List<String>> loadedBy = new ConcurrentHashMap<>();
    private final CountDownLatch allAsked = new CountDownLatch(1);
    private final CountDownLatch never = new CountDownLatch(1);

    private TypedCache<String> cache(GrapevineNode node) {
        return node.cache().typed("rate/", Codec.text()).withLoader(key -> {
            loadedBy.computeIfAbsent(key, any -> new CopyOnWriteArrayList<>()).add(node.name());
            allAsked.await();
            if (key.equals("slow") && requireNonNull(loadedBy.get(key)).size() == 1) {
                never.await();
            }
            return "by " + node.name();
        }, OPTIONS);
    }

    @Test
    void readersOfAllNodesWaitForOneLoadAlsoIfItsNodeIsKilled(Vertx vertx) {
        try (Cluster cluster = Cluster.empty(vertx, 3)) {
            for (int i = 0; i < 3; i++) {
                cluster.start(config -> config.voters("node-1", "node-2", "node-3"));
            }
            cluster.awaitReady();
            await().atMost(Patience.TIME).until(() -> cluster.nodes().stream().noneMatch(GrapevineNode::awaitsVoters));
            List<TypedCache<String>> caches = cluster.nodes().stream().map(this::cache).toList();
            List<CompletableFuture<@Nullable String>> reads = new ArrayList<>();
            for (int i = 0; i < KEYS; i++) {
                for (TypedCache<String> cache : caches) {
                    reads.add(cache.async().get("key-" + i).toCompletableFuture());
                    reads.add(cache.async().get("key-" + i).toCompletableFuture());
                }
            }
            await().atMost(Patience.TIME).until(() -> loadedBy.size() == KEYS);
            allAsked.countDown();
            reads.forEach(CompletableFuture::join);
            // A node that is paused for as long as a lock lives loses it, and another node loads the value too.
            long lostLocks = cluster.nodes().stream()
                    .mapToLong(node -> node.driver().counters().pausedNanos() / 5_000_000_000L)
                    .sum();
            loadedBy.forEach((key, nodes) -> {
                assertThat((long) nodes.size()).as("loads of %s", key).isBetween(1L, 1 + lostLocks);
                List<String> loaded = nodes.stream().map(name -> "by " + name).toList();
                if (lostLocks > 0) {
                    await().atMost(Patience.TIME)
                            .until(() -> caches.stream().allMatch(cache -> cache.getIfPresent(key) != null));
                }
                assertThat(caches).allMatch(cache -> loaded.contains(cache.getIfPresent(key)));
            });

            List<CompletableFuture<@Nullable String>> slow = new ArrayList<>();
            caches.forEach(cache -> slow.add(cache.async().get("slow").toCompletableFuture()));
            await().atMost(Patience.TIME).until(() -> loadedBy.containsKey("slow"));
            int killed = Integer.parseInt(requireNonNull(loadedBy.get("slow")).get(0).substring("node-".length())) - 1;
            Cluster.result(cluster.node(killed).close());
            slow.remove(killed);
            slow.forEach(CompletableFuture::join);
            assertThat(loadedBy.get("slow")).as("the killed one, and one of the others").hasSize(2).doesNotHaveDuplicates();
            never.countDown();
        }
    }
}
