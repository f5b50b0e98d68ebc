package io.grapevine.node;

import io.grapevine.base.Address;
import io.grapevine.base.LogThrottle;
import io.grapevine.base.Now;
import org.jspecify.annotations.Nullable;

/** Reports messages that this node cannot open, at most once a minute: mostly, a secret differs between two nodes. */
final class ForgeryLog {

    static final long GAP_NANOS = 60_000_000_000L;

    private final LogThrottle throttle = new LogThrottle(GAP_NANOS);

    /**
     * Counts a message.
     *
     * @param from where it came from; null for a stream
     * @return the line for the log, or null if it is too early for one
     */
    @Nullable NodeEvent onForged(Now now, @Nullable Address from) {
        long count = throttle.count(now.nanos());
        if (count == 0) {
            return null;
        }
        String text = "cannot decrypt messages" + (from == null ? " of a stream" : " from " + from)
                + ": they are encrypted with a secret that this node does not have, or damaged (" + count
                + " since the last report). If the sender is a member, compare gossip.secret and gossip.secrets";
        return new NodeEvent(NodeEvent.Level.WARN, "secret-differs", text);
    }
}
