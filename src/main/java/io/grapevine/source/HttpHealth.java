package io.grapevine.source;

import io.grapevine.base.LogThrottle;
import io.grapevine.driver.LogContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whether an HTTP service behind a source works, by its last answers. It is told on one thread. */
final class HttpHealth {

    private static final Logger LOG = LoggerFactory.getLogger(HttpHealth.class);
    /** A service that fails now and then must not fill the log. */
    private static final long LOG_NANOS = 60_000_000_000L;

    private final String node;
    private final String prefix;
    private final String service;
    private final LogThrottle throttle = new LogThrottle(LOG_NANOS);
    private boolean isLogged;
    private volatile @Nullable String problem;

    /**
     * @param node the name of this one
     * @param service its address
     */
    HttpHealth(String node, String prefix, String service) {
        this.service = service;
        this.node = node;
        this.prefix = prefix;
    }

    /** In words for people; null if all is well. */
    @Nullable String problem() {
        return problem;
    }

    /** @param reason what the service does or does not do; it may begin with its address */
    void onFailed(String reason) {
        String words = reason.startsWith(service + " ") ? reason.substring(service.length() + 1) : reason;
        problem = words;
        if (throttle.count(System.nanoTime()) > 0) {
            isLogged = true;
            LogContext.of(node, () -> LOG.atWarn().addKeyValue(LogContext.EVENT, "source-failed").log("{} behind the source '{}' {}", service, prefix, words));
        }
    }

    void onLoaded(UpstreamAnswer loaded) {
        onReached();
        problem = loaded.value() == null || loaded.maxAgeMillis() > 0 ? null : "forbids caching its responses, by Cache-Control, Expires, Vary or Set-Cookie";
    }

    void onReached() {
        problem = null;
        if (isLogged) {
            isLogged = false;
            LogContext.of(node, () -> LOG.atInfo().addKeyValue(LogContext.EVENT, "source-works").log("{} behind the source '{}' can be used again", service, prefix));
        }
    }
}
