package io.grapevine.redis;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Relay;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A counter rises at a Redis server. Whatever happens, no node shows a value that is older than {@code maxLag}. */
@Slow
final class SourceFaultsTest {

    @TempDir
    private Path directory;
    private RealRedis primary;
    private RealRedis replica;
    private Relay toPrimary;
    private Relay toReplica;
    private volatile int writingTo;
    private final RisingCounter counter = new RisingCounter();

    @BeforeEach
    void startServers() throws IOException {
        primary = start("a");
        replica = start("b", "--replicaof", "127.0.0.1 " + primary.port);
        toPrimary = new Relay(primary.port);
        toReplica = new Relay(replica.port);
        writingTo = primary.port;
    }

    @AfterEach
    void stopServers() throws IOException {
        counter.end();
        toPrimary.close();
        toReplica.close();
        primary.close();
        replica.close();
    }

    @Test
    void noNodeShowsAValueThatIsTooOld() throws Exception {
        try (Cluster cluster = Cluster.of(3, this::config); RespClient there = new RespClient(primary.port)) {
            soon().until(() -> there.run("WAIT 1 10").equals(":1"));
            Thread writer = new Thread(this::write);
            writer.start();
            cluster.nodes().forEach(counter::read);
            counter.awaitProgress("at first");

            there.run("CLIENT KILL TYPE normal");
            counter.awaitProgress("after the connections were cut");

            toPrimary.setStalled(true);
            long stalled = counter.last();
            soon().until(() -> counter.last() > stalled + 20);
            toPrimary.setStalled(false);
            counter.awaitProgress("after the network has stood still");

            there.run("CLIENT PAUSE 400 ALL");
            counter.awaitProgress("after the server has paused");

            there.send("MULTI\r\nFLUSHALL\r\nSET " + RisingCounter.KEY + " " + (counter.last() + 1_000_000) + "\r\nEXEC\r\n");
            counter.awaitProgress("after the server was emptied");

            try (RespClient old = new RespClient(primary.port)) {
                assertThat(old.run("FAILOVER")).isEqualTo("+OK");
            }
            writingTo = replica.port;
            counter.awaitProgress("after the replica has taken over");

            soon().until(this::isReplicated);
            replica.kill();
            try (RespClient last = new RespClient(primary.port)) {
                assertThat(last.run("REPLICAOF NO ONE")).startsWith("+OK");
            }
            writingTo = primary.port;
            counter.awaitProgress("after the primary has died");

            for (int i = 0; i < 2; i++) {
                counter.endFirstReader();
                Cluster.result(cluster.node(i).close());
                counter.awaitProgress("after node " + (i + 1) + " was killed");
            }

            counter.end();
            writer.join();
            System.out.println(counter);
        }
    }

    /** As after a failover whose old primary still runs, and nobody has told it yet. */
    @Test
    void twoPrimariesAreAnErrorUntilOneIsLeft() throws Exception {
        try (Cluster cluster = Cluster.of(2, this::config); RespClient node = new RespClient(cluster.node(0).redis().port());
                RespClient first = new RespClient(primary.port); RespClient second = new RespClient(replica.port)) {
            soon().until(() -> first.run("WAIT 1 10").equals(":1"));
            assertThat(node.run("SET user:1 a")).isEqualTo("+OK");
            assertThat(node.run("GET user:1")).isEqualTo("\"a\"");
            assertThat(second.run("REPLICAOF NO ONE")).startsWith("+OK");
            String both = "-TRYAGAIN nothing was done: 127.0.0.1:" + toPrimary.port() + " and 127.0.0.1:" + toReplica.port() + " both say that they are the primary";
            for (String command : List.of("SET user:1 b", "GET user:1", "KEYS user:*")) {
                soon().until(() -> node.run(command).startsWith(both));
            }
            soon().until(() -> new String(cluster.client(0).call("GET", "/v1/cluster", new byte[0]).body(), StandardCharsets.UTF_8).contains("both say that they are the primary"));
            assertThat(second.run("SET user:1 c")).isEqualTo("+OK");
            assertThat(first.run("REPLICAOF 127.0.0.1 " + replica.port)).startsWith("+OK");
            soon().until(() -> node.run("GET user:1").equals("\"c\""));
            // The answer may have come from the other node, which has noticed it before.
            soon().until(() -> node.run("SET user:1 d").equals("+OK"));
            assertThat(second.run("GET user:1")).isEqualTo("\"d\"");
        }
    }

    @Test
    void oneServerCanHaveTwoAddresses() throws Exception {
        try (Relay same = new Relay(primary.port); Cluster cluster = Cluster.of(1, given -> {
            ConfigText config = config(given);
            config.source("other:").withArrayProperty("redis").add("127.0.0.1:" + toPrimary.port()).add("127.0.0.1:" + same.port());
            return config;
        }); RespClient node = new RespClient(cluster.node(0).redis().port())) {
            for (int i = 0; i < 50; i++) {
                assertThat(node.run("INCR other:1")).isEqualTo(":" + (i + 1));
                node.run("BLPOP nothing 0.05");
            }
        }
    }

    /** The server tells nobody that its keys have other values. */
    @Test
    void swappedDatabasesAreNoticed() throws Exception {
        try (Cluster cluster = Cluster.of(2, this::config); RespClient there = new RespClient(primary.port)) {
            for (int i = 0; i < 3; i++) {
                there.run("SET user:1 old" + i);
                there.run("SELECT 1");
                there.run("SET user:1 new" + i);
                for (int of = 0; of < 2; of++) {
                    try (RespClient node = new RespClient(cluster.node(of).redis().port())) {
                        String old = "\"old" + i + '"';
                        soon().until(() -> node.run("GET user:1").equals(old));
                    }
                }
                assertThat(there.run("SWAPDB 0 1")).isEqualTo("+OK");
                there.run("SELECT 0");
                for (int of = 0; of < 2; of++) {
                    try (RespClient node = new RespClient(cluster.node(of).redis().port())) {
                        String present = "\"new" + i + '"';
                        soon().until(() -> node.run("GET user:1").equals(present));
                    }
                }
            }
        }
    }

    private RealRedis start(String name, String... more) throws IOException {
        List<String> options = new ArrayList<>(List.of("--repl-diskless-sync-delay", "0", "--repl-ping-replica-period", "1"));
        options.addAll(List.of(more));
        return RealRedis.start(Files.createDirectory(directory.resolve(name)), options.toArray(String[]::new));
    }

    private ConfigText config(ConfigText given) {
        ConfigText config = given.withRedis();
        config.source("user:").put("maxLag", RisingCounter.MAX_LAG_MILLIS + "ms").put("timeout", "500ms").putArray("redis").add("127.0.0.1:" + toPrimary.port()).add("127.0.0.1:" + toReplica.port());
        return config;
    }

    private boolean isReplicated() throws IOException {
        try (RespClient client = new RespClient(writingTo)) {
            return client.run("WAIT 1 100").equals(":1");
        }
    }

    /** What the replica does not have can be lost, so it does not count. */
    private void write() {
        while (!counter.isOver()) {
            try (RespClient client = new RespClient(writingTo)) {
                int port = writingTo;
                while (!counter.isOver() && port == writingTo) {
                    String reply = client.run("INCR " + RisingCounter.KEY);
                    boolean isSafe = client.run("WAIT 1 20").equals(":1") || port == primary.port && !replica.isAlive();
                    if (reply.startsWith(":") && isSafe) {
                        counter.onWritten(Long.parseLong(reply.substring(1)));
                    }
                    client.run("BLPOP nothing 0.003");
                }
            } catch (IOException e) {
                // The next connection follows.
            }
        }
    }
}
