package io.grapevine.redis.scripts;

import io.grapevine.base.LogText;
import io.grapevine.base.LogThrottle;
import io.grapevine.driver.LogContext;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Writes what scripts have to say into the node's log, at most one line a second. For one thread at a time. */
final class ScriptLog {

    private static final Logger LOG = LoggerFactory.getLogger("io.grapevine.redis.ScriptLog");
    private static final List<Level> LEVELS = List.of(Level.DEBUG, Level.DEBUG, Level.INFO, Level.WARN);
    private static final long GAP_NANOS = 1_000_000_000L;
    private static final int MAX_LENGTH = 1_000;

    private final String node;
    private final LogThrottle throttle = new LogThrottle(GAP_NANOS);

    ScriptLog(String node) {
        this.node = node;
    }

    /** @param level as in Redis, from 0 for details to 3 for warnings */
    void write(int level, String text) {
        long times = throttle.count(System.nanoTime(), () -> LOG.isEnabledForLevel(LEVELS.get(level)));
        if (times > 0) {
            String shown = LogText.escape(text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) + "…" : text);
            LogContext.of(node, () -> LOG.atLevel(LEVELS.get(level)).log("A script of a Redis client says: {}{}", shown,
                    times > 1 ? " (and " + (times - 1) + " lines more since the last one)" : ""));
        }
    }
}
