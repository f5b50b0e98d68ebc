package io.grapevine.protocol;

import io.grapevine.base.Origin;
import io.grapevine.crdt.HybridClock;
import java.util.List;

/**
 * The content of a datagram or a frame: the sender, its hybrid logical clock, and messages.
 *
 * <h2>Clocks</h2>
 *
 * <p>A receiver's clock follows that of a member, however far ahead that is. A sender's clock counts for at most 2^40
 * past the later of the receiver's and 2^61, where no wall clock gets before the year 3084, and a timestamp beyond
 * that limit is malformed. So an absurd clock, sent by mistake, leaves 2^61 timestamps for the writes that are to rank
 * above it.
 *
 * @param version the protocol version in which it arrived or is to be written
 * @param clock the sender's clock, 0 to {@link #MAX_CLOCK}; after decoding, limited to what the receiver's clock may
 *     follow at once. The receiver's clock follows it in any case (docs/CONCEPTS.md, "Concurrent requests").
 */
public record Envelope(int version, Origin sender, long clock, List<NodeMessage> messages) {

    /** The highest clock and timestamp in the protocol. Clocks derived from it cannot overflow. */
    public static final long MAX_CLOCK = 1L << 62;
    /** No wall clock reaches this value before the year 3084. */
    public static final long CLOCK_HORIZON = HybridClock.HORIZON;
    /**
     * How far one envelope may advance the receiver's clock beyond the later of that clock and {@link #CLOCK_HORIZON}.
     * So a sender with an absurd clock cannot use up the timestamps that are left for everybody's writes.
     */
    public static final long MAX_CLOCK_STEP = 1L << 40;

    /** Creates an envelope in the newest version. */
    public Envelope(Origin sender, long clock, List<NodeMessage> messages) {
        this(EnvelopeHeader.NEWEST, sender, clock, messages);
    }

    public Envelope {
        if (!EnvelopeHeader.isSupported(version)) {
            throw new IllegalArgumentException("version " + version + " of the protocol is not supported");
        }
        if (clock < 0 || clock > MAX_CLOCK) {
            throw new IllegalArgumentException("a clock is 0 to 2^62, not " + clock);
        }
    }

    /** The highest clock that a node with this clock accepts at once. */
    static long maxAcceptedClock(long clock) {
        return Math.min(MAX_CLOCK, Math.max(CLOCK_HORIZON, clock) + MAX_CLOCK_STEP);
    }
}
