package io.grapevine.cache.threads;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * For whom the current thread is working, so that the log of writes can name the caller. Network interfaces set it before they call the cache. It costs nothing
 * until a node of this process has such a log.
 */
public final class CallerName {

    private static final ThreadLocal<@Nullable String> CURRENT = new ThreadLocal<>();
    private static volatile boolean wanted;

    private CallerName() {}

    /** From now on somebody asks for the names. */
    public static void want() {
        wanted = true;
    }

    public static boolean isWanted() {
        return wanted;
    }

    /** The name of the token or its subject; null if there is none, or for programs in the same process. */
    public static @Nullable String get() {
        return wanted ? CURRENT.get() : null;
    }

    /** Sets the name, and returns the one before, which the caller sets again at the end. */
    public static @Nullable String set(@Nullable String name) {
        if (!wanted) {
            return null;
        }
        String before = CURRENT.get();
        CURRENT.set(name);
        return before;
    }

    /** As {@link #as}, without a result. */
    public static void run(@Nullable String name, Runnable step) {
        CallerName.<@Nullable Void>as(name, () -> {
            step.run();
            return null;
        });
    }

    /** Runs a step for somebody. */
    public static <T extends @Nullable Object> T as(@Nullable String name, Supplier<T> step) {
        String before = set(name);
        try {
            return step.get();
        } finally {
            set(before);
        }
    }
}
