package io.grapevine.node.atomic;

import io.grapevine.node.atomic.Outcome.Status;

/** Counts the operations on atomic keys and locks that clients began at this node. Read it under the node's lock. */
public final class AtomicCounters {

    private final long[] ended = new long[Status.values().length];

    public void onEnded(Status status) {
        ended[status.ordinal()]++;
    }

    /** The operations that ended like this. */
    public long ended(Status status) {
        return ended[status.ordinal()];
    }
}
