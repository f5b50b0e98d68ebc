package io.grapevine.strong.wire;

import io.grapevine.base.Origin;
import io.grapevine.node.ClusterMembers;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Carries messages between nodes. It sends all that is queued for one node in a single envelope, and delivers envelopes in order and at most once. When an
 * envelope was lost in either direction, both ends are told, so nobody has to repeat requests on a timer.
 *
 * <p>If two nodes cannot reach each other, their envelopes go through a third one that reaches both. So a node that is cut off from the leader
 * alone still serves its clients.
 *
 * <p>A node gets framed messages ({@link Envelope}) only after it has announced {@link MemberTraits#STRONG_FRAMES}.
 */
public final class Mailbox {

    /** A node that has sent nothing for so long is taken for unreachable. */
    public static final long SILENCE_NANOS = 1_000_000_000L;

    /** The sequence number of a probe that tests the direct path while messages go through a relay. */
    private static final long UNORDERED = 0;
    private static final long DIRECT_NANOS = 500_000_000L;
    private static final long FORGET_NANOS = 60_000_000_000L;
    /** Past it, envelopes for a node are dropped, which it notices like any other loss. */
    private static final long MAX_BACKLOG_BYTES = 64 << 20;
    private static final long NEVER = Long.MIN_VALUE / 2;

    /** Handles what arrives. */
    public interface Receiver extends Envelope.Decoder {

        /** Messages to or from a node were lost. */
        void onLoss(Origin peer);
    }

    /** How often the sender has missed messages of the receiver, and which nodes it hears directly. */
    public record Probe(int missedCount, List<Origin> hears) {

        public static Probe read(Input in) {
            return new Probe(in.i32(), in.list(Input::origin));
        }

        public void write(Output out) {
            out.i32(missedCount).list(hears, (Origin origin, Output to) -> to.origin(origin));
        }
    }

    /** Which messages a node reads. Gossip may tell of a member before it tells its capabilities. */
    private enum Framing { UNKNOWN, UNFRAMED, FRAMED }

    private static final class Peer {
        final Origin origin;
        Framing framing = Framing.UNKNOWN;
        @Nullable EnvelopeWriter queued;
        long sentSequence;
        long receivedSequence;
        long usedNanos;
        long heardNanos = NEVER;
        long heardDirectlyNanos = NEVER;
        /** The nodes that it hears directly, as of {@link #probedNanos}. */
        List<Origin> hears = List.of();
        long probedNanos = NEVER;
        /** How often this node has missed its messages, and how often it has missed those of this node. */
        int missedHere;
        int missedThere;

        Peer(Origin origin) {
            this.origin = origin;
        }
    }

    private final ClusterMembers members;
    private final AwakeClock clock;
    private final StrongTransport transport;
    private final Receiver receiver;
    private final MalformedMessages malformed;
    private final Map<Origin, Peer> peers = new LinkedHashMap<>();
    private final List<Peer> withMail = new ArrayList<>();
    /** Where the sequence for a new peer begins: above all that were used, since a forgotten peer may remember this node. */
    private long firstSequence;

    public Mailbox(ClusterMembers members, AwakeClock clock, StrongTransport transport, Receiver receiver, MalformedMessages malformed) {
        this.members = members;
        this.clock = clock;
        this.transport = transport;
        this.receiver = receiver;
        this.malformed = malformed;
    }

    // ---- sending

    /**
     * Begins a message, whose fields the caller has to write at once. It leaves with the next {@link #flush}. It is dropped if the receiver is too old to know its
     * kind. So is a status while the receiver's release is unknown: a status without its optional fields always comes from a node that has none.
     */
    public Output begin(Origin to, MessageKind kind) {
        Peer peer = peer(to);
        Framing framing = framingOf(peer);
        if (kind.needsFrame() && framing != Framing.FRAMED || kind == MessageKind.STATUS && framing == Framing.UNKNOWN) {
            return new Output(0);
        }
        EnvelopeWriter envelope = peer.queued;
        if (envelope == null) {
            envelope = new EnvelopeWriter(self(), to, ++peer.sentSequence);
            peer.queued = envelope;
            withMail.add(peer);
        }
        return envelope.begin(kind, framing == Framing.FRAMED);
    }

    /** Whether a node gets framed messages, and thus all kinds and optional fields. */
    boolean readsFrames(Origin node) {
        return framingOf(peer(node)) == Framing.FRAMED;
    }

    private Framing framingOf(Peer peer) {
        MemberRecord member = peer.framing == Framing.UNKNOWN ? members.get(peer.origin) : null;
        if (member != null && member.traits() != null) {
            peer.framing = member.can(MemberTraits.STRONG_FRAMES) ? Framing.FRAMED : Framing.UNFRAMED;
        }
        return peer.framing;
    }

    /** Lets both ends find out whether the direct path works, and whether messages were lost. To be called ten times a second for each node that is needed. */
    public void probe(Origin to) {
        Peer peer = peer(to);
        writeProbe(peer, begin(to, MessageKind.PROBE));
        if (nextHop(peer) != peer) {
            EnvelopeWriter direct = new EnvelopeWriter(self(), to, UNORDERED);
            writeProbe(peer, direct.begin(MessageKind.PROBE, readsFrames(to)));
            send(to, direct.finish());
        }
    }

    /** @param isConnected false to drop the messages, because the node has left its cluster */
    public void flush(boolean isConnected) {
        for (Peer peer : withMail) {
            EnvelopeWriter out = peer.queued;
            peer.queued = null;
            if (out != null && isConnected) {
                send(nextHop(peer).origin, out.finish());
            }
        }
        withMail.clear();
    }

    /** Drops the queued envelopes, which may end in half a message after a failure. The receivers notice the loss. */
    public void discardQueued() {
        withMail.forEach(peer -> peer.queued = null);
        withMail.clear();
    }

    /** Forgets the nodes with which nothing was exchanged for a minute. */
    public void forgetIdle() {
        for (Iterator<Peer> all = peers.values().iterator(); all.hasNext();) {
            Peer peer = all.next();
            if (clock.nanos() - peer.usedNanos > FORGET_NANOS) {
                firstSequence = Math.max(firstSequence, peer.sentSequence + 1);
                all.remove();
            }
        }
    }

    private void writeProbe(Peer peer, Output out) {
        List<Origin> heard = peers.values().stream().filter(one -> clock.nanos() - one.heardDirectlyNanos < DIRECT_NANOS).map(one -> one.origin).toList();
        new Probe(peer.missedHere, heard).write(out);
    }

    private Peer nextHop(Peer to) {
        if (hears(to, self())) {
            return to;
        }
        for (Peer relay : peers.values()) {
            if (relay != to && hears(relay, self()) && (isProbeFresh(to) ? hears(to, relay.origin) : hears(relay, to.origin))) {
                return relay;
            }
        }
        return to;
    }

    private boolean hears(Peer listener, Origin sender) {
        return isProbeFresh(listener) && listener.hears.contains(sender);
    }

    private boolean isProbeFresh(Peer peer) {
        return clock.nanos() - peer.probedNanos < DIRECT_NANOS;
    }

    private void send(Origin to, ByteBuffer envelope) {
        MemberRecord member = members.get(to);
        if (member != null && transport.backlogBytes(member) <= MAX_BACKLOG_BYTES) {
            transport.send(member, envelope);
        }
    }

    // ---- receiving

    /**
     * Decodes an envelope. This is the only method that needs no lock.
     *
     * @param self the origin of this node. Messages for other nodes are not decoded
     * @return delivers or relays the envelope; to be run under the node's lock, while the buffer is still valid
     */
    public Runnable decode(ByteBuffer bytes, Origin self) {
        Envelope envelope;
        try {
            envelope = new Envelope(bytes);
        } catch (RuntimeException e) {
            return () -> malformed.add(null, 1, "the header of an envelope: " + e);
        }
        if (envelope.to.equals(self)) {
            envelope.decodeMessages(receiver);
        }
        return () -> onEnvelope(envelope);
    }

    private void onEnvelope(Envelope envelope) {
        if (!envelope.to.equals(self())) {
            // It is for another node, or for an earlier run at this address.
            if (!envelope.isRelayed && peers.containsKey(envelope.to)) {
                peer(envelope.from).heardDirectlyNanos = clock.nanos();
                send(envelope.to, envelope.relayed());
            }
            return;
        }
        Peer peer = peer(envelope.from);
        if (!envelope.isRelayed) {
            peer.heardDirectlyNanos = clock.nanos();
        }
        if (envelope.sequence == UNORDERED || envelope.sequence > peer.receivedSequence) {
            deliver(peer, envelope);
        }
    }

    private void deliver(Peer peer, Envelope envelope) {
        peer.heardNanos = clock.nanos();
        if (envelope.isFramed() && framingOf(peer) == Framing.UNKNOWN) {
            peer.framing = Framing.FRAMED;
        }
        if (envelope.malformedCount() > 0) {
            malformed.add(peer.origin, envelope.malformedCount(), envelope.problem());
        }
        if (envelope.sequence > peer.receivedSequence + 1) {
            reportLoss(peer.origin);
        }
        peer.receivedSequence = Math.max(peer.receivedSequence, envelope.sequence);
        envelope.actions().forEach(Runnable::run);
        if (!envelope.isComplete()) {
            reportLoss(peer.origin);
        }
    }

    public void onProbe(Origin from, Probe probe) {
        Peer peer = peer(from);
        peer.hears = probe.hears;
        peer.probedNanos = clock.nanos();
        if (probe.missedCount != peer.missedThere) {
            peer.missedThere = probe.missedCount;
            receiver.onLoss(from);
        }
    }

    public MalformedMessages malformed() {
        return malformed;
    }

    /** Makes both ends act as if messages from a node were lost, so that it sends its open requests again. */
    public void reportLoss(Origin from) {
        peer(from).missedHere++;
        receiver.onLoss(from);
    }

    /** How long a node has sent nothing, over any path. */
    public long silentNanos(Origin origin) {
        Peer peer = peers.get(origin);
        return clock.nanos() - (peer == null ? NEVER : peer.heardNanos);
    }

    private Peer peer(Origin origin) {
        Peer peer = peers.get(origin);
        if (peer == null) {
            peer = new Peer(origin);
            peer.sentSequence = firstSequence;
            peers.put(origin, peer);
        }
        peer.usedNanos = clock.nanos();
        return peer;
    }

    private Origin self() {
        return members.self().origin();
    }
}
