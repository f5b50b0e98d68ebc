package io.grapevine.tools.cli;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Relay;
import io.grapevine.testkit.Slow;
import io.grapevine.tools.commands.Main;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code grapevine lock} against a real node. A second URL of that node, through a {@link Relay}, stands for a node that hangs. */
@Slow
final class LockCommandTest {

    @AutoClose
    private static final Cluster CLUSTER = Cluster.of(1, config -> config.voters("node-1"));

    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory = Path.of("");

    private static String url() {
        return "http://" + CLUSTER.node(0).http();
    }

    private static Relay relay() throws IOException {
        return new Relay(CLUSTER.node(0).http().port());
    }

    private static String url(Relay relay) {
        return "http://127.0.0.1:" + relay.port();
    }

    private static NodeClient.Answer ask(String method, String path) {
        return CLUSTER.client(0).must(method, path, new byte[0]);
    }

    private int run(String... args) {
        CommandContext context = new CommandContext(Map.of("GRAPEVINE_URL", url()), InputStream.nullInputStream(), OutputStream.nullOutputStream(), false,
                new PrintWriter(err));
        return NodeCommands.execute(context, args);
    }

    private CompletableFuture<Integer> start(String... args) {
        return CompletableFuture.supplyAsync(() -> run(args), task -> new Thread(task).start()).orTimeout(Patience.SECONDS, TimeUnit.SECONDS);
    }

    /** A line of shell that creates a file. */
    private String create(String file) {
        return "touch " + directory.resolve(file);
    }

    /** A line of shell that waits for a file. It also ends when the test's directory is deleted. */
    private String waitFor(String file) {
        return "while [ -d " + directory + " ] && [ ! -e " + directory.resolve(file) + " ]; do sleep 0.05; done";
    }

    private void awaitFile(String file) {
        soon().until(() -> Files.exists(directory.resolve(file)));
    }

    @Test
    void holdsALockWhileACommandRuns() throws IOException {
        Path file = directory.resolve("token");
        assertThat(run("lock", "deploy", "--", "sh", "-c", "echo $GRAPEVINE_LOCK_TOKEN > " + file + "; exit 7")).isEqualTo(7);
        assertThat(Files.readString(file)).matches("[0-9]+\n");
        assertThat(ask("GET", "/v1/locks/deploy").statusCode()).isEqualTo(404);
        assertThat(run("lock", "deploy", "--", "/no/such/command")).isEqualTo(127);
        assertThat(ask("GET", "/v1/locks/deploy").statusCode()).isEqualTo(404);
    }

    @Test
    void saysWhoHoldsALock() {
        ask("POST", "/v1/locks/held?ttl=1h&holder=somebody");
        assertThat(run("lock", "held", "--wait", "none", "--", "true")).isEqualTo(123);
        assertThat(err.toString()).contains("did not get the lock held, which somebody holds");
    }

    @Test
    void runsTheCommandAfterWaitingForLongerThanTheTtl() {
        ask("POST", "/v1/locks/busy?ttl=6s");
        assertThat(run("lock", "busy", "--ttl", "5s", "--", "true")).as(err::toString).isZero();
    }

    /** On a slow machine the lock may be lost before the test takes it away. The result is the same. */
    @Test
    void stopsTheCommandIfTheLockIsLost() {
        CompletableFuture<Integer> status = start("lock", "lost", "--ttl", "1s", "--", "sh", "-c", "sleep 600; true");
        await().atMost(Patience.TIME).until(() -> {
            NodeClient.Answer held = ask("GET", "/v1/locks/lost");
            if (held.statusCode() == 200) {
                ask("DELETE", "/v1/locks/lost?token=" + ClusterClient.json(new String(held.body(), StandardCharsets.UTF_8)).text("token"));
            }
            return status.isDone();
        });
        assertThat(status.join()).isEqualTo(124);
        assertThat(err.toString()).contains("the lock lost is lost; stopping the command");
    }

    /** The child of the script needs time to end. The next holder must not start beside it. */
    @Test
    void keepsTheLockAfterASignalUntilTheChildrenOfTheCommandHaveEnded() throws Exception {
        Path child = Files.writeString(directory.resolve("child.sh"),
                "trap '" + create("stopping") + "' TERM\n" + create("started") + "\n" + waitFor("go") + "\n");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"),
                Main.class.getName(), "lock", "tree", "--url", url(), "--ttl", "1h", "--", "sh", "-c", "sh " + child + "; true")
                .redirectErrorStream(true).redirectOutput(directory.resolve("output").toFile()).start();
        try {
            awaitFile("started");
            process.destroy();
            awaitFile("stopping");
            assertThat(CLUSTER.client(0).must("POST", "/v1/locks/tree", new byte[0], "Grapevine-Wait", "1s").statusCode()).isEqualTo(409);
            Files.createFile(directory.resolve("go"));
            assertThat(process.waitFor(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(ask("GET", "/v1/locks/tree").statusCode()).isEqualTo(404);
        } finally {
            process.destroyForcibly();
        }
    }

    // ---- a node that hangs

    /** The node grants the request whose reply hangs, so the client has to wait until that grant has expired. */
    @Test
    void asksTheNextNodeForTheLock() throws IOException {
        try (Relay first = relay()) {
            first.setStalled(true);
            assertThat(run("lock", "next", "--url", url(first) + "," + url(), "--timeout", "5s", "--ttl", "5s", "--", "true")).as(err::toString).isZero();
        }
    }

    @Test
    void givesUpIfNoNodeAnswers() throws IOException {
        try (Relay only = relay()) {
            only.setStalled(true);
            assertThat(run("lock", "nobody", "--url", url(only), "--timeout", "1s", "--", "true")).isEqualTo(125);
            assertThat(err.toString()).contains("no answer from " + url(only));
        }
    }

    /** The ttl is shorter than the timeout of a request. */
    @Test
    void renewsAndReleasesAtTheNextNode() throws IOException {
        try (Relay first = relay()) {
            CompletableFuture<Integer> status = start("lock", "renewed", "--url", url(first) + "," + url(), "--ttl", "9s", "--", "sh", "-c",
                    create("started") + "; sleep 9");
            awaitFile("started");
            first.setStalled(true);
            assertThat(status.join()).as(err::toString).isZero();
            assertThat(ask("GET", "/v1/locks/renewed").statusCode()).isEqualTo(404);
        }
    }

    /** The first release takes effect but its reply hangs, so the next one gets 409. */
    @Test
    void aLateReleaseDoesNotChangeTheExitStatus() throws IOException {
        try (Relay first = relay()) {
            CompletableFuture<Integer> status = start("lock", "late", "--url", url(first) + "," + url(), "--ttl", "1h", "--", "sh", "-c",
                    create("started") + "; " + waitFor("go") + "; exit 7");
            awaitFile("started");
            first.setStalled(true);
            Files.createFile(directory.resolve("go"));
            assertThat(status.join()).isEqualTo(7);
            assertThat(err.toString()).isEmpty();
        }
    }

    @Test
    void saysThatNoNodeHasConfirmedTheRelease() throws IOException {
        try (Relay only = relay()) {
            CompletableFuture<Integer> status = start("lock", "kept", "--url", url(only), "--timeout", "5s", "--ttl", "1h", "--", "sh", "-c",
                    create("started") + "; " + waitFor("go"));
            awaitFile("started");
            only.setStalled(true);
            Files.createFile(directory.resolve("go"));
            assertThat(status.join()).isZero();
            assertThat(err.toString()).contains("no node confirmed the release of the lock kept");
        }
    }
}
