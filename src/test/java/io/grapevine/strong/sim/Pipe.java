package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * One direction of a TCP connection. Segments arrive in order. While the network is cut they are retransmitted at growing intervals; if that takes too long,
 * the connection breaks and loses them.
 */
final class Pipe {

    private static final long FIRST_RETRANSMISSION_NANOS = 200 * MILLI;

    /** Connections that share a link of limited bandwidth take turns in slices of this size. */
    private static final int SLICE_BYTES = 32 << 10;

    private record Segment(long sentNanos, long arrivalNanos, int bytes, Runnable delivery) {}

    private final Simulator simulator;
    private final Network network;
    private final Machine from;
    private final Machine to;
    private final long timeoutNanos;
    private final Runnable onTimeout;
    private final Deque<Segment> inFlight = new ArrayDeque<>();
    private long inFlightBytes;
    private boolean isSending;
    private long stalledUntilNanos;
    /** How much of the first segment has passed the sender's link, and when the last slice did. */
    private int passedBytes;
    private long passedNanos;

    /** @param timeoutNanos how long a segment is retransmitted before {@code onTimeout} is called */
    Pipe(SimulatedCluster cluster, Machine from, Machine to, long timeoutNanos, Runnable onTimeout) {
        this.simulator = cluster.simulator;
        this.network = cluster.network;
        this.from = from;
        this.to = to;
        this.timeoutNanos = timeoutNanos;
        this.onTimeout = onTimeout;
    }

    void send(int bytes, Runnable delivery) {
        long delayNanos = network.nextDelayNanos() + network.streamDelayNanos() + network.linkDelayNanos(from, to);
        inFlight.add(new Segment(simulator.nanos(), simulator.nanos() + delayNanos, bytes, delivery));
        inFlightBytes += bytes;
        if (!isSending) {
            sendNext();
        }
    }

    long inFlightBytes() {
        return inFlightBytes;
    }

    /** Loses a random number of the last segments in flight. The others still arrive, but not before the given time has passed. */
    void breakOff(long stallNanos) {
        for (int lost = simulator.random.nextInt(inFlight.size() + 1); lost > 0; lost--) {
            inFlightBytes -= inFlight.removeLast().bytes;
        }
        passedBytes = 0;
        stall(stallNanos);
    }

    /** Delivers nothing for a time. */
    void stall(long nanos) {
        stalledUntilNanos = simulator.nanos() + nanos;
    }

    private void sendNext() {
        Segment next = inFlight.peek();
        isSending = next != null;
        if (next != null) {
            simulator.at(next.arrivalNanos, () -> transmit(FIRST_RETRANSMISSION_NANOS));
        }
    }

    private void transmit(long retransmissionNanos) {
        Segment segment = inFlight.peek();
        if (segment == null) {
            isSending = false;
        } else if (simulator.nanos() < stalledUntilNanos) {
            simulator.at(stalledUntilNanos, () -> transmit(retransmissionNanos));
        } else if (to.isPoweredOn() && !network.blocks(Network.Protocol.TCP, from, to)) {
            pass(segment);
        } else if (simulator.nanos() < giveUpNanos(segment)) {
            simulator.after(Math.min(retransmissionNanos, giveUpNanos(segment) - simulator.nanos()), () -> transmit(2 * retransmissionNanos));
        } else {
            inFlight.clear();
            passedBytes = 0;
            inFlightBytes = 0;
            isSending = false;
            onTimeout.run();
        }
    }

    private long giveUpNanos(Segment segment) {
        return Math.max(segment.sentNanos, passedNanos) + timeoutNanos;
    }

    /** Sends the next slice of a segment, or delivers the segment if none is left. */
    private void pass(Segment segment) {
        if (from.uplink.isLimited() && passedBytes < segment.bytes) {
            int slice = Math.min(SLICE_BYTES, segment.bytes - passedBytes);
            passedBytes += slice;
            passedNanos = from.uplink.occupy(slice);
            simulator.at(passedNanos, () -> transmit(FIRST_RETRANSMISSION_NANOS));
            return;
        }
        passedBytes = 0;
        inFlight.remove();
        inFlightBytes -= segment.bytes;
        segment.delivery.run();
        sendNext();
    }
}
