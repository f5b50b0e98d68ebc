package io.grapevine.strong.wire;

import io.grapevine.base.Origin;
import io.grapevine.node.ClusterMembers;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.strong.wire.Heartbeats.Heartbeat;
import io.grapevine.strong.wire.PeerRoute.Channel;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Carries messages between nodes. It sends all that is queued for one {@link Lane} of a node in a single envelope, and delivers the envelopes of a lane in order and at
 * most once. When data was lost in either direction, both ends are told, so nobody has to repeat requests on a timer.
 *
 * <p>If two nodes cannot reach each other, their envelopes go through a third one that reaches both. So a node that is cut off from the leader
 * alone still serves its clients. When the route of a lane changes, envelopes overtake each other, which counts as a
 * loss and makes both ends repeat their requests and records. So only heartbeats and votes change routes at once.
 *
 * <p>Envelopes for a node count as lost until it has shown that it reads frames ({@link MemberTraits#STRONG_FRAMES}).
 * An older build would discard its log when it got one.
 */
public final class Mailbox {

    /** A node that has sent nothing for so long is taken for unreachable. */
    public static final long SILENCE_NANOS = 1_000_000_000L;

    /** The sequence number of votes, and of a probe that tests the direct path while messages go through a relay. */
    private static final long UNORDERED = 0;
    private static final long DIRECT_NANOS = 500_000_000L;
    /**
     * The log and requests change their route once another has been better for this long. At the start and the end of
     * a node's pause, a relay seems better until the next probes, because the others notice at different moments.
     */
    private static final long REROUTE_DELAY_NANOS = 400_000_000L;
    private static final long FORGET_NANOS = 60_000_000_000L;
    /** Past it, envelopes for a lane are dropped, which the receiver notices like any other loss. Senders stay far below it. */
    private static final long MAX_BACKLOG_BYTES = 64 << 20;
    /** So many bytes noticeably delay the messages behind them on a slow link. */
    private static final int LONG_BYTES = 32 << 10;

    /** Handles what arrives. */
    public interface Receiver extends Envelope.Decoder {

        /** Messages to or from a node were lost. */
        void onLoss(Origin peer);
    }

    private record Queued(PeerRoute to, Lane lane, EnvelopeWriter envelope, boolean isHeartbeat) {}

    private final ClusterMembers members;
    private final AwakeClock clock;
    private final StrongTransport transport;
    private final Receiver receiver;
    private final MalformedMessages malformed;
    private final Map<Origin, PeerRoute> peers = new LinkedHashMap<>();
    private final List<Queued> queued = new ArrayList<>();
    private final Heartbeats heartbeats = new Heartbeats();
    /** Where the sequence for a new peer begins: above all that were used, since a forgotten peer may remember this node. */
    private long firstSequence;
    /** Whether the next flush replaces the heartbeats, even by none. */
    private boolean isTick;

    public Mailbox(ClusterMembers members, AwakeClock clock, StrongTransport transport, Receiver receiver, MalformedMessages malformed) {
        this.members = members;
        this.clock = clock;
        this.transport = transport;
        this.receiver = receiver;
        this.malformed = malformed;
    }

    // ---- sending

    /** Begins a message, whose fields the caller has to write at once. It leaves with the next {@link #flush}. */
    public Output begin(Origin to, MessageKind kind) {
        return begin(peer(to), kind, kind.lane());
    }

    /** As {@link #begin}, for an answer. It shares an envelope with the notice of its commit, unless it would delay the log. */
    public Output beginAnswer(Origin to, int bytes) {
        PeerRoute peer = peer(to);
        return begin(peer, MessageKind.ANSWER, bytes + backlogBytes(peer, Lane.LOG) > LONG_BYTES ? Lane.BULK : Lane.LOG);
    }

    /** As {@link #begin}, for a message of an election. */
    public Output beginVote(Origin to) {
        PeerRoute peer = peer(to);
        EnvelopeWriter envelope = new EnvelopeWriter(self(), to, Lane.CONTROL, UNORDERED);
        queued.add(new Queued(peer, Lane.CONTROL, envelope, false));
        return envelope.begin(MessageKind.RAFT);
    }

    private Output begin(PeerRoute peer, MessageKind kind, Lane lane) {
        EnvelopeWriter envelope = envelope(peer, lane);
        peer.channel(lane).lastFilled = peer.channel(lane).sent;
        return envelope.begin(kind);
    }

    private EnvelopeWriter envelope(PeerRoute peer, Lane lane) {
        Channel channel = peer.channel(lane);
        EnvelopeWriter envelope = channel.queued;
        if (envelope == null) {
            envelope = new EnvelopeWriter(self(), peer.origin, lane, ++channel.sent);
            channel.queued = envelope;
            queued.add(new Queued(peer, lane, envelope, lane == Lane.CONTROL));
        }
        return envelope;
    }

    /** How many bytes for a node are queued in a lane, and have not left this node yet. */
    public long backlogBytes(Origin to, Lane lane) {
        PeerRoute peer = peers.get(to);
        return peer == null ? 0 : backlogBytes(peer, lane);
    }

    private long backlogBytes(PeerRoute peer, Lane lane) {
        EnvelopeWriter envelope = peer.channel(lane).queued;
        MemberRecord hop = members.get(nextHop(peer, lane).origin);
        return (envelope == null ? 0 : envelope.size()) + (hop == null ? 0 : transport.backlogBytes(hop, lane));
    }

    /** Whether a long envelope of the {@link Lane#LOG} lane is still on its way to a node. Its messages must not be repeated yet, however long that takes. */
    public boolean isLongInTransit(Origin to) {
        PeerRoute peer = peer(to);
        return peer.channel(Lane.LOG).lastLong > peer.channel(Lane.LOG).acknowledged || backlogBytes(peer, Lane.LOG) > LONG_BYTES;
    }

    private boolean readsFrames(PeerRoute peer) {
        if (!peer.readsFrames) {
            MemberRecord member = members.get(peer.origin);
            peer.readsFrames = member != null && member.can(MemberTraits.STRONG_FRAMES);
        }
        return peer.readsFrames;
    }

    /** Lets both ends find out whether the direct path works, and whether messages were lost. To be called ten times a second for each node that is needed. */
    public void probe(Origin to) {
        PeerRoute peer = peer(to);
        writeProbe(peer, begin(to, MessageKind.PROBE));
        revealLoss(peer, Lane.LOG);
        revealLoss(peer, Lane.BULK);
        if (nextHop(peer, Lane.CONTROL) != peer) {
            EnvelopeWriter direct = new EnvelopeWriter(self(), to, Lane.CONTROL, UNORDERED);
            writeProbe(peer, direct.begin(MessageKind.PROBE));
            send(to, Lane.CONTROL, direct.finishParts());
        }
    }

    /** A receiver notices a loss only by a later envelope. So a lane sends empty ones until its last messages are acknowledged. */
    private void revealLoss(PeerRoute peer, Lane lane) {
        Channel channel = peer.channel(lane);
        if (channel.lastFilled > channel.acknowledged && backlogBytes(peer, lane) == 0) {
            envelope(peer, lane);
        }
    }

    /** @param isConnected false to drop the messages, because the node has left its cluster */
    public void flush(boolean isConnected) {
        if (!isConnected) {
            stopHeartbeats();
        } else {
            keepHeartbeats();
            for (Queued next : queued) {
                Channel channel = next.to.channel(next.lane);
                channel.lastLong = next.envelope.size() > LONG_BYTES ? channel.sent : channel.lastLong;
                if (readsFrames(next.to)) {
                    send(nextHop(next.to, next.lane).origin, next.lane, next.envelope.finishParts());
                }
            }
        }
        discardQueued();
    }

    private void keepHeartbeats() {
        List<Heartbeat> sent = new ArrayList<>();
        for (Queued next : queued) {
            boolean isKept = next.isHeartbeat && readsFrames(next.to);
            MemberRecord hop = isKept ? members.get(nextHop(next.to, next.lane).origin) : null;
            if (hop != null) {
                sent.add(new Heartbeat(hop, next.envelope.finish()));
            }
        }
        if (isTick || !sent.isEmpty()) {
            heartbeats.set(sent);
        }
        heartbeats.onProgress();
        isTick = false;
    }

    /** Needs no lock. */
    public Heartbeats heartbeats() {
        return heartbeats;
    }

    /** The last statuses are out of date, and must not be repeated. */
    public void stopHeartbeats() {
        heartbeats.set(List.of());
    }

    /** Drops the queued envelopes, which may end in half a message after a failure. The receivers notice the loss. */
    public void discardQueued() {
        queued.forEach(next -> next.to.channel(next.lane).queued = null);
        queued.clear();
    }

    /** To be called ten times a second, in the turn that sends the statuses. Forgets the nodes with which nothing was exchanged for a minute. */
    public void tick() {
        isTick = true;
        for (Iterator<PeerRoute> all = peers.values().iterator(); all.hasNext();) {
            PeerRoute peer = all.next();
            if (clock.nanos() - peer.usedNanos > FORGET_NANOS) {
                firstSequence = Math.max(firstSequence, peer.highestSentSequence() + 1);
                all.remove();
            } else {
                reviewRoute(peer);
            }
        }
    }

    private void writeProbe(PeerRoute peer, Output out) {
        List<Origin> heard = peers.values().stream().filter(one -> clock.nanos() - one.heardDirectlyNanos < DIRECT_NANOS).map(one -> one.origin).toList();
        new Probe(peer.missedHere, heard, peer.channel(Lane.LOG).received, peer.channel(Lane.BULK).received).write(out);
    }

    /** Whether a node has lately reported that it hears this one, directly or through a relay. */
    public boolean isHeardBy(Origin node) {
        PeerRoute peer = peer(node);
        return isProbeFresh(peer) && (hears(peer, self()) || nextHop(peer, Lane.CONTROL) != peer);
    }

    private PeerRoute nextHop(PeerRoute to, Lane lane) {
        return lane == Lane.CONTROL ? bestHop(to, to) : to.hop;
    }

    private void reviewRoute(PeerRoute to) {
        // A node that nobody hears may only be paused, which is no reason to leave a relay that works.
        PeerRoute best = bestHop(to, hears(to.hop, self()) ? to.hop : to);
        if (best == to.hop || clock.nanos() - to.hopConfirmedNanos >= REROUTE_DELAY_NANOS) {
            to.hop = best;
            to.hopConfirmedNanos = clock.nanos();
        }
    }

    /** The node itself or a relay, by the latest probes; the fallback if they show no route that works. */
    private PeerRoute bestHop(PeerRoute to, PeerRoute fallback) {
        if (hears(to, self())) {
            return to;
        }
        for (PeerRoute relay : peers.values()) {
            if (relay != to && hears(relay, self()) && (isProbeFresh(to) ? hears(to, relay.origin) : hears(relay, to.origin))) {
                return relay;
            }
        }
        return fallback;
    }

    private boolean hears(PeerRoute listener, Origin sender) {
        return isProbeFresh(listener) && listener.hears.contains(sender);
    }

    private boolean isProbeFresh(PeerRoute peer) {
        return clock.nanos() - peer.probedNanos < DIRECT_NANOS;
    }

    private void send(Origin to, Lane lane, List<ByteBuffer> envelope) {
        MemberRecord member = members.get(to);
        if (member != null && transport.backlogBytes(member, lane) <= MAX_BACKLOG_BYTES) {
            transport.send(member, lane, envelope);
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
                send(envelope.to, envelope.lane, List.of(envelope.relayed()));
            }
            return;
        }
        PeerRoute peer = peer(envelope.from);
        if (!envelope.isRelayed) {
            peer.heardDirectlyNanos = clock.nanos();
        }
        long received = peer.channel(envelope.lane).received;
        if (envelope.sequence == UNORDERED || envelope.sequence > received || envelope.sequence == received && envelope.lane == Lane.CONTROL) {
            deliver(peer, envelope);
        }
    }

    private void deliver(PeerRoute peer, Envelope envelope) {
        peer.heardNanos = clock.nanos();
        peer.readsFrames |= !envelope.actions().isEmpty();
        if (envelope.malformedCount() > 0) {
            malformed.add(peer.origin, envelope.malformedCount(), envelope.problem());
        }
        Channel channel = peer.channel(envelope.lane);
        if (envelope.sequence > channel.received + 1 && envelope.lane != Lane.CONTROL) {
            reportLoss(peer.origin);
        }
        if (envelope.lane == Lane.CONTROL && envelope.sequence != UNORDERED) {
            peer.isBusy = envelope.sequence == channel.received;
        }
        channel.received = Math.max(channel.received, envelope.sequence);
        envelope.actions().forEach(Runnable::run);
        if (!envelope.isComplete()) {
            reportLoss(peer.origin);
        }
    }

    public void onProbe(Origin from, Probe probe) {
        PeerRoute peer = peer(from);
        peer.hears = probe.hears();
        peer.channel(Lane.LOG).acknowledged = probe.logSequence();
        peer.channel(Lane.BULK).acknowledged = probe.bulkSequence();
        peer.probedNanos = clock.nanos();
        if (probe.missedCount() != peer.missedThere) {
            peer.missedThere = probe.missedCount();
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

    /** Whether a node only repeats its {@link Heartbeats}, because it is running a long command. */
    public boolean isBusy(Origin origin) {
        PeerRoute peer = peers.get(origin);
        return peer != null && peer.isBusy;
    }

    /** How long a node has sent nothing, over any path. */
    public long silentNanos(Origin origin) {
        PeerRoute peer = peers.get(origin);
        return clock.nanos() - (peer == null ? PeerRoute.NEVER : peer.heardNanos);
    }

    private PeerRoute peer(Origin origin) {
        PeerRoute peer = peers.get(origin);
        if (peer == null) {
            peer = new PeerRoute(origin, firstSequence, clock.nanos());
            peers.put(origin, peer);
        }
        peer.usedNanos = clock.nanos();
        return peer;
    }

    private Origin self() {
        return members.self().origin();
    }
}
