package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.grapevine.cache.AckWait;
import io.grapevine.cache.Acks;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.ConsistentRequest;
import io.grapevine.cache.Precondition;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.WriteResult;
import io.grapevine.cache.admission.Admission;
import io.grapevine.cache.admission.Policy;
import io.grapevine.node.Node;
import io.grapevine.node.Readiness;
import io.grapevine.node.RosterReport;
import io.grapevine.node.Staleness;
import io.grapevine.strong.sim.MergedStep.ValueType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** What a user can ask of one running node, through the calls that the HTTP routes and the Java API share. */
final class NodeClient {

    /** What a read returns for a missing key. */
    static final String MISSING = "(missing)";

    /** Many round trips, on a network that loses nothing within a side. */
    static final long TIMEOUT_NANOS = 300 * MILLI;

    private final NodeProcess node;
    private final ByteKeyCache cache;

    private NodeClient(NodeProcess node) {
        this.node = node;
        this.cache = node.cache();
    }

    static NodeClient at(Machine machine) {
        return new NodeClient(Objects.requireNonNull(machine.process(), machine.name));
    }

    /** Whether the reply to a request lacks the stale mark. The request may wait a moment. */
    boolean isFresh() {
        AtomicBoolean isSettled = new AtomicBoolean();
        new Admission(node.driver(), Policy.HTTP_MARK, null).whenSettled(Runnable::run, () -> isSettled.set(true));
        if (!isSettled.get()) {
            node.simulator().runUntil(isSettled::get, 5 * Simulator.SECOND);
        }
        return !staleness().isStale();
    }

    private Staleness staleness() {
        return node.driver().staleness().at(cache.nanos());
    }

    boolean shows(String key) {
        return cache.peek(key.getBytes(UTF_8), cache.nanos()) != null;
    }

    /** Writes an entry whose value is its key. */
    WriteResult put(String key) {
        return put(key, WriteOptions.DEFAULT);
    }

    WriteResult put(String key, WriteOptions options) {
        return cache.put(key.getBytes(UTF_8), key.getBytes(UTF_8), options);
    }

    /** Waits for the reply to a write, and returns whether that lacks the stale mark. */
    boolean putUnmarked(String key, byte[] value) {
        SimulatedThread thread = new SimulatedThread(node.simulator(), node);
        SimulatedRequest request =
                new SimulatedRequest(node, new SimulatedEventLoop(thread, node.machine().clock), Policy.HTTP_MARK);
        List<Boolean> marks = new ArrayList<>();
        request.begin(true, () -> {
            cache.put(key.getBytes(UTF_8), value, WriteOptions.DEFAULT);
            thread.execute(() -> request.reply(marks::add));
        });
        return node.simulator().runUntil(() -> !marks.isEmpty(), 5 * Simulator.SECOND) && !marks.get(0);
    }

    WriteResult remove(String key) {
        return cache.remove(key.getBytes(UTF_8), Precondition.NONE);
    }

    boolean renew(String key, Duration ttl) {
        return cache.touch(key.getBytes(UTF_8), ttl.toNanos(), Precondition.NONE)
                .isDone();
    }

    void increment(String key, Duration ttl) {
        new MergedValues(cache, key).add(ValueType.COUNTER, 0, 0, ttl.toNanos());
    }

    AckWait awaitAcks(WriteResult written, Acks acks, Runnable onReached) {
        return cache.consistency().awaitAcks(written, acks, onReached);
    }

    /** Returns the value or {@link #MISSING}; null if no majority answers in time. */
    @Nullable
    String quorumRead(Simulator simulator, String key) {
        ConsistentRequest request = cache.consistency().request("", key.getBytes(UTF_8), Acks.MAJORITY);
        boolean isAnswered = simulator.runUntil(() -> request.tryRun(() -> () -> {}) != null, TIMEOUT_NANOS);
        CacheEntry entry = isAnswered ? request.confirmed() : null;
        request.end();
        if (!isAnswered) {
            return null;
        }
        return entry == null ? MISSING : entry.text();
    }

    /** The memory that expired values take, as a 507 reports it. */
    long expiredBytes() {
        return node.driver().call((core, now) -> core.map().expiry().retained().bytes());
    }

    /** This node's part of {@code forget --force}. */
    void forgetByForce(String name) {
        node.driver().run((core, now) -> core.forgetMember(now, name));
    }

    Set<String> livingNames() {
        return node.driver().call((core, now) -> RosterReport.of(core).living());
    }

    /** The names that {@code grapevine recover} would give up. */
    List<String> lostSeats() {
        return node.driver().call((core, now) -> RosterReport.of(core).lostSeats());
    }

    /** This node's part of {@code grapevine recover}. */
    void recover(List<String> lost) {
        node.driver().run((core, now) -> core.recover(now, lost));
    }

    @Override
    public String toString() {
        Readiness readiness = node.driver().call(Node::readiness);
        return node.machine() + " " + staleness() + (readiness.ready() ? "" : " (" + readiness.reason() + ")");
    }
}
