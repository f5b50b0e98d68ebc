package io.grapevine.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.Namespaces;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the script of the chart's hook against a node that refuses it. A hosts file in a mount namespace has the names
 * that the DNS of Kubernetes would have. {@link StatefulSetScalingIT} runs the script against nodes that obey it.
 */
class ScaleDownHookIT {

    private static final String NO_PODS = "127.9.0.1 kubernetes.default.svc\n";
    private static final String THREE_PODS = NO_PODS + """
            127.9.1.10 grapevine-gossip grapevine-0.grapevine-gossip
            127.9.1.11 grapevine-gossip grapevine-1.grapevine-gossip
            127.9.1.1 grapevine-gossip grapevine-2.grapevine-gossip
            """;

    @TempDir
    private Path directory;

    @BeforeEach
    void requireRoot() {
        Required.orSkip("the hook of the chart", "grapevine.k8s.required", Namespaces.missing());
    }

    @Test
    void withoutAnAnswerItSucceedsOnlyIfNoRunningPodIsRemoved() throws IOException {
        try (Cluster cluster = Cluster.empty(1)) {
            String url = "http://" + cluster.start(config -> {
                config.access().putArray("tokens").addObject().put("name", "admin").put("secret", "x".repeat(32))
                        .putArray("may").add("admin");
                return config;
            }).http();
            assertRefuses(hook(url, THREE_PODS, 1, 0), "HTTP 401", "departing pod");
            assertRefuses(hook(url.replace("http:", "https:"), THREE_PODS, 2, 0), "departing pod at 127.9.1.1 ");
            assertRefuses(hook(url, THREE_PODS.replaceAll(".*grapevine-1.*\n", ""), 1, 0), "departing pod");
            assertRefuses(hook(url, "", 1, 0), "nor DNS");
            assertRefuses(hook(url, THREE_PODS, 1, 3), "Could not take the votes from grapevine-1 grapevine-2");
            assertThat(hook(url, THREE_PODS, 3, 0).status()).as("a sync that changes the tokens").isZero();
            assertThat(hook(url, NO_PODS, 3, 0).status()).as("the first install").isZero();
        }
    }

    @Test
    void aServerThatIsNotThisClusterProvesNothing() throws IOException {
        try (Cluster cluster = Cluster.of(1, config -> config)) {
            assertRefuses(hook("http://" + cluster.node(0).http(), THREE_PODS, 1, 0), "departing pod");
        }
        HttpServer withoutRoutes = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        withoutRoutes.start();
        try {
            String url = "http://127.0.0.1:" + withoutRoutes.getAddress().getPort();
            assertRefuses(hook(url, THREE_PODS, 1, 3), "HTTP 404", "Could not take the votes");
        } finally {
            withoutRoutes.stop(0);
        }
    }

    private static void assertRefuses(Shell.Outcome outcome, String... words) {
        assertThat(outcome.status()).as(outcome.output()).isOne();
        assertThat(outcome.output()).contains(words).contains("no pod was removed");
    }

    private Shell.Outcome hook(String url, String hosts, int replicas, int before) throws IOException {
        Files.writeString(directory.resolve("hosts"), hosts);
        Files.writeString(directory.resolve("nsswitch.conf"), "hosts: files\n");
        String mountAndRun = """
                mount --bind "$0/hosts" /etc/hosts && mount --bind "$0/nsswitch.conf" /etc/nsswitch.conf && exec "$@"
                """;
        return Shell.attempt("", "unshare", "--mount", "sh", "-c", mountAndRun, directory.toString(),
                "env", "PATH=" + Path.of("bin").toAbsolutePath() + ":" + System.getenv("PATH"), "RESOLV_MULTI=on",
                "GRAPEVINE_JAR=target/grapevine.jar", "GRAPEVINE_URL=" + url, "GRAPEVINE_TIMEOUT=1m",
                "sh", Chart.DIRECTORY + "/files/remove-voters.sh", "grapevine", Integer.toString(replicas),
                Integer.toString(before));
    }
}
