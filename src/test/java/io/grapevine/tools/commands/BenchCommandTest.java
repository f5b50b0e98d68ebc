package io.grapevine.tools.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.grapevine.app.GrapevineNode;
import io.grapevine.config.ConfigReader;
import io.grapevine.config.Durations;
import io.grapevine.config.NodeConfig;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.TestCertificate;
import io.grapevine.testkit.TimeScale;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Runs the command {@code bench}, and checks its reports and errors. */
@ExtendWith(VertxExtension.class)
final class BenchCommandTest {

    private static final String SOMEWHERE = "--url=http://127.0.0.1:1";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private Map<String, String> environment = Map.of();

    private int bench(String... options) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        String[] args = new String[options.length + 1];
        args[0] = "bench";
        System.arraycopy(options, 0, args, 1, options.length);
        Commands commands = new Commands((config, file) -> {
            throw new AssertionError("nothing is to be started");
        }, new ConfigReader(Map.of(), 1L << 30), environment, new PrintWriter(out), new PrintWriter(err));
        return commands.execute(args);
    }

    /** Runs without warm-up, and longer if the machine did too little in that time. Expects success, and returns the last duration. */
    private int benchUntil(BooleanSupplier didEnough, int millis, String... options) throws Exception {
        record Run(int millis, int status, String output) {}
        Run last = TimeScale.until(run -> didEnough.getAsBoolean(), scale -> {
            Stream<String> times = Stream.of("--duration=" + scale * millis + "ms", "--warm-up=none");
            int status = bench(Stream.concat(times, Stream.of(options)).toArray(String[]::new));
            return new Run(scale * millis, status, out.toString() + err);
        });
        assertThat(last.status()).as(last.output()).isZero();
        return last.millis();
    }

    private boolean wasAnswered() {
        return !err.toString().contains("no request was answered");
    }

    private static String urls(Cluster cluster) {
        return String.join(",", cluster.nodes().stream().map(node -> "http://" + node.http()).toList());
    }

    @Test
    void printsAReport(Vertx vertx) throws Exception {
        try (Cluster cluster = Cluster.of(vertx, 2)) {
            int millis = benchUntil(() -> out.toString().contains(" × 200"), 300, "--url", urls(cluster), "--keys", "100", "--fill",
                    "--values", "8..4KiB", "--distribution", "zipf", "--puts", "20%", "--removes", "5%", "--pipeline", "2");
            assertThat(out.toString()).contains("nodes           http://127.0.0.1:", "16 connections, pipelined 2 deep, at full speed",
                    "100 keys, zipf 0.99; 75% gets, 20% puts, 5% removes; values of 8 to 4096 bytes, ttl 600 s",
                    "filled          100 of 100 keys",
                    String.format(Locale.ROOT, "measured        %.2f s, after 0.00 s of warm-up", millis / 1_000.0), "% hits: ", " × 200",
                    "errors          none", "latency, ms", "p99.9");
            assertThat(err.toString()).isEmpty();
        }
    }

    @Test
    void printsAReportAsJson(Vertx vertx) throws Exception {
        try (Cluster cluster = Cluster.of(vertx, 1)) {
            record Run(int scale, int status, JsonNode report) {}
            Run last = TimeScale.until(run -> run.report().required("unsent").asLong() == 0, scale -> {
                int status = bench("--url", urls(cluster), "--duration=" + scale * 500 + "ms", "--warm-up=" + scale * 100 + "ms",
                        "--rate=" + 200.0 / scale, "--connections=3", "--ttl=none", "--seed=9", "--json");
                return new Run(scale, status, new ObjectMapper().readTree(out.toString()));
            });
            assertThat(last.status()).isZero();
            JsonNode report = last.report();
            assertThat(report.at("/plan/pressure/rate").asDouble()).isEqualTo(200.0 / last.scale());
            assertThat(report.at("/plan/pressure/connections").asInt()).isEqualTo(3);
            assertThat(report.at("/plan/mix/ttlMillis").asLong()).isZero();
            assertThat(report.at("/plan/seed").asLong()).isEqualTo(9);
            assertThat(report.at("/measuredNanos").asLong()).isEqualTo(500_000_000L * last.scale());
            assertThat(report.at("/answered").asLong()).isEqualTo(100);
            assertThat(report.at("/perSecond").asDouble()).isEqualTo(200.0 / last.scale());
            assertThat(report.at("/kinds/get/statuses/404").asLong()).isPositive();
            assertThat(report.at("/kinds/get/latencyNanos/p99.9").asLong()).isPositive();
            assertThat(report.at("/kinds/remove/latencyNanos").isNull()).isTrue();
            assertThat(report.at("/errors").isObject()).isTrue();
            assertThat(err.toString()).isEmpty();
        }
    }

    @Test
    void measuresNodesWithHttps(Vertx vertx, @TempDir Path directory) throws Exception {
        TestCertificate ca = TestCertificate.authority("ca");
        ca.issue("node").write(directory);
        Path trusted = Files.writeString(directory.resolve("ca.crt"), ca.pem());
        NodeConfig config = NodeConfig.builder("a").gossip("127.0.0.1", 0).http("127.0.0.1", 0)
                .set("http.tls.certificate", directory.resolve("tls.crt").toString())
                .set("http.tls.key", directory.resolve("tls.key").toString()).build();
        GrapevineNode node = Cluster.result(GrapevineNode.start(vertx, config));
        String url = "https://" + node.http();
        benchUntil(this::wasAnswered, 300, "--url", url, "--cacert", trusted.toString(), "--pipeline=4");
        assertThat(out.toString()).contains("nodes           " + url, "errors          none");
        assertThat(bench("--url", url)).isEqualTo(1);
        assertThat(err.toString()).contains(url + ": its certificate is not from a CA that this machine trusts; use --cacert to name the CA");
        Files.writeString(directory.resolve("tls.key"), TestCertificate.authority("other").key());
        assertThatThrownBy(() -> Cluster.result(GrapevineNode.start(vertx, config)))
                .hasStackTraceContaining("a: http.tls.certificate: found " + directory.resolve("tls.crt") + ", whose certificate CN=node does not belong");
        Cluster.result(node.close());
    }

    @Test
    void reportsThatNoNodeCouldBeReached() {
        int port = Ports.free(1).get(0);
        assertThat(bench("--url=http://127.0.0.1:" + port + "/")).isEqualTo(1);
        assertThat(err.toString().lines())
                .containsExactly("grapevine: no node could be reached: http://127.0.0.1:" + port + ": connection refused");
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void failsIfNoNodeAnswers(Vertx vertx) throws Exception {
        int port = Cluster.result(vertx.createHttpServer().requestHandler(request -> {}).listen(0, "127.0.0.1")).actualPort();
        int timeoutMillis = TimeScale.until(millis -> out.toString().contains("16 × "), scale -> {
            int millis = scale * 400 + 100;
            assertThat(bench("--url=http://127.0.0.1:" + port, "--duration=" + scale * 400 + "ms", "--warm-up=none",
                    "--timeout=" + millis + "ms")).isEqualTo(1);
            return millis;
        });
        assertThat(out.toString()).contains("16 × http://127.0.0.1:" + port + ": no answer within " + Durations.format(Duration.ofMillis(timeoutMillis)));
        assertThat(err.toString()).contains("grapevine: no request was answered");
    }

    @Test
    void warnsAboutMisleadingFigures(Vertx vertx) throws Exception {
        int port = Cluster.result(vertx.createHttpServer().requestHandler(request -> vertx.setTimer(50, late ->
                request.response().setStatusCode(503).putHeader("Retry-After", "1").end())).listen(0, "127.0.0.1")).actualPort();
        benchUntil(this::wasAnswered, 200, "--url=http://127.0.0.1:" + port, "--rate=1000", "--connections=1");
        assertThat(out.toString()).containsPattern("\\d+ requests that were due were never sent")
                .containsPattern("\\d+ answers were a 429 or a 5xx, \\d+ with Retry-After");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "--url=ftp://a:1 | 'ftp://a:1' is not the address of a node; allowed: http://host:port or https://host:port",
        "--url=https://a:1 --cacert=nowhere.pem | --cacert: found nowhere.pem, which cannot be read",
        "--url=http://a:1/v1 | 'http://a:1/v1' is not the address of a node",
        "--url=http://a:70000 | 'http://a:70000' is not the address of a node",
        "--url=a:1 | 'a:1' is not the address of a node",
        "--connections=0 | --connections cannot be 0; allowed: 1 to 10000",
        "--pipeline=1001 | --pipeline cannot be 1001; allowed: 1 to 1000",
        "--threads=65 | --threads cannot be 65; allowed: 1 to 64",
        "--rate=0 | --rate cannot be 0.0; allowed: 0.001 to 10000000",
        "--rate=fast | 'fast' is not a number",
        "--puts=110% | '110%' is not a share",
        "--puts=70% --removes=31% | --removes cannot be 0.31; allowed: 0 to what puts leave of 1, which are 0.7",
        "--keys=0 | --keys cannot be 0; allowed: 1 to 100000000",
        "--distribution=normal | 'normal' is not a distribution; allowed: uniform, zipf, or zipf:0.99",
        "--distribution=zipf:11 | --distribution cannot be 11.0; allowed: 0 to 10",
        "--values=10..5 | '10..5' ends before it begins",
        "--values=1GiB | --values cannot be 1073741824; allowed: 0 to 67108864",
        "--ttl=200us | '200us' is not a duration",
        "--ttl=400d | --ttl cannot be 34560000000ms; allowed: 1ms to 365d, or none",
        "--duration=400d | --duration cannot be 400d; allowed: 1ms to 365d",
        "--warm-up=soon | 'soon' is not a duration",
        "--timeout=2h | --timeout cannot be 2h; allowed: 1ms to 1h",
        "--url=http://a:1,http://b:1 --connections=1 | --connections cannot be 1; allowed: at least one for each of the 3 urls",
        "--conections=3 | unknown option --conections=3; nearest known: --connections",
    })
    void refusesInvalidOptions(String options, String message) {
        assertThat(bench((SOMEWHERE + " " + options).split(" "))).isEqualTo(2);
        assertThat(err.toString()).startsWith("grapevine: ").contains(message).doesNotContain("Exception");
        assertThat(out.toString()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"90%,10%", "70%,30%", "0.1,0.9", "100%,0%", "0,1"})
    void acceptsSharesThatAddUpToOne(String puts, String removes) {
        assertThat(bench("--url=http://127.0.0.1:" + Ports.free(1).get(0), "--puts", puts, "--removes", removes)).isEqualTo(1);
    }

    @Test
    void sendsTheTokenOfAVariable(Vertx vertx) throws Exception {
        environment = Map.of("TOKEN", "s3cr3t", "WRONG", "s3cr3t and more");
        Set<String> sent = ConcurrentHashMap.newKeySet();
        int port = Cluster.result(vertx.createHttpServer().requestHandler(request -> {
            sent.add(request.method() + " " + request.getHeader("Authorization"));
            request.response().setStatusCode(404).end();
        }).listen(0, "127.0.0.1")).actualPort();
        benchUntil(() -> sent.size() >= 2, 200, "--url=http://127.0.0.1:" + port, "--token-env=TOKEN", "--puts=50%");
        assertThat(sent).containsExactlyInAnyOrder("GET Bearer s3cr3t", "PUT Bearer s3cr3t");
        assertThat(out.toString()).doesNotContain("s3cr3t");
        assertThat(bench(SOMEWHERE, "--token-env=WRONG")).isEqualTo(2);
        assertThat(err.toString()).startsWith("grapevine: --token-env: found WRONG, which is no token (not shown)").doesNotContain("s3cr3t");
    }

    @Test
    void requiresAUrl() {
        assertThat(bench()).isEqualTo(2);
        assertThat(err.toString()).startsWith("grapevine: --url is missing; allowed: http://host:port");
    }

    @Test
    void namesTheOptionWithTheInvalidValue() {
        int refused = 0;
        for (CommandLine.Model.OptionSpec option : new CommandLine(new BenchCommand(Map.of())).getCommandSpec().options()) {
            boolean any = option.longestName().equals("--seed");
            for (String value : option.arity().max() == 0 || any ? List.<String>of() : List.of("-1", "junk")) {
                assertThat(bench(SOMEWHERE, option.longestName(), value)).as(option.longestName() + " " + value).isEqualTo(2);
                assertThat(err.toString()).startsWith("grapevine: ").contains(option.longestName(), value, "allowed: ");
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(25);
    }

    @Test
    void printsHelp() {
        assertThat(bench("--help")).isZero();
        assertThat(out.toString()).contains("Usage: grapevine bench", "Load:", "Requests:", "--rate 2000", "Exit status: 0");
        assertThat(err.toString()).isEmpty();
    }

    /** Sends SIGTERM, because a JVM that was started in the background ignores Ctrl-C. */
    @Test
    void aSignalEndsItEarlyWithAReport(Vertx vertx) throws Exception {
        CountDownLatch asked = new CountDownLatch(1_000);
        int port = Cluster.result(vertx.createHttpServer().requestHandler(request -> {
            asked.countDown();
            request.response().setStatusCode(404).end();
        }).listen(0, "127.0.0.1")).actualPort();
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Main.class.getName(), "bench",
                "--url=http://127.0.0.1:" + port, "--duration=10m", "--warm-up=none").redirectErrorStream(true).start();
        try {
            assertThat(asked.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
            process.toHandle().destroy();
            assertThat(process.waitFor(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
            String report = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(report).contains("of 600.00 s: ended early", "errors          none", "latency, ms");
            assertThat(process.exitValue()).as(report).isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
