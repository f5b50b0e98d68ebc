package io.grapevine.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grapevine.Grapevine;
import io.grapevine.config.NodeConfig;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.cache.Cache;

/** The caches of Spring on two nodes whose keys are all strong, so that one is the leader and the other a follower. */
final class StrongKeysTest {

    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final List<Grapevine> NODES = new ArrayList<>();

    @BeforeAll
    static void start() {
        for (int i = 1; i <= 2; i++) {
            List<String> seeds = NODES.stream().map(node -> node.gossip().toString()).toList();
            NODES.add(Grapevine.start(NodeConfig.builder("node-" + i).gossip("127.0.0.1", 0).seeds(seeds).voters("node-1").strongKeys("*").build()));
        }
        NODES.forEach(node -> assertTrue(node.awaitReady(PATIENCE)));
    }

    @AfterAll
    static void stop() {
        NODES.get(1).close();
        NODES.get(0).close();
    }

    private static Cache cache(int node, String name) {
        return new GrapevineCacheManager(NODES.get(node), new Jackson2Format(null, new TrustedClasses(List.of("shop")), StrongKeysTest.class.getClassLoader()),
                new CacheSettings("", null, Map.of(), CacheSettings.Format.JSON, null)).getCache(name);
    }

    @Test
    void theOtherNodeShowsEachWrite() {
        for (int node = 0; node < 2; node++) {
            Cache writer = cache(node, "shown");
            Cache reader = cache(1 - node, "shown");
            writer.put("a", "put");
            assertEquals("put", reader.putIfAbsent("a", "other").get());
            writer.evict("a");
            assertNull(reader.get("a"));
            assertEquals("loaded", writer.get("a", () -> "loaded"));
            assertEquals("loaded", reader.get("a", () -> "loaded again"));
            assertTrue(writer.invalidate());
            assertNull(reader.get("a"));
        }
    }

    /** Reactive methods put their results on an event loop. */
    @Test
    void anEventLoopDefersItsWrites() throws Exception {
        Cache cache = cache(1, "deferred");
        CompletableFuture<String> shown = new CompletableFuture<>();
        Vertx vertx = Vertx.vertx();
        NODES.get(0).cache().listen(event -> {
            if (event.entry().text().contains("last")) {
                shown.complete(event.entry().key());
            }
        });
        try {
            CompletableFuture.runAsync(() -> {
                cache.put("a", "first");
                cache.evict("a");
                cache.put("a", "last");
            }, task -> vertx.runOnContext(now -> task.run())).join();
            assertTrue(shown.get(PATIENCE.toSeconds(), TimeUnit.SECONDS).endsWith("a"));
            assertEquals("last", cache(0, "deferred").get("a").get());
        } finally {
            vertx.close();
        }
    }
}
