package io.grapevine.tools.bench;

/** The requests of one connection. Only the connection's event loop uses it. */
sealed interface ConnectionRequests permits Preload, TimedLoad {

    /** There are no further requests. */
    long NEVER = Long.MAX_VALUE;

    /** When the next request is due, which may be in the past; {@link #NEVER} if there are none. */
    long nextDueNanos(long nowNanos);

    /** Takes the next request. */
    PlannedRequest take(long nowNanos);

    /** Whether to reconnect and go on if the connection is lost. */
    boolean surviveReconnects();

    /** Whether to stop waiting for answers. */
    boolean areAbandoned(long nowNanos);

    /** How many requests of the measured time were due but not taken. */
    long unsentCount();
}
