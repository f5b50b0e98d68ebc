package io.grapevine.strong;

import io.grapevine.base.Origin;
import io.grapevine.node.ClusterMembers;
import io.grapevine.protocol.MemberRecord;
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
 * <p>An envelope has a version, the origins of its sender and receiver, a flag that a relay sets, a sequence number, and the messages.
 */
final class Mailbox {

    /** A node that has sent nothing for so long is taken for unreachable. */
    static final long SILENCE_NANOS = 1_000_000_000L;

    private static final int VERSION = 1;
    private static final int RELAYED_AT = 1 + 2 * Origin.BYTES;
    /** The sequence number of a probe that tests the direct path while messages go through a relay. */
    private static final long UNORDERED = 0;
    private static final long DIRECT_NANOS = 500_000_000L;
    private static final long FORGET_NANOS = 60_000_000_000L;
    /** Past it, envelopes for a node are dropped, which it notices like any other loss. */
    private static final long MAX_BACKLOG_BYTES = 64 << 20;
    private static final long NEVER = Long.MIN_VALUE / 2;

    /** Handles what arrives. */
    interface Receiver {

        /** Has to read the whole message. */
        void onMessage(Origin from, MessageKind kind, Input in);

        /** Messages to or from a node were lost. */
        void onLoss(Origin peer);
    }

    private static final class Peer {
        final Origin origin;
        @Nullable Output queued;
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
    private final Map<Origin, Peer> peers = new LinkedHashMap<>();
    private final List<Peer> withMail = new ArrayList<>();
    /** Where the sequence for a new peer begins: above all that were used, since a forgotten peer may remember this node. */
    private long firstSequence;

    Mailbox(ClusterMembers members, AwakeClock clock, StrongTransport transport, Receiver receiver) {
        this.members = members;
        this.clock = clock;
        this.transport = transport;
        this.receiver = receiver;
    }

    // ---- sending

    /** Begins a message, whose fields the caller has to write at once. It leaves with the next {@link #flush}. */
    Output begin(Origin to, MessageKind kind) {
        Peer peer = peer(to);
        Output out = peer.queued;
        if (out == null) {
            out = envelope(to, ++peer.sentSequence);
            peer.queued = out;
            withMail.add(peer);
        }
        return out.u8(kind.ordinal());
    }

    /** Lets both ends find out whether the direct path works, and whether messages were lost. To be called ten times a second for each node that is needed. */
    void probe(Origin to) {
        Peer peer = peer(to);
        writeProbe(peer, begin(to, MessageKind.PROBE));
        if (nextHop(peer) != peer) {
            Output direct = envelope(to, UNORDERED).u8(MessageKind.PROBE.ordinal());
            writeProbe(peer, direct);
            send(to, direct.toBuffer());
        }
    }

    /** @param isConnected false to drop the messages, because the node has left its cluster */
    void flush(boolean isConnected) {
        for (Peer peer : withMail) {
            Output out = peer.queued;
            peer.queued = null;
            if (out != null && isConnected) {
                send(nextHop(peer).origin, out.toBuffer());
            }
        }
        withMail.clear();
    }

    /** Forgets the nodes with which nothing was exchanged for a minute. */
    void forgetIdle() {
        for (Iterator<Peer> all = peers.values().iterator(); all.hasNext();) {
            Peer peer = all.next();
            if (clock.nanos() - peer.usedNanos > FORGET_NANOS) {
                firstSequence = Math.max(firstSequence, peer.sentSequence + 1);
                all.remove();
            }
        }
    }

    private Output envelope(Origin to, long sequence) {
        return new Output(512).u8(VERSION).origin(self()).origin(to).flag(false).i64(sequence);
    }

    private void writeProbe(Peer peer, Output out) {
        List<Origin> heard = peers.values().stream().filter(one -> clock.nanos() - one.heardDirectlyNanos < DIRECT_NANOS).map(one -> one.origin).toList();
        out.i32(peer.missedHere).list(heard, (Origin origin, Output to) -> to.origin(origin));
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

    void onEnvelope(ByteBuffer envelope) {
        int start = envelope.position();
        Input in = new Input(envelope);
        if (in.u8() != VERSION) {
            return;
        }
        Origin from = in.origin();
        Origin to = in.origin();
        boolean isRelayed = in.flag();
        long sequence = in.i64();
        if (!to.equals(self())) {
            // It is for another node, or for an earlier run at this address.
            if (!isRelayed && peers.containsKey(to)) {
                ByteBuffer copy = ByteBuffer.allocate(envelope.limit() - start).put(envelope.position(start));
                peer(from).heardDirectlyNanos = clock.nanos();
                send(to, copy.put(RELAYED_AT, (byte) 1).flip());
            }
            return;
        }
        Peer peer = peer(from);
        if (!isRelayed) {
            peer.heardDirectlyNanos = clock.nanos();
        }
        if (sequence == UNORDERED || sequence > peer.receivedSequence) {
            deliver(peer, sequence, in);
        }
    }

    private void deliver(Peer peer, long sequence, Input in) {
        peer.heardNanos = clock.nanos();
        if (sequence > peer.receivedSequence + 1) {
            reportLoss(peer.origin);
        }
        peer.receivedSequence = Math.max(peer.receivedSequence, sequence);
        while (in.hasMore()) {
            MessageKind kind = MessageKind.values()[in.u8()];
            if (kind == MessageKind.PROBE) {
                onProbe(peer, in);
            } else {
                receiver.onMessage(peer.origin, kind, in);
            }
        }
    }

    private void onProbe(Peer peer, Input in) {
        int missed = in.i32();
        peer.hears = in.list(Input::origin);
        peer.probedNanos = clock.nanos();
        if (missed != peer.missedThere) {
            peer.missedThere = missed;
            receiver.onLoss(peer.origin);
        }
    }

    /** Makes both ends act as if messages from a node were lost, so that it sends its open requests again. */
    void reportLoss(Origin from) {
        peer(from).missedHere++;
        receiver.onLoss(from);
    }

    /** How long a node has sent nothing, over any path. */
    long silentNanos(Origin origin) {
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
