package io.grapevine.replication.send;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import org.jspecify.annotations.Nullable;

/**
 * What this node keeps of every peer: its record, whether it is ready, and when its last message came.
 *
 * <p>Each of n nodes has n of them, so this class is small. All else is in {@link PeerState}, which most peers of a large cluster
 * do not have (decision 2, in the package {@code crdt}).
 */
public final class PeerSummary {

    /** A peer that sent nothing for this long counts as not answering. */
    public static final long ANSWERING_NANOS = 3_000_000_000L;

    /** After so many exchanges that broke off, a node that has met another ready member stops waiting for this one. */
    public static final int MAX_BROKEN_OFF = 5;

    public final Origin origin;
    private String name;
    private Address address;
    private boolean recordedReady;
    public boolean ready;
    /**
     * Whether this node was already past its start when it met the peer, and has not compared itself with the peer since ({@code
     * CatchUp}).
     */
    public boolean needsExchange;
    /** Whether the peer was ready when this node met it, so it had not just started. */
    final boolean metReady;
    long heardNanos;
    private @Nullable PeerState peerState;

    public PeerSummary(PeerRecord peer, long nowNanos) {
        origin = peer.origin();
        name = peer.name();
        address = peer.address();
        recordedReady = peer.ready();
        ready = recordedReady;
        metReady = recordedReady;
        heardNanos = nowNanos;
    }

    /**
     * Takes over a new record from membership. The readiness that the peer itself reports counts until the record's readiness
     * changes.
     */
    void follow(PeerRecord record) {
        if (record.ready() != recordedReady) {
            recordedReady = record.ready();
            ready = recordedReady;
        }
        name = record.name();
        address = record.address();
    }

    public PeerRecord peer() {
        return new PeerRecord(origin, name, address, recordedReady);
    }

    /** Whether a message of the peer came within {@link #ANSWERING_NANOS}. */
    public boolean answers(Now now) {
        return now.nanos() - heardNanos < ANSWERING_NANOS;
    }

    public boolean isGivenUp() {
        return peerState != null && peerState.comparisons.brokenOffCount() >= MAX_BROKEN_OFF;
    }

    public String name() {
        return name;
    }

    public Address address() {
        return address;
    }

    /** The rest of the peer's state, created if there is none. */
    public PeerState peerState() {
        if (peerState == null) {
            peerState = new PeerState(this);
        }
        return peerState;
    }

    /** The rest of the peer's state, or null if there is none. */
    public @Nullable PeerState peerStateIfAny() {
        return peerState;
    }
}
