package io.grapevine.redis;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Slow;
import io.grapevine.tools.cli.CommandContext;
import io.grapevine.tools.cli.NodeCommands;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** What nodes do for programs that take them for one server. */
@Slow
class ContentionTest {

    private static final String READS_AND_WRITES = "if redis.call('exists', KEYS[1]) == 0 then redis.call('set', KEYS[1], 1) end redis.call('del', KEYS[1])";

    private static ConfigText config(ConfigText config) {
        config.withRedis().redis().putArray("strong").add("safe:");
        return config;
    }

    @Test
    void everyNodeNamesTheKeysThatNeedOneOrderAndNoOthers() throws IOException {
        try (Cluster cluster = Cluster.of(3, ContentionTest::config); RespClient one = new RespClient(cluster.node(1).redis().port());
                RespClient other = new RespClient(cluster.node(2).redis().port())) {
            soon().until(() -> one.run("EXISTS safe:key").equals(":0") && other.run("EXISTS safe:key").equals(":0"));
            soon().untilAsserted(() -> {
                one.run("RPOP alone");
                other.run("LPUSH alone job");
                for (RespClient client : List.of(one, other)) {
                    for (String command : List.of("LPOP mail_queue", "SET session-7.lock me PX 50 NX", "WATCH stock:1 safe:stock", "UNWATCH", "HINCRBY global nextUid 1",
                            "SET plain value EX 60", "GET plain", "LPOP safe:queue", "SET safe:lock me NX", "WATCH safe:stock", "UNWATCH", "WATCH stock:1", "UNWATCH")) {
                        client.run(command);
                    }
                    client.ask("EVAL", READS_AND_WRITES, "1", "limit:7");
                    client.ask("EVAL", READS_AND_WRITES, "1", "safe:limit");
                    client.ask("EVAL", "redis.call('set', KEYS[1], 1)", "1", "blind");
                }
                for (int node = 0; node < 3; node++) {
                    Map<String, String> kinds = new TreeMap<>();
                    for (JsonNode found : cluster.client(node).cluster().path("contention")) {
                        kinds.put(found.path("prefix").asText(), found.path("kind").asText());
                    }
                    assertThat(kinds).isEqualTo(Map.of("mail_queue", "pop", "session-", "condition", "stock:", "watch", "limit:", "script", "global", "counter"));
                }
            });
            assertThat(cluster.client(0).metric("grapevine_redis_contention_total{kind=\"pop\"}")).isPositive();
            assertThat(cluster.client(0).metric("grapevine_events_total{kind=\"contended-key\",level=\"warn\"}")).isEqualTo(4);
            assertThat(cluster.client(0).metric("grapevine_events_total{kind=\"shared-counter\",level=\"info\"}")).isEqualTo(1);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            NodeCommands.execute(new CommandContext(Map.of(), InputStream.nullInputStream(), out, false, new PrintWriter(Writer.nullWriter())), "cluster", "--url",
                    "http://" + cluster.node(0).http());
            assertThat(out.toString(StandardCharsets.UTF_8)).contains("strong.keys").containsPattern("\"session-\" +session-7.lock .* SET NX");
        }
    }

    private static String events(Cluster cluster, int node) throws IOException {
        try (RespClient client = new RespClient(cluster.node(node).redis().port())) {
            return client.run("CONFIG GET notify-keyspace-events");
        }
    }

    private static UnaryOperator<ConfigText> withEvents(String letters) {
        return config -> {
            config.withRedis().redis().put("notifyKeyspaceEvents", letters);
            return config;
        };
    }

    @Test
    void keyspaceEventsThatAClientTurnsOnHoldOnAllNodesUntilTheirConfigChanges() throws IOException {
        try (Cluster cluster = Cluster.of(2, ConfigText::withRedis)) {
            try (RespClient setting = new RespClient(cluster.node(0).redis().port()); RespClient hearing = new RespClient(cluster.node(1).redis().port())) {
                hearing.run("SUBSCRIBE __keyevent@0__:set");
                assertThat(setting.run("CONFIG SET notify-keyspace-events E$")).isEqualTo("+OK");
                setting.run("SCRIPT FLUSH");
                setting.run("FLUSHALL");
                soon().until(() -> events(cluster, 1).contains("$E"));
                setting.run("SET key value");
                assertThat(hearing.reply()).isEqualTo("[\"message\", \"__keyevent@0__:set\", \"key\"]");
                assertThat(setting.run("DBSIZE")).isEqualTo(":1");
            }
            cluster.restart(1, ConfigText::withRedis);
            cluster.awaitReady();
            assertThat(events(cluster, 1)).contains("$E");
            cluster.restart(1, withEvents("Kx"));
            cluster.awaitReady();
            assertThat(events(cluster, 1)).contains("xK");
        }
    }
}
