package io.grapevine.node;

import org.jspecify.annotations.Nullable;

/** What a node that has started still lacks of the strong keys, whose service runs outside of the core. For callers that hold the node's lock. */
public final class StrongStart {

    private @Nullable String unreadyReason;
    private boolean isLoading;

    StrongStart() {}

    /**
     * @param reason why the node is not ready; null if strong keys do not hold it back
     * @param loading whether it is fetching them from a leader
     */
    public void set(@Nullable String reason, boolean loading) {
        unreadyReason = reason;
        isLoading = loading;
    }

    @Nullable String unreadyReason() {
        return unreadyReason;
    }

    boolean isLoading() {
        return isLoading;
    }
}
