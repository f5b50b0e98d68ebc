package io.grapevine.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Interrupts;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a process starts, and how it reports that it cannot. */
class StartIT {

    @TempDir
    private Path directory;

    /** It may be one of many that restarts while names are not found. With another one it is more than those that are missing. */
    @Test
    void aNodeWhoseSeedsAreNotFoundWaitsForMoreThanAreMissing() {
        UnaryOperator<ConfigText> seeds = config -> {
            config.gossip().put("joinTimeout", "1s");
            config.gossip().withArray("/seeds").add("no-such-name.invalid:7946");
            return config;
        };
        try (Processes processes = new Processes(directory, 2)) {
            NodeProcess alone = processes.start(0, seeds);
            alone.awaitOutput("event=awaits-seeds", "no-such-name.invalid");
            assertThat(alone.client().ready()).isEqualTo(503);
            assertThat(alone.client().put("key", "value")).isEqualTo(201);
            NodeProcess other = processes.start(1, seeds);
            alone.awaitReady();
            other.awaitReady();
            assertThat(other.client().get("key")).isEqualTo("value");
        }
    }

    @Test
    void theLogSaysThatTheNodeIsReadyStoppingAndStopped() {
        try (Processes processes = new Processes(directory, 1)) {
            NodeProcess node = processes.start(0, config -> config);
            node.awaitOutput("event=node-ready");
            assertThat(node.client().ready()).isEqualTo(200);
            node.signal("TERM");
            assertThat(node.awaitExit()).isZero();
            assertThat(node.output())
                    .containsSubsequence("event=node-ready", "event=node-stopping", "event=node-stopped")
                    .containsOnlyOnce("event=node-stopping")
                    .doesNotContain("event=node-unready");
        }
    }

    @Test
    void startsFromTheEnvironmentAsDisperseDid() {
        List<Integer> ports = Ports.free(4);
        try (NodeProcess first = NodeProcess.start(
                        directory, ports.get(1), Map.of("PORT", "" + ports.get(0), "HTTP_PORT", "" + ports.get(1),
                                "NODE_NAME", "alpha"), "run");
                NodeProcess second = NodeProcess.start(
                        directory, ports.get(3), Map.of("PORT", "" + ports.get(2), "HTTP_PORT", "" + ports.get(3),
                                "NODE_NAME", "beta", "PEER", "127.0.0.1:" + ports.get(0)), "run")) {
            first.awaitReady();
            second.awaitReady();
            NodeClient a = first.client();
            a.put("key", "value");
            await().atMost(Patience.TIME).until(() -> second.client().get("key").equals("value"));
            await().atMost(Patience.TIME).until(() -> a.stateOf("beta").equals("alive"));
        }
    }

    @Test
    void runsSeveralNodesInOneProcessAndEndsThemAllWithOneSignal() throws IOException {
        List<Integer> gossip = Ports.free(2);
        List<Integer> http = Ports.free(2);
        String one = config("one", gossip.get(0), http.get(0), gossip);
        String two = config("two", gossip.get(1), http.get(1), gossip);
        Path loaded = directory.resolve("classes.txt");
        // Without the archive of the other tests, whose classes are all loaded at the start.
        List<String> command = new ArrayList<>(Interrupts.commandPrefix());
        command.addAll(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-Xlog:class+load:file=" + loaded));
        command.addAll(NodeProcess.THIS_VERSION);
        command.addAll(List.of("run", one, two));
        try (NodeProcess both = NodeProcess.start(directory, command, new NodeClient("http://127.0.0.1:" + http.get(0)), Map.of())) {
            both.awaitReady();
            // A node without sources pays nothing for them. Of the links, it loads only the two types of the seam.
            assertThat(Files.readString(loaded)).contains("io.grapevine.app.GrapevineNode")
                    .doesNotContain("io.grapevine.source.", "caffeine")
                    .doesNotContainPattern("io\\.grapevine\\.net\\.link\\.(?!PeerServices|NodeLinks )");
            NodeClient other = new NodeClient("http://127.0.0.1:" + http.get(1));
            both.client().put("key", "value");
            await().atMost(Patience.TIME).until(() -> other.get("key").equals("value"));
            both.signal("INT");
            assertThat(both.awaitExit()).isZero();
        }
    }

    @Test
    void refusesTwoNodesOfOneProcessThatWantTheSamePort() {
        List<Integer> ports = Ports.free(3);
        int http = ports.get(2);
        String one = config("one", ports.get(0), http, List.of());
        String two = config("two", ports.get(1), http, List.of());
        try (NodeProcess both = NodeProcess.start(directory, http, Map.of(), "run", one, two)) {
            assertThat(both.awaitExit()).isIn(1, 2);
            assertThat(both.output()).contains("two").contains(Integer.toString(http));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void startsWhereLittleMemoryMayBeLocked() {
        List<Integer> ports = Ports.free(2);
        // The limit does not bind root, unless it lacks this capability.
        String withoutCapability = "test $(id -u) -ne 0 || set -- setpriv --bounding-set=-ipc_lock \"$@\"; ";
        List<String> limited = List.of("sh", "-c", withoutCapability + "exec prlimit --memlock=65536:65536 \"$@\"", "sh");
        NodeClient client = new NodeClient("http://127.0.0.1:" + ports.get(1));
        String config = config("limited", ports.get(0), ports.get(1), List.of());
        try (NodeProcess node = NodeProcess.start(directory, limited, client, Map.of(), "run", config)) {
            node.awaitReady();
            assertThat(client.put("key", "value")).isEqualTo(201);
        }
    }

    private String config(String name, int gossipPort, int httpPort, List<Integer> seeds) {
        return new ConfigText(name).gossipPort(gossipPort).httpPort(httpPort).seeds(seeds).in(directory).toString();
    }
}
