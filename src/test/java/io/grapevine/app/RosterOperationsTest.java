package io.grapevine.app;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.config.NodeConfig;
import io.grapevine.config.NodeConfigBuilder;
import io.grapevine.driver.NodeClock;
import io.grapevine.protocol.MemberState;
import io.grapevine.roster.RosterSettings;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The roster on real nodes: its config, its file, and what the commands show of it. */
@Slow
final class RosterOperationsTest {

    private static final String THREE = "Counted for a majority: node-1, node-2, node-3.\n";

    private final Path directory;

    RosterOperationsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private OperatedCluster withDisks(int size, Consumer<ConfigText> change) {
        return new OperatedCluster(
                directory,
                size,
                change.andThen(OperatedCluster::impatient).andThen(config -> OperatedCluster.disk(config, directory)));
    }

    private static String expect(OperatedCluster cluster, String command, String... texts) {
        String[] output = {""};
        soon().untilAsserted(() -> {
            output[0] = cluster.run(1, command);
            assertThat(output[0]).contains(texts);
        });
        return output[0];
    }

    private static int writeToMajority(OperatedCluster cluster) throws IOException {
        return cluster.http(1)
                .call("PUT", "/v1/entries/key", new byte[1], "Grapevine-Acks", "majority", "Grapevine-Wait", "200ms")
                .statusCode();
    }

    private static RosterSettings settings(NodeConfigBuilder config) {
        return PartSettings.roster(config.build());
    }

    @Test
    void theConfigSaysWhetherPeersAreExpected() {
        assertThat(settings(NodeConfig.builder("a").initialNodes(1).voters("a")))
                .isEqualTo(new RosterSettings(RosterSettings.DEFAULT.forgetAfterNanos(), false, true, true));
        assertThat(settings(NodeConfig.builder("a").http("127.0.0.1", 0).set("http.whenStale", "refuse"))
                        .reformsGeneratedNames())
                .isFalse();
        assertThat(settings(NodeConfig.builder("a").voters("a", "b", "c")).expectsPeers())
                .isTrue();
        assertThat(settings(NodeConfig.builder("a").initialNodes(3).set("gossip.bootstrapExpect", 1))
                        .expectsPeers())
                .isFalse();
    }

    @Test
    void aNodeThatExpectsPeersAndFindsOnlyItselfIsNotReadyAndGrantsNoLock() throws IOException {
        try (OperatedCluster cluster = new OperatedCluster(directory, 1, config -> {
            config.strong().put("initialNodes", 3);
            config.gossip().put("joinTimeout", "10m");
        })) {
            cluster.start(1, NodeClock.ofSystem());
            assertThat(cluster.http(1)
                            .call("POST", "/v1/locks/job", new byte[0], "Grapevine-Wait", "5s")
                            .statusCode())
                    .isIn(503, 504);
            assertThat(cluster.http(1).ready()).isEqualTo(503);
        }
    }

    @Test
    void aNodeRemembersItsPeersAfterACrashUntilAnOperatorForgetsThem() throws IOException {
        try (OperatedCluster cluster = withDisks(3, config -> {}).startAll()) {
            expect(cluster, "cluster", THREE);
            try (var redis = cluster.redis(1)) {
                redis.save();
            }
            for (int node = 1; node <= 3; node++) {
                cluster.crash(node);
            }
            cluster.start(1, NodeClock.ofSystem());
            cluster.awaitReady();

            assertThat(cluster.http(1).cluster().path("members")).hasSize(1);
            assertThat(writeToMajority(cluster)).isEqualTo(504);
            expect(
                    cluster,
                    "cluster",
                    "node-1, node-2 (unreachable), node-3 (unreachable). This node has no majority.",
                    "Absent: node-2, node-3.",
                    "'grapevine recover'");
            expect(cluster, "doctor", "member-down (node-2, node-3)", "'grapevine recover'");
            assertThat(cluster.run(1, "forget", "node-3")).startsWith("4 ").contains("only 1 of 3 members");
            assertThat(cluster.run(1, "forget", "--force", "node-3")).startsWith("0 ");
            expect(cluster, "cluster", "waits for node-2.");
            assertThat(cluster.run(1, "forget", "node-2")).startsWith("0 ");
            soon().until(() -> writeToMajority(cluster) < 300);
        }
    }

    @Test
    void aStopIsSavedAndADamagedFileIsReplacedFromThePeers() throws IOException {
        try (OperatedCluster cluster = withDisks(2, config -> {}).startAll()) {
            expect(cluster, "cluster", "majority: node-1, node-2.\n");
            cluster.stop(1);
            cluster.crash(2);
            cluster.start(1, NodeClock.ofSystem());
            expect(cluster, "cluster", "node-1 (returning), node-2 (unreachable)");
            cluster.crash(1);

            Files.writeString(directory.resolve("node-1-disk/node-1.roster"), "damaged");
            for (int run = 0; run < 2; run++) {
                cluster.start(1, NodeClock.ofSystem());
                cluster.awaitReady();
                assertThat(writeToMajority(cluster))
                        .as("alone, without a roster")
                        .isEqualTo(504);
                expect(cluster, "doctor", "no-majority", "has lost its roster file", "'grapevine recover'");
                cluster.crash(1);
            }
            expect(cluster.startAll(), "cluster", "majority: node-1, node-2.\n");
            assertThat(directory.resolve("node-1-disk/node-1.roster.damaged")).hasContent("damaged");
        }
    }

    @Test
    void anAddressFileThatIsDamagedOrCannotBeWrittenStopsNothing() throws IOException {
        Path file = directory.resolve("node-1-disk/node-1.addresses");
        try (OperatedCluster cluster = withDisks(2, config -> {}).startAll()) {
            expect(cluster, "cluster", "majority: node-1, node-2.\n");
            cluster.stop(1);
            Files.writeString(file, "damaged");
            Path obstacle = Files.createDirectories(directory.resolve("node-1-disk/node-1.addresses.tmp/obstacle"));

            expect(cluster.startAll(), "cluster", "majority: node-1, node-2.\n");
            assertThat(file).hasContent("damaged");
            Files.delete(obstacle);
            soon().until(() -> Files.size(file) > "damaged".length());
        }
    }

    @Test
    void aNodeWhoseSavesFailTakesPartAndSavesOnceItCan() throws IOException {
        Path obstacle = Files.createDirectories(directory.resolve("node-1-disk/node-1.roster.tmp/obstacle"));
        try (OperatedCluster cluster = withDisks(2, config -> config.gossip().put("forgetAfter", "never"))) {
            cluster.start(1, NodeClock.ofSystem());
            cluster.awaitReady();
            expect(cluster.startAll(), "cluster", "majority: node-1, node-2.\n");
            Files.delete(obstacle);
            soon().until(() -> Files.exists(directory.resolve("node-1-disk/node-1.roster")));

            cluster.stop(2);
            expect(cluster, "cluster", "Absent: node-2 (stopped)", "'grapevine forget node-2'");
        }
    }

    @Test
    void doctorDemandsNoCommandForMembersThatTheClusterRemovesByItself() {
        try (OperatedCluster cluster = withDisks(
                        5,
                        config -> config.gossip()
                                .put("generatedName", config.name().equals("node-5")))
                .startAll()) {
            String four = "majority: node-1, node-2, node-3, node-4.\n";
            expect(cluster, "cluster", four);
            try (var redis = cluster.redis(1)) {
                redis.incr("visits");
                redis.expire("visits", 3_600);
            }
            cluster.crash(5);
            cluster.awaitState(5, MemberState.DEAD);
            expect(cluster, "doctor", "found no problems", four, "Absent: node-5. This node keeps 0 B");

            cluster.crash(4);
            assertThat(expect(cluster, "doctor", "member-down (node-4)", "no command is needed"))
                    .doesNotContain("grapevine forget");
            assertThat(expect(cluster, "cluster", "Absent: node-4, node-5.")).doesNotContain("grapevine forget");

            try (var redis = cluster.redis(1)) {
                redis.pexpire("visits", 1);
            }
            soon().untilAsserted(() -> assertThat(cluster.run(1, "doctor"))
                    .contains("absent-member", "No command is needed")
                    .doesNotContain("keeps 0 B"));
        }
    }
}
