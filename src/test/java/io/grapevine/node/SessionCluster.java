package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.grapevine.crdt.Entry;
import io.grapevine.protocol.MessageKind;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/** Test fixture: three simulated nodes with many sessions, and the work that they do. The last one has a disk. */
final class SessionCluster {

    static final long DAY = 86_400 * SECOND;
    static final byte[] VALUE = new byte[100];

    /** Failure detection, leases and digests, which nodes send at a fixed rate. */
    private static final Set<MessageKind> PERIODIC = EnumSet.of(
            MessageKind.PING,
            MessageKind.ACK,
            MessageKind.GOSSIP,
            MessageKind.ROSTER,
            MessageKind.LEASE_REQUEST,
            MessageKind.LEASE_REPLY);

    /**
     * What all nodes together have done.
     *
     * @param messages without the periodic ones
     * @param bytes of datagrams
     * @param visits of entries, by repair, scans and expiry
     * @param fetches requests for entries, and streams of all entries
     */
    record Work(long messages, long bytes, long visits, long fetches) {}

    final SimulatedCluster cluster;
    /** Also those that have stopped. */
    private final Set<Member> everyRun = new LinkedHashSet<>();

    private final Map<Member, Work> before = new LinkedHashMap<>();
    /** A snapshot has to visit each entry, so that does not count. */
    private long snapshotVisits;

    SessionCluster(SimulatedCluster cluster) {
        this.cluster = cluster;
        cluster.start(3);
        cluster.await("all ready", 30 * SECOND, cluster::allReady);
        cluster.run(5 * SECOND);
        // Only a node that has started from a snapshot counts as absent while it is stopped.
        Member last = member(2);
        stop(last);
        cluster.restart(last);
        cluster.await("ready again", 30 * SECOND, cluster::allReady);
        cluster.run(5 * SECOND);
    }

    SessionCluster(long seed, UnaryOperator<NodeSettings> settings) {
        this(new SimulatedCluster(seed, settings));
    }

    static String key(int number) {
        return "session:" + number;
    }

    Member member(int index) {
        return cluster.members.get(index);
    }

    /** Writes sessions at all nodes in turn, and waits until all nodes have them. */
    void fill(int count, IntToLongFunction ttlNanos) {
        for (int number = 0; number < count; number++) {
            member(number % 3).put(key(number), VALUE, ttlNanos.applyAsLong(number));
            if (number % 500 == 499) {
                cluster.run(2 * MILLI);
            }
        }
        cluster.await("equal", 10 * SECOND, cluster::equal);
    }

    void touch(Member member, int number, long ttlNanos) {
        member.input((node, now) -> node.writes().touch(now, entry(member, number), ttlNanos));
    }

    Entry entry(Member member, int number) {
        var map = member.node().map();
        return Objects.requireNonNull(map.peek(map.key(key(number).getBytes(UTF_8)), cluster.nanos()));
    }

    void cutOff(Member away) {
        cluster.open = (from, to) -> (from == away) == (to == away);
    }

    void heal() {
        cluster.open = (from, to) -> true;
    }

    /** Hands a node's entries over, and stops it with a snapshot. Returns how long the handover took. */
    long stop(Member member) {
        long beganNanos = cluster.nanos();
        member.input((node, now) -> node.drain(now));
        boolean[] isDone = {false};
        while (!isDone[0] && cluster.nanos() - beganNanos < 10 * SECOND) {
            cluster.run(10 * MILLI);
            member.input((node, now) -> isDone[0] = node.tryHandOver(now));
        }
        long tookNanos = cluster.nanos() - beganNanos;
        member.leave();
        cluster.run(10 * MILLI);
        long visits = member.node().map().counts().visits();
        member.writeSnapshot();
        snapshotVisits += member.node().map().counts().visits() - visits;
        member.crash();
        return tookNanos;
    }

    /** Starts to count the work. */
    void mark() {
        everyRun.addAll(cluster.members);
        snapshotVisits = 0;
        everyRun.forEach(member -> before.put(member, workOf(member)));
    }

    Work workSinceMark() {
        everyRun.addAll(cluster.members);
        long visits = since(Work::visits) - snapshotVisits;
        return new Work(since(Work::messages), since(Work::bytes), visits, since(Work::fetches));
    }

    private long since(ToLongFunction<Work> part) {
        Work none = new Work(0, 0, 0, 0);
        return everyRun.stream()
                .mapToLong(run -> part.applyAsLong(workOf(run)) - part.applyAsLong(before.getOrDefault(run, none)))
                .sum();
    }

    private static Work workOf(Member member) {
        NodeCounters counters = member.node().counters();
        long messages = EnumSet.complementOf(EnumSet.copyOf(PERIODIC)).stream()
                .mapToLong(counters::sent)
                .sum();
        long fetches = counters.sent(MessageKind.PULL) + counters.sent(MessageKind.STREAM_REQUEST);
        return new Work(messages, member.sentBytes, member.node().map().counts().visits(), fetches);
    }
}
