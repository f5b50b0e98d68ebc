package io.grapevine.cache;

import io.grapevine.node.Staleness;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Lets a node catch up before it makes a write that depends on the current value. Most writes wait only a moment. One
 * that would create a key because it is missing waits longer, and is then refused: it would conflict with a put that is
 * about to arrive. An isolated node accepts all writes. Thread-safe.
 */
public final class StaleChanges {

    public static final String REFUSAL = "this node is catching up with the other members, and cannot tell yet whether"
            + " the key exists; nothing was changed; retry soon, or ask another node";

    /** Ends a wait if the node has stopped. */
    private static final long MAX_WAIT_SECONDS = 12;

    private final ByteKeyCache cache;
    private final Set<Runnable> waits = Collections.synchronizedSet(new LinkedHashSet<>());
    private volatile boolean isStopping;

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

    /** Runs an action, on any thread, when the node has caught up, or {@link #isFarBehind}. */
    public void whenCaughtUp(Runnable action) {
        Runnable once = new Runnable() {
            @Override
            public void run() {
                if (waits.remove(this)) {
                    action.run();
                }
            }
        };
        waits.add(once);
        if (isStopping) {
            once.run();
        } else {
            cache.driver.whenCaughtUp(once);
        }
    }

    /** Ends all waits for a catch-up, so that their clients get an answer before the node closes its ports. */
    public void onStopping() {
        isStopping = true;
        List.copyOf(waits).forEach(Runnable::run);
    }

    public boolean isStopping() {
        return isStopping;
    }

    /** Whether a write that would create an {@linkplain #isUnknown unknown} key is refused, instead of waiting. */
    public boolean isFarBehind() {
        return isStopping || cache.driver.staleness().isFarBehind();
    }

    /** Whether a key is missing here, but may be about to arrive. */
    public boolean isUnknown(byte[] address) {
        return isCatchingUp()
                && cache.owners().of(address) == KeyOwner.MERGED
                && cache.peek(address, cache.nanos()) == null;
    }

    public boolean isCatchingUp() {
        return cache.driver.staleness().at(cache.nanos()) == Staleness.CATCHING_UP;
    }

    /** As {@code TypedWrites.conditionally}. */
    public <T> T conditionally(Supplier<T> change) {
        return cache.driver.call((node, now) -> node.typedWrites().conditionally(now, change));
    }

    /**
     * Admits the write of a program. A thread that may not block neither waits nor is refused.
     *
     * @param createsIfMissing as {@link EntryWrite#createsIfMissing}
     */
    void admit(byte[] address, boolean createsIfMissing) {
        if (mustWait() && cache.router().mayWait() && cache.owners().of(address) == KeyOwner.MERGED) {
            await(this::whenSettled);
        }
        while (createsIfMissing && isUnknown(address) && cache.router().mayWait()) {
            if (isFarBehind() || !await(this::whenCaughtUp)) {
                throw new UnavailableException(REFUSAL);
            }
        }
    }

    private static boolean await(Consumer<Runnable> event) {
        CompletableFuture<Boolean> happened = new CompletableFuture<>();
        event.accept(() -> happened.complete(true));
        return happened.completeOnTimeout(false, MAX_WAIT_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
