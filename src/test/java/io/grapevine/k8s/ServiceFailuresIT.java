package io.grapevine.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.grapevine.k8s.RecipeService.Counts;
import io.grapevine.k8s.RecipeService.Report;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Shows what a service notices when a pod fails. The recipes of the manual, as printed, call three pods of the overlay
 * {@code recipes} through a {@link ServiceProxy}, while each event happens to a pod. A pod that stands still or is cut
 * off stays an endpoint throughout, which is the worst that Kubernetes does.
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
        shop.apply(Manifests.of(Manifests.TOP.resolve("overlays/recipes")));
        shop.createAll(shop.replicas());
        int client = network.take();
        List<Report> reports = new ArrayList<>();
        try (ServiceEndpoints endpoints = new ServiceEndpoints(shop, PROXIES_HEAR);
                ServiceProxy proxy = new ServiceProxy(network, client, shop.httpPort(), endpoints)) {
            awaitHealthy(proxy);
            Map<String, String> environment = IS_BENCHMARK
                    ? Map.of("GRAPEVINE_URL", proxy.url())
                    : Map.of("GRAPEVINE_URL", proxy.url(), "RETRY_MILLIS", String.valueOf(Patience.MILLIS));
            try (RecipeService service = new RecipeService(network.enter(client), environment)) {
                for (Map.Entry<String, Event> event : events(client, proxy).entrySet()) {
                    for (int round = 0; round < Math.max(1, ROUNDS); round++) {
                        letRun(3, 1);
                        event.getValue().happen(round);
                        awaitHealthy(proxy);
                        reports.add(service.report(event.getKey()));
                        System.err.println(reports.get(reports.size() - 1));
                    }
                }
            }
        }
        System.err.println(table(reports));
        assertThat(reports).allSatisfy(ServiceFailuresIT::assertUnnoticed);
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
        events.put("a pod stands still for 10 s", round -> {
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
        events.put("a pod is cut off from its peers for 60 s", round -> {
            network.cut(victim(round), shop.pods());
            letRun(60, 6);
            network.heal();
        });
        return events;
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

    private static String table(List<Report> reports) {
        StringBuilder table = new StringBuilder("| event | retries | calls | failed | wrong logins | double counts"
                + " | locks held twice | slowest call, ms | oldest flag, ms |\n" + "|---".repeat(9) + "|\n");
        for (Report report : reports) {
            table.append(row(report.event(), "on", report.withRetries()));
            table.append(row(report.event(), "off", report.withoutRetries()));
        }
        return table.toString();
    }

    private static String row(String event, String retries, Counts counts) {
        return "| %s | %s | %s | %s | %s | %s | %s | %s | %s |\n"
                .formatted(
                        event,
                        retries,
                        counts.calls(),
                        counts.failedCalls(),
                        counts.wrongLogins() + counts.wrongAtTheEnd(),
                        counts.doubleCounts(),
                        counts.locksHeldTwice(),
                        counts.slowestMillis(),
                        counts.oldestFlagMillis());
    }
}
