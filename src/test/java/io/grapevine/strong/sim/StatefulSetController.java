package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The kubelets and the StatefulSet controller of Kubernetes 1.37, with the times of {@code k8s/base} and {@code
 * podManagementPolicy: Parallel}. An update deletes <b>all</b> unavailable pods of the old revision at once, and an
 * available one only while no pod is unavailable (pull request 137666 of Kubernetes).
 */
final class StatefulSetController {

    private static final long PROBE_NANOS = 2 * SECOND;
    private static final int FAILURE_THRESHOLD = 2;
    private static final long MIN_READY_NANOS = 10 * SECOND;
    private static final long SYNC_NANOS = 100 * MILLI;

    private final class Pod {
        final Machine machine;
        boolean isOld;
        boolean isTerminating;
        int failureCount = FAILURE_THRESHOLD;
        long readySinceNanos;

        Pod(Machine machine) {
            this.machine = machine;
        }

        boolean isReady() {
            return !isTerminating && failureCount < FAILURE_THRESHOLD;
        }

        boolean isAvailable() {
            return isReady() && simulator.nanos() - readySinceNanos >= MIN_READY_NANOS;
        }
    }

    private final Deployment deployment;
    private final Simulator simulator;
    private final Predicate<NodeProcess> readinessProbe;
    private final List<Pod> pods = new ArrayList<>();
    private Consumer<Machine> startNewRevision = Machine::start;

    /** @param readinessProbe is asked only of a ready process that is not paused */
    StatefulSetController(Deployment deployment, Predicate<NodeProcess> readinessProbe) {
        this.deployment = deployment;
        this.simulator = deployment.simulator;
        this.readinessProbe = readinessProbe;
        for (Machine machine : deployment.cluster.machines) {
            Pod pod = new Pod(machine);
            pods.add(0, pod);
            simulator.after(simulator.random.nextLong(PROBE_NANOS), () -> probe(pod));
        }
        simulator.after(SYNC_NANOS, this::sync);
    }

    /** @param start starts a pod of the new revision, or does nothing if its image does not exist */
    void update(Consumer<Machine> start) {
        startNewRevision = start;
        pods.forEach(pod -> pod.isOld = true);
    }

    boolean isUpdated() {
        return pods.stream().allMatch(pod -> !pod.isOld && pod.isAvailable());
    }

    /** The endpoints of the Service. */
    List<Machine> ready() {
        return pods.stream().filter(Pod::isReady).map(pod -> pod.machine).toList();
    }

    private void probe(Pod pod) {
        NodeProcess node = pod.machine.process();
        if (node != null && node.isReady() && readinessProbe.test(node)) {
            pod.readySinceNanos = pod.isReady() ? pod.readySinceNanos : simulator.nanos();
            pod.failureCount = 0;
        } else {
            pod.failureCount++;
        }
        simulator.after(PROBE_NANOS, () -> probe(pod));
    }

    private void sync() {
        for (Pod pod : pods) {
            if (pod.isTerminating && pod.machine.process() == null) {
                pod.isTerminating = false;
                pod.isOld = false;
                pod.failureCount = FAILURE_THRESHOLD;
                startNewRevision.accept(pod.machine);
            } else if (pod.isOld && !pod.isTerminating && !pod.isAvailable()) {
                delete(pod);
            }
        }
        if (pods.stream().allMatch(Pod::isAvailable)) {
            pods.stream().filter(pod -> pod.isOld).findFirst().ifPresent(this::delete);
        }
        simulator.after(SYNC_NANOS, this::sync);
    }

    private void delete(Pod pod) {
        deployment.note("deletes " + pod.machine);
        pod.isTerminating = true;
        NodeProcess node = pod.machine.process();
        if (node != null) {
            node.drainAndStop(5 * SECOND);
        }
    }
}
