package io.grapevine.spring;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each reason why a cache keeps nothing once, because only a change of the program removes it. Thread-safe. */
final class OneTimeWarnings {

    /** Past it, further reasons are not logged. */
    private static final int MAX_REASONS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(GrapevineCache.class);
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

    private OneTimeWarnings() {}

    /** @param reason tells warnings apart. Unlike the text, it does not depend on a single value */
    static void warn(String reason, String text) {
        if (LOGGED.size() < MAX_REASONS && LOGGED.add(reason)) {
            LOG.warn("{}", text);
        }
    }
}
