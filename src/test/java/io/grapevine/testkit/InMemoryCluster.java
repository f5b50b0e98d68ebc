package io.grapevine.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheSettings;
import io.grapevine.driver.DatagramTransport;
import io.grapevine.driver.NodeClock;
import io.grapevine.driver.NodeDriver;
import io.grapevine.driver.ReceivedDatagram;
import io.grapevine.driver.StreamTransport;
import io.grapevine.node.Datagram;
import io.grapevine.node.Node;
import io.grapevine.node.NodeSettings;
import io.grapevine.node.StreamCommand;
import io.grapevine.node.strong.StrongNode;
import io.grapevine.tools.sim.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.BooleanSupplier;

/**
 * Nodes with their drivers and caches on one thread, with a simulated clock and a network in memory that can be partitioned. Unlike {@link SimulatedCluster}, it runs the code
 * that clients call, too. The same seed gives the same run.
 */
public final class InMemoryCluster {

    private static final long LATENCY_NANOS = 200_000;
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private record Delivery(long nanos, Runnable action) {}

    private record StreamEnd(Member member, long stream) {}

    private final List<Member> members = new ArrayList<>();
    private final ArrayDeque<Delivery> inFlight = new ArrayDeque<>();
    private final Map<StreamEnd, StreamEnd> otherEnds = new HashMap<>();
    private long nanos;
    /** Accepted streams have even numbers. */
    private long lastAccepted;
    private long streamedBytes;
    private long datagramBytes;
    private long skippedMillis;
    private final IntFunction<Member> newMember;
    private Runnable afterEvent = () -> {};

    /** One node, and its side of the network. */
    private final class Member implements DatagramTransport, StreamTransport {
        final Address address;
        final NodeDriver driver;
        final ByteKeyCache cache;
        long wakeupNanos;
        int side;

        Member(int index, SplittableRandom random, long maxBytes, CacheSettings settings) {
            address = new Address("10.0.0." + (index + 1), 7946);
            NodeClock clock = new NodeClock(() -> nanos, InMemoryCluster.this::wallMillis, () -> -1);
            NodeSettings ofNode = SimulatedCluster.settings("node-" + index, address);
            ofNode = SimulatedCluster.withMaxBytes(ofNode, maxBytes);
            driver = new NodeDriver(StrongNode.attach(new Node(ofNode, random, clock.now())), clock);
            cache = new ByteKeyCache(driver, settings);
        }

        @Override
        public boolean send(Datagram datagram) {
            Member to = at(datagram.to());
            datagramBytes += datagram.bytes().length;
            if (to.side == side) {
                later(() -> {
                    to.driver.onDatagrams(to.driver.epoch(), List.of(new ReceivedDatagram(address, datagram.bytes())));
                    to.wake();
                });
            }
            return true;
        }

        @Override
        public void wake() {
            wakeupNanos = nanos;
        }

        @Override
        public int discardWaiting() {
            return 0;
        }

        @Override
        public void execute(StreamCommand command) {
            StreamEnd mine = new StreamEnd(this, command.stream());
            if (command instanceof StreamCommand.Open open) {
                later(() -> connect(mine, at(open.to())));
            } else if (command instanceof StreamCommand.Send send) {
                later(() -> transmit(mine, send.body()));
            } else {
                later(() -> close(mine));
            }
        }

        @Override
        public void closeOlderThan(long epoch) {
            throw new AssertionError("no node of this cluster is ever paused");
        }
    }

    /** Starts the nodes, and runs until all are ready. */
    public InMemoryCluster(long seed, int size, long maxBytes, CacheSettings settings) {
        SplittableRandom random = new SplittableRandom(seed);
        newMember = index -> new Member(index, random.split(), maxBytes, settings);
        for (int i = 0; i < size; i++) {
            members.add(newMember.apply(i));
        }
        members.forEach(this::start);
        awaitEqual();
    }

    private void start(Member member) {
        member.driver.attach(member, member);
        member.driver.beginLoop();
        member.driver.onSeeds(members.stream().map(seedNode -> seedNode.address).toList(), 0);
    }

    /** Kills a node, and starts an empty one in its place. */
    public void restart(int index) {
        members.get(index).side = -1;
        members.set(index, newMember.apply(index));
        start(members.get(index));
    }

    public int size() {
        return members.size();
    }

    public ByteKeyCache cache(int index) {
        return members.get(index).cache;
    }

    public NodeDriver driver(int index) {
        return members.get(index).driver;
    }

    public long wallMillis() {
        return LoneNode.START_WALL_MILLIS + skippedMillis + nanos / 1_000_000;
    }

    /** Sets a check that runs after each delivery and each wake-up. */
    public void afterEachEvent(Runnable check) {
        afterEvent = check;
    }

    /** How many bytes all frames had that have arrived so far. */
    public long streamedBytes() {
        return streamedBytes;
    }

    /** As {@link #streamedBytes}, with all datagrams that were sent. */
    public long sentBytes() {
        return streamedBytes + datagramBytes;
    }

    /** Sets all wall clocks forward. */
    public void skip(Duration time) {
        skippedMillis += time.toMillis();
    }

    /** Whether no datagram or frame is on its way. */
    public boolean isQuiet() {
        return inFlight.isEmpty();
    }

    /** Cuts a node off from all others. */
    public void isolate(int index) {
        members.get(index).side = 1 + index;
    }

    public void heal() {
        members.forEach(member -> member.side = 0);
    }

    public void run(Duration time) {
        long end = nanos + time.toNanos();
        runUntil(end, () -> false);
        nanos = end;
    }

    /** Runs until all nodes are ready and hold the same entries. Fails if one of them has met an error of its own. */
    public void awaitEqual() {
        assertThat(runUntil(nanos + PATIENCE.toNanos(), this::isEqual)).as("the nodes become equal").isTrue();
        for (Member member : members) {
            assertThat(member.driver.counters().coreFailures()).as("exceptions in the core").isZero();
            assertThat(member.driver.<Long>call((node, now) -> node.counters().setAside())).as("changes that could not be applied").isZero();
        }
    }

    private boolean isEqual() {
        return members.stream().allMatch(member -> member.driver.map().digest() == driver(0).map().digest())
                && members.stream().allMatch(member -> member.driver.call((node, now) -> node.readiness(now).ready() && node.members().living().size() == size()));
    }

    private boolean runUntil(long endNanos, BooleanSupplier isDone) {
        while (!isDone.getAsBoolean()) {
            Member next = members.get(0);
            for (Member member : members) {
                next = member.wakeupNanos < next.wakeupNanos ? member : next;
            }
            Delivery delivery = inFlight.peek();
            long dueNanos = delivery == null ? next.wakeupNanos : Math.min(delivery.nanos, next.wakeupNanos);
            if (dueNanos > endNanos) {
                return false;
            }
            nanos = Math.max(nanos, dueNanos);
            if (delivery != null && delivery.nanos == dueNanos) {
                inFlight.remove().action.run();
            } else {
                next.wakeupNanos = nanos + Math.max(1_000, next.driver.onIteration());
            }
            afterEvent.run();
        }
        return true;
    }

    private Member at(Address address) {
        return members.stream().filter(member -> member.address.equals(address)).findFirst().orElseThrow();
    }

    private void later(Runnable action) {
        inFlight.add(new Delivery(nanos + LATENCY_NANOS, action));
    }

    private void connect(StreamEnd from, Member to) {
        if (to.side != from.member.side) {
            from.member.driver.onStreamClosed(from.stream);
            return;
        }
        lastAccepted += 2;
        StreamEnd accepted = new StreamEnd(to, lastAccepted);
        otherEnds.put(from, accepted);
        otherEnds.put(accepted, from);
        to.driver.onStreamAccepted(accepted.stream, from.member.address);
        from.member.driver.onStreamWritable(from.stream);
    }

    private void transmit(StreamEnd from, byte[] body) {
        StreamEnd to = otherEnds.get(from);
        if (to != null && to.member.side == from.member.side) {
            NodeDriver receiver = to.member.driver;
            streamedBytes += body.length;
            receiver.onFrame(receiver.epoch(), to.stream, receiver.decode(body));
            from.member.driver.onStreamWritable(from.stream);
        } else if (to != null) {
            close(from);
            from.member.driver.onStreamClosed(from.stream);
        }
    }

    private void close(StreamEnd end) {
        StreamEnd other = otherEnds.remove(end);
        if (other != null) {
            otherEnds.remove(other);
            other.member.driver.onStreamClosed(other.stream);
        }
    }
}
