package io.grapevine.redis.clients;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Processes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Real clients count while their node is restarted, is killed, or falls silent. Each has to go on. The test prints how long they have waited. */
class FailoverClientsIT {

    private static final int NODES = 3;
    private static final Pattern ATTEMPT = Pattern.compile("(?m)^(\\S+) (ok|failed) (\\d{13})(.*)\n");
    /** How many commands show that a client works again: about a second of them. */
    private static final int CALM_COUNT = 20;

    @TempDir
    private Path directory;
    private final List<Integer> redisPorts = Ports.free(NODES);
    private final List<Integer> sentinelPorts = Ports.free(NODES);
    private final List<ClientProgram> programs = new ArrayList<>();
    private List<String> clients = List.of();
    private boolean isStrong;
    private boolean isCluster;
    private boolean isPlain;
    /** Set by {@link #startNodes}. */
    @SuppressWarnings("NullAway.Init")
    private Processes processes;

    private record Attempt(String client, boolean isOk, long millis, String error) {}

    @AfterEach
    void close() {
        programs.forEach(ClientProgram::close);
        processes.close();
    }

    @ParameterizedTest(name = "strong: {0}")
    @ValueSource(booleans = {true, false})
    void clientsOfSentinelsGoOn(boolean strong) {
        isStrong = strong;
        startNodes();
        start(Programs.java("example.Sentinels"), List.of(), sentinelPorts);
        start(Programs.node("sentinel.js"), List.of("sentinel"), sentinelPorts);
        start(Programs.python("sentinel.py"), List.of(), sentinelPorts);
        start(Programs.ruby("sentinel.rb", "redis"), List.of(), sentinelPorts);
        start(Programs.php("sentinel.php", "Predis"), List.of(), sentinelPorts);
        awaitClients("redis-py", "Jedis", "Lettuce", "MasterReplica", "Redisson", "ioredis", "node-redis", "Predis", "redis-rb");
        restartAll();
        killPrimary();

        // The kernel of a stopped process answers the keep-alive probes by which a usual connection of Lettuce notices that a machine has gone.
        clients = clients.stream().filter(client -> !client.equals("Lettuce")).toList();
        int silent = primary();
        long beganMillis = System.currentTimeMillis();
        processes.process(silent).signal("STOP");
        report("silence", beganMillis);
    }

    @Test
    void clientsInClusterModeGoOn() {
        isStrong = true;
        isCluster = true;
        startNodes();
        start(Programs.node("sentinel.js"), List.of("cluster"), redisPorts);
        awaitClients("ioredis-cluster", "node-redis-cluster");
        restartAll();
        killPrimary();
    }

    @Test
    void clientsWithOneAddressAreMovedBeforeAStop() {
        isPlain = true;
        startNodes();
        start(Programs.java("example.Sentinels"), List.of("plain"), redisPorts.subList(0, 1));
        start(Programs.node("sentinel.js"), List.of("plain"), redisPorts.subList(0, 1));
        awaitClients("Lettuce-plain", "node-redis-plain");
        long beganMillis = System.currentTimeMillis();
        stop(0, "TERM");
        // They work although their node is gone.
        report("stop", beganMillis);
        startNode(0);
        processes.awaitReady(NODES);
        restartAll();
        assertThat(attempts()).filteredOn(attempt -> !attempt.isOk).isEmpty();
    }

    private void restartAll() {
        long beganMillis = System.currentTimeMillis();
        for (int node = 0; node < NODES; node++) {
            stop(node, "TERM");
            startNode(node);
            processes.awaitReady(NODES);
        }
        report("rolling restart", beganMillis);
    }

    private void killPrimary() {
        int killed = primary();
        long beganMillis = System.currentTimeMillis();
        stop(killed, "KILL");
        report("kill -9", beganMillis);
        startNode(killed);
        processes.awaitReady(NODES);
        report("return", System.currentTimeMillis());
    }

    private void startNodes() {
        processes = new Processes(directory, NODES);
        IntStream.range(0, NODES).forEach(this::startNode);
        processes.awaitReady(NODES);
    }

    private void startNode(int node) {
        processes.start(node, config -> {
            config.redis().put("port", redisPorts.get(node)).put("sentinelPort", sentinelPorts.get(node)).put("moveClients", isPlain).put("strong", isStrong)
                    .put("cluster", isCluster);
            return config;
        });
    }

    private void stop(int node, String signal) {
        processes.process(node).signal(signal);
        processes.process(node).awaitExit();
    }

    private int primary() {
        try (Jedis sentinel = new Jedis("127.0.0.1", sentinelPorts.get(0), Patience.MILLIS)) {
            return redisPorts.indexOf(Integer.valueOf(sentinel.sentinelGetMasterAddrByName("mymaster").get(1)));
        }
    }

    private void start(List<String> program, List<String> mode, List<Integer> ports) {
        programs.add(ClientProgram.start(directory, Map.of(), Stream.of(program, mode, ports).flatMap(List::stream).map(String::valueOf).toList()));
    }

    private void awaitClients(String... names) {
        clients = List.of(names);
        report("start", System.currentTimeMillis());
    }

    private List<Attempt> attempts() {
        return programs.stream().flatMap(program -> ATTEMPT.matcher(program.output()).results())
                .map(line -> new Attempt(line.group(1), line.group(2).equals("ok"), Long.parseLong(line.group(3)), line.group(4))).toList();
    }

    /** Waits until each client works, and prints its longest pause and its errors since the given time. */
    private void report(String what, long beganMillis) {
        long nowMillis = System.currentTimeMillis();
        soon().untilAsserted(() -> {
            List<Attempt> all = attempts();
            for (String client : clients) {
                List<Attempt> own = all.stream().filter(one -> one.client.equals(client)).toList();
                assertThat(own.stream().filter(one -> one.isOk && one.millis > nowMillis).count())
                        .as(() -> what + ", " + client + ": " + (own.isEmpty() ? programs : own.get(own.size() - 1))).isGreaterThanOrEqualTo(CALM_COUNT);
            }
        });
        List<Attempt> all = attempts();
        for (String client : clients) {
            long longestMillis = 0;
            long lastMillis = beganMillis;
            List<String> errors = new ArrayList<>();
            for (Attempt attempt : all.stream().filter(one -> one.client.equals(client) && one.millis > beganMillis).toList()) {
                if (attempt.isOk) {
                    longestMillis = Math.max(longestMillis, attempt.millis - lastMillis);
                    lastMillis = attempt.millis;
                } else {
                    errors.add(attempt.error);
                }
            }
            System.out.printf("%-16s %-19s waited %5d ms, %d errors%s%n", what, client, longestMillis, errors.size(), errors.isEmpty() ? "" : ":" + errors.get(0));
        }
    }
}
