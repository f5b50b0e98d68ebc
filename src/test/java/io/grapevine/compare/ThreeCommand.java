package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what three copies of the data cost. */
@Command(name = "three", description = "Three nodes beside a Redis primary with two replicas: processor time of all servers, latency at a steady load, and memory.")
final class ThreeCommand extends Comparison {

    private static final List<Integer> WRITE_PERCENTS = List.of(10, 50);
    private static final int CLIENTS = 64;
    private static final int DEPTH = 16;
    /** The floods have these many requests for each of {@link #seconds}, single and pipelined. */
    private static final int SINGLE_REQUESTS = 20_000;
    private static final int PIPELINED_REQUESTS = 80_000;
    /** Replicas that nobody waits for have caught up by then. */
    private static final long SETTLING_MILLIS = 300;
    /** A JVM is warm when its compilers take less than this share of its processor time. */
    private static final double CALM_COMPILER_SHARE = 0.05;
    private static final List<String> SET = List.of("set", PacedLoad.KEY, HttpLoad.VALUE);
    private static final List<String> INCR = List.of("incr", "n:__rand_int__");

    @Option(names = "--script-java", paramLabel = "JAVA_HOME", description = "The JDK for nodes that bin/grapevine starts. Default: this one.")
    private @Nullable Path scriptJava;

    @Option(names = "--image-java", paramLabel = "JAVA_HOME", description = "Also measure nodes with the options of the image, on this JDK 25.")
    private @Nullable Path imageJava;

    @Option(names = "--release", paramLabel = "JAR", description = "Also measure this build of Grapevine, started by bin/grapevine.")
    private @Nullable Path release;

    @Option(names = "--keys", defaultValue = "1000000", description = "How many entries there are, with keys of 16 bytes and values of 100.")
    private int keys;

    @Option(names = "--heap", defaultValue = "1g", description = "The largest heap of each node. It needs 900 bytes for each key.")
    private String heap = "";

    @Option(names = "--rate", defaultValue = "10000", description = "Requests a second of the steady loads.")
    private int rate;

    @Option(names = "--rounds", defaultValue = "5", description = "How often each is measured. The setups take turns.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "10", description = "How long a steady load lasts. Floods take about half as long.")
    private double seconds;

    @Option(names = "--warm-up-rounds", defaultValue = "20", description = "The most rounds of each load before it is measured. The warm-up ends when the JIT compilers are calm.")
    private int warmUpRounds;

    @Option(names = "--memory-only", description = "Only fill the servers, run the pipelined SETs, and measure resident memory.")
    private boolean isMemoryOnly;

    /** Puts a load on servers, and returns its figures by the names of their rows. */
    private interface Load {
        Map<String, Double> run(ThreeCopies servers) throws IOException, InterruptedException;
    }

    /** Redis is the first one. */
    private final List<ThreeCopies> setups = new ArrayList<>();
    /** For each row of the table, one series for each of the {@link #setups}. */
    private final Map<String, List<Series>> rows = new LinkedHashMap<>();

    @Override
    void measure(ObjectNode document, Results results) throws IOException, InterruptedException {
        document.remove(List.of("java", "jvmOptions"));
        document.put("rounds", rounds).put("seconds", seconds).put("warmUpRounds", warmUpRounds).put("keys", keys).put("heap", heap).put("requestsPerSecond", rate);
        try (Scratch scratch = Scratch.below(Path.of("target"))) {
            try {
                start(scratch.path());
                runLoads();
            } finally {
                setups.forEach(ThreeCopies::close);
            }
        }
        print(document);
    }

    private void start(Path directory) throws IOException {
        Path jar = Path.of("target", "grapevine.jar").toAbsolutePath();
        Path java = scriptJava == null ? Path.of(System.getProperty("java.home")) : scriptJava;
        String script = "grapevine run, JDK " + version(java);
        String image = imageJava == null ? "" : "image, JDK " + version(imageJava);
        setups.add(ThreeCopies.ofRedis(directory));
        setups.add(ThreeCopies.ofScript(script, directory, java, jar, heap));
        if (imageJava != null) {
            setups.add(ThreeCopies.ofImage(image, directory, imageJava, jar, heap));
        }
        if (release != null) {
            setups.add(ThreeCopies.ofScript("release: " + script, directory, java, release.toAbsolutePath(), heap));
        }
    }

    private String version(Path javaHome) throws IOException {
        Path file = javaHome.resolve("release");
        if (!Files.isReadable(file)) {
            throw refusal(javaHome + " is not the home directory of a JDK: it has no file \"release\"");
        }
        return Files.readString(file).replaceFirst("(?s).*\\bJAVA_VERSION=\"([0-9]+).*", "$1");
    }

    /** Floods come first, because they warm the JVMs up fastest. Counters come last, because they add entries. */
    private void runLoads() throws IOException, InterruptedException {
        for (ThreeCopies servers : setups) {
            servers.fill(keys);
        }
        compare(servers -> flood(servers, "`SET`, 16 pipelined: µs", SET, keys, DEPTH));
        if (!isMemoryOnly) {
            compare(servers -> flood(servers, "`SET`, 64 clients: µs", SET, keys, 1));
            for (int writePercent : WRITE_PERCENTS) {
                compare(servers -> steady(servers, writePercent));
            }
        }
        for (int setup = 0; setup < setups.size(); setup++) {
            setups.get(setup).requireKeys(keys);
            add(setup, "resident memory of one server, MB", setups.get(setup).residentBytes() / 1e6);
        }
        if (!isMemoryOnly) {
            // With more counters, the nodes would begin to evict.
            compare(servers -> flood(servers, "`INCR`, 16 pipelined: µs", INCR, keys / 2, DEPTH));
        }
    }

    private void compare(Load load) throws IOException, InterruptedException {
        for (ThreeCopies servers : setups) {
            warmUp(load, servers);
        }
        for (int round = 1; round <= rounds; round++) {
            for (int setup = 0; setup < setups.size(); setup++) {
                Map<String, Double> figures = load.run(setups.get(setup));
                System.err.println("round " + round + ", " + setups.get(setup).name() + ": " + figures);
                for (Map.Entry<String, Double> figure : figures.entrySet()) {
                    add(setup, figure.getKey(), figure.getValue());
                }
            }
        }
    }

    private void warmUp(Load load, ThreeCopies servers) throws IOException, InterruptedException {
        for (int round = 1; round <= warmUpRounds; round++) {
            long cpuBefore = servers.cpuNanos();
            long compilersBefore = servers.compilerNanos();
            System.err.println("warm-up " + round + ", " + servers.name() + ": " + load.run(servers));
            if (servers.compilerNanos() - compilersBefore < CALM_COMPILER_SHARE * (servers.cpuNanos() - cpuBefore)) {
                return;
            }
        }
    }

    private void add(int setup, String row, double value) {
        rows.computeIfAbsent(row, any -> setups.stream().map(each -> new Series()).toList()).get(setup).add(value);
    }

    /** Nodes answer when all have the write. Redis does not wait for its replicas here, because redis-benchmark cannot send {@code WAIT}. */
    private Map<String, Double> flood(ThreeCopies servers, String row, List<String> command, int numbers, int depth) throws InterruptedException {
        long requests = (long) (seconds * (depth == 1 ? SINGLE_REQUESTS : PIPELINED_REQUESTS));
        long before = servers.cpuNanos();
        new Benchmark(servers.writePort(), CLIENTS, depth, requests, numbers, command).run();
        Thread.sleep(SETTLING_MILLIS);
        return Map.of(row, (servers.cpuNanos() - before) / 1e3 / requests);
    }

    private Map<String, Double> steady(ThreeCopies servers, int writePercent) throws IOException {
        long before = servers.cpuNanos();
        PacedLoad.Result result = servers.paced(keys, rate, writePercent).run(seconds);
        String load = writePercent + " % writes: ";
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put(load + "µs", (servers.cpuNanos() - before) / 1e3 / result.requests());
        figures.put(load + "`GET` p50, ms", result.reads().millis(0.5));
        figures.put(load + "`GET` p99, ms", result.reads().millis(0.99));
        figures.put(load + "`GET` p99.9, ms", result.reads().millis(0.999));
        figures.put(load + "`SET` p50, ms", result.writes().millis(0.5));
        figures.put(load + "`SET` p99, ms", result.writes().millis(0.99));
        return figures;
    }

    private void print(ObjectNode document) {
        System.out.print("| µs: processor time of all three servers for a request; in brackets: divided by Redis |");
        setups.forEach(servers -> System.out.print(" " + servers.name() + " |"));
        System.out.println("\n|---|" + "---|".repeat(setups.size()));
        rows.forEach((row, series) -> {
            ObjectNode all = document.putObject(row);
            System.out.print("| " + row + " |");
            for (int setup = 0; setup < setups.size(); setup++) {
                double median = series.get(setup).median();
                String ratio = setup == 0 ? "" : String.format(Locale.ROOT, " (%.2f)", median / series.get(0).median());
                System.out.printf(Locale.ROOT, median < 1 ? " %.2f%s |" : median < 100 ? " %.1f%s |" : " %.0f%s |", median, ratio);
                Results.put(all, setups.get(setup).name(), series.get(setup));
            }
            System.out.println();
        });
    }
}
