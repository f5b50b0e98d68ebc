package io.grapevine.cache.threads;

import io.vertx.core.Context;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of methods that wait, if a program calls them on an event loop of Vert.x: all else that runs there stands still. Once for each method. */
public final class EventLoopWarning {

    private static final Logger LOG = LoggerFactory.getLogger("io.grapevine.cache.EventLoopWarning");
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private EventLoopWarning() {}

    /** To be called by each method that waits. */
    public static void onWait(String method) {
        onWait(method, "");
    }

    /** @param instead what does the same without waiting */
    public static void onWait(String method, String instead) {
        if (Context.isOnEventLoopThread() && WARNED.add(method)) {
            LOG.warn("{} was called on an event loop, and blocks that loop while it waits; allowed: {}another thread, as in vertx.executeBlocking",
                    method, instead.isEmpty() ? "" : instead + ", or ");
        }
    }
}
