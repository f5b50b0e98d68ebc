package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.ConsistentRequest;
import io.grapevine.cache.WriteOptions;
import io.grapevine.strong.sim.MergedStep.Kind;
import io.grapevine.strong.sim.MergedStep.ValueType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The clients of the {@link MergedOperator}. They read a key before each operation, record both in the
 * {@link MergedModel}, and let it judge every read. One of them sends a session token, and one follows the change feed
 * of each node.
 */
final class MergedClients {

    /** No config makes these keys strong. */
    static final String PREFIX = "m/";

    private static final List<Long> TTL_SECONDS = List.of(2L, 2L, 5L, 12L, 30L, 70L, 3_600L, 3_600L);

    /** Longer than a datagram, so that the value is sent in parts. */
    private static final int LARGE_BYTES = 1_500;

    private final Simulator simulator;
    private final boolean expiresFields;
    private final Map<String, MergedModel> models = new LinkedHashMap<>();
    private final Map<String, ValueType> usualTypes = new HashMap<>();
    private final List<String> keys = new ArrayList<>();
    private final List<MergedStep> history = new ArrayList<>();
    /** The steps that each run of a node surely knows. */
    private final Map<NodeProcess, BitSet> knowledge = new HashMap<>();
    private final Map<NodeProcess, FeedMirror> mirrors = new HashMap<>();
    private long extraLifeNanos;
    private String sessionToken = "";
    /** The last write or removal of the session, by key. */
    private final Map<String, MergedStep> sessionSteps = new LinkedHashMap<>();

    MergedClients(Simulator simulator, boolean areClocksRight, boolean expiresFields) {
        this.simulator = simulator;
        this.expiresFields = expiresFields;
        for (int number = 0; number < 12; number++) {
            String key = PREFIX + number / 3 + "/" + number % 3;
            keys.add(key);
            models.put(key, new MergedModel(areClocksRight, run -> ((NodeProcess) run).isAlive()));
            usualTypes.put(key, simulator.pick(List.of(ValueType.values())));
        }
    }

    // ---- operations

    /** Runs a random operation on a random key. */
    void operate(NodeProcess node) {
        mirrors.computeIfAbsent(node, followed -> new FeedMirror(followed.cache(), keys));
        String key = simulator.pick(keys);
        if (simulator.chance(0.01)) {
            removePrefix(node, key.substring(0, key.length() - 1));
        } else if (simulator.chance(0.2)) {
            inSession(node, key, () -> {
                MergedStep step = operate(node, key);
                if (step.writesElement() || step.kind == Kind.REMOVE && !step.seen.isEmpty()) {
                    sessionSteps.put(key, step);
                }
            });
        } else {
            operate(node, key);
        }
    }

    private MergedStep operate(NodeProcess node, String key) {
        MergedValues values = new MergedValues(node.cache(), key);
        CacheEntry before = values.read();
        BitSet seen = check(node, key, knowledgeOf(node));
        ValueType type = before != null ? MergedValues.typeOf(before)
                : simulator.chance(0.95) ? Objects.requireNonNull(usualTypes.get(key))
                : simulator.pick(List.of(ValueType.values()));
        Kind kind = chooseKind(type, before != null);
        MergedStep step = record(kind, key, kind == Kind.PUT ? ValueType.STRING : type, node, seen);
        long ttlNanos = simulator.chance(0.2) ? WriteOptions.FOREVER : simulator.pick(TTL_SECONDS) * SECOND;
        int padding = simulator.chance(0.05) ? LARGE_BYTES : 0;
        step.deadlineNanos = deadline(step.setsTtl() || before == null ? ttlNanos : before.ttlNanos());
        switch (kind) {
            case PUT -> values.put(step.number, padding, ttlNanos);
            case PUT_KEEPING_TTL -> values.putKeepingTtl(step.number);
            case ADD -> values.add(type, step.number, padding, ttlNanos);
            case TOUCH -> checkRenewed(node, step, values.touch(ttlNanos), ttlNanos);
            case REMOVE -> values.remove();
            case REMOVE_ELEMENT -> {
                step.element = simulator.pick(seen.stream().boxed().toList());
                values.removeElement(type, step.element);
            }
            case EXPIRE_ELEMENT -> {
                long fieldNanos = simulator.pick(TTL_SECONDS) * SECOND;
                step.element = simulator.pick(seen.stream().boxed().toList());
                step.elementDeadlineNanos = deadline(fieldNanos);
                values.expireField(step.element, fieldNanos);
            }
        }
        check(node, key, knowledgeOf(node));
        return step;
    }

    private Kind chooseKind(ValueType type, boolean exists) {
        int dice = simulator.random.nextInt(100);
        if (dice < (exists ? 30 : 6)) {
            return Kind.TOUCH;
        } else if (dice < (exists ? 44 : 12)) {
            return Kind.REMOVE;
        } else if (type == ValueType.STRING) {
            return exists && dice < 65 ? Kind.PUT_KEEPING_TTL : Kind.PUT;
        } else if (exists && dice < 46) {
            return Kind.PUT;
        } else if (exists && dice < 58 && type != ValueType.COUNTER) {
            return Kind.REMOVE_ELEMENT;
        }
        return exists && dice < 72 && type == ValueType.HASH && expiresFields ? Kind.EXPIRE_ELEMENT : Kind.ADD;
    }

    private void removePrefix(NodeProcess node, String prefix) {
        for (String key : keys) {
            if (key.startsWith(prefix)) {
                record(Kind.REMOVE, key, ValueType.STRING, node, check(node, key, knowledgeOf(node)));
            }
        }
        new MergedValues(node.cache(), prefix).removeAsPrefix();
    }

    private MergedStep record(Kind kind, String key, ValueType type, NodeProcess node, BitSet seen) {
        BitSet known = knowledgeOf(node);
        BitSet past = (BitSet) known.clone();
        past.or(seen);
        MergedStep step = new MergedStep(history.size(), kind, key, type, node, simulator.nanos(), past, seen);
        history.add(step);
        modelOf(key).add(step);
        known.set(step.number);
        simulator.trace.detail("client", step::toString);
        return step;
    }

    private long deadline(long ttlNanos) {
        return ttlNanos == WriteOptions.FOREVER ? MergedStep.NEVER : simulator.nanos() + ttlNanos;
    }

    /** Returns false if the node is behind the session, where a client would get 503. */
    private boolean inSession(NodeProcess node, String key, Runnable operation) {
        ConsistentRequest request = node.cache().consistency().request(sessionToken, key.getBytes(UTF_8), null);
        try {
            return tryInSession(request, node, key, operation);
        } finally {
            request.end();
        }
    }

    private boolean tryInSession(ConsistentRequest request, NodeProcess node, String key, Runnable operation) {
        Runnable reply = request.tryRun(() -> {
            BitSet known = knowledgeOf(node);
            MergedStep last = sessionSteps.get(key);
            // A concurrent write may carry on the elements of a collection, but a replaced string never returns.
            if (last != null) {
                BitSet stale = check(node, key, known);
                stale.and(last.seen);
                if (last.isCertain
                        && stale.stream().anyMatch(number -> history.get(number).type == ValueType.STRING)) {
                    throw violation("stale session: it reads " + stale + " after #" + last.number, node, key, known);
                }
            }
            operation.run();
            return () -> {};
        });
        sessionToken = reply == null ? sessionToken : request.token();
        return reply != null;
    }

    // ---- what the nodes know

    private BitSet knowledgeOf(NodeProcess node) {
        return knowledge.computeIfAbsent(node, started -> new BitSet());
    }

    /** These nodes have been connected until they had the same state, so each knows what any of them knew. */
    void onEqual(List<NodeProcess> nodes) {
        BitSet all = new BitSet();
        nodes.forEach(node -> all.or(knowledgeOf(node)));
        nodes.forEach(node -> knowledgeOf(node).or(all));
    }

    /** As {@link #onEqual}, for all nodes that have any data. What they do not know now is lost for good. */
    void onAllEqual(List<NodeProcess> nodes) {
        nodes.forEach(node -> knowledgeOf(node).set(0, history.size()));
        models.values().forEach(MergedModel::onAllKnown);
    }

    /** A node has lost its memory. The steps that none of the others surely knows may be lost with it. */
    void onMemoryLost(NodeProcess node, List<NodeProcess> others) {
        BitSet lost = (BitSet) knowledgeOf(node).clone();
        others.stream().filter(other -> other != node).forEach(other -> lost.andNot(knowledgeOf(other)));
        lost.stream().forEach(number -> history.get(number).isCertain = false);
        if (!lost.isEmpty()) {
            // Its token would get 503 for good, as documented.
            sessionToken = "";
            sessionSteps.clear();
        }
    }

    /** As {@link MergedModel#allowExtraLife}. */
    void allowExtraLife(long nanos) {
        extraLifeNanos += nanos;
        models.values().forEach(model -> model.allowExtraLife(nanos));
    }

    // ---- checks

    void checkAllKeys(NodeProcess node) {
        keys.forEach(key -> check(node, key, knowledgeOf(node)));
    }

    /** Returns the elements that the key shows. */
    private BitSet check(NodeProcess node, String key, BitSet known) {
        BitSet shown = shown(node, key);
        String violation = modelOf(key).violation(shown, known, simulator.nanos());
        if (violation != null) {
            throw violation(violation + ", and the key shows " + shown, node, key, known);
        }
        return shown;
    }

    /** A renewal returns the value that the key showed, with the whole new TTL. */
    private void checkRenewed(NodeProcess node, MergedStep touch, @Nullable CacheEntry renewed, long ttlNanos) {
        BitSet elements = MergedValues.elementsOf(renewed == null ? null : renewed.value());
        if (!elements.equals(touch.seen) || renewed != null && renewed.ttlNanos() != ttlNanos) {
            String result = renewed == null ? "nothing" : elements + " with a TTL of " + renewed.ttlNanos() + " ns";
            throw violation("wrong renewal: #" + touch.number + " returns " + result, node, touch.key,
                    knowledgeOf(node));
        }
    }

    private static BitSet shown(NodeProcess node, String key) {
        CacheEntry entry = new MergedValues(node.cache(), key).read();
        return MergedValues.elementsOf(entry == null ? null : entry.value());
    }

    /** Nodes with the same state show the same values. They may differ for as long as one of them expires an entry. */
    void checkEqual(List<NodeProcess> nodes) {
        for (String key : keys) {
            if (!simulator.runUntil(() -> nodes.stream().map(node -> shown(node, key)).distinct().count() == 1,
                    SECOND + extraLifeNanos)) {
                throw violation("nodes differ: " + nodes.stream().map(node -> node + " shows " + shown(node, key))
                        .toList(), nodes.get(0), key, knowledgeOf(nodes.get(0)));
            }
        }
    }

    /** The mirror has what the node shows. The feed reports expired hash fields only when their memory is freed. */
    void checkMirror(NodeProcess node) {
        FeedMirror mirror = mirrors.get(node);
        for (String key : mirror == null ? List.<String>of() : keys) {
            BitSet difference = new BitSet();
            if (!simulator.runUntil(() -> {
                difference.clear();
                difference.or(Objects.requireNonNull(mirror).elementsOf(key));
                difference.xor(shown(node, key));
                modelOf(key).steps().stream().filter(step -> step.elementDeadlineNanos < simulator.nanos() + SECOND)
                        .forEach(step -> difference.clear(step.element));
                return difference.isEmpty();
            }, 100 * MILLI)) {
                throw violation("change feed: the mirror differs in " + difference + " from " + shown(node, key), node,
                        key, knowledgeOf(node));
            }
        }
    }

    /** A node that knows all writes serves the session. */
    void checkSession(NodeProcess node) {
        for (String key : List.copyOf(sessionSteps.keySet())) {
            ConsistentRequest request = node.cache().consistency().request(sessionToken, key.getBytes(UTF_8), null);
            boolean isServed = simulator.runUntil(() -> tryInSession(request, node, key, () -> {}), 2 * SECOND);
            request.end();
            if (!isServed) {
                throw violation("session refused: the node stays behind the token", node, key, knowledgeOf(node));
            }
        }
    }

    private MergedModel modelOf(String key) {
        return Objects.requireNonNull(models.get(key));
    }

    private Violation violation(String text, NodeProcess node, String key, @Nullable BitSet known) {
        String steps = modelOf(key).steps().stream()
                .map(step -> "\n  " + step + (known != null && known.get(step.number) ? "" : ", perhaps unknown"))
                .collect(Collectors.joining());
        int colon = text.indexOf(": ");
        return new Violation(text.substring(0, colon), "at " + Trace.seconds(simulator.nanos()) + " on " + node + ", "
                + text.substring(colon + 2) + ". The history of " + key + ":" + steps);
    }
}
