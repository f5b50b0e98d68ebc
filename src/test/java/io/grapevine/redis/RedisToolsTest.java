package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Patience;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What frameworks and tools for monitoring ask a server about itself. Each field here is one that a common one of them reads by name. */
final class RedisToolsTest {

    private static ServedRedis node;
    private static RespClient client;

    @BeforeAll
    static void connect() throws IOException {
        node = ServedRedis.start();
        client = node.client();
    }

    @AfterAll
    static void close() throws IOException {
        client.close();
        node.close();
    }

    private static Map<String, String> info(String sections) throws IOException {
        Map<String, String> fields = new HashMap<>();
        String text = client.run("INFO" + sections);
        text.substring(1, text.length() - 1).lines().filter(line -> line.contains(":"))
                .forEach(line -> fields.put(line.substring(0, line.indexOf(':')), line.substring(line.indexOf(':') + 1)));
        return fields;
    }

    @Test
    void hasTheFieldsThatAreShownToPeople() throws IOException {
        assertThat(info("")).containsKeys("redis_version", "redis_mode", "tcp_port", "uptime_in_seconds", "uptime_in_days", "run_id", "process_id",
                "connected_clients", "blocked_clients", "maxclients", "used_memory", "used_memory_human", "used_memory_peak", "used_memory_peak_human", "maxmemory",
                "maxmemory_human", "maxmemory_policy", "mem_fragmentation_ratio", "loading", "rdb_bgsave_in_progress", "rdb_last_save_time",
                "rdb_last_bgsave_status", "aof_enabled", "total_connections_received", "total_commands_processed", "instantaneous_ops_per_sec",
                "instantaneous_input_kbps", "instantaneous_output_kbps", "total_net_input_bytes", "total_net_output_bytes", "rejected_connections", "expired_keys",
                "evicted_keys", "keyspace_hits", "keyspace_misses", "latest_fork_usec", "role", "connected_slaves", "master_repl_offset", "used_cpu_sys",
                "used_cpu_user", "cluster_enabled").containsEntry("tcp_port", Integer.toString(node.port()));
        assertThat(client.run("INFO")).contains("# Server\r\n", "# CPU\r\n", "# Modules\r\n");
    }

    @Test
    void countsWhatReadsFind() throws IOException {
        client.run("MSET there 1 also 2");
        client.run("HSET hash f v");
        Map<String, String> before = info(" stats");
        for (String command : List.of("GET there", "GET none", "MGET there also none", "HGET hash f", "HGET none f", "EXISTS there none", "TTL there", "GETEX there")) {
            client.run(command);
        }
        Map<String, String> after = info(" stats");
        assertThat(Long.parseLong(after.get("keyspace_hits")) - Long.parseLong(before.get("keyspace_hits"))).isEqualTo(7);
        assertThat(Long.parseLong(after.get("keyspace_misses")) - Long.parseLong(before.get("keyspace_misses"))).isEqualTo(4);
        assertThat(Long.parseLong(after.get("total_net_input_bytes"))).isGreaterThan(Long.parseLong(before.get("total_net_input_bytes")));
    }

    @Test
    void tellsWhatClientsDoEachSecond() {
        await().atMost(Patience.TIME).until(() -> {
            client.run("PING");
            Map<String, String> stats = info(" stats");
            return !"0".equals(stats.get("instantaneous_ops_per_sec")) && !"0.00".equals(stats.get("instantaneous_output_kbps"));
        });
    }

    @Test
    void hasTheSettingsThatClientsAskFor() throws IOException {
        assertThat(client.run("CONFIG GET cluster-enabled")).isEqualTo("[\"cluster-enabled\", \"no\"]");
        for (String name : List.of("databases", "io-threads", "maxmemory", "maxmemory-policy", "timeout", "tcp-keepalive", "slave-read-only", "replica-read-only",
                "save", "appendonly", "dir", "bind", "client-output-buffer-limit", "requirepass", "maxclients", "hz")) {
            assertThat(client.run("CONFIG GET " + name)).as(name).startsWith("[\"" + name + "\", \"");
        }
        assertThat(client.run("CONFIG SET stop-writes-on-bgsave-error no protected-mode no tcp-keepalive 60")).isEqualTo("+OK");
        assertThat(client.run("CONFIG SET dir /tmp")).contains("disk.directory");
    }

    /** A library that reads them into numbers fails if one is missing. */
    @Test
    void describesClientsWithAllFieldsOfRedis() throws IOException {
        List<String> fields = List.of("id", "addr", "laddr", "fd", "name", "age", "idle", "flags", "db", "sub", "psub", "ssub", "multi", "watch", "qbuf", "qbuf-free",
                "argv-mem", "multi-mem", "rbs", "rbp", "obl", "oll", "omem", "tot-mem", "events", "cmd", "user", "redir", "resp", "lib-name", "lib-ver",
                "tot-cmds");
        for (String command : List.of("CLIENT INFO", "CLIENT LIST")) {
            String line = client.run(command).replaceAll("[\"\n]", "");
            assertThat(Stream.of(line.split(" ")).map(field -> field.substring(0, field.indexOf('=')))).as(command).containsExactlyElementsOf(fields);
        }
    }

    /** Without this, clients of clusters take a command for one without keys. */
    @Test
    void saysWhereKeysStand() throws IOException {
        assertThat(client.run("COMMAND INFO mget")).contains("[[\"flags\", [+RO, +ACCESS], \"begin_search\", [\"type\", \"index\", \"spec\", [\"index\", :1]], "
                + "\"find_keys\", [\"type\", \"range\", \"spec\", [\"lastkey\", :-1, \"keystep\", :1, \"limit\", :0]]]]");
        assertThat(client.run("COMMAND INFO zunionstore")).contains("[\"index\", :1]", "[\"lastkey\", :0,", "[\"index\", :2]", "[\"keynumidx\", :0, \"firstkey\", :1, \"keystep\", :1]");
        assertThat(client.run("COMMAND INFO xread")).contains("[\"keyword\", \"STREAMS\", \"startfrom\", :1]", "[\"lastkey\", :-1, \"keystep\", :1, \"limit\", :2]");
        assertThat(client.run("COMMAND INFO ping")).endsWith(", [], [], []]]");
    }

    /** Browsers for keys ask for the types of modules, too. */
    @Test
    void findsNoKeysOfATypeThatIsNotThere() throws IOException {
        client.run("SET a 1");
        assertThat(client.run("SCAN 0 COUNT 1000 TYPE ReJSON-RL")).isEqualTo("[\"0\", []]");
        assertThat(client.run("MODULE LIST")).isEqualTo("[]");
        assertThat(client.run("FUNCTION STATS")).isEqualTo("[\"running_script\", null, \"engines\", [\"LUA\", [\"libraries_count\", :0, \"functions_count\", :0]]]");
    }

    @Test
    void tellsAClientWhatItMayDo() throws IOException {
        assertThat(client.run("ACL WHOAMI")).isEqualTo("\"default\"");
        assertThat(client.run("ACL USERS")).isEqualTo("[\"default\"]");
        assertThat(client.run("ACL LIST")).isEqualTo("[\"user default on nopass ~* &* +@all\"]");
        assertThat(client.run("ACL GETUSER default")).isEqualTo(
                "[\"flags\", [\"on\", \"nopass\"], \"passwords\", [], \"commands\", \"+@all\", \"keys\", \"~*\", \"channels\", \"&*\", \"selectors\", []]");
        assertThat(client.run("ACL GETUSER other")).isEqualTo("null");
        assertThat(client.run("ACL CAT")).contains("\"read\"", "\"dangerous\"");
        assertThat(client.run("ACL CAT dangerous")).contains("\"flushall\"", "\"keys\"", "\"config|set\"").doesNotContain("\"get\"", "\"config|help\"");
        assertThat(client.run("ACL CAT hash")).contains("\"hget\"").doesNotContain("\"get\"");
        assertThat(client.run("COMMAND INFO zadd")).startsWith("[[\"zadd\", :-4, [+write], :1, :1, :1, [+@write, +@sortedset]");
        assertThat(client.run("ACL CAT none")).startsWith("-ERR Unknown category");
        assertThat(client.run("ACL DRYRUN default GET a")).isEqualTo("+OK");
        assertThat(client.run("ACL DRYRUN other GET a")).startsWith("-ERR User 'other' not found");
        assertThat(client.run("ACL GENPASS")).matches("\"[0-9a-f]{64}\"");
        assertThat(client.run("ACL GENPASS 5")).matches("\"[0-9a-f]{2}\"");
        assertThat(client.run("ACL LOG")).isEqualTo("[]");
        assertThat(client.run("ACL SETUSER other")).contains("the section access");
    }
}
