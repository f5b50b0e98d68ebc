package io.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.base.ClusterKey;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.DatagramBuilder;
import io.grapevine.protocol.Envelope;
import io.grapevine.protocol.EnvelopeCodec;
import io.grapevine.protocol.EnvelopeHeader;
import io.grapevine.protocol.MalformedDatagramException;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.protocol.MembershipMessage;
import io.grapevine.protocol.MembershipMessage.Ping;
import io.grapevine.protocol.MembershipMessage.Updates;
import io.grapevine.protocol.NodeMessage;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.Gossip;
import io.grapevine.types.CounterValue;
import io.grapevine.types.Write;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The protocol version in which a node writes to each peer: {@link io.grapevine.protocol.EnvelopeHeader}. */
final class VersionsTest {

    private static final long MILLI = 1_000_000L;
    private static final long SECOND = 1_000_000_000L;
    private static final Address HERE = new Address("10.0.0.1", 1);
    private static final Address THERE = new Address("10.0.0.2", 2);
    private static final Address ELSEWHERE = new Address("10.0.0.3", 3);
    private static final Origin OTHER = new Origin(77, 78);
    private static final Origin THIRD = new Origin(79, 80);
    private static final EnvelopeCodec CODEC = new EnvelopeCodec("cluster", new ClusterKey("secret"));
    private static final MemberTraits TRAITS = new MemberTraits(MemberTraits.OF_EACH_NODE | 1, List.of("zone=b"));
    private static final MemberRecord PEER = record("n2", OTHER, THERE);

    private final Node node = new Node(new NodeSettings("n1", "cluster", "secret", HERE, "10.0.0.1:80", true, 200 * MILLI, 3,
            SECOND, SECOND / 2, 10 * SECOND, 300_000, 1_200, 1L << 20), new SplittableRandom(1), new Now(5 * SECOND, 1_800_000_000_000L));
    private long nanos = 5 * SECOND;

    @BeforeEach
    void introduceThePeer() {
        Handmade.introduce(node, now(), CODEC, OTHER);
    }

    private static MemberRecord record(String name, Origin origin, Address at) {
        return new MemberRecord(name, origin, 1_800_000_000_000L, at, at.host() + ":80", 1, true, MemberState.ALIVE, null, null);
    }

    private void hear(int version, NodeMessage... messages) {
        node.onDatagram(now(), THERE, CODEC.encode(new Envelope(version, OTHER, 1L << 16, List.of(messages))));
    }

    /** The peer sends its record and its wall clock, which a new member has to tell. */
    private void join(int version) {
        hear(version, gossip(0), new Updates(List.of(PEER)));
    }

    private Gossip gossip(int membersHash) {
        long seenCount = 0;
        return new Gossip(0, 0, membersHash, false, true, false, now().wallMillis(), seenCount, 0);
    }

    private Now now() {
        return new Now(nanos, 1_800_000_000_000L + nanos / MILLI);
    }

    private void put(String key) {
        node.writes().put(now(), node.map().key(key.getBytes(StandardCharsets.UTF_8)), "text/plain", new byte[9], VersionedEntry.FOREVER);
    }

    private List<Envelope> said(long duration) throws MalformedDatagramException {
        return said(duration, THERE);
    }

    /** What the node sends to an address within the given time. */
    private List<Envelope> said(long duration, Address to) throws MalformedDatagramException {
        List<Envelope> said = new ArrayList<>();
        for (long end = nanos + duration; nanos < end; nanos = Math.max(nanos + MILLI, Math.min(end, node.nextWakeupNanos()))) {
            node.onWakeup(now());
            for (Datagram next = node.pollDatagram(now()); next != null; next = node.pollDatagram(now())) {
                if (next.to().equals(to)) {
                    said.add(CODEC.decode(next.bytes()));
                }
            }
        }
        return said;
    }

    private static boolean has(Envelope envelope, Class<? extends NodeMessage> kind) {
        return envelope.messages().stream().anyMatch(kind::isInstance);
    }

    @Test
    void entriesAreEncryptedWhateverAMemberHasWritten() throws MalformedDatagramException {
        join(EnvelopeHeader.PLAIN);
        put("k");
        assertThat(said(SECOND)).filteredOn(envelope -> has(envelope, Delta.class)).isNotEmpty()
                .allSatisfy(envelope -> assertThat(envelope.version()).isEqualTo(EnvelopeHeader.NEWEST));
    }

    @Test
    void aNodeThatWritesTheNewestVersionIsAnsweredInIt() throws MalformedDatagramException {
        join(EnvelopeHeader.NEWEST);
        put("k");
        assertThat(said(SECOND)).anyMatch(envelope -> has(envelope, Delta.class))
                .allSatisfy(envelope -> assertThat(envelope.version()).isEqualTo(EnvelopeHeader.NEWEST));
        join(EnvelopeHeader.PLAIN);
        assertThat(said(SECOND)).as("an older datagram of the same run changes nothing")
                .allSatisfy(envelope -> assertThat(envelope.version()).isEqualTo(EnvelopeHeader.NEWEST));
    }

    /** So one datagram is enough, whichever side sends the first one, and however many get lost. */
    @Test
    void theFirstDatagramInPlainTextIsAnsweredInTheNewestVersion() throws MalformedDatagramException {
        DatagramBuilder first = CODEC.datagram(EnvelopeHeader.PLAIN, OTHER, 1, 1_200);
        assertThat(first.tryAdd(gossip(0))).isTrue();
        assertThat(first.tryAdd(new Updates(List.of(PEER)))).isTrue();
        node.onDatagram(now(), THERE, first.finish());
        assertThat(said(SECOND)).isNotEmpty()
                .allSatisfy(envelope -> assertThat(envelope.version()).isEqualTo(EnvelopeHeader.NEWEST));
    }

    @Test
    void anUnknownNodeSeesNoEntriesAndNoOtherMembers() throws MalformedDatagramException {
        join(EnvelopeHeader.NEWEST);
        node.onSeeds(now(), List.of(ELSEWHERE), 0);
        put("k");
        assertThat(said(3 * SECOND, ELSEWHERE)).isNotEmpty().allSatisfy(envelope -> {
            assertThat(envelope.version()).isEqualTo(EnvelopeHeader.PLAIN);
            assertThat(envelope.messages().get(0)).as("what earlier releases look for").isEqualTo(new Updates(List.of()));
            for (NodeMessage message : envelope.messages()) {
                assertThat(message).isInstanceOfAny(Ping.class, Gossip.class, Updates.class);
                if (message instanceof Updates news) {
                    assertThat(news.records()).allMatch(record -> record.name().equals("n1"));
                }
            }
        });
    }

    /** A member that is only known by hearsay: entries go to it encrypted, and the first contact in plain text. */
    @Test
    void entriesForAMemberThatWasNeverHeardAreEncrypted() throws MalformedDatagramException {
        join(EnvelopeHeader.PLAIN);
        hear(EnvelopeHeader.PLAIN, gossip(0), new Updates(List.of(record("n3", THIRD, ELSEWHERE))));
        put("k");
        List<Envelope> said = said(2 * SECOND, ELSEWHERE);
        assertThat(said).anyMatch(envelope -> has(envelope, Delta.class)).anyMatch(envelope -> has(envelope, Ping.class));
        for (Envelope envelope : said) {
            boolean open = envelope.messages().stream().allMatch(it -> it instanceof MembershipMessage || it instanceof Gossip);
            assertThat(envelope.version()).isEqualTo(open ? EnvelopeHeader.PLAIN : EnvelopeHeader.NEWEST);
        }
    }

    @Test
    void framesAreEncrypted() throws MalformedDatagramException {
        assertThat(frameVersions(EnvelopeHeader.PLAIN)).containsOnly(EnvelopeHeader.NEWEST);
    }

    /** The versions of the frames with which the node asks for the peer's member table, which seems to differ. */
    private List<Integer> frameVersions(int version) throws MalformedDatagramException {
        join(version);
        List<Integer> versions = new ArrayList<>();
        for (int i = 0; i < 20 && versions.isEmpty(); i++) {
            said(SECOND);
            hear(version, gossip(12_345));
            for (StreamCommand next = node.pollStreamCommand(now()); next != null; next = node.pollStreamCommand(now())) {
                if (next instanceof StreamCommand.Open open) {
                    node.onStreamWritable(now(), open.stream());
                } else if (next instanceof StreamCommand.Send send) {
                    versions.add(CODEC.decode(send.body()).version());
                }
            }
        }
        assertThat(versions).isNotEmpty();
        return versions;
    }

    /** Records in plain text have no traits. That must take nothing away. */
    @Test
    void traitsAreNotLostThroughPlainText() throws MalformedDatagramException {
        join(EnvelopeHeader.PLAIN);
        MemberRecord third = record("n3", THIRD, ELSEWHERE);
        hear(EnvelopeHeader.PLAIN, gossip(0), new Updates(List.of(third)));
        assertThat(traits(THIRD)).isNull();
        node.onDatagram(now(), ELSEWHERE, CODEC.encode(new Envelope(THIRD, 1, List.of(new Ping(1, null)))));
        assertThat(said(SECOND, ELSEWHERE)).as("it is asked for its traits").anyMatch(envelope ->
                envelope.messages().stream().anyMatch(message -> message instanceof Ping ping && ping.target() == null));
        node.onDatagram(now(), ELSEWHERE, CODEC.encode(new Envelope(THIRD, 1, List.of(new Updates(List.of(third.withTraits(TRAITS)))))));
        assertThat(traits(THIRD)).isEqualTo(TRAITS);
        MemberRecord newer = new MemberRecord("n3", THIRD, 1_800_000_000_000L, ELSEWHERE, "10.0.0.3:80", 2, false, MemberState.ALIVE, null, null);
        hear(EnvelopeHeader.PLAIN, new Updates(List.of(newer)));
        assertThat(node.members().get(THIRD)).isEqualTo(newer.withTraits(TRAITS));
    }

    /** A node that was cut off may hear of the return in plain text. Its writes would skip that member for good. */
    @Test
    void aStandbyIsNotInheritedThroughPlainText() {
        long standby = MemberTraits.OUT_OF_SERVICE | MemberTraits.ON_STANDBY;
        MemberRecord third = record("n3", THIRD, ELSEWHERE)
                .withTraits(new MemberTraits(TRAITS.capabilities() | standby, TRAITS.labels()));
        join(EnvelopeHeader.PLAIN);
        hear(EnvelopeHeader.NEWEST, gossip(0), new Updates(List.of(third)));
        assertThat(traits(THIRD)).isEqualTo(third.traits());
        MemberRecord returned = new MemberRecord(
                "n3", THIRD, third.startMillis(), ELSEWHERE, third.http(), 2, true, MemberState.ALIVE, null, null);
        hear(EnvelopeHeader.PLAIN, new Updates(List.of(returned)));
        assertThat(traits(THIRD)).isEqualTo(TRAITS);
    }

    @Test
    void countersAddUpOnlyOnceTheNodeIsReady() {
        Pair pair = new Pair(1);
        assertThat(addsUp(pair)).as("before it has all entries").isFalse();
        pair.run(5 * SECOND);
        assertThat(addsUp(pair)).isTrue();
    }

    private static boolean addsUp(Pair pair) {
        CounterValue old = CounterValue.ZERO;
        for (int run = 1; run <= 300; run++) {
            old = old.add(new Write(new Origin(1, run), run, false), 1);
        }
        Node node = pair.first.node;
        return node.typedWrites().begin(pair.now(), node.map().key(new byte[] {'n'}), List.of(), old).addsUp();
    }

    private @Nullable MemberTraits traits(Origin origin) {
        MemberRecord member = node.members().get(origin);
        assertThat(member).isNotNull();
        return member.traits();
    }

    @Test
    void newNodesUseOnlyTheNewestVersion() {
        Pair pair = new Pair(1);
        pair.run(5 * SECOND);
        List<byte[]> heard = new ArrayList<>();
        pair.intruder((stream, bytes) -> heard.add(bytes));
        pair.run(5 * SECOND);
        assertThat(heard).isNotEmpty().allSatisfy(bytes -> assertThat(bytes[1]).isEqualTo((byte) EnvelopeHeader.NEWEST));
    }
}
