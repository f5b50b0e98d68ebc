package io.grapevine.cache;

import static io.grapevine.base.Check.notNull;
import static io.grapevine.base.Check.that;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How a {@link TypedCache} loads values. Use the same on all nodes.
 *
 * @param ttl how long a value is fresh; null for {@code cache.defaultTtl} of the config
 * @param timeout how long the loader may take, 1 ms to 1 h
 * @param refreshAhead the final fraction of the ttl, from 0 to 0.9, in which a read starts a reload in the background. The read itself does not
 *     wait
 * @param oldValues how long an expired value is still served while the loader fails. Clients that bypass this cache see the value for that long in
 *     any case
 */
public record LoadOptions(@Nullable Duration ttl, Duration timeout, double refreshAhead, Duration oldValues) {

    private static final Duration MAX_TIMEOUT = Duration.ofHours(1);
    private static final Duration MAX_OLD = Duration.ofDays(3_650);

    /** The default ttl, 10 s for the loader, loading again in the last tenth of the ttl, and no old values. */
    public static final LoadOptions DEFAULT = new LoadOptions(null, Duration.ofSeconds(10), 0.1, Duration.ZERO);

    public LoadOptions {
        that(ttl == null || !ttl.isNegative() && !ttl.isZero(), "ttl", String.valueOf(ttl), "more than 0");
        that(notNull("timeout", timeout).toMillis() >= 1 && timeout.compareTo(MAX_TIMEOUT) <= 0, "timeout", timeout, "1 ms to 1 h");
        that(refreshAhead >= 0 && refreshAhead <= 0.9, "refreshAhead", refreshAhead, "0 to 0.9");
        that(!notNull("oldValues", oldValues).isNegative() && oldValues.compareTo(MAX_OLD) <= 0, "oldValues", oldValues, "0 to 10 years");
    }

    /** The default options with this ttl. */
    public static LoadOptions ttl(Duration ttl) {
        return DEFAULT.withTtl(ttl);
    }

    public LoadOptions withTtl(Duration ttl) {
        return new LoadOptions(notNull("ttl", ttl), timeout, refreshAhead, oldValues);
    }

    public LoadOptions withTimeout(Duration timeout) {
        return new LoadOptions(ttl, timeout, refreshAhead, oldValues);
    }

    /** @param share 0 to 0.9 of the ttl; 0 for not at all */
    public LoadOptions withRefreshAhead(double share) {
        return new LoadOptions(ttl, timeout, share, oldValues);
    }

    public LoadOptions withOldValues(Duration oldValues) {
        return new LoadOptions(ttl, timeout, refreshAhead, oldValues);
    }
}
