package io.grapevine.strong.wire;

import io.grapevine.base.Origin;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the {@link Mailbox} knows about the traffic between this node and another one. */
final class PeerRoute {

    static final long NEVER = Long.MIN_VALUE / 2;

    /** The sequence numbers of one {@link Lane}, and the envelope that is being filled for it. */
    static final class Channel {
        @Nullable EnvelopeWriter queued;
        long sent;
        /** The last envelope that had messages, and the last long one. */
        long lastFilled;
        long lastLong;
        /** The last envelope that the other node has reported in a {@link Probe}. */
        long acknowledged;
        long received;
    }

    final Origin origin;
    /** Gossip may tell of a member before it tells its capabilities. */
    boolean readsFrames;
    /** Whether its last status was repeated by its {@link Heartbeats}. */
    boolean isBusy;
    long usedNanos;
    long heardNanos = NEVER;
    long heardDirectlyNanos = NEVER;
    /** Where the log and requests for it are sent: to itself, or to a relay. */
    PeerRoute hop = this;
    /** The last time at which no other hop was better. */
    long hopConfirmedNanos;
    /** The nodes that it hears directly, as of {@link #probedNanos}. */
    List<Origin> hears = List.of();
    long probedNanos = NEVER;
    /** How often this node has missed its messages, and how often it has missed those of this node. */
    int missedHere;
    int missedThere;

    private final Channel[] channels = {new Channel(), new Channel(), new Channel()};

    /** @param firstSequence above the numbers of all envelopes that the other node may have got from this one */
    PeerRoute(Origin origin, long firstSequence, long nanos) {
        this.origin = origin;
        this.hopConfirmedNanos = nanos;
        for (Channel channel : channels) {
            channel.sent = firstSequence;
        }
    }

    Channel channel(Lane lane) {
        return channels[lane.ordinal()];
    }

    long highestSentSequence() {
        return Math.max(channel(Lane.LOG).sent, Math.max(channel(Lane.BULK).sent, channel(Lane.CONTROL).sent));
    }
}
