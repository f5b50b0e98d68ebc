package io.grapevine.races;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.driver.DatagramTransport;
import io.grapevine.driver.NodeClock;
import io.grapevine.driver.NodeDriver;
import io.grapevine.driver.ReceivedDatagram;
import io.grapevine.driver.StreamTransport;
import io.grapevine.node.Datagram;
import io.grapevine.node.Node;
import io.grapevine.node.StreamCommand;
import io.grapevine.node.strong.StrongNode;
import io.grapevine.testkit.LoneNode;
import io.grapevine.tools.sim.SimulatedCluster;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Three nodes on one thread with a simulated clock, whose links can hold back, reorder or lose messages. */
final class RaceCluster implements AutoCloseable {

    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;
    static final long LATENCY_NANOS = 200_000;

    private record Message(long dueNanos, Member from, Member to, boolean isDatagram, Runnable arrive, Runnable fail) {}

    private record StreamEnd(Member member, long stream) {}

    private final List<Member> members = new ArrayList<>();
    private final ArrayDeque<Message> inFlight = new ArrayDeque<>();
    private final List<Message> held = new ArrayList<>();
    private final Map<StreamEnd, StreamEnd> otherEnds = new HashMap<>();
    private long nanos;
    private long latencyNanos = LATENCY_NANOS;
    private boolean losesMessages;
    /** Accepted streams have even numbers. */
    private long lastAccepted;

    /** Starts the nodes, and runs until all are ready. */
    RaceCluster(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int index = 0; index < 3; index++) {
            members.add(new Member(index, random.split()));
        }
        for (Member member : members) {
            member.driver.attach(member, member);
            member.driver.beginLoop();
            member.driver.onSeeds(members.stream().map(peer -> peer.address).toList(), 0);
        }
        while (!members.stream().allMatch(Member::isReady)) {
            assertThat(nanos).as("the time until the nodes are ready").isLessThan(60 * SECOND);
            run(SECOND);
        }
    }

    Client client(int node) {
        return members.get(node).client;
    }

    long nanos() {
        return nanos;
    }

    void setLatency(long oneWayNanos) {
        latencyNanos = oneWayNanos;
    }

    /** As {@code POST /v1/cluster/connect} and {@code /disconnect} do. */
    void setJoined(int node, boolean isJoined) {
        members.get(node).driver.run(isJoined ? Node::connect : Node::disconnect);
    }

    /** Makes a node hold a lease for the next minute, as a request does. */
    void keepLease(int node) {
        members.get(node).driver.run((core, now) -> core.staleness().onRequest(now));
    }

    void setClockAhead(int node, long aheadNanos) {
        members.get(node).clockAheadNanos = aheadNanos;
    }

    /** Cuts all links. Their messages are lost, or wait until the link is connected again. */
    void disconnect(boolean loses) {
        losesMessages = loses;
        connectOnly();
    }

    void connectOnly(int... nodes) {
        members.forEach(member -> member.isConnected = false);
        for (int node : nodes) {
            members.get(node).isConnected = true;
        }
        List<Message> waiting = List.copyOf(held);
        held.clear();
        waiting.forEach(this::deliver);
    }

    void connectAll() {
        connectOnly(0, 1, 2);
    }

    /** Ends a {@link #disconnect}. */
    void reconnect(Story.Delivery delivery) {
        switch (delivery) {
            case A_FIRST -> connectInTurn(Story.A, Story.B);
            case B_FIRST -> connectInTurn(Story.B, Story.A);
            case REVERSED -> reverseHeldDatagrams();
            case PARTITION -> run(15 * SECOND);
        }
        connectAll();
    }

    private void connectInTurn(int... nodes) {
        for (int node : nodes) {
            connectOnly(node, Story.C);
            run(20 * MILLI);
        }
    }

    void reverseHeldDatagrams() {
        List<Message> datagrams =
                new ArrayList<>(held.stream().filter(Message::isDatagram).toList());
        Collections.reverse(datagrams);
        held.removeIf(Message::isDatagram);
        held.addAll(datagrams);
    }

    void run(long durationNanos) {
        runUntil(nanos + durationNanos);
    }

    void runUntil(long endNanos) {
        while (true) {
            Member next = members.get(0);
            for (Member member : members) {
                next = member.wakeupNanos < next.wakeupNanos ? member : next;
            }
            long arrivalNanos = inFlight.isEmpty() ? Long.MAX_VALUE : inFlight.element().dueNanos;
            long dueNanos = Math.min(arrivalNanos, next.wakeupNanos);
            nanos = Math.max(nanos, Math.min(dueNanos, endNanos));
            if (dueNanos > endNanos) {
                return;
            } else if (dueNanos == arrivalNanos) {
                deliver(inFlight.remove());
            } else {
                next.wakeupNanos = nanos + Math.max(1_000, next.driver.onIteration());
            }
        }
    }

    /** Fails if a node has met an error of its own. */
    @Override
    public void close() {
        members.forEach(member -> member.client.close());
        for (Member member : members) {
            assertThat(member.driver.counters().coreFailures())
                    .as("exceptions in the core")
                    .isZero();
            assertThat(member.driver.<Long>call((node, now) -> node.counters().setAside()))
                    .as("changes that could not be applied")
                    .isZero();
        }
    }

    private void deliver(Message message) {
        if (message.from.isConnected && message.to.isConnected) {
            message.arrive.run();
        } else if (losesMessages) {
            message.fail.run();
        } else {
            held.add(message);
        }
    }

    private Member at(Address address) {
        return members.stream()
                .filter(member -> member.address.equals(address))
                .findFirst()
                .orElseThrow();
    }

    private final class Member implements DatagramTransport, StreamTransport {
        final Address address;
        final NodeDriver driver;
        final Client client;
        long wakeupNanos;
        long clockAheadNanos;
        boolean isConnected = true;

        Member(int index, SplittableRandom random) {
            address = new Address("10.0.0." + (index + 1), 7946);
            NodeClock clock = new NodeClock(
                    () -> nanos, () -> LoneNode.START_WALL_MILLIS + (nanos + clockAheadNanos) / MILLI, () -> -1);
            Node node = new Node(SimulatedCluster.settings("node-" + index, address), random, clock.now());
            driver = new NodeDriver(StrongNode.attach(node), clock);
            client = new Client(driver);
        }

        boolean isReady() {
            return driver.call((node, now) ->
                    node.readiness(now).ready() && node.members().living().size() == members.size());
        }

        @Override
        public boolean send(Datagram datagram) {
            Member to = at(datagram.to());
            Runnable arrive = () -> {
                to.driver.onDatagrams(to.driver.epoch(), List.of(new ReceivedDatagram(address, datagram.bytes())));
                to.wake();
            };
            return inFlight.add(new Message(nanos + latencyNanos, this, to, true, arrive, () -> {}));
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
                lastAccepted += 2;
                StreamEnd accepted = new StreamEnd(at(open.to()), lastAccepted);
                otherEnds.put(mine, accepted);
                otherEnds.put(accepted, mine);
            }
            StreamEnd other = otherEnds.get(mine);
            if (other != null) {
                inFlight.add(new Message(
                        nanos + latencyNanos,
                        this,
                        other.member,
                        false,
                        () -> transmit(command, mine, other),
                        () -> reset(mine, other)));
            }
        }

        @Override
        public void closeOlderThan(long epoch) {
            throw new AssertionError("no node of this cluster is ever paused");
        }

        private void transmit(StreamCommand command, StreamEnd mine, StreamEnd other) {
            if (!otherEnds.containsKey(mine)) {
                return;
            }
            NodeDriver receiver = other.member.driver;
            if (command instanceof StreamCommand.Open) {
                receiver.onStreamAccepted(other.stream, address);
                driver.onStreamWritable(mine.stream);
            } else if (command instanceof StreamCommand.Send send) {
                receiver.onFrame(receiver.epoch(), other.stream, receiver.decode(send.body()));
                driver.onStreamWritable(mine.stream);
            } else {
                reset(mine, other);
            }
        }

        private void reset(StreamEnd mine, StreamEnd other) {
            for (StreamEnd end : List.of(mine, other)) {
                if (otherEnds.remove(end) != null) {
                    end.member.driver.onStreamClosed(end.stream);
                }
            }
        }
    }
}
