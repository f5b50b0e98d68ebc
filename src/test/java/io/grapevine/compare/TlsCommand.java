package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.config.MemoryPlan;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.TestCertificate;
import io.grapevine.testkit.TlsClients;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures full TLS 1.3 handshakes over P-256, on one of two nodes that have the memory of the smallest pod. */
@Command(name = "tls", description = "A crowd of TLS clients, and the CPU time of a connection beside nginx.")
final class TlsCommand extends Comparison {

    private static final String REQUEST = "GET /v1/entries/key HTTP/1.1\r\nHost: localhost\r\n\r\n";
    private static final int CROWD = 1_000;
    private static final int WARM_UP_BATCH = 10;
    private static final int PROBE_MILLIS = 10;

    /** The key of the server's certificate. */
    enum KeyType {
        EC,
        RSA
    }

    @Option(names = "--keys", split = ",", defaultValue = "EC,RSA", description = "The keys of the certificates.")
    private List<KeyType> keyTypes = new ArrayList<>();

    @Option(names = "--rounds", defaultValue = "3", description = "How often each is measured.")
    private int rounds;

    @Option(names = "--connections", defaultValue = "500", description = "Connections in a round beside nginx.")
    private int connections;

    @Option(names = "--warm-up", defaultValue = "6000", description = "Connections before that, for the JIT compiler.")
    private int warmUpConnections;

    @Option(names = "--jdk", description = "Keep the nodes from loading BoringSSL.")
    private boolean usesJdk;

    private final ResultTable table = new ResultTable();

    @Override
    void measure(ObjectNode document, Results results) throws IOException, InterruptedException {
        requirePositive("--rounds", rounds);
        requireAtLeast("--connections", connections, 50);
        if (!isOnPath("nginx")) {
            throw refusal("nginx is not on the PATH; install it");
        }
        System.setProperty("jdk.tls.namedGroups", "secp256r1");
        TestCertificate authority = TestCertificate.authority("ca");
        for (KeyType type : keyTypes) {
            try (Scratch scratch = Scratch.below(Path.of("target"));
                    TlsClients clients = new TlsClients(authority)) {
                authority.issue("server", type.name(), Duration.ofDays(30)).write(scratch.path());
                measureKey(type.name(), scratch.path().toAbsolutePath(), clients);
            }
        }
        document.put("jvmOptions", jvmOptions());
        table.finish(document, "JDK " + Runtime.version().feature() + ". The first crowd meets a cold node.");
    }

    private void measureKey(String column, Path directory, TlsClients clients)
            throws IOException, InterruptedException {
        List<Integer> ports = Ports.free(5);
        List<Integer> gossip = ports.subList(0, 2);
        try (NodeProcess node = startNode(directory, ports.get(2), gossip.get(0), gossip);
                NodeProcess peer = startNode(directory, ports.get(3), gossip.get(1), gossip);
                NodeProcess nginx = startNginx(directory, ports.get(4))) {
            node.awaitReady();
            peer.awaitReady();
            Waiting.until(
                    "the nodes have met",
                    () -> peer.client().put("key", "v") < 300
                            && "v".equals(node.client().get("key")));
            table.add("resident memory before, MiB", column, (double) (ProcessTimes.residentBytes(node.pid()) >> 20));
            for (int round = 0; round < rounds; round++) {
                measureCrowd(column, node, peer, clients);
            }
            table.add("peak resident memory, MiB", column, (double) (ProcessTimes.peakResidentBytes(node.pid()) >> 20));
            long suspicions = (node.output() + peer.output())
                    .lines()
                    .filter(line -> line.contains("member-suspect"))
                    .count();
            table.add("suspected nodes", column, (double) suspicions);
            for (int count = 0; count < warmUpConnections; count += WARM_UP_BATCH) {
                connect(clients, node, WARM_UP_BATCH);
            }
            for (int round = 0; round < rounds; round++) {
                double ours = cpuMicros(clients, node);
                double theirs = cpuMicros(clients, nginx);
                table.add("a new connection: CPU µs", column, ours);
                table.add("a new connection: CPU µs of nginx", column, theirs);
                table.add("a new connection: % of nginx", column, 100 * ours / theirs);
            }
        }
    }

    /** A write at the peer waits for the acknowledgement of the node that gets the crowd. */
    private void measureCrowd(String column, NodeProcess node, NodeProcess peer, TlsClients clients)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        CompletableFuture<Void> crowd = CompletableFuture.runAsync(() -> connect(clients, node, CROWD));
        long slowestReadNanos = 0;
        long slowestWriteNanos = 0;
        int staleCount = 0;
        while (!crowd.isDone()) {
            long readNanos = System.nanoTime();
            staleCount += isFresh(node) ? 0 : 1;
            long writeNanos = System.nanoTime();
            peer.client().put("key", "v");
            slowestWriteNanos = Math.max(slowestWriteNanos, System.nanoTime() - writeNanos);
            slowestReadNanos = Math.max(slowestReadNanos, writeNanos - readNanos);
            staleCount += isFresh(peer) ? 0 : 1;
            TimeUnit.MILLISECONDS.sleep(PROBE_MILLIS);
        }
        crowd.join();
        table.add("1,000 clients at once: all served, ms", column, (System.nanoTime() - startNanos) / 1e6);
        table.add("meanwhile: slowest read of a connected client, ms", column, slowestReadNanos / 1e6);
        table.add("meanwhile: slowest write at the peer, ms", column, slowestWriteNanos / 1e6);
        table.add("meanwhile: stale or failed reads", column, staleCount);
    }

    private static boolean isFresh(NodeProcess node) {
        NodeClient.Answer answer = node.client().getEntry("key");
        return answer.statusCode() == 200 && !"true".equals(answer.header("Grapevine-Stale"));
    }

    private double cpuMicros(TlsClients clients, NodeProcess server) {
        long cpuNanos = ProcessTimes.cpuNanos(server.pid());
        for (int i = 0; i < connections; i++) {
            connect(clients, server, 1);
        }
        return (ProcessTimes.cpuNanos(server.pid()) - cpuNanos) / 1e3 / connections;
    }

    private static void connect(TlsClients clients, NodeProcess server, int count) {
        for (int status : clients.request(URI.create(server.client().base()).getPort(), count, REQUEST)) {
            if (status != 200) {
                throw new IllegalStateException("a client got " + status + ":\n" + server.output());
            }
        }
    }

    private String jvmOptions() {
        return "-XX:+UseSerialGC -Xms32m -Xmn16m -Xmx" + MemoryPlan.heapBytes(MemoryPlan.MIN_LIMIT_BYTES)
                + " -XX:MaxDirectMemorySize=" + MemoryPlan.bufferBytes(MemoryPlan.MIN_LIMIT_BYTES)
                + " -XX:InlineSmallCode=1000 -XX:FreqInlineSize=120 -XX:MaxInlineLevel=9"
                + " -XX:-UseDynamicNumberOfCompilerThreads -Dio.netty.handler.ssl.noOpenSsl=" + usesJdk;
    }

    private NodeProcess startNode(Path directory, int httpPort, int gossipPort, List<Integer> seeds) {
        ConfigText config = new ConfigText("node-" + httpPort)
                .httpPort(httpPort)
                .gossipPort(gossipPort)
                .seeds(seeds);
        config.http()
                .putObject("tls")
                .put("certificate", directory.resolve("tls.crt").toString())
                .put("key", directory.resolve("tls.key").toString())
                .put("optional", true);
        Map<String, String> environment = Map.ofEntries(
                Map.entry("JAVA_HOME", System.getProperty("java.home")),
                Map.entry(
                        "GRAPEVINE_JAR",
                        GrapevineCopies.THIS_BUILD.toAbsolutePath().toString()),
                Map.entry("GRAPEVINE_CACHE", ""),
                Map.entry("GRAPEVINE_LOG", "json"),
                Map.entry("JDK_JAVA_OPTIONS", jvmOptions()));
        List<String> command =
                List.of("sh", "bin/grapevine", "run", config.in(directory).toString());
        return NodeProcess.start(directory, command, new NodeClient("http://127.0.0.1:" + httpPort), environment);
    }

    private static NodeProcess startNginx(Path directory, int port) throws IOException {
        Path config = Files.writeString(directory.resolve("nginx.conf"), """
                daemon off;
                master_process off;
                pid nginx.pid;
                events {}
                http {
                  access_log off;
                  ssl_protocols TLSv1.3;
                  ssl_ecdh_curve prime256v1;
                  ssl_certificate tls.crt;
                  ssl_certificate_key tls.key;
                  server { listen 127.0.0.1:%d ssl; return 200 v; }
                }
                """.formatted(port));
        List<String> command = List.of("nginx", "-e", "stderr", "-p", directory.toString(), "-c", config.toString());
        return NodeProcess.start(directory, command, new NodeClient("https://127.0.0.1:" + port), Map.of());
    }
}
