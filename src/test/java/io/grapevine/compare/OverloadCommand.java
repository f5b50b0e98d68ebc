package io.grapevine.compare;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.compare.HttpCopies.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what a bulk load does to the other clients of three nodes. */
@Command(name = "overload", description = "Single reads and writes, while many connections write batches.")
final class OverloadCommand extends Comparison {

    private static final int BATCH_ENTRIES = 100;
    private static final int BATCH_COUNT = 1_000;
    private static final int SINGLE_KEYS = 1_000;
    private static final String VALUE = "v".repeat(100);
    /** Each node has so many clients that read, and as many that write. */
    private static final int SINGLE_CLIENTS = 2;

    private static final long MEAN_PAUSE_NANOS = 20_000_000;

    @Option(names = "--jar", paramLabel = "JAR", description = "The build of Grapevine that is measured.")
    private Path jar = GrapevineCopies.THIS_BUILD;

    @Option(
            names = "--connections",
            split = ",",
            defaultValue = "8,64,512",
            description = "The numbers of connections that write batches, at all nodes together.")
    private List<Integer> connectionCounts = new ArrayList<>();

    @Option(names = "--rounds", defaultValue = "3", description = "How often each load is measured.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "10", description = "How long, each time.")
    private double seconds;

    @Option(names = "--warm-up", defaultValue = "30", description = "Seconds of batches for the JIT compilers.")
    private double warmUpSeconds;

    private final ResultTable table = new ResultTable();
    private final List<HttpCall> batches =
            IntStream.range(0, BATCH_COUNT).mapToObj(OverloadCommand::batch).toList();

    /** The responses of one kind of client. A bad one is marked as stale, refused or wrong. */
    private static final class Tally {
        final Lags latencies = new Lags();
        int badCount;

        synchronized void add(long nanos, boolean isBad) {
            latencies.add(nanos);
            badCount += isBad ? 1 : 0;
        }
    }

    private record Run(Tally batches, Tally reads, Tally writes, double seconds) {

        double entriesPerSecond() {
            return (double) batches.latencies.count() * BATCH_ENTRIES / seconds;
        }
    }

    @Override
    void measure(ObjectNode document, Results results) throws IOException, InterruptedException, ExecutionException {
        requirePositive("--rounds", rounds);
        requirePositive("--seconds", seconds);
        requirePositive("--warm-up", warmUpSeconds);
        connectionCounts.forEach(count -> requirePositive("--connections", count));
        if (!Files.isRegularFile(jar)) {
            throw refusal("--jar is " + jar + "; allowed: the path of a jar of Grapevine");
        }
        document.put("jvmOptions", HttpCopies.JVM_OPTIONS);
        try (Scratch scratch = Scratch.below(Path.of("target"));
                GrapevineCopies nodes =
                        new GrapevineCopies(GrapevineCopies.NAME, jar, Host.onLoopback(), scratch.path())) {
            nodes.start();
            try (Connection connection = new Connection(nodes.address(0))) {
                IntStream.range(0, SINGLE_KEYS).forEach(key -> call(connection, nodes.put("k" + key, VALUE)));
            }
            run(nodes, Collections.min(connectionCounts), warmUpSeconds);
            for (int round = 0; round < rounds; round++) {
                measureRound(nodes);
            }
            nodes.requireAlive();
        }
        table.finish(
                document,
                String.format(
                        Locale.ROOT,
                        "JDK %d. A round lasts %s s.",
                        Runtime.version().feature(),
                        ResultTable.number(seconds)));
    }

    private void measureRound(GrapevineCopies nodes) throws InterruptedException, ExecutionException {
        Map<Integer, Run> runs = new LinkedHashMap<>();
        for (int count : connectionCounts) {
            runs.put(count, run(nodes, count, seconds));
        }
        double best =
                runs.values().stream().mapToDouble(Run::entriesPerSecond).max().orElseThrow();
        runs.forEach((count, run) -> {
            String row = count + " connections";
            int singleCount = run.reads.latencies.count() + run.writes.latencies.count();
            table.add(row, "entries/s", run.entriesPerSecond());
            table.add(row, "divided by the best", run.entriesPerSecond() / best);
            table.add(row, "bad batches", run.batches.badCount);
            table.add(row, "others: bad, %", 100.0 * (run.reads.badCount + run.writes.badCount) / singleCount);
            table.add(row, "read: p50, ms", run.reads.latencies.millis(0.5));
            table.add(row, "read: p99, ms", run.reads.latencies.millis(0.99));
            table.add(row, "write: p50, ms", run.writes.latencies.millis(0.5));
            table.add(row, "write: p99, ms", run.writes.latencies.millis(0.99));
        });
    }

    private Run run(GrapevineCopies nodes, int connectionCount, double forSeconds)
            throws InterruptedException, ExecutionException {
        Tally bulk = new Tally();
        Tally reads = new Tally();
        Tally writes = new Tally();
        long startNanos = System.nanoTime();
        long endNanos = startNanos + (long) (forSeconds * 1e9);
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < SINGLE_CLIENTS * HttpCopies.SERVERS; i++) {
            clients.add(new Client(nodes, i, reads, MEAN_PAUSE_NANOS, endNanos, () -> nodes.get(singleKey(), VALUE)));
            clients.add(new Client(nodes, i, writes, MEAN_PAUSE_NANOS, endNanos, () -> nodes.put(singleKey(), VALUE)));
        }
        for (int i = 0; i < connectionCount; i++) {
            clients.add(new Client(nodes, i, bulk, 0, endNanos, this::nextBatch));
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Integer> client : threads.invokeAll(clients)) {
                client.get();
            }
        } finally {
            threads.shutdownNow();
        }
        return new Run(bulk, reads, writes, (System.nanoTime() - startNanos) / 1e9);
    }

    /** One connection with one request at a time. */
    private record Client(
            GrapevineCopies nodes, int index, Tally tally, long meanPauseNanos, long endNanos, Callable<HttpCall> next)
            implements Callable<Integer> {

        /** Returns the number of its requests. */
        @Override
        public Integer call() throws Exception {
            int count = 0;
            Connection connection = connect();
            try {
                do {
                    HttpCall call = next.call();
                    long startNanos = System.nanoTime();
                    Answer response = OverloadCommand.call(connection, call);
                    boolean isRight = call.check().isRight(response.status(), response.body());
                    tally.add(System.nanoTime() - startNanos, !isRight || has(response, "grapevine-stale:"));
                    count++;
                    if (has(response, "connection: close")) {
                        connection.close();
                        connection = connect();
                    }
                    LockSupport.parkNanos((long) (ThreadLocalRandom.current().nextExponential() * meanPauseNanos));
                } while (System.nanoTime() - endNanos < 0);
            } finally {
                connection.close();
            }
            return count;
        }

        private Connection connect() {
            return new Connection(nodes.address(index % HttpCopies.SERVERS));
        }
    }

    private static Answer call(Connection connection, HttpCall call) {
        return connection.ask(call.request().getBytes(ISO_8859_1));
    }

    private static boolean has(Answer response, String header) {
        return response.head().stream().anyMatch(line -> line.regionMatches(true, 0, header, 0, header.length()));
    }

    private static String singleKey() {
        return "k" + ThreadLocalRandom.current().nextInt(SINGLE_KEYS);
    }

    private HttpCall nextBatch() {
        return batches.get(ThreadLocalRandom.current().nextInt(BATCH_COUNT));
    }

    private static HttpCall batch(int number) {
        String body = IntStream.range(0, BATCH_ENTRIES)
                .mapToObj(i -> "{\"key\":\"b" + number + "-" + i + "\",\"value\":\"" + VALUE + "\"}")
                .collect(Collectors.joining(",", "{\"entries\":[", "]}"));
        return HttpCall.withBody(
                "POST",
                "/v1/batch/put?ttl=" + HttpCopies.TTL_SECONDS,
                HttpCall.JSON,
                body,
                (status, results) -> status == 200 && !results.contains("\"detail\""));
    }
}
