package io.grapevine.jcache;

import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.cache.configuration.CacheEntryListenerConfiguration;
import javax.cache.event.CacheEntryCreatedListener;
import javax.cache.event.CacheEntryEvent;
import javax.cache.event.CacheEntryEventFilter;
import javax.cache.event.CacheEntryExpiredListener;
import javax.cache.event.CacheEntryListener;
import javax.cache.event.CacheEntryListenerException;
import javax.cache.event.CacheEntryRemovedListener;
import javax.cache.event.CacheEntryUpdatedListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A listener of a program. One that is not synchronous has a thread of its own, and events that wait for it. */
final class Listener<K, V> {

    /** Past this, writers call the listener themselves, so that no event is lost. */
    private static final int MAX_WAITING = 65_536;

    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

    private final CacheEntryListenerConfiguration<K, V> configuration;
    private final CacheEntryListener<? super K, ? super V> listener;
    private final @Nullable CacheEntryEventFilter<? super K, ? super V> filter;
    private final @Nullable ThreadPoolExecutor thread;

    Listener(CacheEntryListenerConfiguration<K, V> configuration) {
        this.configuration = configuration;
        this.listener = Parts.create("a listener", configuration.getCacheEntryListenerFactory());
        this.filter = Parts.createIfAny("a listener's filter", configuration.getCacheEntryEventFilterFactory());
        this.thread = configuration.isSynchronous() ? null : thread();
    }

    private static ThreadPoolExecutor thread() {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(1, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(MAX_WAITING), work -> {
            Thread thread = new Thread(work, "jcache-listener");
            thread.setDaemon(true);
            return thread;
        }, new ThreadPoolExecutor.CallerRunsPolicy());
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    CacheEntryListenerConfiguration<K, V> configuration() {
        return configuration;
    }

    void tell(Event<K, V> event) {
        if (thread == null) {
            call(event);
        } else {
            thread.execute(() -> {
                try {
                    call(event);
                } catch (RuntimeException | Error e) {
                    LOG.error("A listener threw an exception; it still gets the next event", e);
                }
            });
        }
    }

    private void call(Event<K, V> event) {
        try {
            if (filter == null || filter.evaluate(event)) {
                dispatch(event);
            }
        } catch (Throwable e) {
            throw e instanceof CacheEntryListenerException thrown ? thrown : new CacheEntryListenerException("a listener failed", e);
        }
    }

    @SuppressWarnings("unchecked")
    private void dispatch(Event<K, V> event) {
        List<CacheEntryEvent<? extends K, ? extends V>> events = List.of(event);
        switch (event.getEventType()) {
            case CREATED -> {
                if (listener instanceof CacheEntryCreatedListener<?, ?> created) {
                    ((CacheEntryCreatedListener<K, V>) created).onCreated(events);
                }
            }
            case UPDATED -> {
                if (listener instanceof CacheEntryUpdatedListener<?, ?> updated) {
                    ((CacheEntryUpdatedListener<K, V>) updated).onUpdated(events);
                }
            }
            case REMOVED -> {
                if (listener instanceof CacheEntryRemovedListener<?, ?> removed) {
                    ((CacheEntryRemovedListener<K, V>) removed).onRemoved(events);
                }
            }
            case EXPIRED -> {
                if (listener instanceof CacheEntryExpiredListener<?, ?> expired) {
                    ((CacheEntryExpiredListener<K, V>) expired).onExpired(events);
                }
            }
        }
    }

    void close() {
        if (thread != null) {
            thread.shutdown();
        }
        Steps steps = new Steps();
        steps.take(() -> Parts.close(listener));
        steps.take(() -> Parts.close(filter));
        steps.end();
    }
}
