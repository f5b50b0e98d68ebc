package io.grapevine.compare;

import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;

/**
 * A Valkey primary with two replicas and three sentinels, without persistence. The settings favor a fast failover with little loss: sentinels give up on a
 * primary after 1 s instead of 30 s, and a primary refuses writes when no replica has answered for 2 s.
 */
final class ZonedValkey extends ZonedServers {

    /** Where {@code .ci/run} installs it. */
    static final String PROGRAM = "${env:XDG_CACHE_HOME:-${sys:user.home}/.cache}/grapevine/valkey-9.1.0/bin/valkey-server";

    /** Valkey has no HTTP port. */
    private static final NodeClient NO_CLIENT = new NodeClient("");

    private final Path program;

    ZonedValkey(List<Zone> zones, Path parent, int firstPort, Path program) throws IOException {
        super(zones, parent, firstPort);
        this.program = program;
    }

    /** Such as {@code Valkey 9.1.0}. */
    String version() {
        return "Valkey " + Shell.run(program.toString(), "--version").replaceFirst("(?s).* v=(\\S+).*", "$1");
    }

    @Override
    void start() throws IOException {
        for (int zone = 0; zone < ZONES; zone++) {
            startServer(zone, 0);
            Path config = write("sentinel-" + zone, sentinelPort, List.of(
                    "sentinel monitor " + MASTER_NAME + " " + zones.get(0).address() + " " + redisPort + " 2",
                    "sentinel down-after-milliseconds " + MASTER_NAME + " 1000",
                    "sentinel failover-timeout " + MASTER_NAME + " 5000"));
            startProcess(zone, List.of(program.toString(), config.toString(), "--sentinel"), NO_CLIENT, Map.of());
        }
    }

    @Override
    void restart(int zone) throws IOException {
        startServer(zone, primary());
    }

    private void startServer(int zone, int primary) throws IOException {
        Path config = write("server-" + zone, redisPort, List.of("save \"\"", "dbfilename " + zone + ".rdb", "repl-diskless-sync-delay 0",
                "min-replicas-to-write 1", "min-replicas-max-lag 2", zone == primary ? "" : "replicaof " + zones.get(primary).address() + " " + redisPort));
        startServer(zone, List.of(program.toString(), config.toString()), NO_CLIENT, Map.of());
    }

    private Path write(String name, int port, List<String> settings) throws IOException {
        return Files.writeString(directory.resolve(name + ".conf"),
                "bind 0.0.0.0\nprotected-mode no\nport " + port + "\ndir \"" + directory + "\"\n" + String.join("\n", settings) + "\n");
    }

    @Override
    boolean isInSync() {
        try (Jedis primary = connect(primary(), redisPort)) {
            if (primary.info("replication").lines().filter(line -> line.contains("state=online")).count() != ZONES - 1) {
                return false;
            }
        }
        return IntStream.range(0, ZONES).allMatch(this::seesAllOthers);
    }

    private boolean seesAllOthers(int zone) {
        try (Jedis sentinel = connect(zone, sentinelPort)) {
            return sentinel.sentinelReplicas(MASTER_NAME).stream()
                    .filter(replica -> isUp(replica) && "ok".equals(replica.get("master-link-status"))).count() == ZONES - 1
                    && sentinel.sentinelSentinels(MASTER_NAME).stream().filter(ZonedValkey::isUp).count() == ZONES - 1;
        }
    }

    private static boolean isUp(Map<String, String> instance) {
        String flags = instance.getOrDefault("flags", "");
        return !flags.contains("s_down") && !flags.contains("disconnected");
    }
}
