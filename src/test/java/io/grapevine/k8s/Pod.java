package io.grapevine.k8s;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * Simulates a pod and its kubelet, which probes the container as the manifest says, restarts it when it has ended, and ends it when it does
 * not answer.
 */
final class Pod implements AutoCloseable {

    private static final JsonMapper JSON = new JsonMapper();

    private final String name;
    private final int slot;
    private final String address;
    private final PodTemplate template;
    private final Supplier<NodeProcess> image;
    private final Thread kubelet;
    private final List<Integer> exits = new CopyOnWriteArrayList<>();
    private volatile NodeProcess container;
    private volatile boolean ready;
    private volatile boolean ending;

    /** @param image starts the container at the address of the pod */
    Pod(String name, int slot, String address, PodTemplate template, Supplier<NodeProcess> image) {
        this.name = name;
        this.slot = slot;
        this.address = address;
        this.template = template;
        this.image = image;
        this.container = image.get();
        this.kubelet = new Thread(this::keepRunning, "kubelet-of-" + name);
        kubelet.setDaemon(true);
        kubelet.start();
    }

    // ---- the kubelet

    private void keepRunning() {
        watch(container);
        while (!ending) {
            exits.add(container.awaitExit());
            container = image.get();
            watch(container);
        }
    }

    /** Probes the container until it has ended. */
    private void watch(NodeProcess running) {
        Asking startup = new Asking(template.probe("startup"), running.client().base());
        // One that starts slowly is left alone, because this machine may be busy.
        while (!startup.passes()) {
            if (running.endsWithin(startup.probe.period())) {
                return;
            }
        }
        Asking readiness = new Asking(template.probe("readiness"), running.client().base());
        Asking liveness = new Asking(template.probe("liveness"), running.client().base());
        do {
            if (readiness.isDue()) {
                ready = readiness.passes() || ready && !readiness.hasFailed();
            }
            if (liveness.isDue() && !liveness.passes() && liveness.hasFailed()) {
                running.close();
            }
        } while (!running.endsWithin(Duration.ofNanos(Math.min(readiness.leftNanos(), liveness.leftNanos()))));
        ready = false;
    }

    /** One probe of one container. It waits longer than {@code timeoutSeconds}, because this machine may be busy. */
    private static final class Asking {
        private final PodTemplate.Probe probe;
        private final NodeClient client;
        private long dueNanos = System.nanoTime();
        private int failures;

        Asking(PodTemplate.Probe probe, String base) {
            this.probe = probe;
            this.client = new NodeClient(base, Patience.MILLIS);
        }

        boolean isDue() {
            return leftNanos() == 0;
        }

        long leftNanos() {
            return Math.max(0, dueNanos - System.nanoTime());
        }

        boolean passes() {
            dueNanos = System.nanoTime() + probe.period().toNanos();
            boolean passed = answers();
            failures = passed ? 0 : failures + 1;
            return passed;
        }

        boolean hasFailed() {
            return failures >= probe.failureThreshold();
        }

        private boolean answers() {
            try {
                int status = client.call("GET", probe.path(), new byte[0], "Connection", "close").statusCode();
                return status >= 200 && status < 400;
            } catch (IOException e) {
                return false;
            }
        }
    }

    // ---- actions

    /** Sends SIGKILL to the container, as when it runs out of memory. The kubelet restarts it at the same address. */
    void killContainer() {
        signalContainer("KILL");
    }

    void signalContainer(String signal) {
        container.signal(signal);
    }

    /** Removes the pod and its address at once, so that it cannot leave the cluster. */
    @Override
    public void close() {
        ending = true;
        container.close();
        join();
    }

    /**
     * Deletes the pod as {@code kubectl delete pod} does: SIGTERM, and SIGKILL after the grace period. It skips
     * the preStop hook, which only gives proxies more time.
     *
     * @return the exit code of the node
     */
    int delete() {
        ending = true;
        long endNanos = System.nanoTime() + template.grace().toNanos();
        if (container.endsWithin(Duration.ZERO)) {
            throw new AssertionError(name + " did not wait for SIGTERM:\n" + container.output());
        }
        container.signal("TERM");
        if (!container.endsWithin(Duration.ofNanos(endNanos - System.nanoTime()))) {
            container.close();
        }
        join();
        return container.awaitExit();
    }

    private void join() {
        try {
            kubelet.join();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    // ---- state

    String name() {
        return name;
    }

    int slot() {
        return slot;
    }

    String address() {
        return address;
    }

    boolean isReady() {
        return ready;
    }

    /** Whether the pod is being deleted. It should get no new connections then. */
    boolean isEnding() {
        return ending;
    }

    /** Returns the exit codes of the containers that ended without being deleted. Each of them was restarted. */
    List<Integer> exits() {
        return exits;
    }

    NodeClient client() {
        return container.client();
    }

    String log() {
        return container.output();
    }

    /** Returns log lines that report an error or an alarm, and those that are not JSON, which the manifest sets. */
    List<String> complaints() {
        return log().lines().filter(Pod::isComplaint).toList();
    }

    private static boolean isComplaint(String line) {
        try {
            return JSON.readTree(line).path("level").asText("error").equals("error");
        } catch (JsonProcessingException e) {
            return true;
        }
    }
}
