package io.grapevine.tools.trial;

/**
 * A connection that a client keeps between two pipelines.
 *
 * @param usedNanos when its last answer came
 */
record KeptConnection(Connection connection, long usedNanos) {

    /** Nodes close a connection for HTTP on which nothing has moved for a minute. */
    private static final long IDLE_NANOS = 30_000_000_000L;

    /** Whether the node has to answer on it. A connection ends with the node's process, but the client notices that only when it sends the next command. */
    boolean isUsable(TestedNode node, Troubles troubles, long nowNanos) {
        return nowNanos - usedNanos < IDLE_NANOS && !troubles.hasRestartedSince(node, usedNanos);
    }
}
