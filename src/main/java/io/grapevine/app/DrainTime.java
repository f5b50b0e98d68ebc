package io.grapevine.app;

import io.grapevine.config.Durations;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * For how long a process goes on serving after SIGTERM, until its load balancer has dropped it. It is a variable and
 * not a config field, because it belongs to the deployment, and releases that do not know it have to start with it.
 */
public final class DrainTime {

    public static final String VARIABLE = "GRAPEVINE_DRAIN";
    public static final String ALLOWED = "off, or a duration from 1ms to 1h, such as 5s";

    private static final long MAX_NANOS = TimeUnit.HOURS.toNanos(1);

    private DrainTime() {}

    /** The time that the environment sets: 0 for no drain, and empty if the value is invalid. */
    public static OptionalLong nanos(Map<String, String> environment) {
        String text = environment.getOrDefault(VARIABLE, "").strip();
        if (text.isEmpty() || text.equalsIgnoreCase("off")) {
            return OptionalLong.of(0);
        }
        try {
            long nanos = Durations.parseNanos(text);
            return nanos <= MAX_NANOS ? OptionalLong.of(nanos) : OptionalLong.empty();
        } catch (IllegalArgumentException e) {
            return OptionalLong.empty();
        }
    }
}
