package io.grapevine.app;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.Grapevine;
import io.grapevine.config.ConfigReader;
import io.grapevine.config.NodeConfig;
import io.grapevine.driver.NodeClock;
import io.grapevine.strong.log.ForgedLogHeader;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Slow;
import io.grapevine.tools.commands.Commands;
import io.grapevine.tools.commands.Launcher;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** A node is started on the directories of another cluster, another node or a later release. */
@Slow
final class ForeignFilesTest {

    @TempDir
    private Path directory = Path.of("");

    /** A stopped node of the cluster {@code shop} that has stored a merged key, a strong key, a blob and an audit log. */
    private OperatedCluster stoppedNode() {
        OperatedCluster nodes = new OperatedCluster(directory, 1, config -> OperatedCluster.strong(config.cluster("shop").blobs(data()).log(data())));
        NodeClient client = nodes.startAll().http(1);
        assertThat(client.put("merged", "1")).isLessThan(300);
        try (Jedis redis = nodes.redis(1)) {
            redis.set("s:strong", "2");
        }
        assertThat(client.must("PUT", "/v1/blobs/b", new byte[] {3}).statusCode()).isLessThan(300);
        nodes.stop(1);
        return nodes;
    }

    private Path data() {
        return directory.resolve("data");
    }

    private ConfigText config() {
        return new ConfigText("node-1").cluster("shop").blobs(data()).log(data());
    }

    /** The content and the modification time of all files. */
    private Map<Path, String> files() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(data())) {
            for (Path file : all.toList()) {
                files.put(file, Files.getLastModifiedTime(file) + " " + (Files.isRegularFile(file) ? Arrays.hashCode(Files.readAllBytes(file)) : 0));
            }
        }
        return files;
    }

    private Path newest(String suffix) throws IOException {
        return files().keySet().stream().filter(file -> file.toString().endsWith(suffix)).max(Path::compareTo).orElseThrow();
    }

    /** Asserts that the check and the start exit with 2 and change nothing. Returns the message of the start. */
    private String refusal(ConfigText config) throws IOException {
        Map<Path, String> before = files();
        String file = config.in(Files.createDirectories(directory.resolve("configs"))).toString();
        StringWriter err = new StringWriter();
        Launcher launcher = (read, source) -> {
            StandaloneNode.start(read).stop().toCompletableFuture().join();
            throw new StartException("the node has started");
        };
        Commands commands = new Commands(launcher, ConfigReader.ofProcess(), Map.of(), new PrintWriter(err), new PrintWriter(err));
        assertThat(commands.execute("run", "--check", file)).as("%s", err).isEqualTo(2);
        err.getBuffer().setLength(0);
        assertThat(commands.execute("run", file)).as("%s", err).isEqualTo(2);
        assertThat(files()).isEqualTo(before);
        return err.toString();
    }

    private static void assertHasEverything(OperatedCluster nodes) {
        NodeClient client = nodes.startAll().http(1);
        assertThat(client.get("merged")).isEqualTo("1");
        try (Jedis redis = nodes.redis(1)) {
            assertThat(redis.get("s:strong")).isEqualTo("2");
        }
        assertThat(client.must("GET", "/v1/blobs/b", new byte[0]).body()).containsExactly(3);
    }

    @Test
    void anotherClusterIsRefusedAndTheNameInTheMessageAdoptsEverything() throws IOException {
        try (OperatedCluster nodes = stoppedNode()) {
            assertThat(refusal(config().cluster("shop-2"))).contains("disk.directory", "blobs.directory", "log.directory")
                    .contains(".snapshot belongs to node-1 of the cluster shop)", "To adopt the files, set \"cluster\": \"shop\"", "To start empty");
            assertHasEverything(nodes);
        }
    }

    @Test
    void aRaftLogWithoutASnapshotIsRefusedToo() throws IOException {
        stoppedNode().close();
        for (String suffix : List.of(".snapshot", ".state")) {
            for (Path file : files().keySet()) {
                if (file.toString().endsWith(suffix) || file.endsWith("node-1.roster")) {
                    Files.delete(file);
                }
            }
            assertThat(refusal(config().cluster("shop-2"))).containsPattern("node-1.strong.[0-9]+\\.(state|log) belongs to node-1 of the cluster shop\\)");
        }
    }

    @Test
    void blobsAndTheAuditLogOfAnotherNodeAreRefused() throws IOException {
        try (OperatedCluster nodes = stoppedNode()) {
            assertThat(refusal(config().name("renamed"))).contains("blobs.directory", "log.directory", "set \"name\": \"node-1\"");
            Files.delete(newest("columns.owner"));
            assertThat(refusal(config().name("renamed"))).as("blobs of an earlier release").contains(".column belongs to node-1");
            assertHasEverything(nodes);
        }
    }

    @Test
    void nodesWithSwappedDisksFoundNoEmptyGroup() throws IOException {
        try (OperatedCluster nodes = new OperatedCluster(directory, 2, OperatedCluster::strong)) {
            nodes.editAll(config -> OperatedCluster.disk(config, directory));
            try (Jedis redis = nodes.startAll().redis(1)) {
                soon().ignoreExceptions().until(() -> redis.set("s:strong", "kept").equals("OK"));
            }
            swapDisks(nodes);
            soon().until(() -> nodes.http(1).cluster().at("/strong/problem").asText().contains("lost their logs: node-1, node-2"));
            swapDisks(nodes);
            try (Jedis redis = nodes.redis(1)) {
                soon().ignoreExceptions().until(() -> "kept".equals(redis.get("s:strong")));
            }
        }
    }

    private void swapDisks(OperatedCluster nodes) throws IOException {
        List.of(1, 2).forEach(nodes::crash);
        Path first = Files.move(directory.resolve("node-1-disk"), directory.resolve("detached"));
        Files.move(directory.resolve("node-2-disk"), directory.resolve("node-1-disk"));
        Files.move(first, directory.resolve("node-2-disk"));
        nodes.startAll();
    }
    @Test
    void laterFormatsAreRefused() throws IOException {
        try (OperatedCluster nodes = stoppedNode()) {
            assertLaterRelease(".snapshot", bytes -> bytes.putShort(8, (short) 9));
            assertLaterRelease("format", bytes -> bytes.put(0, (byte) '9'));
            assertLaterRelease(".column", bytes -> {
                CRC32C checksum = new CRC32C();
                checksum.update(bytes.putInt(8, 9).slice(0, 60));
                bytes.putInt(60, (int) checksum.getValue());
            });
            assertLaterRelease(".state", bytes -> ForgedLogHeader.setFormat(bytes, 9));
            assertLaterRelease(".log", bytes -> ForgedLogHeader.setFormat(bytes, 9));
            assertHasEverything(nodes);
        }
    }

    private void assertLaterRelease(String suffix, Consumer<ByteBuffer> change) throws IOException {
        Path file = newest(suffix);
        byte[] original = Files.readAllBytes(file);
        byte[] changed = original.clone();
        change.accept(ByteBuffer.wrap(changed));
        Files.write(file, changed);
        assertThat(refusal(config())).contains(suffix + " is from a later release: it has format 9", "run the release that wrote them");
        Files.write(file, original);
    }

    @Test
    void filesThatNoRunningNodeHoldsRaiseAnAlarmAndAFinding() {
        try (OperatedCluster nodes = new OperatedCluster(directory, 2, config -> config.seeds(List.of()).disk().put("directory", data().toString()))) {
            nodes.start(1, NodeClock.ofSystem());
            nodes.awaitReady();
            nodes.http(1).put("key", "1");
            nodes.stop(1);

            nodes.start(2, NodeClock.ofSystem());
            nodes.awaitReady();
            assertThat(nodes.run(2, "doctor")).contains("unclaimed-files", "node-1");
            soon().untilAsserted(() -> assertThat(nodes.http(2).must("GET", "/metrics", new byte[0]).body()).asString().contains("unclaimed-files"));

            nodes.start(1, NodeClock.ofSystem());
            assertThat(nodes.run(2, "doctor")).doesNotContain("unclaimed-files");
            soon().until(() -> nodes.http(1).ready() == 200);
            assertThat(nodes.http(1).get("key")).isEqualTo("1");
        }
    }

    @Test
    void nodesForTestsMayReuseADirectory() throws IOException {
        NodeConfig program = NodeConfig.builder("a").disk("unused").build();
        Grapevine.start(program.forTest(data())).close();
        assertThat(newest(".snapshot")).exists();
        NodeConfig again = program.forTest(data());
        assertThat(ForeignFiles.faults(again, new Parts(again, 0))).isEmpty();
    }
}
