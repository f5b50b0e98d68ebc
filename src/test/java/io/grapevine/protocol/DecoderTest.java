package io.grapevine.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grapevine.protocol.MalformedDatagramException.Reason;
import io.grapevine.protocol.MembershipMessage.Ack;
import io.grapevine.protocol.ReplicationMessage.KeyVersions;
import io.grapevine.store.block.EntryBlock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Checks what the decoder refuses from a sender that knows the secret, and for what reason. */
final class DecoderTest {

    private static final int SELF = WireCodes.ORIGIN_PLACES;

    @Test
    void refusesUnknownKinds() {
        refused("kind", out -> out.u8(15));
        refused("kind", out -> out.u8(63));
    }

    /** So nodes of a later release may say more to some members, without a new protocol version. */
    @Test
    void skipsKindsThatHaveTheirLength() throws MalformedDatagramException {
        for (int kind : new int[] {64, 65, 100, 200, 255}) {
            for (int length : new int[] {0, 5, 300}) {
                assertThat(decoded(EnvelopeHeader.NEWEST, out -> strange(out, kind, length)).messages())
                        .containsExactly(new Ack(1), new Ack(2));
            }
            assertThatThrownBy(() -> decoded(EnvelopeHeader.PLAIN, out -> strange(out, kind, 5))).hasMessageContaining("kind");
        }
        refused("7 bytes wanted, 6 left", out -> {
            out.u8(200);
            out.varint(7);
            out.zeros(6);
        });
        refused("outside", out -> {
            out.u8(200);
            out.varint(-1);
        });
    }

    @Test
    void skipsUnknownBytesAtTheEndOfEachMessageWithALength() throws MalformedDatagramException {
        for (NodeMessage message : messagesWithALength()) {
            boolean endsWithAList = message instanceof RemovalsMessage || message instanceof KeyVersions;
            for (int extraBytes : new int[] {1, 8, endsWithAList ? 15 : 300}) {
                NodeMessage expected = message instanceof PathMessage path
                        ? new PathMessage(path.type(), path.paddingBytes() + extraBytes)
                        : message;
                assertThat(decoded(EnvelopeHeader.NEWEST, out -> resized(out, message, extraBytes)).messages())
                        .containsExactly(expected, new Ack(2));
            }
        }
    }

    @Test
    void theFieldsOfAMessageEndWithItsLength() {
        for (MessageKind kind : List.of(MessageKind.LEASE_REQUEST, MessageKind.LEASE_REPLY, MessageKind.SLOW_PEERS)) {
            refused("left", out -> resized(out, Samples.envelope(kind).messages().get(0), -1));
        }
    }

    @Test
    void aRosterReportHasItsTypeBeforeUnknownBytes() throws MalformedDatagramException {
        Envelope envelope = decoded(EnvelopeHeader.NEWEST, out -> {
            out.u8(MessageKind.ROSTER.code());
            out.varint(RosterMessage.DIGEST_BYTES + 2);
            out.bytes(new byte[] {0, 0, 0, 0, 0, 9, 0, 77});
        });
        assertThat(envelope.messages()).containsExactly(new RosterMessage(RosterMessage.Type.REPORT, 9));
    }

    /** All but a roster's state, which takes the rest of its message. */
    private static List<NodeMessage> messagesWithALength() {
        List<NodeMessage> messages = new ArrayList<>(
                List.of(new RosterMessage(RosterMessage.Type.QUERY, 9), RosterMessage.handoverQuery(9, -3)));
        for (MessageKind kind : MessageKind.values()) {
            if (kind.hasLength() && kind != MessageKind.ROSTER) {
                messages.add(Samples.envelope(kind).messages().get(0));
            }
        }
        return messages;
    }

    /** Writes a message with more or fewer bytes at its end, and an ack behind it. */
    private static void resized(ByteWriter out, NodeMessage message, int extraBytes) {
        byte[] bytes = new byte[1_000];
        Arrays.fill(bytes, (byte) 0xff);
        ByteWriter original = new ByteWriter(bytes, 0, bytes.length);
        MessageCodec.write(original, Samples.SELF, message);
        int bodyStart = bytes[1] < 0 ? 3 : 2;
        out.u8(MessageKind.of(message).code());
        out.varint(original.position() - bodyStart + extraBytes);
        out.bytes(Arrays.copyOfRange(bytes, bodyStart, original.position() + extraBytes));
        MessageCodec.write(out, Samples.SELF, new Ack(2));
    }

    @Test
    void ignoresTheGossipFlagThatOlderBuildsSetForAnAbsentMember() throws MalformedDatagramException {
        Envelope envelope = Samples.envelope(MessageKind.GOSSIP);
        byte[] bytes = new byte[100];
        ByteWriter gossip = new ByteWriter(bytes, 0, bytes.length, EnvelopeHeader.NEWEST);
        MessageCodec.write(gossip, Samples.SELF, envelope.messages().get(0));
        bytes[1] |= 8;
        Envelope flagged = decoded(EnvelopeHeader.NEWEST, out -> out.bytes(Arrays.copyOf(bytes, gossip.position())));
        assertThat(flagged.messages()).isEqualTo(envelope.messages());
    }

    /** An unknown message between two known ones. */
    private static void strange(ByteWriter out, int kind, int length) {
        MessageCodec.write(out, Samples.SELF, new Ack(1));
        out.u8(kind);
        out.varint(length);
        for (int i = 0; i < length; i++) {
            out.u8(MessageKind.ACK.code());
        }
        MessageCodec.write(out, Samples.SELF, new Ack(2));
    }

    private static Envelope decoded(int version, Consumer<ByteWriter> messages) throws MalformedDatagramException {
        byte[] bytes = new byte[1_000];
        ByteWriter out = new ByteWriter(bytes, 0, bytes.length, version);
        Samples.CODEC.writeHeader(out, Samples.SELF, 0);
        messages.accept(out);
        return Samples.CODEC.decode(Envelopes.sealed(Arrays.copyOf(bytes, out.position() + EnvelopeCodec.trailerBytes(version))));
    }

    @Test
    void refusesClocksOutOfRange() {
        for (long clock : new long[] {-1, Envelope.MAX_CLOCK + 1}) {
            byte[] bytes = Samples.CODEC.encode(Samples.envelope(MessageKind.ACK));
            new ByteWriter(bytes, Envelopes.BODY - Long.BYTES, bytes.length).fixed64(clock);
            refused("clock", Envelopes.sealed(bytes));
        }
    }

    @Test
    void refusesTimestampsOutOfRange() {
        refused("timestamp", out -> version(out, 1, -1, block(1, 0, 'k'), 4));
        refused("timestamp", out -> version(out, 1, Envelope.MAX_CLOCK + 1, block(1, 0, 'k'), 4));
    }

    @Test
    void refusesDotNumbersOutOfRange() {
        refused("outside", out -> version(out, 0, 1, block(1, 0, 'k'), 4));
        refused("outside", out -> version(out, EnvelopeCodec.MAX_NUMBER + 1, 1, block(1, 0, 'k'), 4));
        refused("number", out -> deaths(out, 2, 1, 1 /* a step of -1 */));
        refused("number", out -> deaths(out, 2, EnvelopeCodec.MAX_NUMBER, 2 /* a step of 1 */));
        refused("outside", out -> deaths(out, 0, 1, 2));
    }

    @Test
    void refusesMoreDotsThanTheBytesCanHold() {
        refused("outside", out -> deaths(out, 1_000_000_000, 1, 2));
    }

    @Test
    void refusesInvalidBlocks() {
        refused("outside", out -> version(out, 1, 1, new byte[] {0, 0, 0}, 3));
        refused("lengths", out -> version(out, 1, 1, block(0, 0, 'k'), 4));
        refused("lengths", out -> version(out, 1, 1, block(2, 0, 'k'), 4));
        refused("lengths", out -> version(out, 1, 1, block(1, 1, 'k'), 4));
        refused("wanted", out -> version(out, 1, 1, block(1, 0, 'k'), 5_000_000));
        refused("outside", out -> version(out, 1, 1, block(1, 0, 'k'), 1L << 40));
    }

    @Test
    void refusesKeysThatAreNotUtf8() {
        refused("UTF-8", out -> version(out, 1, 1, block(1, 0, 0x80), 4));
        refused("UTF-8", out -> version(out, 1, 1, block(2, 0, 0xc0, 0x80), 5));
        refused("UTF-8", out -> version(out, 1, 1, block(3, 0, 0xed, 0xa0, 0x80), 6));
    }

    @Test
    void refusesOriginsThatTheMessageHasNotNamed() {
        refused("not named", out -> {
            out.u8(MessageKind.PING.code());
            out.id(1);
            out.varint(SELF + 1);
        });
        refused("no origin", out -> {
            out.u8(MessageKind.RANGE_QUERY.code());
            out.id(1);
            out.end();
        });
    }

    @Test
    void refusesInvalidMembers() {
        refused("accuser", out -> member(out, 0x21, "a", 1, 4, 7946));
        refused("bits", out -> member(out, 0x81, "a", 1, 4, 7946));
        refused("state", out -> member(out, 0x10, "a", 1, 4, 7946));
        refused("state", out -> member(out, 5, "a", 1, 4, 7946));
        refused("outside", out -> member(out, 1, "", 1, 4, 7946));
        refused("outside", out -> member(out, 1, "a".repeat(129), 1, 4, 7946));
        refused("outside", out -> member(out, 1, "a", 0, 4, 7946));
        refused("form", out -> member(out, 1, "a", 1, 5, 7946));
        refused("port", out -> member(out, 1, "a", 1, 4, 0));
    }

    @Test
    void refusesInvalidTraits() {
        refused("outside", out -> traits(out, MemberTraits.MAX_LABELS + 1, "a"));
        refused("outside", out -> traits(out, 1, ""));
        refused("outside", out -> traits(out, 1, "a".repeat(MemberTraits.MAX_LABEL_BYTES + 1)));
        for (String label : new String[] {"=a", "a b", "<b>", "kn\u00f6t", "a,b", "a\""}) {
            refused("label", out -> traits(out, 2, label));
        }
    }

    private static void traits(ByteWriter out, int count, String label) {
        out.u8(MessageKind.UPDATES.code());
        out.u8(0x41);
        out.varint(SELF);
        out.text("a");
        out.count(0);
        out.u8(4);
        out.fixed32(0x7f00_0001);
        out.fixed16(7946);
        out.text("");
        out.varint(1);
        out.count(0);
        out.varint(count);
        for (int i = 0; i < count; i++) {
            out.text(label);
        }
        out.end();
    }

    /** Peers cannot introduce a name that the config would refuse: names appear in logs, JSON and web pages. */
    @Test
    void refusesMemberNamesAndAddressesThatNoConfigAllows() {
        for (String name : new String[] {"-a", ".a", "a b", "a\n", "a\"", "<b>", "kn\u00f6t", "a/b", "a\u0000"}) {
            refused(name.chars().anyMatch(Character::isISOControl) ? "control" : "name", out ->
                    member(out, 1, name, 1, 4, 7946));
        }
        String[] addresses = {
            "host", ":80", "host:", "host:0", "host:080", "host:65536", "host:800000", "h st:80", "http://h:80",
            "::1:80", "[::1:80", "[host]:80", "a@b:80", "h<:80", "h".repeat(254) + ":80", "[]:80", "]:80", "h:8a"
        };
        for (String http : addresses) {
            refused("host:port", out -> member(out, "a", http));
        }
        for (String http : new String[] {"", "h:1", "a_b.c-d:65535", "10.0.0.1:80", "[::1]:80", "[fe80::1%eth0]:80"}) {
            assertThat(MemberSyntax.isHttp(http)).as(http).isTrue();
        }
    }

    @Test
    void refusesContentTypesWithControlCharacters() {
        for (int c : new int[] {0, '\r', '\n', '\t', 0x1f, 0x7f, 0x80, 0x9f}) {
            refused("type", out -> version(out, 1, 1, block(1, 1, 'k', c), 5));
        }
    }

    @Test
    void refusesTextsWithControlCharacters() {
        for (String control : new String[] {"\n", "\u001b[2J", "\u0085", "\u2028", "\u202e", "\udb40\udc01"}) {
            refused("control", out -> {
                out.u8(MessageKind.STREAM_REFUSED.code());
                out.text("full" + control + "2026-01-01 ERROR all is lost");
            });
        }
    }

    /** A range of a few bytes can name any number of dots, and a receiver of these messages processes each of them. */
    @Test
    void refusesAnswersWithTooManyDots() {
        for (MessageKind kind : new MessageKind[] {MessageKind.PULL_ANSWER, MessageKind.BIRTH_ANSWER}) {
            refused("elements", out -> {
                out.u8(kind.code());
                out.id(1);
                if (kind == MessageKind.PULL_ANSWER) {
                    out.flag(true);
                    out.end();
                } else {
                    out.id(1);
                    out.count(1);
                    out.count(2);
                    out.flag(false);
                    out.id(1);
                    out.count(1);
                    out.count(0);
                }
                out.varint(SELF);
                out.varint(2);
                out.varint(0);
                out.varint(EnvelopeCodec.MAX_NUMBER - 1);
                out.end();
            });
        }
    }

    @Test
    void refusesHostNamesInAddresses() {
        String[] hosts = {"localhost", "evil.example", "1.2.3.4", "::g", "::1%a b", "a:b", "0:0:0:0:0:0:0:1"};
        for (String host : hosts) {
            refused("literal", out -> {
                out.u8(MessageKind.PING_REQ.code());
                out.id(1);
                out.varint(SELF);
                out.u8(1);
                out.text(host);
                out.fixed16(1);
            });
        }
    }

    @Test
    void refusesUnknownCodes() {
        refused("cause", out -> {
            out.u8(MessageKind.DELTA.code());
            out.fixed32(1);
            out.number(1);
            out.u8(WireCodes.ITEM_DEATHS);
            out.u8(7);
        });
        refused("item", out -> {
            out.u8(MessageKind.DELTA.code());
            out.fixed32(1);
            out.number(1);
            out.u8(99);
        });
        refused("reason", out -> {
            out.u8(MessageKind.REFUSAL.code());
            out.varint(SELF);
            out.u8(0);
        });
        refused("flag", out -> {
            out.u8(MessageKind.FULL_STATE.code());
            out.u8(2);
        });
        refused("bits", out -> {
            out.u8(MessageKind.GOSSIP.code());
            out.u8(32);
        });
    }

    @Test
    void refusesPaddedAndOverlongVarints() {
        refused("varint", out -> ack(out, 0x80, 0));
        refused("outside", out -> ack(out, 0xff, 0xff, 0xff, 0xff, 0x1f));
        refused("varint", out -> ack(out, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 2));
        refused("varint", out -> ack(out, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1));
    }

    @Test
    void refusesInvalidPartsAndRanges() {
        refused("depth", out -> {
            out.u8(MessageKind.ORIGIN_QUERY.code());
            out.id(1);
            out.u8(13);
        });
        refused("outside", out -> {
            out.u8(MessageKind.ORIGIN_QUERY.code());
            out.id(1);
            out.u8(1);
            out.varint(32);
        });
        refused("level", out -> range(out, 11, 0));
        refused("outside", out -> range(out, 10, 5));
        refused("digest of 0", out -> {
            range(out, 0, 0);
            out.fixed32(1);
            out.fixed64(0);
        });
    }

    @Test
    void refusesInvalidSetsOfNumbers() {
        refusedRuns("outside", out -> out.varint(2_000));
        refusedRuns("ranges", out -> {
            out.varint(2 * 2);
            out.fixed16(0);
            out.u8(0);
        });
        refusedRuns("outside", out -> out.varint(1L << 40));
        refusedRuns("outside", out -> {
            out.varint(2);
            out.varint(1_024);
            out.varint(0);
        });
        refusedRuns("outside", out -> {
            out.varint(2);
            out.varint(0);
            out.varint(1_024);
        });
        refusedRuns("beyond", out -> {
            out.varint(4);
            out.varint(1_022);
            out.varint(0);
            out.varint(0);
            out.varint(0);
        });
        refusedRuns("bitmap", out -> {
            out.varint(1);
            out.varint(0);
        });
        refusedRuns("bitmap", out -> bitmap(out, 0, 2));
        refusedRuns("bitmap", out -> bitmap(out, 0, 1, 0));
        refusedRuns("bitmap", out -> bitmap(out, 1_020, 0x1f));
        refusedRuns("bitmap", out -> {
            out.varint(2 * 2 + 1);
            out.varint(0);
            out.u8(1);
        });
    }

    @Test
    void refusesLiveNumbersThatAreNotSeen() {
        refused("not seen", out -> {
            out.u8(MessageKind.RANGE_STATE.code());
            out.id(1);
            out.varint(SELF);
            out.u8(0);
            out.varint(1);
            out.fixed64(0);
            bitmap(out, 0, 5);
            bitmap(out, 0, 3);
        });
    }

    private static void ack(ByteWriter out, int... varint) {
        out.u8(MessageKind.ACK.code());
        for (int b : varint) {
            out.u8(b);
        }
    }

    private static void range(ByteWriter out, int level, long place) {
        out.u8(MessageKind.RANGE_DIGESTS.code());
        out.id(1);
        out.varint(SELF);
        out.u8(level);
        out.varint(place);
    }

    private static void bitmap(ByteWriter out, long offset, int... bits) {
        out.varint(2L * bits.length + 1);
        out.varint(offset);
        for (int b : bits) {
            out.u8(b);
        }
    }

    /** Encodes the seen numbers of the range from 1,024 to 2,047. */
    private static void refusedRuns(String why, Consumer<ByteWriter> runs) {
        refused(why, out -> {
            out.u8(MessageKind.RANGE_STATE.code());
            out.id(1);
            out.varint(SELF);
            out.u8(0);
            out.varint(1);
            out.fixed64(0);
            runs.accept(out);
        });
    }

    private static byte[] block(int keyLength, int contentTypeLength, int... key) {
        byte[] block = new byte[EntryBlock.HEADER_BYTES + key.length];
        block[1] = (byte) keyLength;
        block[2] = (byte) contentTypeLength;
        for (int i = 0; i < key.length; i++) {
            block[EntryBlock.HEADER_BYTES + i] = (byte) key[i];
        }
        return block;
    }

    private static void version(ByteWriter out, long number, long timestamp, byte[] block, long blockLength) {
        out.u8(MessageKind.STREAM_ENTRIES.code());
        out.varint(SELF);
        out.varint(number);
        out.fixed64(timestamp);
        out.varint(0);
        out.varint(blockLength);
        out.bytes(block);
        out.end();
    }

    private static void deaths(ByteWriter out, long count, long number, long step) {
        out.u8(MessageKind.DELTA.code());
        out.fixed32(1);
        out.number(1);
        out.u8(WireCodes.ITEM_DEATHS);
        out.u8(1);
        out.count(0);
        out.varint(SELF);
        out.varint(count);
        out.varint(number);
        out.varint(step);
        out.end();
        out.end();
    }

    private static void member(ByteWriter out, String name, String http) {
        member(out, 1, name, 1, 4, 7946, http);
    }

    private static void member(ByteWriter out, int head, String name, long incarnation, int addressForm, int port) {
        member(out, head, name, incarnation, addressForm, port, "");
    }

    private static void member(
            ByteWriter out, int head, String name, long incarnation, int addressForm, int port, String http) {
        out.u8(MessageKind.UPDATES.code());
        out.u8(head);
        out.varint(SELF);
        out.text(name);
        out.count(0);
        out.u8(addressForm);
        out.fixed32(0x7f00_0001);
        out.fixed16(port);
        out.text(http);
        out.varint(incarnation);
        out.end();
    }

    private static void refused(String why, Consumer<ByteWriter> message) {
        byte[] bytes = new byte[1_000];
        ByteWriter out = new ByteWriter(bytes, 0, bytes.length);
        Samples.CODEC.writeHeader(out, Samples.SELF, 0);
        message.accept(out);
        byte[] datagram = Arrays.copyOf(bytes, out.position() + Envelopes.TRAILER);
        refused(why, Envelopes.sealed(datagram));
    }

    private static void refused(String why, byte[] datagram) {
        MalformedDatagramException refusal =
                catchThrowableOfType(MalformedDatagramException.class, () -> Samples.CODEC.decode(datagram));
        assertThat(refusal).isNotNull().hasMessageContaining(why);
        assertThat(refusal.reason()).isEqualTo(Reason.MALFORMED);
    }
}
