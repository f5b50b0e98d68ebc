package io.grapevine.compare;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.FeedClient;
import io.grapevine.testkit.Namespaces;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what writes cost between three regions, each in a network of its own, with {@code gossip.region} and without. */
@Command(name = "regions", description = "What a write costs on the long links between three regions, and when all nodes show it.")
final class RegionsCommand extends Comparison {

    /** From each region to each, one way. */
    private static final int[][] DELAYS_MILLIS = {{0, 40, 60}, {40, 0, 80}, {60, 80, 0}};
    private static final int HTTP_PORT = 8001;
    private static final int GOSSIP_PORT = 7946;
    private static final int VALUE_BYTES = 1_000;
    private static final int WARM_UP_SECONDS = 5;
    /** After writes, until their last acknowledgements and repairs are over. */
    private static final int SETTLE_SECONDS = 4;

    @Option(names = "--nodes", defaultValue = "2", description = "How many are in each region.")
    private int nodes;

    @Option(names = "--rate", defaultValue = "50", description = "Writes per second, of 1,000 bytes.")
    private int rate;

    @Option(names = "--seconds", defaultValue = "20", description = "How long to write.")
    private int seconds;

    @Option(names = "--idle-seconds", defaultValue = "10", description = "How long to measure the idle cluster, whose traffic does not count.")
    private int idleSeconds;

    @Option(names = "--loss", defaultValue = "0.01", description = "The share of packets that long links lose.")
    private double loss;

    @Option(names = "--seed", defaultValue = "1", description = "Chooses the lost packets.")
    private long seed;

    @Override
    void measure(ObjectNode document, Results results) throws Exception {
        Namespaces.missing().ifPresent(why -> {
            throw refusal(why);
        });
        if (!Files.exists(Path.of(LongLinks.DEVICE))) {
            throw refusal("there is no " + LongLinks.DEVICE + ", which delays the packets");
        }
        // Nodes start with the options of tests, because there are many: the links take longer than any of their code.
        document.remove("jvmOptions");
        document.put("nodesInEachRegion", nodes).put("rate", rate).put("seconds", seconds).put("loss", loss);
        System.out.println("| | bytes for each write | packets | on all nodes after: p50 / p99 / most, ms | idle, bytes per second |\n|---|---|---|---|---|");
        for (boolean labels : new boolean[] {true, false}) {
            try (Namespaces namespaces = Namespaces.make(DELAYS_MILLIS.length, new Random(seed));
                    LongLinks links = new LongLinks(namespaces, nodes, DELAYS_MILLIS, TimeUnit.MILLISECONDS, loss, seed)) {
                List<NodeProcess> processes = new ArrayList<>();
                try {
                    start(processes, namespaces, labels);
                    row(document, labels, links, processes, namespaces);
                } finally {
                    processes.forEach(NodeProcess::close);
                }
            }
        }
    }

    private void start(List<NodeProcess> processes, Namespaces namespaces, boolean labels) throws IOException {
        Path scratch = Files.createTempDirectory("grapevine-compare");
        int count = DELAYS_MILLIS.length * nodes;
        for (int i = 0; i < count; i++) {
            ConfigText config = new ConfigText("node-" + (i + 1)).httpPort(HTTP_PORT + i).gossipPort(GOSSIP_PORT);
            config.http().put("host", "0.0.0.0");
            config.gossip().put("host", LongLinks.address(i / nodes, i % nodes))
                    .putArray("seeds").add(LongLinks.address(0, 0) + ":" + GOSSIP_PORT);
            if (labels) {
                config.gossip().put("region", "region-" + i / nodes);
            }
            NodeClient client = new NodeClient("http://" + namespaces.address(i / nodes) + ":" + (HTTP_PORT + i));
            processes.add(NodeProcess.start(
                    scratch, namespaces.enter(i / nodes), client, Map.of(), "run", config.in(scratch).toString()));
        }
        for (NodeProcess process : processes) {
            process.awaitReady();
            Waiting.until("all see each other", () -> process.client().aliveCount() == count);
        }
    }

    private void row(ObjectNode document, boolean labels, LongLinks links, List<NodeProcess> processes, Namespaces namespaces)
            throws InterruptedException, ExecutionException, TimeoutException {
        write(processes, "warm-up/", rate * WARM_UP_SECONDS);
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        long idleBytes = -links.bytes();
        long idlePackets = -links.packets();
        TimeUnit.SECONDS.sleep(idleSeconds);
        idleBytes += links.bytes();
        idlePackets += links.packets();

        int writes = rate * seconds;
        long began = System.nanoTime();
        long bytes = -links.bytes();
        long packets = -links.packets();
        Lags lags = lags(processes, namespaces, writes);
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        double idleTimes = (System.nanoTime() - began) / 1e9 / idleSeconds;
        double bytesEach = (bytes + links.bytes() - idleBytes * idleTimes) / writes;
        double packetsEach = (packets + links.packets() - idlePackets * idleTimes) / writes;

        System.out.printf(Locale.ROOT, "| %s `gossip.region` | %,.0f | %.1f | %s | %,d |%n",
                labels ? "with" : "without", bytesEach, packetsEach, lags, idleBytes / idleSeconds);
        document.putObject(labels ? "withRegions" : "withoutRegions")
                .put("bytesForEachWrite", bytesEach).put("packetsForEachWrite", packetsEach)
                .put("p50Millis", lags.millis(0.5)).put("p99Millis", lags.millis(0.99)).put("maxMillis", lags.millis(1))
                .put("idleBytesPerSecond", idleBytes / idleSeconds);
    }

    /** Writes, and measures how long after each answer the last node shows the entry. */
    private Lags lags(List<NodeProcess> processes, Namespaces namespaces, int writes)
            throws InterruptedException, ExecutionException, TimeoutException {
        String prefix = "measured/";
        ExecutorService threads = Executors.newCachedThreadPool();
        List<FeedClient> feeds = new ArrayList<>();
        try {
            List<Future<long[]>> shown = new ArrayList<>();
            for (int i = 0; i < processes.size(); i++) {
                FeedClient feed = new FeedClient(namespaces.address(i / nodes), HTTP_PORT + i, "prefix=" + prefix, "Accept", "application/x-ndjson");
                feeds.add(feed);
                shown.add(threads.submit(() -> shownNanos(feed, prefix, writes)));
            }
            long[] answered = write(processes, prefix, writes);
            long[] last = answered.clone();
            for (Future<long[]> node : shown) {
                long[] nanos = node.get(1, TimeUnit.MINUTES);
                for (int i = 0; i < writes; i++) {
                    last[i] = Math.max(last[i], nanos[i]);
                }
            }
            Lags lags = new Lags();
            for (int i = 0; i < writes; i++) {
                lags.add(last[i] - answered[i]);
            }
            return lags;
        } finally {
            feeds.forEach(FeedClient::close);
            threads.shutdown();
        }
    }

    /** Returns when a node showed each entry. */
    private static long[] shownNanos(FeedClient feed, String prefix, int writes) {
        long[] nanos = new long[writes];
        for (int i = 0; i < writes; i++) {
            String key = requireNonNull(feed.next()).path("key").asText();
            nanos[Integer.parseInt(key.substring(prefix.length()))] = System.nanoTime();
        }
        return nanos;
    }

    /** Writes new entries, on one node after the other, and returns when each was answered. */
    private long[] write(List<NodeProcess> processes, String prefix, int writes) throws InterruptedException {
        Random random = new Random(seed);
        long[] answered = new long[writes];
        long began = System.nanoTime();
        for (int i = 0; i < writes; i++) {
            TimeUnit.NANOSECONDS.sleep(began + i * 1_000_000_000L / rate - System.nanoTime());
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            int status = processes.get(i % processes.size()).client().put(prefix + i, value, "");
            if (status != 201) {
                throw new IllegalStateException("a put was answered with " + status);
            }
            answered[i] = System.nanoTime();
        }
        return answered;
    }
}
