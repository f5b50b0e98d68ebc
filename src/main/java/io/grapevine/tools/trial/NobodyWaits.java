package io.grapevine.tools.trial;

import java.util.Locale;

/** Each command is answered, unless its node has trouble. */
final class NobodyWaits extends Judge {

    /** The longest that a command may take: while strong keys get a new leader, or voters are slow, it is ten seconds. */
    static final long MAX_NANOS = 20_000_000_000L;

    /** A lease is lost so long after a trouble began. */
    private static final long LEASE_NANOS = 10_000_000_000L;

    private final Troubles troubles;

    NobodyWaits(Troubles troubles) {
        super("each command is answered, and nobody waits for ever");
        this.troubles = troubles;
    }

    void onAnswer() {
        checked();
    }

    /** A command has waited for {@link #MAX_NANOS}. */
    void onLate(Command command, TestedNode node, String client, long sentNanos) {
        long now = System.nanoTime();
        troubles.askLater(node, node, sentNanos, now, () -> fault(String.format(Locale.ROOT, "%s got no answer to %s from %s, which answered others, for %.1f s",
                client, command, node, (now - sentNanos) / 1e9)));
    }

    /** The connection ended before the answer came. */
    void onBroken(Command command, TestedNode node, String client, long sentNanos, String reason) {
        // A node that is told to stop ends quiet connections first, and a client may send its next command at that moment. And a node that has lost its lease on keys with one
        // writer ends connections whose answers may be wrong: because it stood still itself, or did not reach the others.
        troubles.askLater(sentNanos - LEASE_NANOS, System.nanoTime() + Troubles.SEEN_NANOS,
                () -> fault(client + " sent " + command + " to " + node + ", and the connection ended without a response: " + reason));
    }
}
