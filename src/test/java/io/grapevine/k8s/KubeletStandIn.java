package io.grapevine.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import io.grapevine.testkit.Patience;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of the scheduler and of one machine's kubelet. It runs each pod that a real API server lists as a {@link Pod} of a {@link PodSet}, reports
 * its address and its readiness, and ends it when it is deleted. Which pods exist, and when, is left to the controllers of Kubernetes.
 */
final class KubeletStandIn implements AutoCloseable {

    private static final String MACHINE = "machine";
    private static final long POLL_MILLIS = 200;

    /** What this class knows of one pod. */
    private static final class Running {
        final Pod pod;
        @Nullable Boolean reportedReady;
        /** Null until the pod is deleted. */
        @Nullable CompletableFuture<Integer> exitCode;

        Running(Pod pod) {
            this.pod = pod;
        }
    }

    private final RealApiServer server;
    private final PodSet set;
    private final String podsPath;
    private final Map<String, Running> running = new HashMap<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledFuture<?> polling;

    KubeletStandIn(RealApiServer server, PodSet set, String namespace) {
        this.server = server;
        this.set = set;
        this.podsPath = "/api/v1/namespaces/" + namespace + "/pods";
        server.call("POST", "/api/v1/nodes", "{\"metadata\":{\"name\":\"" + MACHINE + "\"}}");
        this.polling = thread.scheduleWithFixedDelay(() -> server.call("GET", podsPath, "").path("items").forEach(this::sync), 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void sync(JsonNode object) {
        String name = object.at("/metadata/name").asText();
        Running one = running.get(name);
        if (one == null) {
            server.call("POST", podsPath + "/" + name + "/binding", "{\"metadata\":{\"name\":\"" + name + "\"},\"target\":{\"name\":\"" + MACHINE + "\"}}");
            running.put(name, new Running(set.create(Integer.parseInt(name.substring(name.lastIndexOf('-') + 1)))));
        } else if (object.at("/metadata/deletionTimestamp").isMissingNode()) {
            report(one);
        } else if (one.exitCode == null) {
            one.exitCode = CompletableFuture.supplyAsync(one.pod::delete, task -> new Thread(task, "delete-" + name).start());
        } else if (one.exitCode.isDone()) {
            if (one.exitCode.join() != 0 || !one.pod.complaints().isEmpty()) {
                throw new AssertionError(name + " has not ended cleanly:\n" + one.pod.log());
            }
            set.lose(one.pod);
            running.remove(name);
            server.call("DELETE", podsPath + "/" + name + "?gracePeriodSeconds=0", "");
        }
    }

    private void report(Running one) {
        Boolean isReady = one.pod.isReady();
        if (!isReady.equals(one.reportedReady)) {
            one.reportedReady = isReady;
            server.call("PATCH", podsPath + "/" + one.pod.name() + "/status", String.format("""
                    {"status": {"phase": "Running", "podIP": "%1$s", "podIPs": [{"ip": "%1$s"}],
                                "conditions": [{"type": "Ready", "status": "%2$s", "lastTransitionTime": "%3$s"}]}}
                    """, one.pod.address(), isReady ? "True" : "False", Instant.now().truncatedTo(ChronoUnit.SECONDS)));
        }
    }

    /** Throws what has ended the polling, if anything has. */
    void check() throws Exception {
        if (polling.isDone()) {
            polling.get();
        }
    }

    @Override
    public void close() {
        thread.shutdown();
        Patience.soon().until(thread::isTerminated);
    }
}
