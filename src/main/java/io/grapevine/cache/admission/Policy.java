package io.grapevine.cache.admission;

/** The differences between the interfaces, as far as they are released or configured. */
public enum Policy {
    HTTP_MARK(KeyUse.QUORUM_READ, WhenLoading.REFUSE_MISSING, false, true),
    HTTP_REFUSE(KeyUse.QUORUM_READ, WhenLoading.REFUSE_MISSING, true, true),
    /** Replies have no mark, so reads need no lease. As in Redis, all that a client sent before a pause runs. */
    REDIS_SERVE(KeyUse.WRITE, WhenLoading.REFUSE_ALL, false, false),
    REDIS_REFUSE(KeyUse.QUORUM_READ, WhenLoading.REFUSE_ALL, true, true),
    /** A program shares the fate of its node, and cannot ask another one. */
    JAVA(KeyUse.CHANGE, WhenLoading.SERVE, false, false);

    enum WhenLoading {
        SERVE,
        REFUSE_MISSING,
        /** Also while only the strong keys are loading. */
        REFUSE_ALL
    }

    private final KeyUse leastUseWithLease;
    final WhenLoading whenLoading;
    private final boolean refusesWhenStale;
    /** Whether a write that may have waited in its socket during a pause is dropped if its client has closed. */
    final boolean checksBacklog;

    Policy(KeyUse leastUseWithLease, WhenLoading whenLoading, boolean refusesWhenStale, boolean checksBacklog) {
        this.leastUseWithLease = leastUseWithLease;
        this.whenLoading = whenLoading;
        this.refusesWhenStale = refusesWhenStale;
        this.checksBacklog = checksBacklog;
    }

    public boolean refusesWhenStale() {
        return refusesWhenStale;
    }

    boolean needsLease(KeyUse use) {
        return use.isAtLeast(leastUseWithLease);
    }
}
