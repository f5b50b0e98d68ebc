package io.grapevine.app;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.Cache;
import io.grapevine.driver.NodeClock;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;

/**
 * A client removes something that does not exist at a node whose clock is ahead, and then writes it at another node. The write has to stay, through whichever
 * interface the removal came. Invalidating a cache entry and filling it again is that sequence.
 */
@Slow
final class RemoveThenWriteTest {

    private static final int ROUNDS = 200;
    private static final long CLOCK_STEP_MILLIS = 20;
    private static final byte[] NO_BODY = new byte[0];

    private record Sequence(String name, Consumer<String> removal, Consumer<String> write) {}

    @TempDir
    private Path directory = Path.of("");
    private final AtomicLong aheadMillis = new AtomicLong();

    @Test
    void theWriteStays() {
        try (OperatedCluster cluster = new OperatedCluster(directory, 2, config -> {})) {
            cluster.start(1, new NodeClock(System::nanoTime, () -> System.currentTimeMillis() + aheadMillis.get(), () -> -1));
            cluster.startAll();
            try (Jedis ahead = cluster.redis(1); Jedis behind = cluster.redis(2)) {
                for (Sequence sequence : sequences(ahead, cluster.http(1), cluster.node(1).cache(), behind)) {
                    for (int round = 0; round < ROUNDS; round++) {
                        String key = sequence.name + "." + round + ".";
                        // The other node cannot know of this step from gossip yet.
                        aheadMillis.addAndGet(CLOCK_STEP_MILLIS);
                        sequence.removal.accept(key);
                        sequence.write.accept(key);
                        assertThat(ahead.ttl(key)).as("%s exists and has no ttl", key).isEqualTo(-1);
                    }
                }
            }
            soon().until(() -> cluster.http(1).digest().equals(cluster.http(2).digest()));
        }
    }

    private static List<Sequence> sequences(Jedis ahead, NodeClient http, Cache cache, Jedis behind) {
        Consumer<String> set = key -> behind.set(key, "v");
        Consumer<String> addMember = key -> behind.sadd(key, "v");
        return List.of(
                new Sequence("del", ahead::del, set),
                new Sequence("expire", key -> ahead.expire(key, 1_000), set),
                new Sequence("srem", key -> ahead.srem(key, "v"), addMember),
                new Sequence("hdel", key -> ahead.hdel(key, "f"), key -> behind.hset(key, "f", "v")),
                new Sequence("zrem", key -> ahead.zrem(key, "v"), key -> behind.zadd(key, 1, "v")),
                new Sequence("script", key -> ahead.eval("return redis.call('SREM', KEYS[1], 'v')", 1, key), addMember),
                new Sequence("transaction", key -> removeInTransaction(ahead, key), set),
                new Sequence("flushdb", key -> ahead.flushDB(), set),
                new Sequence("http-delete", key -> assertThat(http.remove(key)).isEqualTo(404), set),
                new Sequence("http-acks", key -> call(http, "DELETE", "/v1/entries/" + key, 404, "Grapevine-Acks", "all"), set),
                new Sequence("http-touch", key -> call(http, "POST", "/v1/touch/" + key + "?ttl=1h", 404), set),
                new Sequence("http-prefix", key -> call(http, "DELETE", "/v1/entries?prefix=" + key, 200), set),
                new Sequence("http-redis", key -> call(http, "POST", "/v1/redis/srem/" + key + "/v", 200), addMember),
                new Sequence("disperse", key -> call(http, "DELETE", "/cache/" + key, 200), set),
                new Sequence("gossip-cache", key -> call(http, "DELETE", "/delete/" + key, 404), set),
                new Sequence("java", key -> cache.synced(() -> cache.remove(key)), set));
    }

    private static void removeInTransaction(Jedis redis, String key) {
        try (Transaction transaction = redis.multi()) {
            transaction.del(key);
            transaction.exec();
        }
    }

    private static void call(NodeClient http, String method, String path, int status, String... headers) {
        assertThat(http.must(method, path, NO_BODY, headers).statusCode()).as("%s %s", method, path).isEqualTo(status);
    }
}
