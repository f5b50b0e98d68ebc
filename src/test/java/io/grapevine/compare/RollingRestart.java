package io.grapevine.compare;

import io.grapevine.compare.SessionTraffic.Tally;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.IntStream;

/**
 * Restarts three pods from their disks as the StatefulSet of {@code k8s/base} does, while {@link SessionTraffic} calls
 * them through a Service. The Service sends new connections to the ready pods, and leaves open ones alone.
 */
final class RollingRestart {

    // As in k8s/base/statefulset.yaml.
    private static final long PROBE_PERIOD_SECONDS = 2;
    private static final int FAILURE_THRESHOLD = 2;
    private static final Duration PRE_STOP = Duration.ofSeconds(1);
    private static final Duration MIN_READY = Duration.ofSeconds(10);

    private final SessionPods pods;
    private final ObjDoubleConsumer<String> figures;
    /** The probes that each pod has failed in a row. Guarded by this, as the next fields are. */
    private final int[] failureCounts = new int[SessionServers.COUNT];

    private final boolean[] isTerminating = new boolean[SessionServers.COUNT];
    private final long[] readySinceNanos = new long[SessionServers.COUNT];

    /** @param figures takes each figure with the label of its row */
    RollingRestart(SessionPods pods, ObjDoubleConsumer<String> figures) {
        this.pods = pods;
        this.figures = figures;
    }

    void run(Sessions sessions, int perSecond) throws InterruptedException {
        ScheduledExecutorService kubelets = Executors.newScheduledThreadPool(SessionServers.COUNT);
        IntStream.range(0, SessionServers.COUNT)
                .forEach(pod -> kubelets.scheduleWithFixedDelay(
                        () -> onProbe(pod, pods.isReady(pod)), 0, PROBE_PERIOD_SECONDS, TimeUnit.SECONDS));
        try (SessionTraffic traffic = new SessionTraffic(pods, sessions, this::pickReadyPod, perSecond)) {
            FullCacheRound.pause(FullCacheRound.untilFirstDeadline(sessions));
            FullCacheRound.pause(MIN_READY);
            traffic.takeTally();
            for (int pod = SessionServers.LAST; pod >= 0; pod--) {
                restart(pod);
            }
            Tally tally = traffic.finish();
            figures.accept("rolling restart: calls", tally.callCount());
            figures.accept("rolling restart: failed calls", tally.failedCount());
            figures.accept("rolling restart: wrong logins", tally.wrongCount());
            figures.accept(
                    "rolling restart: other answers marked as stale",
                    tally.badCount() - tally.failedCount() - tally.wrongCount());
            figures.accept("rolling restart: the slowest call, ms", tally.slowestNanos() / 1e6);
        } finally {
            kubelets.shutdownNow();
        }
    }

    private void restart(int pod) throws InterruptedException {
        setTerminating(pod, true);
        FullCacheRound.pause(PRE_STOP);
        long stopNanos = System.nanoTime();
        pods.stop(pod);
        figures.accept("rolling restart: seconds for the stop of pod " + pod, FullCacheRound.secondsSince(stopNanos));
        long startNanos = System.nanoTime();
        pods.start(pod);
        setTerminating(pod, false);
        pods.await("the pod is fresh", () -> pods.isFresh(pod));
        figures.accept(
                "rolling restart: seconds until pod " + pod + " is fresh", FullCacheRound.secondsSince(startNanos));
        pods.await("the pod is available", () -> isAvailable(pod));
    }

    private synchronized void setTerminating(int pod, boolean terminates) {
        isTerminating[pod] = terminates;
        failureCounts[pod] = FAILURE_THRESHOLD;
    }

    private synchronized void onProbe(int pod, boolean hasSucceeded) {
        if (hasSucceeded && !isInService(pod)) {
            readySinceNanos[pod] = System.nanoTime();
        }
        failureCounts[pod] = hasSucceeded ? 0 : failureCounts[pod] + 1;
    }

    private synchronized boolean isInService(int pod) {
        return !isTerminating[pod] && failureCounts[pod] < FAILURE_THRESHOLD;
    }

    private synchronized boolean isAvailable(int pod) {
        return isInService(pod) && System.nanoTime() - readySinceNanos[pod] >= MIN_READY.toNanos();
    }

    private synchronized Optional<InetSocketAddress> pickReadyPod() {
        List<InetSocketAddress> ready = IntStream.range(0, SessionServers.COUNT)
                .filter(this::isInService)
                .mapToObj(pods::address)
                .toList();
        return ready.isEmpty()
                ? Optional.empty()
                : Optional.of(ready.get(ThreadLocalRandom.current().nextInt(ready.size())));
    }
}
