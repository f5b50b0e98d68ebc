package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests subscriptions and invalidations of clients on one node. */
@Slow
final class SubscriptionsTest {

    @AutoClose
    private static final ServedRedis NODE = ServedRedis.start();

    @Test
    void countsSubscriptions() throws IOException {
        try (RespClient one = NODE.client(); RespClient other = NODE.client()) {
            one.send(RespClient.command(List.of("SUBSCRIBE", "a", "b", "a")));
            assertThat(List.of(one.reply(), one.reply(), one.reply()))
                    .containsExactly("[\"subscribe\", \"a\", :1]", "[\"subscribe\", \"b\", :2]", "[\"subscribe\", \"a\", :2]");
            assertThat(one.run("PSUBSCRIBE [ab]")).isEqualTo("[\"psubscribe\", \"[ab]\", :3]");
            assertThat(one.run("SSUBSCRIBE a")).isEqualTo("[\"ssubscribe\", \"a\", :1]");
            assertThat(other.run("PUBSUB NUMSUB a x")).isEqualTo("[\"a\", :1, \"x\", :0]");
            assertThat(other.run("PUBSUB NUMPAT")).isEqualTo(":1");
            assertThat(other.run("PUBSUB CHANNELS [a]")).isEqualTo("[\"a\"]");
            assertThat(other.run("PUBLISH a 1")).isEqualTo(":2");
            assertThat(other.run("SPUBLISH a 2")).isEqualTo(":1");
            assertThat(List.of(one.reply(), one.reply(), one.reply()))
                    .containsExactly("[\"message\", \"a\", \"1\"]", "[\"pmessage\", \"[ab]\", \"a\", \"1\"]", "[\"smessage\", \"a\", \"2\"]");
            assertThat(one.run("GET a")).startsWith("-ERR Can't execute 'get'");
            assertThat(one.run("SET a 1")).startsWith("-ERR Can't execute 'set'");
            assertThat(one.run("PING x")).isEqualTo("[\"pong\", \"x\"]");
            assertThat(one.run("SUNSUBSCRIBE")).isEqualTo("[\"sunsubscribe\", \"a\", :0]");
            assertThat(one.run("PUNSUBSCRIBE")).isEqualTo("[\"punsubscribe\", \"[ab]\", :2]");
            assertThat(one.run("RESET")).isEqualTo("+RESET");
            assertThat(one.run("GET a")).isEqualTo("null");
            assertThat(other.run("PUBLISH a 1")).isEqualTo(":0");
            assertThat(one.run("UNSUBSCRIBE")).isEqualTo("[\"unsubscribe\", null, :0]");
        }
        await().atMost(Patience.TIME).until(() -> NODE.endpoint.counters().connections() == 0);
    }

    @Test
    void givesAClientItsOwnMessagesAfterTheReply() throws IOException {
        try (RespClient client = NODE.client()) {
            client.run("HELLO 3");
            assertThat(client.run("SUBSCRIBE self")).isEqualTo(">[\"subscribe\", \"self\", :1]");
            client.run("MULTI");
            client.run("PUBLISH self 1");
            client.run("PUBLISH self 2");
            assertThat(client.run("EXEC")).isEqualTo("[:1, :1]");
            assertThat(client.reply()).isEqualTo(">[\"message\", \"self\", \"1\"]");
            assertThat(client.reply()).isEqualTo(">[\"message\", \"self\", \"2\"]");
        }
    }

    /** The one that reads nothing is cut off; the other one gets everything. */
    @Test
    void disconnectsASlowSubscriber() throws IOException {
        String text = "x".repeat(100_000);
        int count = 300;
        try (RespClient slow = NODE.client(); RespClient quick = NODE.client(); RespClient publisher = NODE.client(); RespClient admin = NODE.client()) {
            String id = slow.run("CLIENT ID").substring(1);
            slow.run("SUBSCRIBE large");
            quick.run("SUBSCRIBE large");
            for (int i = 0; i < count; i++) {
                publisher.ask("PUBLISH", "large", text);
                assertThat(quick.reply()).hasSize(text.length() + 24);
            }
            await().atMost(Patience.TIME).until(() -> admin.run("CLIENT LIST ID " + id).equals("\"\""));
            assertThat(publisher.run("PUBLISH large end")).isEqualTo(":1");
            assertThat(quick.reply()).endsWith("\"end\"]");
        }
    }

    @Test
    void tracksWhatTheOptionsSay() throws IOException {
        try (RespClient reader = NODE.client(); RespClient writer = NODE.client()) {
            reader.run("HELLO 3");
            writer.run("MSET t1 1 t2 1 t3 1");
            assertThat(reader.run("CLIENT TRACKING ON OPTIN NOLOOP")).isEqualTo("+OK");
            reader.run("GET t1");
            assertThat(reader.run("CLIENT CACHING YES")).isEqualTo("+OK");
            reader.run("MGET t2 t3");
            reader.run("GET t1");
            assertThat(reader.run("SET t2 2")).as("its own write").isEqualTo("+OK");
            writer.run("SET t1 2");
            writer.run("DEL t3");
            assertThat(reader.reply()).isEqualTo(">[\"invalidate\", [\"t3\"]]");
            assertThat(reader.run("CLIENT TRACKING ON OPTOUT")).startsWith("-ERR You can't switch OPTIN/OPTOUT mode");
            assertThat(reader.run("CLIENT TRACKINGINFO")).isEqualTo("{\"flags\", ~[\"on\", \"optin\", \"noloop\"], \"redirect\", :0, \"prefixes\", []}");
            assertThat(reader.run("CLIENT TRACKING OFF")).isEqualTo("+OK");
            assertThat(reader.run("CLIENT TRACKING ON BCAST PREFIX a PREFIX ab")).startsWith("-ERR Prefix 'a' overlaps");
            assertThat(reader.run("CLIENT TRACKING ON REDIRECT 123456789")).startsWith("-ERR The client ID");
            assertThat(reader.run("CLIENT TRACKING ON PREFIX a")).startsWith("-ERR PREFIX option");
        }
    }

    @Test
    void tellsAClientWithNoLoopWhatOthersDoToItsOwnWrite() throws IOException {
        try (RespClient reader = NODE.client(); RespClient writer = NODE.client()) {
            reader.run("HELLO 3");
            for (String command : List.of("DEL own", "PEXPIRE own 900000")) {
                reader.run("CLIENT TRACKING ON NOLOOP");
                reader.run("SET own 1");
                reader.run("GET own");
                writer.run(command);
                assertThat(reader.reply()).as(command).isEqualTo(">[\"invalidate\", [\"own\"]]");
            }
        }
    }

    /** A client that asks for all keys must not keep old copies of those outside of its first prefix. */
    @Test
    void widensFromAPrefixToAllKeys() throws IOException {
        try (RespClient reader = NODE.client(); RespClient writer = NODE.client()) {
            reader.run("HELLO 3");
            assertThat(reader.run("CLIENT TRACKING ON BCAST PREFIX w1")).isEqualTo("+OK");
            assertThat(reader.run("CLIENT TRACKING ON BCAST")).isEqualTo("+OK");
            writer.run("SET w2 1");
            assertThat(reader.reply()).isEqualTo(">[\"invalidate\", [\"w2\"]]");
            writer.run("SET w1 1");
            assertThat(reader.reply()).isEqualTo(">[\"invalidate\", [\"w1\"]]");
            assertThat(reader.run("CLIENT TRACKING ON BCAST PREFIX w3")).startsWith("-ERR Prefix 'w3' overlaps with an existing prefix");
        }
    }

    @Test
    void tracksWhatScriptsRead() throws IOException {
        try (RespClient reader = NODE.client(); RespClient writer = NODE.client()) {
            reader.run("HELLO 3");
            reader.run("CLIENT TRACKING ON OPTIN");
            reader.run("CLIENT CACHING YES");
            assertThat(reader.run("CLIENT TRACKINGINFO")).contains("caching-yes");
            reader.ask("EVAL", "redis.call('set', 's1', '1'); return redis.call('mget', 's2', 's3')", "0");
            assertThat(reader.run("CLIENT TRACKINGINFO")).doesNotContain("caching-yes");
            reader.run("GET s4");
            writer.run("MSET s1 2 s4 2 s2 2");
            assertThat(reader.reply()).isEqualTo(">[\"invalidate\", [\"s2\"]]");
            assertThat(reader.run("PING")).isEqualTo("+PONG");
        }
    }

    @Test
    void doesNotInvalidateAValueThatIsNewer() throws IOException {
        try (RespClient reader = NODE.client(); RespClient writer = NODE.client()) {
            reader.run("HELLO 3");
            reader.run("CLIENT TRACKING ON");
            for (int i = 0; i < 300; i++) {
                writer.run("SET newer" + i + " 1");
                assertThat(reader.run("GET newer" + i)).isEqualTo("\"1\"");
            }
            assertThat(reader.run("PING")).isEqualTo("+PONG");
        }
    }

    /** What two commands have changed must not arrive together: clients may count the messages. */
    @Test
    void sendsAnInvalidationForEachKey() throws IOException {
        try (RespClient reader = NODE.client(); RespClient writer = NODE.client()) {
            reader.run("HELLO 3");
            reader.run("CLIENT TRACKING ON BCAST PREFIX e1 PREFIX e2 NOLOOP");
            writer.send("MSET e1 1 e3 1 e22 1\r\nSET e11 1\r\n");
            assertThat(List.of(reader.reply(), reader.reply(), reader.reply()))
                    .containsExactly(">[\"invalidate\", [\"e1\"]]", ">[\"invalidate\", [\"e22\"]]", ">[\"invalidate\", [\"e11\"]]");
        }
    }

    @Test
    void tellsThatInvalidationsHaveNoReceiver() throws IOException {
        try (RespClient reader = NODE.client(); RespClient sink = NODE.client(); RespClient writer = NODE.client()) {
            reader.run("HELLO 3");
            String id = sink.run("CLIENT ID");
            sink.run("SUBSCRIBE __redis__:invalidate");
            reader.run("CLIENT TRACKING ON REDIRECT " + id.substring(1));
            reader.run("GET r1");
            assertThat(sink.run("QUIT")).isEqualTo("+OK");
            assertThat(writer.run("PUBLISH __redis__:invalidate 1")).isEqualTo(":0");
            writer.run("SET r1 1");
            assertThat(reader.reply()).isEqualTo(">[\"tracking-redir-broken\", " + id + "]");
            assertThat(reader.run("CLIENT TRACKINGINFO")).contains("broken_redirect");
        }
    }

    @Test
    void forgetsKeysAboveTheLimit() throws IOException {
        try (RespClient reader = NODE.client(); RespClient admin = NODE.client()) {
            reader.run("HELLO 3");
            reader.run("CLIENT TRACKING ON");
            reader.run("MGET f1 f2 f3");
            assertThat(admin.run("CONFIG SET tracking-table-max-keys 1")).isEqualTo("+OK");
            assertThat(List.of(reader.reply(), reader.reply())).allMatch(push -> push.startsWith(">[\"invalidate\", [\"f"));
            assertThat(admin.run("CONFIG SET tracking-table-max-keys 0")).isEqualTo("+OK");
        }
    }
}
