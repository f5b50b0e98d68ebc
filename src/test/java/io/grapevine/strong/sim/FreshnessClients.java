package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.grapevine.cache.Acks;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.ConsistentRequest;
import io.grapevine.cache.DocumentPatch;
import io.grapevine.cache.EntryWrite;
import io.grapevine.cache.Precondition;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.WriteResult;
import io.grapevine.cache.admission.KeyUse;
import io.grapevine.cache.admission.Policy;
import io.grapevine.cache.admission.Work;
import io.grapevine.strong.sim.FreshnessJudge.Kind;
import io.grapevine.strong.sim.FreshnessJudge.Write;
import io.grapevine.strong.sim.MergedStep.ValueType;
import io.grapevine.types.SetValue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Clients that read and write, also with quorums and sessions, and repeat writes whose replies they do not await. */
final class FreshnessClients {

    static final List<String> KEYS = List.of("plain-0", "plain-1", "plain-2", "document", "set", "ttl");
    /** Values for one datagram, for several, and for TCP alone. */
    private static final List<Integer> PADDINGS = List.of(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 400, 400, 3_000, 70_000);

    private static final long DAY_NANOS = Duration.ofDays(1).toNanos();

    /** The machines that get no requests. */
    final Set<Machine> idle = new HashSet<>();
    /** The machines that have marked an answer, and those that have not marked one, since {@link #resetCounts}. */
    final Set<Machine> marking = new HashSet<>();

    final Set<Machine> serving = new HashSet<>();
    long longestWriteNanos;
    /** The quorum reads that have had no unmarked answer. */
    int openQuorumReadCount;
    /** The share of the requests that have a session, that ask for a majority, and that are repeated. */
    double optionShare;

    /** Whether keys are also removed by prefix, and by a TTL that runs out at once. */
    boolean removesInAllWays;

    /** The nodes whose answers have to be current even if they are marked, because a client there ignores the mark. */
    Predicate<NodeProcess> hasPlainClient = node -> false;

    /** The value of {@code http.whenStale} on all nodes. To be set before the first request. */
    Policy policy = Policy.HTTP_MARK;
    /** Whether clients give up on a slow put, repeat it at another node, and then remove its key. */
    boolean givesUp;
    /** The puts that a node has dropped, because their clients had given up. */
    int droppedCount;

    private final Deployment deployment;
    private final Simulator simulator;
    private final FreshnessJudge judge = new FreshnessJudge();
    private final Map<NodeProcess, SimulatedEventLoop> servers = new HashMap<>();
    private final Map<Machine, Long> memoryLostNanos = new HashMap<>();
    /** For each key: the additions that were sent only once, and may be removed. */
    private final Map<String, Deque<Write>> removable = new HashMap<>();

    private String session = "";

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
            if (!nodes.isEmpty() && simulator.chance(optionShare)) {
                removeElement(simulator.pick(nodes), simulator.pick(List.of("document", "set")));
            }
            simulator.runUntil(this::noteReloads, simulator.duration(2 * MILLI, 300 * MILLI));
        }
    }

    /** Only reads for a time, so that the nodes keep their leases while their connections are idle. */
    void read(long nanos) {
        for (long endNanos = simulator.nanos() + nanos; simulator.nanos() < endNanos; ) {
            readEverywhere(simulator.pick(KEYS));
            simulator.runUntil(this::noteReloads, 500 * MILLI);
        }
    }

    void write(NodeProcess node, String key, int padding) {
        Kind kind = switch (key) {
            case "document", "set" -> Kind.ADD;
            case "ttl" -> Kind.TOUCH;
            default -> padding == 0 && simulator.chance(0.3) ? Kind.DELETE : Kind.PUT;
        };
        write(node, key, kind, padding);
    }

    void write(NodeProcess node, String key, Kind kind, int padding) {
        Write write = judge.begin(key, kind, node, simulator.nanos());
        SimulatedRequest request = send(node, key, write, padding, () -> {});
        if (kind == Kind.PUT && givesUp) {
            simulator.after(simulator.duration(SECOND, 2 * SECOND), () -> giveUpIfUnanswered(request, key, write));
        } else if (kind == Kind.ADD && simulator.chance(optionShare)) {
            repeatSoon(key, write);
        } else if (kind == Kind.ADD) {
            removable.computeIfAbsent(key, first -> new ArrayDeque<>()).add(write);
        }
    }

    /** As a client that saves a session, and then logs out. */
    private void giveUpIfUnanswered(SimulatedRequest request, String key, Write first) {
        List<NodeProcess> others = targets().stream()
                .filter(node -> !node.toString().equals(first.node))
                .toList();
        if (first.repliedNanos == Long.MAX_VALUE && !others.isEmpty()) {
            request.giveUp();
            first.isGivenUp = true;
            first.repliedNanos = simulator.nanos();
            NodeProcess other = simulator.pick(others);
            Write retry = judge.follow(key, first, Kind.PUT, other, simulator.nanos());
            send(other, key, retry, 0, () -> simulator.after(FreshnessJudge.SKEW_NANOS, () -> logOut(key)));
        }
    }

    /** So long after the first attempt, the clocks cannot excuse a session that comes back. */
    private void logOut(String key) {
        List<NodeProcess> nodes = targets();
        if (!nodes.isEmpty()) {
            write(simulator.pick(nodes), key, Kind.DELETE, 0);
        }
    }

    private void removeElement(NodeProcess node, String key) {
        Write added = removable.getOrDefault(key, new ArrayDeque<>()).poll();
        if (added != null && added.isPromised) {
            Write removal = judge.follow(key, added, Kind.REMOVE, node, simulator.nanos());
            send(node, key, removal, 0, () -> {});
            repeatSoon(key, removal);
        }
    }

    /** The retry can reach any node, which may or may not have the first attempt. */
    private void repeatSoon(String key, Write first) {
        simulator.after(simulator.duration(MILLI / 10, 1_500 * MILLI), () -> {
            List<NodeProcess> nodes = targets();
            if (!nodes.isEmpty()) {
                NodeProcess node = simulator.pick(nodes);
                send(node, key, judge.follow(key, first, first.kind, node, simulator.nanos()), 0, () -> {});
            }
        });
    }

    /** @param then what the client does after the reply */
    private SimulatedRequest send(NodeProcess node, String key, Write write, int padding, Runnable then) {
        SimulatedRequest request = requestAt(node);
        request.onRefused = () -> {
            write.isRefused = true;
            if (write.isGivenUp) {
                droppedCount++;
            } else {
                write.repliedNanos = simulator.nanos();
                marking.add(node.machine());
            }
        };
        request.begin(KeyUse.WRITE, Work.ofEntry(padding), () -> {
            if (!simulator.chance(optionShare)) {
                handle(request, node, key, write, padding, then).run();
                return;
            }
            ConsistentRequest inSession = node.cache().consistency().request(session, key.getBytes(UTF_8), null);
            request.whenConsistent(inSession, () -> {
                Runnable reply = handle(request, node, key, write, padding, then);
                return () -> {
                    session = inSession.token();
                    reply.run();
                };
            });
        });
        return request;
    }

    /** Makes a write, and returns the step that replies. */
    private Runnable handle(
            SimulatedRequest request, NodeProcess node, String key, Write write, int padding, Runnable then) {
        long startedNanos = simulator.nanos();
        boolean isDone =
                key.startsWith("plain") || NodeClient.at(node.machine()).shows(key);
        WriteResult result = isDone ? apply(node.cache(), key, write, padding) : null;
        Runnable reply = () -> request.reply(isMarked -> {
            if (!write.isGivenUp) {
                write.repliedNanos = simulator.nanos();
                write.isPromised = !isMarked && isDone;
            }
            (isMarked ? marking : serving).add(node.machine());
            longestWriteNanos = Math.max(longestWriteNanos, simulator.nanos() - startedNanos);
            simulator.trace.detail("CLIENT", () -> key + ": " + write);
            simulator.after(1, () -> {
                readEverywhere(key);
                then.run();
            });
        });
        if (result == null || !result.isDone() || !simulator.chance(optionShare)) {
            return reply;
        }
        return () -> request.whenMajorityHolds(result, () -> {
            write.hasQuorum = true;
            reply.run();
        });
    }

    void readEverywhere(String key) {
        long beganNanos = simulator.nanos();
        for (NodeProcess node : targets()) {
            SimulatedRequest request = requestAt(node);
            boolean isPlain = hasPlainClient.test(node) && !policy.refusesWhenStale();
            request.onRefused = () -> marking.add(node.machine());
            request.begin(
                    false,
                    () -> request.reply(isMarked -> {
                        (isMarked ? marking : serving).add(node.machine());
                        if (!isMarked || isPlain) {
                            judge.check(key, shown(node, key), beganNanos, node, false);
                        }
                    }));
            if (simulator.chance(optionShare)) {
                readByQuorum(node, key);
            }
        }
    }

    void readByQuorum(NodeProcess node, String key) {
        long beganNanos = simulator.nanos();
        SimulatedRequest request = requestAt(node);
        openQuorumReadCount++;
        request.begin(KeyUse.QUORUM_READ, null, () -> {
            ConsistentRequest read = node.cache().consistency().request("", key.getBytes(UTF_8), Acks.MAJORITY);
            request.whenConsistent(read, () -> {
                Set<Integer> shown = numbersOf(key, read.confirmed());
                return () -> request.reply(isMarked -> {
                    if (!isMarked) {
                        openQuorumReadCount--;
                        judge.check(key, shown, beganNanos, node, true);
                    }
                });
            });
        });
    }

    private @Nullable WriteResult apply(ByteKeyCache cache, String key, Write write, int padding) {
        byte[] address = key.getBytes(UTF_8);
        return switch (write.kind) {
            case PUT -> cache.put(address, (write.number + " ".repeat(padding)).getBytes(UTF_8), WriteOptions.DEFAULT);
            case DELETE -> remove(cache, key, removesInAllWays ? write.number % 3 : 0);
            case ADD, REMOVE -> key.equals("set") ? changeSet(cache, address, write) : patch(cache, address, write);
            case TOUCH -> cache.touch(address, write.number * DAY_NANOS, Precondition.NONE);
        };
    }

    private static @Nullable WriteResult remove(ByteKeyCache cache, String key, int way) {
        byte[] address = key.getBytes(UTF_8);
        if (way == 1) {
            new MergedValues(cache, key).removeAsPrefix();
            return null;
        }
        return way == 2 && cache.peek(address, cache.nanos()) != null
                ? cache.touch(address, 1, Precondition.NONE)
                : cache.remove(address, Precondition.NONE);
    }

    private static @Nullable WriteResult changeSet(ByteKeyCache cache, byte[] key, Write write) {
        byte[] element = ("<" + write.number + ">").getBytes(UTF_8);
        return write.kind == Kind.ADD
                ? cache.values().changeField(key, element, SetValue.EMPTY, (set, by) -> set.add(by, element))
                : cache.values()
                        .removeElements(key, SetValue.EMPTY, List.of(element), (set, by) -> set.remove(by, element));
    }

    private static @Nullable WriteResult patch(ByteKeyCache cache, byte[] key, Write write) {
        String json = "{\"<" + write.number + ">\":" + (write.kind == Kind.ADD ? "\"\"" : "null") + "}";
        return cache.router()
                .tryHere(EntryWrite.patch(key, DocumentPatch.merge(json.getBytes(UTF_8)), WriteOptions.DEFAULT));
    }

    private static Set<Integer> shown(NodeProcess node, String key) {
        return numbersOf(key, new MergedValues(node.cache(), key).read());
    }

    private static Set<Integer> numbersOf(String key, @Nullable CacheEntry entry) {
        if (entry == null) {
            return Set.of();
        } else if (key.equals("ttl")) {
            return Set.of(entry.expires() ? (int) ((entry.ttlNanos() + DAY_NANOS / 2) / DAY_NANOS) : 0);
        } else if (key.startsWith("plain")) {
            return Set.of(Integer.parseInt(entry.text().strip()));
        }
        return MergedValues.elementsOf(entry.value()).stream().boxed().collect(Collectors.toSet());
    }

    SimulatedRequest requestAt(NodeProcess node) {
        SimulatedEventLoop loop = servers.computeIfAbsent(
                node, first -> new SimulatedEventLoop(new SimulatedThread(simulator, node), node.machine().clock));
        return new SimulatedRequest(node, loop, policy);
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
