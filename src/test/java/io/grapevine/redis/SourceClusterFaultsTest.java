package io.grapevine.redis;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A counter rises in a cluster of Redis, while its slot moves and primaries change. No node shows a value that is older than {@code maxLag}. */
@Slow
final class SourceClusterFaultsTest {

    private static final int PRIMARIES = 3;
    private static final int SLOTS = 16_384;
    /** In the slot of the counter. */
    private static final String PAUSE = "BLPOP {" + RisingCounter.KEY + "}nothing 0.003";

    @TempDir
    private Path directory;
    /** The last one is a replica of the first at the beginning. */
    private final List<RealRedis> servers = new ArrayList<>();
    /** Through which each server hears the others. */
    private final Map<RealRedis, ClusterBus> buses = new HashMap<>();
    private final RisingCounter counter = new RisingCounter();
    private long slot;
    /** Whether the primary of the slot has a replica, so that a value which that one lacks can be lost. */
    private volatile boolean hasReplica = true;

    @AfterEach
    void stopServers() throws IOException {
        counter.end();
        servers.forEach(RealRedis::close);
        for (ClusterBus bus : buses.values()) {
            bus.close();
        }
    }

    private static String run(RealRedis at, String command) throws IOException {
        try (RespClient client = new RespClient(at.port)) {
            return client.run(command);
        }
    }

    private static String id(RealRedis server) throws IOException {
        return run(server, "CLUSTER MYID").replace("\"", "");
    }

    private void startServers() throws IOException {
        for (int i = 0; i <= PRIMARIES; i++) {
            int port = Ports.free(1).get(0);
            ClusterBus bus = new ClusterBus();
            RealRedis server = RealRedis.start(Files.createDirectory(directory.resolve("redis-" + i)), "--cluster-enabled", "yes", "--cluster-node-timeout", "1000",
                    "--repl-diskless-sync-delay", "0", "--repl-ping-replica-period", "1", "--cluster-replica-validity-factor", "0",
                    "--cluster-port", Integer.toString(port), "--cluster-announce-bus-port", Integer.toString(bus.port()));
            bus.lead(port, id(server));
            buses.put(server, bus);
            servers.add(server);
        }
        for (int i = 0; i < PRIMARIES; i++) {
            run(servers.get(i), "CLUSTER ADDSLOTSRANGE " + i * SLOTS / PRIMARIES + " " + ((i + 1) * SLOTS / PRIMARIES - 1));
            run(servers.get(i), "CLUSTER SET-CONFIG-EPOCH " + (i + 1));
        }
        for (RealRedis other : servers) {
            run(servers.get(0), "CLUSTER MEET 127.0.0.1 " + other.port + " " + Objects.requireNonNull(buses.get(other)).port());
        }
        slot = Long.parseLong(run(servers.get(0), "CLUSTER KEYSLOT " + RisingCounter.KEY).substring(1));
        // The counter begins at the one with a replica.
        RealRedis first = servers.remove((int) (slot * PRIMARIES / SLOTS));
        servers.add(0, first);
        soon().until(() -> run(servers.get(PRIMARIES), "CLUSTER REPLICATE " + id(first)).equals("+OK"));
        soon().until(() -> run(first, "WAIT 1 100").equals(":1"));
        soon().until(() -> servers.stream().allMatch(SourceClusterFaultsTest::isWorking));
    }

    private static boolean isWorking(RealRedis server) {
        try {
            return run(server, "CLUSTER INFO").contains("cluster_state:ok");
        } catch (IOException e) {
            return false;
        }
    }

    private static ConfigText config(ConfigText given, RealRedis... known) {
        ConfigText config = given.withRedis();
        ArrayNode addresses = config.source("user:").put("maxLag", RisingCounter.MAX_LAG_MILLIS + "ms").put("timeout", "500ms").put("cluster", true).putArray("redis");
        for (RealRedis server : known) {
            addresses.add("127.0.0.1:" + server.port);
        }
        return config;
    }

    @Test
    void noNodeShowsAValueThatIsTooOld() throws Exception {
        startServers();
        try (Cluster cluster = Cluster.of(3, given -> config(given, servers.get(1)))) {
            Thread writer = new Thread(this::write);
            writer.start();
            cluster.nodes().forEach(counter::read);
            counter.awaitProgress("at first");

            hasReplica = false;
            move(servers.get(0), servers.get(1));
            counter.awaitProgress("after the slot has moved");
            move(servers.get(1), servers.get(0));
            hasReplica = true;
            counter.awaitProgress("after the slot has come back");

            RealRedis replica = servers.get(PRIMARIES);
            assertThat(run(replica, "CLUSTER FAILOVER")).isEqualTo("+OK");
            soon().until(() -> run(replica, "ROLE").contains("master"));
            counter.awaitProgress("after the replica has taken over");

            soon().until(() -> run(replica, "WAIT 1 100").equals(":1"));
            replica.kill();
            soon().until(() -> run(servers.get(0), "ROLE").contains("master"));
            hasReplica = false;
            counter.awaitProgress("after the primary has died");
            counter.end();
            writer.join();
            System.out.println(counter);
        }
    }

    /** The others give its keys to its replica. Clients still reach it, and it does not know that anything has changed. */
    @Test
    void aPrimaryThatIsCutOffFromItsClusterIsLeft() throws Exception {
        startServers();
        RealRedis cutOff = servers.get(0);
        RealRedis replica = servers.get(PRIMARIES);
        try (Cluster cluster = Cluster.of(2, given -> config(given, cutOff, servers.get(1)))) {
            Thread writer = new Thread(this::write);
            writer.start();
            cluster.nodes().forEach(counter::read);
            counter.awaitProgress("at first");
            String id = id(cutOff);
            buses.values().forEach(bus -> bus.cutOff(id));
            soon().until(() -> run(replica, "ROLE").contains("master") && !isWorking(cutOff));
            hasReplica = false;
            counter.awaitProgress("after the replica has taken over");
            assertThat(run(cutOff, "ROLE")).contains("master");
            try (RespClient client = new RespClient(cluster.node(0).redis().port())) {
                String sameSlot = "user:{" + RisingCounter.KEY + "}";
                assertThat(client.run("INCR " + sameSlot)).isEqualTo(":1");
                assertThat(run(replica, "GET " + sameSlot)).isEqualTo("\"1\"");
            }
            buses.values().forEach(bus -> bus.cutOff(""));
            soon().until(() -> run(cutOff, "ROLE").contains("slave"));
            counter.awaitProgress("after the old primary has come back");
            counter.end();
            writer.join();
            System.out.println(counter);
        }
    }

    /** Moves the slot as {@code redis-cli --cluster reshard} does, while it is used. */
    private void move(RealRedis from, RealRedis to) throws IOException {
        assertThat(run(to, "CLUSTER SETSLOT " + slot + " IMPORTING " + id(from))).isEqualTo("+OK");
        assertThat(run(from, "CLUSTER SETSLOT " + slot + " MIGRATING " + id(to))).isEqualTo("+OK");
        counter.awaitProgress("while the slot is about to move");
        assertThat(run(from, "MIGRATE 127.0.0.1 " + to.port + " " + RisingCounter.KEY + " 0 1000")).isEqualTo("+OK");
        counter.awaitProgress("while the key is at the new place, and its slot is not");
        for (RealRedis each : List.of(to, from, servers.get(2))) {
            assertThat(run(each, "CLUSTER SETSLOT " + slot + " NODE " + id(to))).isEqualTo("+OK");
        }
    }

    /** Tries one server after the other, as a client does that does not know where the slot is. */
    private void write() {
        while (!counter.isOver()) {
            for (RealRedis server : servers) {
                try (RespClient client = new RespClient(server.port)) {
                    for (String reply = increase(client); reply.startsWith(":") && !counter.isOver(); reply = increase(client)) {
                        boolean isSafe = client.run("WAIT 1 20").equals(":1") || !hasReplica;
                        if (isSafe) {
                            counter.onWritten(Long.parseLong(reply.substring(1)));
                        }
                        client.run(PAUSE);
                    }
                } catch (IOException e) {
                    // It has gone.
                }
            }
        }
    }

    private static String increase(RespClient client) throws IOException {
        client.run("ASKING");
        return client.run("INCR " + RisingCounter.KEY);
    }
}
