package io.grapevine.k8s;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.grapevine.k8s.RecipeService.Counts;
import io.grapevine.k8s.RecipeService.Report;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.Shell;
import io.grapevine.testkit.Throttle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Shows what a service notices when a pod fails. The recipes of the manual, as printed, call three pods of the overlay
 * {@code recipes} through a {@link ServiceProxy}, while each event happens to a pod. A pod that stands still or is cut
 * off stays an endpoint until it answers a probe with 503, which is the worst that Kubernetes does. A rolling update
 * then adds the component {@code refuse-stale}, with which a plain client must not notice the events either.
 * {@code -Dgrapevine.events.whenStale=mark} or {@code refuse} runs all events with only that setting.
 *
 * <p>{@code -Dgrapevine.events.rounds=3} makes this the benchmark, for a quiet machine: each event has its full length
 * and happens that often, and no login may be wrong. Otherwise the events are short and the service retries for as long
 * as a busy machine needs. Such a machine can also delay a healthy pod for longer than a write waits for it, so the
 * sessions are then judged only after each event.
 */
final class ServiceFailuresIT extends StatefulSetStory {

    private static final int ROUNDS = Integer.getInteger("grapevine.events.rounds", 0);
    private static final boolean IS_BENCHMARK = ROUNDS > 0;
    private static final Duration PROXIES_HEAR = Duration.ofSeconds(1);
    private static final String ROLLING_UPDATE = "a rolling update";

    private static final String PAUSE = "a pod stands still for 10 s";
    private static final String ISOLATION = "a pod is cut off from its peers for 60 s";
    private static final String CUT_LINK = "the link between two pods is cut for 30 s";
    private static final String MUTE_POD = "a pod cannot send to its peers for 30 s";
    private static final String SLOW_POD = "a pod has too little CPU, goes on standby and returns";
    private static final String BULK_LOAD = "a bulk load over 96 connections for 20 s";
    private static final int BULK_CONNECTIONS = 96;
    private static final String REFUSE = "refuse";
    private static final List<String> SETTINGS = List.of(
            System.getProperty("grapevine.events.whenStale", "mark,refuse").split(","));

    private interface Event {
        void happen(int round) throws InterruptedException;
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void aServiceDoesNotNoticeThatAPodFails() throws IOException, InterruptedException {
        boolean hasNode = Shell.attempt("", "node", "--version").status() == 0;
        Required.orSkip(
                "the recipes",
                "grapevine.recipes.required",
                hasNode ? Optional.empty() : Optional.of("there is no node"));
        shop.apply(manifests(SETTINGS.get(0)));
        shop.createAll(shop.replicas());
        int client = network.take();
        Map<String, List<Report>> reports = new LinkedHashMap<>();
        try (ServiceEndpoints endpoints = new ServiceEndpoints(shop, PROXIES_HEAR);
                ServiceProxy proxy = new ServiceProxy(network, client, shop.httpPort(), endpoints)) {
            awaitHealthy(proxy);
            Map<String, String> environment = IS_BENCHMARK
                    ? Map.of("GRAPEVINE_URL", proxy.url())
                    : Map.of("GRAPEVINE_URL", proxy.url(), "RETRY_MILLIS", String.valueOf(Patience.MILLIS));
            try (RecipeService service = new RecipeService(network.enter(client), environment)) {
                Map<String, Event> events = events(client, proxy);
                List<Report> latest = new ArrayList<>();
                for (String setting : SETTINGS) {
                    if (!reports.isEmpty()) {
                        shop.apply(manifests(setting));
                        requireNonNull(events.get(ROLLING_UPDATE)).happen(0);
                        latest.add(service.report("a rolling update to " + setting));
                    }
                    latest = run(events, setting, service, proxy);
                    reports.put(setting, latest);
                }
            }
        }
        reports.forEach((setting, each) -> System.err.println("http.whenStale: " + setting + "\n" + table(each)));
        reports.values().forEach(each -> assertThat(each).allSatisfy(ServiceFailuresIT::assertUnnoticed));
        reports.values().stream()
                .flatMap(List::stream)
                .filter(report -> report.event().equals(SLOW_POD))
                .forEach(ServiceFailuresIT::assertPlainClientIsSafe);
        assertThat(reports.getOrDefault(REFUSE, List.of())).allSatisfy(ServiceFailuresIT::assertPlainClientIsSafe);
    }

    private Manifests manifests(String setting) throws IOException {
        assertThat(setting).isIn("mark", REFUSE);
        Path top = Manifests.TOP.toAbsolutePath();
        Path overlay = Files.createDirectories(directory.resolve(setting));
        Files.writeString(overlay.resolve("kustomization.yaml"), """
                kind: Kustomization
                resources: [%s/overlays/recipes]
                components: [%s]
                """.formatted(
                        top, setting.equals(REFUSE) ? top + "/components/refuse-stale" : ""));
        return Manifests.of(overlay);
    }

    private List<Report> run(Map<String, Event> events, String setting, RecipeService service, ServiceProxy proxy)
            throws IOException, InterruptedException {
        List<Report> reports = new ArrayList<>();
        for (Map.Entry<String, Event> event : events.entrySet()) {
            for (int round = 0; round < roundsOf(event.getKey(), setting); round++) {
                letRun(3, 1);
                event.getValue().happen(round);
                awaitHealthy(proxy);
                reports.add(service.report(event.getKey()));
                System.err.println(reports.get(reports.size() - 1));
            }
        }
        return reports;
    }

    /** The short form divides the events between the settings. The change of the setting is its rolling update. */
    private static int roundsOf(String event, String setting) {
        if (IS_BENCHMARK || SETTINGS.size() == 1) {
            return Math.max(1, ROUNDS);
        }
        return switch (event) {
            case ROLLING_UPDATE -> 0;
            case PAUSE, ISOLATION -> 1;
            case CUT_LINK, MUTE_POD -> setting.equals(REFUSE) ? 1 : 0;
            default -> setting.equals(REFUSE) ? 0 : 1;
        };
    }

    /** The first round of each event hits the leader, and later rounds the other pods in turn. */
    private Map<String, Event> events(int client, ServiceProxy proxy) {
        Map<String, Event> events = new LinkedHashMap<>();
        events.put(ROLLING_UPDATE, round -> {
            List<Pod> old = shop.pods();
            for (int ordinal = old.size() - 1; ordinal >= 0; ordinal--) {
                String name = "grapevine-" + ordinal;
                assertThat(shop.delete(podNamed(name))).isZero();
                shop.create(ordinal);
                awaitHealthy(proxy);
            }
        });
        events.put("`kill -9` of a pod", round -> {
            Pod pod = victim(round);
            int exits = pod.exits().size();
            pod.killContainer();
            Patience.soon().until(() -> pod.exits().size() > exits);
        });
        events.put(PAUSE, round -> {
            Pod pod = victim(round);
            pod.signalContainer("STOP");
            letRun(10, 4);
            pod.signalContainer("CONT");
        });
        events.put("a machine is cut off for 100 s", round -> {
            network.cut(victim(round), shop.pods(), client);
            letRun(100, 6);
            network.heal();
        });
        events.put(ISOLATION, round -> {
            network.cut(victim(round), shop.pods());
            letRun(60, 6);
            network.heal();
        });
        events.put(CUT_LINK, round -> {
            network.cut(victim(round), List.of(victim(round + 1)));
            letRun(30, 4);
            network.heal();
        });
        events.put(MUTE_POD, round -> {
            network.mute(victim(round), shop.pods());
            letRun(30, 4);
            network.heal();
        });
        events.put(SLOW_POD, round -> starve(victim(round)));
        events.put(BULK_LOAD, round -> loadInBulk());
        return events;
    }

    /** Writes batches to all pods, as fast as they answer. */
    private void loadInBulk() throws InterruptedException {
        byte[] batch = IntStream.range(0, 100)
                .mapToObj(i -> "{\"key\":\"bulk-" + i + "\",\"value\":\"" + "v".repeat(100) + "\"}")
                .collect(Collectors.joining(",", "{\"entries\":[", "]}"))
                .getBytes(US_ASCII);
        List<Pod> pods = shop.pods();
        AtomicBoolean isOver = new AtomicBoolean();
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<?>> writers = new ArrayList<>();
        try {
            for (int i = 0; i < BULK_CONNECTIONS; i++) {
                Pod pod = pods.get(i % pods.size());
                writers.add(threads.submit(() -> {
                    while (!isOver.get()) {
                        assertThat(pod.client()
                                        .must("POST", "/v1/batch/put?ttl=1m", batch)
                                        .statusCode())
                                .isEqualTo(200);
                    }
                }));
            }
            letRun(20, 3);
        } finally {
            isOver.set(true);
            threads.shutdown();
        }
        writers.forEach(writer -> assertThat(writer).succeedsWithin(Patience.TIME));
    }

    /** Lets a pod run for a fifth of the time, until it is on standby. */
    private void starve(Pod pod) throws InterruptedException {
        List<Pod> others = shop.pods().stream().filter(other -> other != pod).toList();
        Throttle quota = new Throttle(
                () -> pod.signalContainer("STOP"),
                () -> pod.signalContainer("CONT"),
                Duration.ofMillis(160),
                Duration.ofMillis(200));
        try (quota) {
            // The service's connections may all be at one pod, and only a writer notices a slow peer.
            Patience.soon().until(() -> {
                others.forEach(other -> other.client().put("filler", other.name()));
                return pod.client().metric("grapevine_standby") == 1;
            });
            assertClosesIdleConnection(pod);
            Patience.soon().until(() -> pod.client().cluster().at("/self/stale").isTextual());
            assertThat(pod.client().ready()).isEqualTo(503);
            assertThat(others).allMatch(other -> other.client().metric("grapevine_standby") == 0);
            letRun(20, 2);
        }
    }

    /** The next answer on such a connection would be old. */
    private void assertClosesIdleConnection(Pod pod) {
        try (Socket socket = new Socket(pod.address(), shop.httpPort())) {
            socket.setSoTimeout(Patience.MILLIS);
            socket.getOutputStream().write("GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                    .startsWith("HTTP/1.1 200");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(pod.client().metric("grapevine_standby"))
                .as("closed for the standby, and not by http.idleTimeout")
                .isOne();
    }

    /** Lets the service make its calls for the length of an event, which is no wait for a condition. */
    private static void letRun(int benchmarkSeconds, int shortSeconds) throws InterruptedException {
        TimeUnit.SECONDS.sleep(IS_BENCHMARK ? benchmarkSeconds : shortSeconds);
    }

    private Pod victim(int round) {
        List<Pod> pods = shop.pods();
        String leader = Patience.soon()
                .until(() -> pods.get(0).client().cluster().at("/strong/leader").asText(""), name -> !name.isEmpty());
        return pods.get((pods.indexOf(podNamed(leader)) + round) % pods.size());
    }

    private Pod podNamed(String name) {
        return shop.pods().stream()
                .filter(pod -> pod.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Waits until all pods are endpoints and voters, and none of them is stale. */
    private void awaitHealthy(ServiceProxy proxy) {
        Patience.soon()
                .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(() -> shop.pods().stream()
                        .allMatch(pod -> pod.isReady() && proxy.addresses().contains(pod.address()) && isHealthy(pod)));
    }

    private boolean isHealthy(Pod pod) {
        JsonNode voters = pod.client().cluster().at("/strong/voters");
        int fresh = pod.client()
                .must("GET", "/health/ready?fresh=true&strong=true", new byte[0])
                .statusCode();
        return fresh == 200 && voters.size() == shop.replicas() && pod.client().aliveCount() == shop.replicas();
    }

    private static void assertUnnoticed(Report report) {
        Counts counts = report.withRetries();
        assertThat(counts.calls()).isPositive();
        assertThat(List.of(
                        counts.failedCalls(), counts.doubleCounts(), counts.locksHeldTwice(), counts.wrongAtTheEnd()))
                .as("%s", report)
                .containsOnly(0);
        if (IS_BENCHMARK) {
            assertThat(counts.jobs()).as("%s", report).isPositive();
            assertThat(counts.wrongLogins()).as("%s", report).isZero();
            if (report.event().equals(ROLLING_UPDATE)) {
                assertThat(report.withoutRetries().failedCalls())
                        .as("%s", report)
                        .isZero();
            }
        }
    }

    private static void assertPlainClientIsSafe(Report report) {
        Counts counts = report.plain();
        assertThat(counts.calls()).isPositive();
        assertThat(List.of(counts.failedCalls(), counts.wrongLogins()))
                .as("%s", report)
                .containsOnly(0);
        if (IS_BENCHMARK) {
            assertThat(counts.wrongAtTheEnd()).as("%s", report).isZero();
            assertThat(counts.oldestFlagMillis()).as("%s", report).isLessThanOrEqualTo(10_000);
        }
    }

    private static String table(List<Report> reports) {
        StringBuilder table = new StringBuilder("| event | client | calls | failed | wrong logins | double counts"
                + " | locks held twice | slowest call, ms | oldest flag, ms |\n" + "|---".repeat(9) + "|\n");
        for (Report report : reports) {
            table.append(row(report.event(), "recipes", report.withRetries()));
            table.append(row(report.event(), "no retries", report.withoutRetries()));
            table.append(row(report.event(), "plain", report.plain()));
        }
        return table.toString();
    }

    private static String row(String event, String client, Counts counts) {
        return "| %s | %s | %s | %s | %s | %s | %s | %s | %s |\n"
                .formatted(
                        event,
                        client,
                        counts.calls(),
                        counts.failedCalls(),
                        counts.wrongLogins() + counts.wrongAtTheEnd(),
                        counts.doubleCounts(),
                        counts.locksHeldTwice(),
                        counts.slowestMillis(),
                        counts.oldestFlagMillis());
    }
}
