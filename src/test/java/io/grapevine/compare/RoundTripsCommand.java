package io.grapevine.compare;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.compare.HttpCopies.Host;
import io.grapevine.compare.PausingClients.Write;
import io.grapevine.testkit.Namespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how many round trips to its most distant peer a write takes. */
@Command(name = "round-trips", description = "The time of a write in round trips, with one of three nodes far away.")
final class RoundTripsCommand extends Comparison {

    private static final int FAR_NODE = 2;
    private static final int MAX_ROUND_TRIP_MILLIS = 1_000;
    private static final int UNMEASURED_CLIENTS = 16;
    private static final int WARM_UP_PASSES = 4;
    private static final int WARM_UP_RATE = 20_000;

    @Option(names = "--jar", paramLabel = "JAR", description = "The build of Grapevine that is measured.")
    private Path jar = GrapevineCopies.THIS_BUILD;

    @Option(names = "--writes", split = ",", defaultValue = "PUT,ADD,RENEW,SET", description = "The kinds of writes.")
    private Set<Write> writes = EnumSet.noneOf(Write.class);

    @Option(names = "--clients", split = ",", defaultValue = "1,16,256", description = "The numbers of clients.")
    private Set<Integer> clientCounts = new LinkedHashSet<>();

    @Option(
            names = "--round-trips",
            split = ",",
            defaultValue = "2,20,100",
            description = "The round trips to the far node, in ms. Each round also measures without a delay.")
    private Set<Integer> roundTripsMillis = new LinkedHashSet<>();

    @Option(names = "--rate", defaultValue = "1000", description = "The most writes a second, of all clients together.")
    private int rate;

    @Option(names = "--rounds", defaultValue = "3", description = "How often each cell is measured.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "1", description = "How long, each time.")
    private double seconds;

    @Option(names = "--warm-up", defaultValue = "50", description = "Seconds of writes for the JIT compilers.")
    private double warmUpSeconds;

    private final ResultTable table = new ResultTable();
    private int markedCount;

    /**
     * All loads at one delay.
     *
     * @param latencies by the row of the table
     * @param relayed for how long the relay has held the packets from and to the far node
     */
    private record Pass(Map<String, Lags> latencies, Lags relayed) {}

    @Override
    void measure(ObjectNode document, Results results) throws IOException, InterruptedException, ExecutionException {
        checkOptions();
        document.put("jvmOptions", HttpCopies.JVM_OPTIONS);
        int count = HttpCopies.SERVERS;
        try (Scratch scratch = Scratch.below(Path.of("target"));
                Namespaces namespaces = Namespaces.make(count, new Random());
                LongLinks links = new LongLinks(namespaces, 1, new int[count][count], TimeUnit.MICROSECONDS, 0, 1);
                GrapevineCopies nodes =
                        new GrapevineCopies(GrapevineCopies.NAME, jar, Host.behindRelay(namespaces), scratch.path())) {
            nodes.enableRedis();
            nodes.start();
            try (PausingClients clients = new PausingClients(nodes)) {
                warmUp(clients);
                for (int round = 0; round < rounds; round++) {
                    measureRound(links, clients);
                }
            }
            nodes.requireAlive();
        }
        table.finish(
                document,
                String.format(
                        Locale.ROOT,
                        "`%s` on JDK %d, at up to %,d writes/s. A round lasts %s s. Responses marked as stale: %,d.",
                        jar.getFileName(),
                        Runtime.version().feature(),
                        rate,
                        ResultTable.number(seconds),
                        markedCount));
    }

    private void checkOptions() {
        requirePositive("--rate", rate);
        requirePositive("--rounds", rounds);
        requirePositive("--seconds", seconds);
        requirePositive("--warm-up", warmUpSeconds);
        requireUpTo("--clients", clientCounts, PausingClients.KEY_COUNT);
        requireUpTo("--round-trips", roundTripsMillis, MAX_ROUND_TRIP_MILLIS);
        if (!Files.isRegularFile(jar)) {
            throw refusal("--jar is " + jar + "; allowed: the path of a jar of Grapevine");
        }
        Namespaces.missing().ifPresent(why -> {
            throw refusal(why);
        });
        if (!Files.exists(Path.of(LongLinks.DEVICE))) {
            throw refusal("there is no " + LongLinks.DEVICE + ", which delays the packets");
        }
    }

    private void requireUpTo(String option, Set<Integer> values, int most) {
        if (values.stream().anyMatch(value -> value < 1 || value > most)) {
            throw refusal(option + " is " + values + "; allowed: numbers from 1 to " + most);
        }
    }

    private void warmUp(PausingClients clients) throws InterruptedException, ExecutionException {
        System.err.println("Warming up");
        for (int pass = 0; pass < WARM_UP_PASSES; pass++) {
            // The last pass starts the threads of all clients, and leaves the compilers the CPU time to finish.
            boolean isLast = pass == WARM_UP_PASSES - 1;
            int count = isLast ? Collections.max(clientCounts) : UNMEASURED_CLIENTS;
            for (Write write : writes) {
                clients.run(write, count, isLast ? rate : WARM_UP_RATE, warmUpSeconds / WARM_UP_PASSES / writes.size());
            }
        }
    }

    private void measureRound(LongLinks links, PausingClients clients) throws InterruptedException, ExecutionException {
        Pass near = measurePass(links, clients, 0);
        near.latencies.forEach((row, latencies) -> {
            table.add(row, "no delay: p50, ms", latencies.millis(0.5));
            table.add(row, "no delay: p99, ms", latencies.millis(0.99));
        });
        for (int millis : roundTripsMillis) {
            Pass far = measurePass(links, clients, millis);
            far.latencies.forEach((row, latencies) ->
                    addCells(row, millis, requireNonNull(near.latencies.get(row)), latencies, millis));
            addCells("the relay alone", millis, near.relayed, far.relayed, millis / 2.0);
        }
    }

    private void addCells(String row, int roundTripMillis, Lags near, Lags far, double unitMillis) {
        table.add(row, roundTripMillis + " ms: p50", (far.millis(0.5) - near.millis(0.5)) / unitMillis);
        table.add(row, roundTripMillis + " ms: p99", (far.millis(0.99) - near.millis(0.99)) / unitMillis);
    }

    private Pass measurePass(LongLinks links, PausingClients clients, int roundTripMillis)
            throws InterruptedException, ExecutionException {
        links.setDelay(FAR_NODE, roundTripMillis * 1_000 / 2);
        // The nodes and TCP have to adapt their estimates of the round trip first.
        clients.run(writes.iterator().next(), UNMEASURED_CLIENTS, rate, 0.5 + 20 * roundTripMillis / 1e3);
        int markedBefore = clients.markedCount();
        links.startTiming(FAR_NODE);
        Map<String, Lags> byRow = new LinkedHashMap<>();
        for (Write write : writes) {
            for (int count : clientCounts) {
                Lags latencies = clients.run(write, count, rate, seconds);
                if (latencies.count() == 0) {
                    throw refusal("no write fell into " + seconds + " s; raise --seconds or --rate");
                }
                byRow.put(write.label + ", " + count + (count == 1 ? " client" : " clients"), latencies);
            }
        }
        markedCount += clients.markedCount() - markedBefore;
        return new Pass(byRow, links.stopTiming());
    }
}
