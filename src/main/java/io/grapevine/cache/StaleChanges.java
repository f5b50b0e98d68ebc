package io.grapevine.cache;

import io.grapevine.node.Staleness;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Lets a node catch up before it makes a write that depends on the current value. If that takes more than a moment, it
 * refuses to change a missing key, because the change would end with a put that is about to arrive. An isolated node
 * accepts all changes. For network interfaces. Thread-safe.
 */
public final class StaleChanges {

    public static final String REFUSAL = "this node is catching up with the other members, and cannot tell yet whether"
            + " the key exists; nothing was changed; retry soon, or ask another node";

    /** Ends a wait if the node has stopped. */
    private static final long MAX_WAIT_SECONDS = 2;

    private final ByteKeyCache cache;

    StaleChanges(ByteKeyCache cache) {
        this.cache = cache;
    }

    /** Whether the node expects to be fresh in a moment. The call also makes an idle node ask for a lease. */
    public boolean mustWait() {
        return cache.driver.staleness().isSettling(cache.nanos());
    }

    /** Runs an action, on any thread, when the wait is over. */
    public void whenSettled(Runnable action) {
        cache.driver.whenSettled(action);
    }

    /** Whether a change that would create this key is refused. To be asked after the wait. */
    public boolean refuses(byte[] address) {
        return isCatchingUp()
                && cache.owners().of(address) == KeyOwner.MERGED
                && cache.peek(address, cache.nanos()) == null;
    }

    public boolean isCatchingUp() {
        return cache.driver.staleness().at(cache.nanos()) == Staleness.CATCHING_UP;
    }

    /**
     * Admits the write of a program. A thread that may not block neither waits nor is refused.
     *
     * @param isChange whether it is a patch or an addition
     */
    void admit(byte[] address, boolean isChange) {
        if (mustWait() && cache.router().mayWait() && cache.owners().of(address) == KeyOwner.MERGED) {
            CompletableFuture<Boolean> settled = new CompletableFuture<>();
            whenSettled(() -> settled.complete(true));
            settled.completeOnTimeout(false, MAX_WAIT_SECONDS, TimeUnit.SECONDS).join();
        }
        if (isChange && refuses(address) && cache.router().mayWait()) {
            throw new UnavailableException(REFUSAL);
        }
    }
}
