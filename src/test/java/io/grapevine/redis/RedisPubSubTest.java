package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.app.GrapevineNode;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.lettuce.core.RedisClient;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;

/** Tests messages, notifications and invalidations between clients on three nodes. */
final class RedisPubSubTest {

    private static final int NODES = 3;

    @AutoClose
    private static Cluster cluster = Cluster.of(NODES, RedisPubSubTest::withEvents);

    private static ConfigText withEvents(ConfigText config) {
        config.withRedis().redis().put("notifyKeyspaceEvents", "KEA");
        return config;
    }

    private static int port(int index) {
        GrapevineNode node = cluster.node(index);
        return node.redis().port();
    }

    private static RespClient client(int index) throws IOException {
        return new RespClient(port(index));
    }

    private static void publish(RespClient client, String channel, String prefix, int count) throws IOException {
        StringBuilder commands = new StringBuilder();
        for (int i = 0; i < count; i++) {
            commands.append(RespClient.command(List.of("PUBLISH", channel, prefix + i)));
        }
        client.send(commands.toString());
    }

    private static List<String> numbered(String channel, String prefix, int count) {
        List<String> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add("[\"message\", \"" + channel + "\", \"" + prefix + i + "\"]");
        }
        return all;
    }

    @Test
    void reachesTheSubscribersOfAllNodesInOrder() throws IOException {
        int count = 2_000;
        List<RespClient> subscribers = new ArrayList<>();
        try (RespClient one = client(0); RespClient other = client(1)) {
            for (int i = 0; i < NODES; i++) {
                subscribers.add(client(i));
                assertThat(subscribers.get(i).run("SUBSCRIBE news")).isEqualTo("[\"subscribe\", \"news\", :1]");
            }
            await().atMost(Patience.TIME).until(() -> one.run("PUBSUB NUMSUB news").equals("[\"news\", :3]"));
            publish(one, "news", "a", count);
            publish(other, "news", "b", count);
            for (RespClient subscriber : subscribers) {
                List<String> received = new ArrayList<>();
                for (int i = 0; i < 2 * count; i++) {
                    received.add(subscriber.reply());
                }
                assertThat(received.stream().filter(message -> message.contains("\"a"))).isEqualTo(numbered("news", "a", count));
                assertThat(received.stream().filter(message -> message.contains("\"b"))).isEqualTo(numbered("news", "b", count));
            }
            assertThat(one.reply()).as("subscribers at all nodes").isEqualTo(":3");
        } finally {
            for (RespClient subscriber : subscribers) {
                subscriber.close();
            }
        }
    }

    /** Servers that answer each other, such as those of socket.io, wait for as many answers as there are subscribers. */
    @Test
    void countsTheSubscribersOfAllNodes() throws IOException {
        try (RespClient first = client(0); RespClient asking = client(2)) {
            first.run("SUBSCRIBE all");
            try (RespClient second = client(1); RespClient third = client(1)) {
                second.run("SUBSCRIBE all");
                third.run("PSUBSCRIBE al*");
                third.run("SSUBSCRIBE all");
                await().atMost(Patience.TIME).until(() -> asking.run("PUBLISH all 1").equals(":3"));
                assertThat(asking.run("PUBSUB NUMSUB all other")).isEqualTo("[\"all\", :2, \"other\", :0]");
                assertThat(asking.run("PUBSUB NUMPAT")).isEqualTo(":1");
                assertThat(asking.run("PUBSUB CHANNELS al?")).isEqualTo("[\"all\"]");
                await().atMost(Patience.TIME).until(() -> asking.run("SPUBLISH all 1").equals(":1"));
                assertThat(asking.run("PUBSUB SHARDNUMSUB all")).isEqualTo("[\"all\", :1]");
                assertThat(asking.run("PUBSUB SHARDCHANNELS")).isEqualTo("[\"all\"]");
                assertThat(asking.run("KEYS *all*")).isEqualTo("[]");
                first.send(RespClient.command(List.of("UNSUBSCRIBE", "all")));
            }
            await().atMost(Patience.TIME).until(() -> asking.run("PUBLISH all 1").equals(":0"));
            assertThat(asking.run("PUBSUB CHANNELS al*")).isEqualTo("[]");
        }
    }

    @Test
    void showsMessagesNowhereElse() throws IOException {
        try (RespClient one = client(0); RespClient other = client(1); RespClient subscriber = client(1)) {
            subscriber.run("SUBSCRIBE secret");
            assertThat(one.run("MSET plain 1 beside 2")).isEqualTo("+OK");
            publish(one, "secret", "m", 50);
            for (int i = 0; i < 50; i++) {
                subscriber.reply();
                one.reply();
            }
            assertThat(other.run("KEYS *")).doesNotContain("msg:");
            assertThat(other.run("SCAN 0 COUNT 10000")).doesNotContain("msg:");
            assertThat(other.run("SELECT 0")).isEqualTo("+OK");
            assertThat(cluster.node(1).cache().list("\0", null, 100).entries()).isEmpty();
            assertThat(other.run("DBSIZE")).isEqualTo(":" + other.run("KEYS *").split(", ").length);
        }
    }

    @Test
    void tellsOfChangesOnOtherNodes() throws IOException {
        try (RespClient writer = client(0); RespClient listener = client(2); RespClient admin = client(2)) {
            assertThat(admin.run("CONFIG GET notify-keyspace-events")).contains("\"AKE\"");
            assertThat(listener.run("PSUBSCRIBE __key*__:*")).isEqualTo("[\"psubscribe\", \"__key*__:*\", :1]");
            writer.run("SET event 1");
            assertThat(listener.reply()).endsWith("\"__keyspace@0__:event\", \"set\"]");
            assertThat(listener.reply()).endsWith("\"__keyevent@0__:set\", \"event\"]");
            writer.run("PEXPIRE event 300");
            assertThat(listener.reply()).endsWith("\"__keyspace@0__:event\", \"expire\"]");
            assertThat(listener.reply()).endsWith("\"__keyevent@0__:expire\", \"event\"]");
            assertThat(listener.reply()).endsWith("\"__keyspace@0__:event\", \"expired\"]");
            assertThat(listener.reply()).endsWith("\"__keyevent@0__:expired\", \"event\"]");
            assertThat(admin.run("CONFIG SET notify-keyspace-events Eg")).isEqualTo("+OK");
            writer.run("SET event 2");
            writer.run("DEL event");
            assertThat(listener.reply()).endsWith("\"__keyevent@0__:del\", \"event\"]");
            assertThat(admin.run("CONFIG SET notify-keyspace-events q")).startsWith("-ERR");
            assertThat(admin.ask("CONFIG", "SET", "notify-keyspace-events", "")).isEqualTo("+OK");
            // Other tests share the node.
            assertThat(admin.run("CONFIG SET notify-keyspace-events KEA")).isEqualTo("+OK");
        }
    }

    /** A web session gets another ID when its user signs in. Who listens must not take that for its end. */
    @Test
    void tellsThatAKeyHasAnotherName() throws IOException {
        try (RespClient writer = client(0); RespClient near = client(0); RespClient far = client(2)) {
            List<RespClient> listeners = List.of(near, far);
            for (RespClient listener : listeners) {
                listener.run("PSUBSCRIBE __keyevent@*__:*");
            }
            for (String create : List.of("SET old v EX 1000", "SET old v", "HSET old f v g w", "RPUSH old a b", "INCR old")) {
                writer.run(create);
                writer.run("RENAME old fresh");
                for (RespClient listener : listeners) {
                    assertThat(until("del|rename_from", listener)).as(create).endsWith("\"__keyevent@0__:rename_from\", \"old\"]");
                    assertThat(listener.reply()).as(create).endsWith("\"__keyevent@0__:rename_to\", \"fresh\"]");
                }
                writer.run("MOVE fresh 1");
                for (RespClient listener : listeners) {
                    assertThat(until("del|move_from", listener)).as(create).endsWith("\"__keyevent@0__:move_from\", \"fresh\"]");
                    assertThat(listener.reply()).as(create).endsWith("\"__keyevent@1__:move_to\", \"fresh\"]");
                }
                writer.run("SELECT 1");
                writer.run("SET other w");
                writer.run("DEL fresh");
                for (RespClient listener : listeners) {
                    assertThat(until("del|[a-z]+_from", listener)).as(create).endsWith("\"__keyevent@1__:del\", \"fresh\"]");
                }
                writer.run("SELECT 0");
            }
        }
    }

    /** The next message whose event is one of these. */
    private static String until(String events, RespClient listener) throws IOException {
        String next = listener.reply();
        while (!next.matches(".*__:(" + events + ")\".*")) {
            next = listener.reply();
        }
        return next;
    }

    @Test
    void tellsOfChangesInEachDatabase() throws IOException {
        try (RespClient writer = client(0); RespClient all = client(1); RespClient second = client(1); RespClient admin = client(1)) {
            admin.run("CONFIG SET notify-keyspace-events KEg$");
            all.run("PSUBSCRIBE __keyspace@*__:in*");
            second.run("SUBSCRIBE __keyevent@2__:set");
            writer.run("SET in0 v");
            assertThat(all.reply()).endsWith("\"__keyspace@0__:in0\", \"set\"]");
            writer.run("SELECT 2");
            writer.ask("SET", "in\u00ff", "v");
            assertThat(all.reply()).endsWith("\"__keyspace@2__:in\u00ff\", \"set\"]");
            assertThat(second.reply()).endsWith("\"__keyevent@2__:set\", \"in\u00ff\"]");
            writer.run("FLUSHDB");
            assertThat(all.reply()).endsWith("\"__keyspace@2__:in\u00ff\", \"del\"]");
            writer.run("PUBLISH __keyevent@2__:set any");
            assertThat(second.reply()).endsWith("\"any\"]");
            admin.run("CONFIG SET notify-keyspace-events AKE");
        }
    }

    @Test
    void invalidatesCopiesInEachDatabase() throws IOException {
        try (RespClient writer = client(0); RespClient reader = client(1)) {
            reader.run("HELLO 3");
            reader.run("CLIENT TRACKING ON");
            reader.run("SELECT 5");
            reader.run("GET apart");
            writer.run("SET apart 0");
            writer.run("SELECT 5");
            writer.run("SET apart 5");
            assertThat(reader.reply()).isEqualTo(">[\"invalidate\", [\"apart\"]]");
            await().atMost(Patience.TIME).until(() -> reader.run("GET apart").equals("\"5\""));
        }
    }

    @Test
    void invalidatesCopiesAfterWritesOnOtherNodes() throws IOException {
        try (RespClient writer = client(0); RespClient reader = client(1); RespClient old = client(1); RespClient sink = client(1)) {
            writer.run("SET copied 1");
            await().atMost(Patience.TIME).until(() -> reader.run("GET copied").equals("\"1\""));
            reader.run("HELLO 3");
            assertThat(reader.run("CLIENT TRACKING ON")).isEqualTo("+OK");
            assertThat(reader.run("GET copied")).isEqualTo("\"1\"");
            String id = sink.run("CLIENT ID").substring(1);
            sink.run("SUBSCRIBE __redis__:invalidate");
            assertThat(old.run("CLIENT TRACKING ON BCAST PREFIX cop REDIRECT " + id)).isEqualTo("+OK");
            writer.run("SET other 1");
            writer.run("SET copied 2");
            assertThat(reader.reply()).isEqualTo(">[\"invalidate\", [\"copied\"]]");
            assertThat(sink.reply()).isEqualTo("[\"message\", \"__redis__:invalidate\", [\"copied\"]]");
            writer.run("SET copied 3");
            assertThat(sink.reply()).isEqualTo("[\"message\", \"__redis__:invalidate\", [\"copied\"]]");
            assertThat(reader.run("PING")).as("a key is invalidated once for each read").isEqualTo("+PONG");
        }
    }

    @Slow
    @Test
    void connectsJedisAndLettuceAtDifferentNodes() throws Exception {
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        JedisPubSub listener = new JedisPubSub() {
            @Override
            public void onSubscribe(String channel, int count) {
                received.add("subscribed " + channel);
            }

            @Override
            public void onMessage(String channel, String message) {
                received.add("jedis " + message);
            }
        };
        RedisClient lettuce = RedisClient.create("redis://127.0.0.1:" + port(1));
        Thread reading = new Thread(() -> {
            try (Jedis jedis = new Jedis("127.0.0.1", port(0), Patience.MILLIS)) {
                jedis.subscribe(listener, "chat");
            }
        });
        reading.start();
        assertThat(received.poll(20, TimeUnit.SECONDS)).isEqualTo("subscribed chat");
        try (StatefulRedisPubSubConnection<String, String> connection = lettuce.connectPubSub(); Jedis publisher = new Jedis("127.0.0.1", port(2), Patience.MILLIS)) {
            connection.addListener(new RedisPubSubAdapter<>() {
                @Override
                public void message(String pattern, String channel, String message) {
                    received.add("lettuce " + message);
                }
            });
            connection.sync().psubscribe("ch*");
            publisher.publish("chat", "hello");
            assertThat(List.of(String.valueOf(received.poll(20, TimeUnit.SECONDS)), String.valueOf(received.poll(20, TimeUnit.SECONDS))))
                    .containsExactlyInAnyOrder("jedis hello", "lettuce hello");
        } finally {
            listener.unsubscribe();
            reading.join(20_000);
            lettuce.shutdown(0, 1, TimeUnit.SECONDS);
        }
        assertThat(reading.isAlive()).isFalse();
    }
}
