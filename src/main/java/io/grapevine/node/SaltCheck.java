package io.grapevine.node;

import io.grapevine.base.LogThrottle;
import io.grapevine.base.Now;
import io.grapevine.protocol.MemberRecord;
import org.jspecify.annotations.Nullable;

/**
 * Decides what follows when a member has another {@code gossip.salt}. A node that has not been ready yet exits when it meets a
 * ready member: so a rolling restart with a wrong salt ends at its first node. All others go on, and say so.
 */
final class SaltCheck {

    static final long GAP_NANOS = 600_000_000_000L;

    private final LogThrottle throttle = new LogThrottle(GAP_NANOS);
    private boolean wasReady;

    /** The node has become ready for the first time, or its readiness has changed since. */
    void onReadiness() {
        wasReady = true;
    }

    /** Returns the event to report, or null if the last one is not long ago. A fatal one ends this node. */
    @Nullable NodeEvent onDifference(Now now, MemberRecord member, boolean memberIsReady) {
        String text = "gossip.salt differs from that of " + member.name() + " (" + member.gossip()
                + "), so their digests would never agree; allowed: the cluster's original gossip.secret, on every node";
        if (!wasReady && memberIsReady) {
            return new NodeEvent(NodeEvent.Level.FATAL, "join-refused", text);
        }
        return throttle.count(now.nanos()) == 0 ? null : new NodeEvent(NodeEvent.Level.ALARM, "salt-differs", text);
    }
}
