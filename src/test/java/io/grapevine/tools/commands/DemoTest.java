package io.grapevine.tools.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.config.ConfigReader;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Slow;
import io.grapevine.tools.cli.CommandContext;
import io.grapevine.tools.cli.NodeCommands;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Plays what the demo proposes, with its three real nodes. */
final class DemoTest {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintWriter out = new PrintWriter(bytes, true, StandardCharsets.UTF_8);

    private String play(DemoCluster cluster, String... lines) throws Exception {
        bytes.reset();
        CommandContext context = new CommandContext(Map.of(), InputStream.nullInputStream(), bytes, false, out);
        int count = new DemoPrompt(cluster, context, out).run(new BufferedReader(new StringReader(String.join("\n", lines))));
        assertThat(count).isEqualTo(lines.length);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Slow
    @Test
    void showsHowANodeThatWasKilledCatchesUp() throws Exception {
        try (DemoCluster cluster = new DemoCluster(ConfigReader.ofProcess(), Ports.free(DemoCluster.PORTS_PER_NODE * DemoCluster.SIZE))) {
            for (int number = 1; number <= DemoCluster.SIZE; number++) {
                cluster.start(number);
            }
            cluster.awaitReady();
            assertThat(play(cluster, "put greeting 'hello all' --acks 3", "@3 get greeting", "kill 3", "@3 get greeting"))
                    .startsWith("> created greeting\n> hello all\n> killed node-3").contains("grapevine: no answer from " + cluster.url(3));
            assertThat(play(cluster, "put greeting bye", "start 3", "@3 get greeting", "start node-3", "kill 4", "git x", "quit"))
                    .contains("> replaced greeting\n", "> started node-3\n> bye\n> node-3 runs already\n", "which node? 1, 2 or 3", "nearest known: get");

            bytes.reset();
            assertThat(NodeCommands.execute(new CommandContext(Map.of("GRAPEVINE_URL", cluster.url(1)), InputStream.nullInputStream(), bytes, false, out),
                    "top", "--interval", "100ms", "--count", "1")).isZero();
            assertThat(bytes.toString(StandardCharsets.UTF_8).lines().toList()).hasSize(5)
                    .satisfies(rows -> assertThat(rows.get(0)).startsWith("NODE    STATE"))
                    .satisfies(rows -> assertThat(rows.get(1)).matches("node-1 +alive +[0-9.]+ +1 +[0-9]+ B +64 MiB .*"));
        }
    }

    @Slow
    @Test
    void hasStrongKeysRunsRedisCommandsAndPassesTheDoctor() throws Exception {
        try (DemoCluster cluster = new DemoCluster(ConfigReader.ofProcess(), Ports.free(DemoCluster.PORTS_PER_NODE * DemoCluster.SIZE))) {
            for (int number = 1; number <= DemoCluster.SIZE; number++) {
                cluster.start(number);
            }
            cluster.awaitReady();
            assertThat(play(cluster, "SET lock:a ada NX", "@3 set lock:a bob NX", "@2 rpush jobs:mail a 'b c'", "LRANGE jobs:mail 0 -1", "INCR lock:a", "explain lock:a"))
                    .startsWith("> OK\n> (nil)\n> 2\n> a\nb c\n> ").contains("not an integer", "It is a strong key");
            assertThat(play(cluster, "set page 1 --ttl 1m", "delete page")).contains("created page", "removed page");
            Patience.soon().untilAsserted(() -> assertThat(play(cluster, "doctor")).contains("Checked 3 nodes, and found no problems."));
        }
    }

    @Test
    void opensABrowserOnADesktopOnly() {
        String url = "http://127.0.0.1:8001/console";
        assertThat(DesktopBrowser.command(url, "Linux", Map.of())).isEmpty();
        assertThat(DesktopBrowser.command(url, "Linux", Map.of("DISPLAY", ":0"))).endsWith("xdg-open", url);
        assertThat(DesktopBrowser.command(url, "Linux", Map.of("WAYLAND_DISPLAY", "wayland-0"))).endsWith("xdg-open", url);
        assertThat(DesktopBrowser.command(url, "Mac OS X", Map.of())).containsExactly("open", url);
        assertThat(DesktopBrowser.command(url, "Mac OS X", Map.of("SSH_CONNECTION", "10.0.0.1 22"))).isEmpty();
    }

    @Test
    void keepsQuotedWordsTogether() {
        assertThat(DemoPrompt.words("  put 'a b' \"it's\" ''x ")).isEqualTo(List.of("put", "a b", "it's", "x"));
        assertThat(DemoPrompt.words(" ")).isEmpty();
    }
}
