package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.base.Origin;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to exchange the full member state, and with whom: at once when joining, and when a peer's table has
 * differed for longer than updates take to spread. One exchange at a time, at most one a second, and fewer while the
 * tables stay different.
 */
final class StateSync {

    /** How long tables may differ before an exchange starts. */
    static final long DIFFER_NANOS = 2_000_000_000L;
    /** How much longer the node with the higher origin waits, so that mostly only one of the two asks. */
    static final long TIE_NANOS = 1_000_000_000L;
    static final long FIRST_GAP_NANOS = 1_000_000_000L;
    static final long LAST_GAP_NANOS = 8_000_000_000L;

    private boolean joined;
    private boolean differing;
    private long differingNanos;
    private boolean asked;
    private long askedNanos;
    private long gapNanos = FIRST_GAP_NANOS;
    private @Nullable SyncRequest request;

    /** Forgets the last exchange. The next member that answers is asked for its state. */
    void restart() {
        joined = false;
        differing = false;
        asked = false;
        gapNanos = FIRST_GAP_NANOS;
        request = null;
    }

    /** A member answered a ping. */
    void onAnswer(long nowNanos, Origin origin, Address address) {
        if (!joined) {
            ask(nowNanos, origin, address);
        }
    }

    /** A member that was marked dead or left is back. It may know members that this node does not. */
    void onReturned(long nowNanos, Origin origin, Address address) {
        ask(nowNanos, origin, address);
    }

    void onPeerHash(long nowNanos, Origin self, Origin peer, Address address, boolean same) {
        if (same) {
            differing = false;
            gapNanos = FIRST_GAP_NANOS;
            return;
        }
        if (!differing) {
            differing = true;
            differingNanos = nowNanos;
        }
        long patience = self.compareTo(peer) < 0 ? DIFFER_NANOS : DIFFER_NANOS + TIE_NANOS;
        if (nowNanos - differingNanos >= patience && ask(nowNanos, peer, address)) {
            gapNanos = Math.min(2 * gapNanos, LAST_GAP_NANOS);
        }
    }

    /** A full state from another member was merged. */
    void onFullState() {
        joined = true;
        differing = false;
    }

    boolean hasFullState() {
        return joined;
    }

    @Nullable SyncRequest poll() {
        SyncRequest next = request;
        request = null;
        return next;
    }

    private boolean ask(long nowNanos, Origin origin, Address address) {
        if (asked && nowNanos - askedNanos < gapNanos) {
            return false;
        }
        asked = true;
        askedNanos = nowNanos;
        request = new SyncRequest(address, origin);
        return true;
    }
}
