package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.threads.ReplyGate;
import io.grapevine.driver.NodeDriver;
import io.grapevine.strong.sim.FreshnessJudge.Kind;
import io.grapevine.strong.sim.FreshnessJudge.Write;
import io.grapevine.strong.sim.MergedStep.ValueType;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Clients whose requests take the steps of the HTTP server: the wait for a lease, the reply gate and the mark. */
final class FreshnessClients {

    static final List<String> KEYS = List.of("plain-0", "plain-1", "plain-2", "document", "set", "ttl");
    /** Values for one datagram, for several, and for TCP alone. */
    private static final List<Integer> PADDINGS = List.of(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 400, 400, 3_000, 70_000);

    private static final long DAY_NANOS = Duration.ofDays(1).toNanos();

    private record Server(SimulatedThread thread, ReplyGate.Loop gate) {}

    /** The machines that get no requests. */
    final Set<Machine> idle = new HashSet<>();
    /** The machines that have marked an answer, and those that have not marked one, since {@link #resetCounts}. */
    final Set<Machine> marking = new HashSet<>();

    final Set<Machine> serving = new HashSet<>();
    long longestWriteNanos;

    private final Deployment deployment;
    private final Simulator simulator;
    private final FreshnessJudge judge = new FreshnessJudge();
    private final Map<NodeProcess, Server> servers = new HashMap<>();
    private final Map<Machine, Long> memoryLostNanos = new HashMap<>();

    FreshnessClients(Deployment deployment) {
        this.deployment = deployment;
        this.simulator = deployment.simulator;
    }

    /** Creates the values that clients only change. */
    void createValues(NodeProcess node) {
        new MergedValues(node.cache(), "document").add(ValueType.DOCUMENT, 0, 0, WriteOptions.FOREVER);
        new MergedValues(node.cache(), "set").add(ValueType.SET, 0, 0, WriteOptions.FOREVER);
        NodeClient.at(node.machine()).put("ttl");
    }

    void resetCounts() {
        marking.clear();
        serving.clear();
        longestWriteNanos = 0;
    }

    void onMemoryLost(Machine machine) {
        memoryLostNanos.put(machine, simulator.nanos());
    }

    /** Sends random requests for a time. Some writes go to several nodes at once. */
    void run(long nanos) {
        for (long endNanos = simulator.nanos() + nanos; simulator.nanos() < endNanos; ) {
            String key = simulator.pick(KEYS);
            List<NodeProcess> nodes = targets();
            for (int count = simulator.chance(0.2) ? 3 : 1; count > 0 && !nodes.isEmpty(); count--) {
                write(simulator.pick(nodes), key, simulator.pick(PADDINGS));
            }
            readEverywhere(simulator.pick(KEYS));
            simulator.runUntil(this::noteReloads, simulator.duration(2 * MILLI, 300 * MILLI));
        }
    }

    void write(NodeProcess node, String key, int padding) {
        Kind kind =
                switch (key) {
                    case "document", "set" -> Kind.ADD;
                    case "ttl" -> Kind.TOUCH;
                    default -> padding == 0 && simulator.chance(0.3) ? Kind.DELETE : Kind.PUT;
                };
        write(node, key, kind, padding);
    }

    void write(NodeProcess node, String key, Kind kind, int padding) {
        Write write = judge.begin(key, kind, node, simulator.nanos());
        serve(node, isMarked -> {
            NodeDriver driver = node.driver();
            long startedNanos = simulator.nanos();
            // All simulated threads are one real thread, for which the driver has recorded other writes, too.
            driver.takeSyncWait();
            boolean isDone = apply(node, key, write, padding);
            Runnable reply = () -> {
                boolean isUnmarked =
                        !isMarked && !driver.staleness().at(driver.nanos()).marksWrites();
                write.repliedNanos = simulator.nanos();
                write.isPromised = isUnmarked && isDone;
                (isUnmarked ? serving : marking).add(node.machine());
                longestWriteNanos = Math.max(longestWriteNanos, simulator.nanos() - startedNanos);
                simulator.trace.detail("CLIENT", () -> key + ": " + write);
                simulator.after(1, () -> readEverywhere(key));
            };
            if (!serverOf(node).gate.hold(reply)) {
                reply.run();
            }
        });
    }

    void readEverywhere(String key) {
        long beganNanos = simulator.nanos();
        for (NodeProcess node : targets()) {
            serve(node, isMarked -> {
                (isMarked ? marking : serving).add(node.machine());
                if (!isMarked) {
                    judge.check(key, shown(node, key), beganNanos, node);
                }
            });
        }
    }

    private static boolean apply(NodeProcess node, String key, Write write, int padding) {
        NodeClient client = NodeClient.at(node.machine());
        MergedValues values = new MergedValues(node.cache(), key);
        if (!key.startsWith("plain") && !client.shows(key)) {
            return false;
        }
        switch (write.kind) {
            case PUT -> {
                byte[] value = (write.number + " ".repeat(padding)).getBytes(UTF_8);
                node.cache().put(key.getBytes(UTF_8), value, WriteOptions.DEFAULT);
            }
            case DELETE -> client.remove(key);
            case ADD ->
                values.add(
                        key.equals("set") ? ValueType.SET : ValueType.DOCUMENT, write.number, 0, WriteOptions.FOREVER);
            case TOUCH -> client.renew(key, Duration.ofDays(write.number));
        }
        return true;
    }

    private static Set<Integer> shown(NodeProcess node, String key) {
        CacheEntry entry = new MergedValues(node.cache(), key).read();
        if (entry == null) {
            return Set.of();
        } else if (key.equals("ttl")) {
            return Set.of(entry.expires() ? (int) ((entry.ttlNanos() + DAY_NANOS / 2) / DAY_NANOS) : 0);
        } else if (key.startsWith("plain")) {
            return Set.of(Integer.parseInt(entry.text().strip()));
        }
        return MergedValues.elementsOf(entry.value()).stream().boxed().collect(Collectors.toSet());
    }

    /** @param handler is told whether its answer is marked */
    private void serve(NodeProcess node, Consumer<Boolean> handler) {
        NodeDriver driver = node.driver();
        SimulatedThread thread = serverOf(node).thread;
        Runnable request =
                () -> handler.accept(driver.staleness().at(driver.nanos()).isStale());
        thread.execute(() -> {
            if (driver.staleness().isSettling(driver.nanos())) {
                driver.whenSettled(() -> thread.execute(request));
            } else {
                request.run();
            }
        });
    }

    private Server serverOf(NodeProcess node) {
        return servers.computeIfAbsent(node, first -> {
            SimulatedThread thread = new SimulatedThread(simulator, node);
            SimulatedEventLoop loop = new SimulatedEventLoop(thread, node.machine().clock);
            return new Server(thread, node.cache().router().gate().on(loop));
        });
    }

    /** A load balancer sends requests from a node's first readiness on, and not after SIGTERM. */
    private List<NodeProcess> targets() {
        return deployment.cluster.processes().stream()
                .filter(node -> !idle.contains(node.machine()) && !node.isStopping())
                .filter(node -> servers.containsKey(node) || node.isReady())
                .toList();
    }

    private boolean noteReloads() {
        return memoryLostNanos.entrySet().removeIf(lost -> {
            NodeProcess node = lost.getKey().process();
            if (node == null || !node.isReady()) {
                return false;
            }
            KEYS.forEach(key -> judge.onReloaded(key, shown(node, key), lost.getValue()));
            return true;
        });
    }
}
