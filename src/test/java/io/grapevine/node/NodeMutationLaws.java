package io.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.ClusterKey;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.Envelope;
import io.grapevine.protocol.EnvelopeCodec;
import io.grapevine.protocol.MalformedDatagramException;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.protocol.NodeMessage;
import io.grapevine.protocol.PlainEnvelope;
import io.grapevine.protocol.RandomMessages;
import io.grapevine.protocol.Rejection;
import io.grapevine.protocol.ReplicationMessage.Gossip;
import io.grapevine.testkit.Fuzz;
import io.grapevine.testkit.Mutator;
import io.grapevine.testkit.TestSize;
import io.grapevine.tools.sim.SimulatedNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Sends mutated datagrams and frames to a node while it talks with another one: with a wrong MAC, and with a valid one.
 */
final class NodeMutationLaws {

    private static final int STRIDE = 4_000;
    private static final long CI_COUNT = (long) TestSize.of(5, 8, 24) * STRIDE;
    /** A third of the pairs end with a node that has left, so a majority needs more of them. */
    private static final long LIES_COUNT = (long) TestSize.of(21, 61, 201) * STRIDE;
    private static final int SENDER = 6;
    private static final int MUTANTS_EACH = 6;
    /** The number of a stream that neither node uses. */
    private static final long STRANGERS_STREAM = 1_000_000;
    /**
     * Long enough to probe all invented members. A node that got a wrong address for the other one suspects it by then,
     * and learns the right one from its refutation.
     */
    private static final long QUIET_NANOS = 300 * Pair.SECOND;

    private static final EnvelopeCodec CODEC =
            new EnvelopeCodec(SimulatedNodes.CLUSTER, new ClusterKey(SimulatedNodes.CLUSTER));

    /** Bytes with a wrong MAC change nothing but counters, and get a rejection at most. */
    @Test
    void bytesWithAWrongMacChangeNothing() {
        Fuzz fuzz = new Fuzz("NodeMutationLaws#bytesWithAWrongMacChangeNothing", CI_COUNT);
        fuzz.run(STRIDE, (index, random) -> {
            Talk talk = new Talk(random);
            talk.go((stream, bytes) -> {
                Node node = talk.pair.first.node;
                byte[] mutant = Mutator.mutate(random, bytes, 0, 0, talk.anything());
                if (PlainEnvelope.isSealed(CODEC, mutant)) {
                    return;
                }
                fuzz.recordInput(mutant);
                ClusterView before = node.view(talk.pair.now());
                long clock = node.map().hlc().last();
                long issued = node.map().own().issued();
                long wakeup = node.nextWakeupNanos();
                if (stream == 0) {
                    node.onDatagram(talk.pair.now(), talk.pair.second.address, mutant);
                    assertThat(node.pollStreamCommand(talk.pair.now())).isNull();
                } else {
                    node.onStreamAccepted(talk.pair.now(), STRANGERS_STREAM, talk.pair.second.address);
                    node.onFrame(talk.pair.now(), STRANGERS_STREAM, mutant);
                    assertThat(node.pollStreamCommand(talk.pair.now())).isEqualTo(new StreamCommand.Close(STRANGERS_STREAM));
                    assertThat(node.pollStreamCommand(talk.pair.now())).isNull();
                }
                Datagram answer = node.pollDatagram(talk.pair.now());
                assertThat(answer == null || Rejection.isOne(answer.bytes()) && answer.bytes().length < mutant.length).isTrue();
                assertThat(node.pollDatagram(talk.pair.now())).isNull();
                assertThat(node.view(talk.pair.now())).isEqualTo(before);
                assertThat(node.map().hlc().last()).isEqualTo(clock);
                assertThat(node.map().own().issued()).isEqualTo(issued);
                assertThat(node.nextWakeupNanos()).isEqualTo(wakeup);
            });
            talk.end();
        });
    }

    /**
     * A peer that has the secret may send false messages. They cause no exception and make no write impossible, and the
     * nodes become equal again when it stops.
     */
    @Test
    void invalidMessagesOfAPeerDoNoLastingHarm() {
        Fuzz fuzz = new Fuzz("NodeMutationLaws#invalidMessagesOfAPeerDoNoLastingHarm", LIES_COUNT);
        long[] ends = new long[2];
        fuzz.run(STRIDE, (index, random) -> {
            Talk talk = new Talk(random);
            talk.go((stream, bytes) -> {
                Node node = talk.pair.first.node;
                byte[] mutant = fuzz.recordInput(random.nextInt(5) == 0 ? talk.lie() : PlainEnvelope.sealed(CODEC, Mutator.mutate(
                        random, opened(bytes), SENDER, PlainEnvelope.trailerBytes(bytes), opened(talk.anything()))));
                long clock = node.map().hlc().last();
                if (stream == 0) {
                    node.onDatagram(talk.pair.now(), talk.pair.second.address, mutant);
                } else {
                    node.onFrame(talk.pair.now(), random.nextInt(4) == 0 ? STRANGERS_STREAM : stream, mutant);
                }
                assertThat(node.map().hlc().last()).isBetween(
                        clock, Math.max(clock, Envelope.CLOCK_HORIZON) + Envelope.MAX_CLOCK_STEP);
                assertThat(node.counters().setAside()).as(talk.alarms().toString()).isZero();
            });
            ends[talk.end() ? 1 : 0]++;
        });
        assertThat(ends[1]).as("pairs that became equal again, against pairs of which one node was refused").isGreaterThan(ends[0]);
    }

    /** Two nodes with writes to exchange, and the mutants that the first one receives in between. */
    private static final class Talk {
        final RandomGenerator random;
        final Pair pair;
        private final RandomMessages messages;
        private final List<byte[]> heard = new ArrayList<>();
        private final List<NodeEvent> events = new ArrayList<>();
        private int mutants;

        Talk(RandomGenerator random) {
            this.random = random;
            pair = new Pair(random.nextLong());
            messages = new RandomMessages(
                    new Random(random.nextLong()), List.of(pair.first.node.map().self(), pair.second.node.map().self()));
            heard.add(CODEC.encode(messages.envelope()));
            // A node that starts exits beside a build that is too old. Mutated bytes still claim such builds.
            messages.setCommonCapabilities(MemberTraits.OF_EACH_NODE);
            int entries = random.nextInt(60);
            for (int i = 0; i < entries; i++) {
                write(pair.first);
                write(pair.second);
            }
        }

        /** Sends mutants to the first node until there were enough, while both nodes write. */
        void go(Pair.Intruder mutant) {
            pair.intruder((stream, bytes) -> {
                for (int i = 0; i < MUTANTS_EACH && mutants < STRIDE; i++) {
                    mutants++;
                    mutant.onBytes(stream, bytes);
                }
                if (heard.size() < 200) {
                    heard.add(bytes);
                }
            });
            for (int steps = 0; mutants < STRIDE && steps < 2_000; steps++) {
                write(random.nextBoolean() ? pair.first : pair.second);
                pair.run(random.nextInt(4) == 0 ? 300 * Pair.MILLI : 20 * Pair.MILLI);
                alarms();
            }
            pair.intruder(null);
        }

        /**
         * Checks that the two nodes become equal again.
         *
         * @return false if a mutant has made one of them leave, which an authenticated peer may do
         */
        boolean end() {
            Node first = pair.first.node;
            Node second = pair.second.node;
            long before = first.map().hlc().last();
            var entry = first.writes().put(pair.now(), pair.first.key("at the end"), "text/plain", new byte[9], VersionedEntry.FOREVER).entry();
            assertThat(entry).isNotNull();
            assertThat(entry.timestamp()).isGreaterThan(before);
            long until = pair.now().nanos() + QUIET_NANOS;
            while (!isTogether() && pair.now().nanos() < until) {
                pair.run(2 * Pair.SECOND);
            }
            List<String> alarms = alarms();
            assertThat(alarms).doesNotContain("message-set-aside");
            ClusterView view = first.view(pair.now());
            if (isReplaced(first) || isReplaced(second)) {
                return false;
            }
            assertThat(view.self().name()).isEqualTo("n1");
            assertThat(view.members()).extracting(MemberRecord::origin).doesNotHaveDuplicates();
            if (isRefused(first) || isRefused(second)) {
                return false;
            }
            assertThat(view.self().state()).isEqualTo(MemberState.ALIVE);
            assertThat(sees(first, second)).as("%s", view.members()).isTrue();
            assertThat(sees(second, first)).isTrue();
            assertThat(first.map().digest()).as("digests of %s", alarms).isEqualTo(second.map().digest());
            assertThat(second.map().get(pair.second.key("at the end"), pair.now().nanos())).isNotNull();
            return true;
        }

        private boolean isTogether() {
            Node first = pair.first.node;
            Node second = pair.second.node;
            return sees(first, second) && sees(second, first) && first.map().digest() == second.map().digest();
        }

        /** Whether it believes that another one has its name. It hands over its writes under another name, and ends. */
        private boolean isReplaced(Node node) {
            return node.view(pair.now()).self().name().contains("-replaced-");
        }

        private boolean isRefused(Node node) {
            return node.readiness(pair.now()).reason().equals("refused by the cluster");
        }

        private boolean sees(Node one, Node other) {
            return one.view(pair.now()).members().stream().anyMatch(member ->
                    member.origin().equals(other.map().self()) && member.state() == MemberState.ALIVE);
        }

        List<String> alarms() {
            for (NodeEvent event = pair.first.node.pollEvent(); event != null; event = pair.first.node.pollEvent()) {
                events.add(event);
            }
            return events.stream().filter(event -> event.level().compareTo(NodeEvent.Level.WARN) > 0)
                    .map(event -> event.kind().equals("message-set-aside") ? event.kind() + event.text() : event.kind())
                    .toList();
        }

        byte[] anything() {
            return heard.get(random.nextInt(heard.size()));
        }

        /** Valid messages with random content. They do not tell of another salt, which ends a node that starts. */
        byte[] lie() {
            Envelope said = messages.envelope();
            List<NodeMessage> told = said.messages().stream().filter(message -> !(message instanceof Gossip)).toList();
            return CODEC.encode(new Envelope(pair.second.node.map().self(), said.clock(), told));
        }

        private void write(Pair.Side side) {
            String key = "k" + random.nextInt(50);
            int style = random.nextInt(12);
            if (style == 0) {
                side.write(pair.now(), () -> side.node.writes().remove(pair.now(), side.key(key)));
            } else {
                long left = style < 3 ? 1 + random.nextLong(2 * Pair.SECOND) : VersionedEntry.FOREVER;
                byte[] value = new byte[style == 4 ? 1_000 + random.nextInt(5_000) : random.nextInt(60)];
                side.write(pair.now(), () -> side.node.writes()
                        .put(pair.now(), side.key(key), "text/plain", value, left));
            }
            pair.pump();
        }
    }

    private static byte[] opened(byte[] envelope) {
        try {
            return PlainEnvelope.of(CODEC, envelope);
        } catch (MalformedDatagramException e) {
            throw new AssertionError(e);
        }
    }
}
