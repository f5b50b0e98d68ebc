package io.grapevine.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import io.grapevine.config.MemoryPlan;
import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.load.UnfinishedCall.Abort;
import io.grapevine.load.UnfinishedCall.Stage;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Http2Client;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.SecondStage;
import io.grapevine.testkit.TestSize;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A full node with the memory of a small or default pod takes the {@link RouteLoad}. Every request gets a whole answer
 * or a refusal, none waits for memory in vain, and afterwards the buffers are free and the heap has its earlier size.
 * Clients that abort a request at any stage leave no memory leased.
 */
final class RouteLimitsIT {

    private static final Path JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    private static final Call UPLOAD =
            Call.of("upload", "POST /v1/batch/put", () -> " ".repeat(1_500_000)).cached();

    @Test
    void aFullSmallPodAnswersEveryRouteAtItsLimits(@TempDir Path directory) throws Exception {
        loadEveryRoute(256 << 20, directory);
    }

    @Nested
    @SecondStage
    final class LargePod {

        @Test
        void answersEveryRouteAtItsLimitsWhenFull(@TempDir Path directory) throws Exception {
            loadEveryRoute(1 << 30, directory);
        }
    }

    private static void loadEveryRoute(long limitBytes, Path directory) throws Exception {
        List<Integer> ports = Ports.free(3);
        try (NodeProcess node = start(limitBytes, directory, ports)) {
            node.awaitReady();
            RouteLoad load = new RouteLoad(node.client().base() + "#" + ports.get(1), "");
            load.fill(MemoryPlan.isSmall(limitBytes) ? 1_000 : 20_000);
            long beforeBytes = liveBytes(node);
            load.sendAlone(LimitCalls.COPIES.gets(MemoryPlan.isSmall(limitBytes) ? "413" : "20."));

            for (int round = 0; round < TestSize.of(1, 5); round++) {
                for (Call call : RouteLoad.selected()) {
                    try {
                        assertThat(load.run(call)).noneMatch(LoadClient.Response::hasWaitedInVain);
                    } catch (Exception | AssertionError e) {
                        throw new AssertionError(call + ": " + e + "\n" + node.outputOfItsOwn(), e);
                    }
                }
            }
            for (Call call : LimitCalls.everNew()) {
                for (int i = 0; i < 64; i++) {
                    load.sendAlone(call);
                }
            }

            load.sendAlone(Call.of("flush", Call.RESP, () -> LimitCalls.command("SCRIPT", "FLUSH")));
            load.sendAlone(Call.of("flush", Call.RESP, () -> LimitCalls.command("FUNCTION", "FLUSH")));
            load.sendAlone(Call.of("clean up", "DELETE /v1/entries?prefix=load/"));
            Patience.soon().until(() -> node.client().metric("grapevine_client_buffers_bytes") == 0);
            assertThat(node.outputOfItsOwn()).doesNotContain("ERROR", "OutOf");
            long afterBytes = liveBytes(node);
            System.out.printf("live heap: %d MiB before, %d MiB after%n", beforeBytes >> 20, afterBytes >> 20);
            // Eviction has left gaps in the pages, and the change log and the cache of parsed documents have filled.
            assertThat(afterBytes).isLessThan(beforeBytes + MemoryPlan.heapBytes(limitBytes) / 4);
        }
    }

    @Test
    void aSmallPodServesLargeWritesAndSurvivesClientsThatAbort(@TempDir Path directory) throws Exception {
        List<Integer> ports = Ports.free(3);
        try (NodeProcess node = start(MemoryPlan.MIN_LIMIT_BYTES, directory, ports)) {
            node.awaitReady();
            RouteLoad load = new RouteLoad(node.client().base() + "#" + ports.get(1), "");
            for (int megabyte = 0; megabyte < 34; megabyte++) {
                load.sendAlone(LimitCalls.filler(megabyte, 100_000));
            }
            for (Call call : LimitCalls.servedBefore()) {
                load.sendAlone(call);
            }
            load.sendAlone(Call.of("clean up", "DELETE /v1/entries/patched"));

            load.fill(20_000);
            List<Call> calls = new ArrayList<>(LimitCalls.oneOfEachOperation());
            calls.addAll(LimitCalls.holdingCommands());
            for (Call call : calls) {
                for (Call write : call.needs()) {
                    load.sendAlone(write);
                }
                abortAtEachStage(node, ports, call);
            }
            for (int cookieBytes : new int[] {1, 3_000}) {
                leaveShortResponsesUnread(node, load, ports.get(0), cookieBytes);
            }
            assertThat(node.outputOfItsOwn()).doesNotContain("ERROR", "OutOf");
        }
    }

    private static void abortAtEachStage(NodeProcess node, List<Integer> ports, Call call) throws IOException {
        int port = ports.get(call.isResp() ? 1 : 0);
        List<Abort> aborts = call.isResp() ? List.of(Abort.CLOSE, Abort.RESET) : List.of(Abort.values());
        try (Closer open = Closer.create()) {
            // These uploads take the budget and its overdraft, so the first clients leave while they wait for memory.
            try (Closer uploads = Closer.create()) {
                for (int i = 0; i < 2; i++) {
                    uploads.register(new UnfinishedCall(ports.get(0), UPLOAD, Stage.IN_BODY, Abort.HTTP2_CLOSE));
                }
                for (Abort abort : aborts) {
                    open.register(new UnfinishedCall(port, call, Stage.IN_BODY, abort))
                            .abort();
                }
            }
            for (Stage stage : Stage.values()) {
                for (Abort abort : aborts) {
                    open.register(new UnfinishedCall(port, call, stage, abort)).abort();
                }
            }
            awaitEmptyBuffers(node, call.toString());
        }
    }

    private static void leaveShortResponsesUnread(NodeProcess node, RouteLoad load, int port, int cookieBytes)
            throws Exception {
        load.sendAlone(Call.of("page", "PUT /v1/entries/page", () -> "p".repeat(4_000)));
        try (Closer open = Closer.create()) {
            for (int i = 0; i < 100; i++) {
                Http2Client client = open.register(new Http2Client(port));
                try {
                    for (int stream = 0; stream < HttpSettings.MAX_HTTP2_STREAMS; stream++) {
                        client.request("GET /v1/entries/page", false, "cookie", "c".repeat(cookieBytes));
                    }
                    client.ping();
                } catch (SocketException | EOFException e) {
                    // The node disconnects a client that does not even read its refusals.
                }
            }
            Http2Client reader = open.register(new Http2Client(port));
            List<Http2Client.Stream> reads = new ArrayList<>();
            for (int i = 0; i < 16; i++) {
                reads.add(reader.request("GET /v1/entries/page", false));
            }
            for (Http2Client.Stream read : reads) {
                assertThat(reader.finish(read)).isEqualTo(200);
            }
            load.sendAlone(Call.of("large", "PUT /v1/entries/large", () -> "v".repeat(1_000_000)));
        }
        awaitEmptyBuffers(node, "unread responses");
    }

    private static void awaitEmptyBuffers(NodeProcess node, String after) {
        Patience.soon().alias(after).until(() -> node.client().metric("grapevine_client_buffers_bytes") == 0);
    }

    @Test
    void aSmallPodRestoresItsLargestCollectionOrElseAllOtherKeys(@TempDir Path directory) throws Exception {
        List<Integer> ports = Ports.free(3);
        try (NodeProcess node = start(MemoryPlan.MIN_LIMIT_BYTES, directory, ports)) {
            node.awaitReady();
            RouteLoad load = new RouteLoad(node.client().base() + "#" + ports.get(1), "");
            String value = "v".repeat(100_000);
            int fields = 0;
            while (redis(load, "HSET", "hash", "" + fields, value).equals(":1")) {
                fields++;
            }
            for (int i = 0; i < 20; i++) {
                redis(load, "SET", "key" + i, "value");
            }
            String file = directory.resolve("backup").toString();
            // Under kubectl exec, the command has only the memory that the node leaves.
            assertThat(cli(node, directory, "backup", file, "-Xmx12m")).contains("Saved");

            redis(load, "FLUSHALL");
            assertThat(cli(node, directory, "restore", file)).contains("Restored 21 keys");
            assertThat(redis(load, "HLEN", "hash")).isEqualTo(":" + fields);

            redis(load, "FLUSHALL");
            load.fill(20_000);
            assertThat(cli(node, directory, "restore", file))
                    .contains("Restored 20 keys", "hash", "give the node more memory")
                    .doesNotContain("has stopped", "exit status 0");
        }
    }

    private static String redis(RouteLoad load, String... words) throws Exception {
        return load.sendAlone(Call.of(words[0], Call.RESP, () -> LimitCalls.command(words))
                        .gets("200|400"))
                .start();
    }

    private static String cli(NodeProcess node, Path directory, String command, String file, String... options) {
        List<String> jvm = new ArrayList<>(List.of(options));
        jvm.addAll(NodeProcess.THIS_VERSION);
        try (NodeProcess cli = NodeProcess.start(
                directory,
                List.of(),
                jvm,
                node.client(),
                Map.of(),
                command,
                file,
                "--url",
                node.client().base())) {
            return "exit status " + cli.awaitExit() + "\n" + cli.output();
        }
    }

    private static NodeProcess start(long limitBytes, Path directory, List<Integer> ports) {
        ConfigText config = Pods.config("pod", limitBytes, ports, List.of()).blobs(directory.resolve("blobs"));
        return Pods.start(limitBytes, directory, config, ports.get(0));
    }

    /** The histogram follows a full collection, and ends with the sum of all objects. */
    private static long liveBytes(NodeProcess node) throws IOException {
        Process jcmd = new ProcessBuilder(JCMD.toString(), "" + node.pid(), "GC.class_histogram").start();
        String histogram = new String(jcmd.getInputStream().readAllBytes(), UTF_8).strip();
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }
}
