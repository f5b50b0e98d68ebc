package io.grapevine.redis.command;

import io.grapevine.cache.ByteKeyCache;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes commands that write several keys one step for all other commands of this port. Reads take no lock, so they look whether such a step is running.
 * Shared by all event loops.
 */
public final class AtomicSteps {

    private final ByteKeyCache cache;
    /** Odd while a step runs. Only changed under the node's lock. */
    private final AtomicLong version = new AtomicLong();

    public AtomicSteps(ByteKeyCache cache) {
        this.cache = cache;
    }

    /** Runs a step, or a part of one that is running on this thread. */
    public <T extends @Nullable Object> T write(Supplier<T> step) {
        return cache.withoutEviction(() -> {
            if ((version.get() & 1) != 0) {
                return step.get();
            }
            version.incrementAndGet();
            try {
                return step.get();
            } finally {
                version.incrementAndGet();
            }
        });
    }

    /** Runs a step that writes nothing. It keeps writers out, and reads go on beside it. */
    public <T extends @Nullable Object> T excludeWrites(Supplier<T> step) {
        return cache.withoutEviction(step);
    }

    /** Reads several keys, none of them in the middle of a step, and all at one time. */
    public <T extends @Nullable Object> T read(Supplier<T> reads) {
        long before = version.get();
        if ((before & 1) == 0) {
            T result = cache.atOneTime(reads);
            if (version.get() == before) {
                return result;
            }
        }
        return cache.atomically(reads);
    }

    /** Called before a single key is read: waits for a step that is running. */
    public void await() {
        if ((version.get() & 1) != 0) {
            cache.atomically(() -> null);
        }
    }
}
