package io.grapevine.node;

import io.grapevine.base.Address;
import io.grapevine.base.LruMap;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.Envelope;
import io.grapevine.protocol.EnvelopeCodec;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.protocol.MembershipMessage.FullState;
import io.grapevine.protocol.NodeMessage;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.RosterMessage;
import io.grapevine.replication.Replication;
import io.grapevine.replication.common.StreamOutput;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The TCP connections of a node: numbers them, encodes what is sent over them, and exchanges lists of members. What else comes in over them, the node
 * passes on. The commands for the host are polled.
 */
final class NodeStreams {

    /** More than there are connections. */
    private static final int MAX_FAR = 1_024;

    /** Further rosters are dropped, and their receivers ask again. */
    private static final int MAX_ROSTERS = 8;

    /** An exchange of member lists that this node has started. */
    private static final class MemberExchange {
        final Address with;
        boolean told;

        MemberExchange(Address with) {
            this.with = with;
        }
    }

    private final EnvelopeCodec codec;
    private final FrameCodec frames;
    private final FramePool pool = new FramePool();
    private final OrMap map;
    private final Membership membership;
    private final NodeCounters counters;
    private final ArrayDeque<StreamCommand> commands = new ArrayDeque<>();
    private final Map<Long, MemberExchange> exchanges = new LinkedHashMap<>();
    /** Streams to members of other regions, which read compressed frames. A frame may come after the end of its stream, so their number is limited. */
    private final Set<Long> far = Collections.newSetFromMap(new LruMap<>(MAX_FAR));
    /** The rosters whose streams are connecting. */
    private final Map<Long, RosterMessage> rosters = new LinkedHashMap<>();

    private long lastNumber = -1;

    NodeStreams(EnvelopeCodec codec, FrameCodec frames, OrMap map, Membership membership, NodeCounters counters) {
        this.codec = codec;
        this.frames = frames;
        this.map = map;
        this.membership = membership;
        this.counters = counters;
    }

    /** The number of the next stream that this node opens. They are odd; those that others open are even. */
    long nextNumber() {
        return lastNumber += 2;
    }

    /** Returns the number of the new stream. */
    long open(Address to) {
        long stream = nextNumber();
        open(stream, to);
        return stream;
    }

    private void open(long stream, Address to) {
        commands.add(new StreamCommand.Open(stream, to));
    }

    /** Sends an envelope that is encoded already. */
    void sendEncoded(long stream, byte[] envelope) {
        commands.add(new StreamCommand.Send(stream, envelope));
    }

    void send(long stream, NodeMessage message) {
        send(stream, message, map.hlc().last());
    }

    private void send(long stream, NodeMessage message, long clock) {
        counters.onSent(message);
        Envelope envelope = new Envelope(map.self(), clock, List.of(message));
        boolean compressed = far.contains(stream) && FrameCodec.isCompressible(message);
        if (compressed || FrameCodec.isLong(message)) {
            long number = codec.nextNumber();
            commands.add(new StreamCommand.Send(
                    stream, FrameCodec.bytes(message), () -> frames.encode(envelope, number, compressed)));
        } else {
            Frame frame = pool.take(codec.length(envelope));
            codec.encodeInto(envelope, frame.array(), frame.length());
            commands.add(new StreamCommand.Send(stream, frame));
        }
    }

    void close(long stream) {
        far.remove(stream);
        commands.add(new StreamCommand.Close(stream));
    }

    /** Answers go back compressed if they go far. */
    void onEnvelope(long stream, Envelope envelope) {
        MemberRecord member = membership.member(envelope.sender());
        if (member != null && member.isFarFrom(membership.self()) && member.can(MemberTraits.RELAYS)) {
            far.add(stream);
        }
    }

    /** Sends a roster that exceeds a datagram. The receiver closes the stream. */
    void sendRoster(Address to, RosterMessage state) {
        if (rosters.size() < MAX_ROSTERS) {
            rosters.put(open(to), state);
        }
    }

    /** Exchanges lists of members with the node at this address. */
    void exchangeMembers(Address with) {
        exchanges.put(open(with), new MemberExchange(with));
    }

    void onFullState(Now now, long stream, Envelope envelope, FullState state) {
        MemberExchange exchange = exchanges.get(stream);
        Address from = exchange != null ? exchange.with : address(envelope.sender());
        membership.onMessage(now, from, envelope.sender(), MessageRouter.wallMillis(envelope), state);
        if (exchange == null && !state.answer()) {
            membership.fullState(true).forEach(part -> send(stream, part));
        } else if (exchange != null && state.answer()) {
            exchanges.remove(stream);
            close(stream);
        }
    }

    /** A member's address. {@code FullState} messages do not use it, so any address does for an unknown sender. */
    private Address address(Origin origin) {
        MemberRecord member = membership.member(origin);
        MemberRecord known = member != null ? member : membership.member(map.self());
        if (known == null) {
            throw new IllegalStateException("this node's own record is missing");
        }
        return known.gossip();
    }

    /** Returns false if the stream does not exchange members. */
    boolean onWritable(long stream) {
        RosterMessage roster = rosters.remove(stream);
        if (roster != null) {
            send(stream, roster);
            return true;
        }
        MemberExchange exchange = exchanges.get(stream);
        if (exchange != null && !exchange.told) {
            exchange.told = true;
            membership.fullState(false).forEach(part -> send(stream, part));
        }
        return exchange != null;
    }

    /** Returns false if the stream did not exchange members. */
    boolean onClosed(long stream) {
        far.remove(stream);
        return exchanges.remove(stream) != null || rosters.remove(stream) != null;
    }

    /** The next command, also of replication; null if there is none. */
    @Nullable StreamCommand poll(Now now, Replication replication) {
        StreamCommand next = commands.poll();
        StreamOutput output = next == null ? replication.pollStream() : null;
        if (output == null) {
            return next;
        }
        if (output instanceof StreamOutput.Open open) {
            open(open.stream(), open.to());
        } else if (output instanceof StreamOutput.Send send) {
            // As in a datagram, a delta tells what the clock shows now. Replies to removals wait for that.
            boolean isDelta = send.message() instanceof ReplicationMessage.Delta;
            send(send.stream(), send.message(), isDelta ? map.hlc().at(now) : map.hlc().last());
        } else if (output instanceof StreamOutput.Close close) {
            close(close.stream());
        }
        return commands.poll();
    }
}
