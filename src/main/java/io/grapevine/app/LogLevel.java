package io.grapevine.app;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Applies the field {@code logLevel} to the log of this process. Thread-safe. */
public final class LogLevel {

    /** The level that the environment or a Logback file has set; null until the first change. */
    private static @Nullable Level initial;

    private LogLevel() {}

    /** @param name null for the level that the process would have without the field */
    public static synchronized void set(@Nullable String name) {
        if (LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root) {
            if (initial == null) {
                initial = root.getLevel();
            }
            root.setLevel(name == null ? initial : Level.toLevel(name));
        }
    }
}
