package io.grapevine.http.exchange;

import io.grapevine.cache.ReadCounts;
import io.grapevine.cache.traffic.RequestTraffic;
import io.grapevine.http.exchange.RequestMeters.RequestMeter;
import io.vertx.core.http.HttpMethod;
import org.jspecify.annotations.Nullable;

/** Finds the request meter of a route and a method without hashing. For one event loop. */
public final class Meters {

    private static final HttpMethod[] METHODS = {
        HttpMethod.GET, HttpMethod.HEAD, HttpMethod.PUT, HttpMethod.POST, HttpMethod.PATCH, HttpMethod.DELETE, HttpMethod.OPTIONS
    };

    private final RequestMeters source;
    private final ReadCounts reads;
    private final RequestTraffic traffic;
    private final @Nullable Kind[] known = new Kind[Route.values().length * (METHODS.length + 1)];

    /** @param counts null if the requests are not {@linkplain Route#isWatched watched} */
    private record Kind(RequestMeter meter, RequestTraffic.@Nullable Counts counts) {}

    /** @param reads counts those that ask for one entry */
    Meters(RequestMeters source, ReadCounts reads, RequestTraffic traffic) {
        this.traffic = traffic;
        this.source = source;
        this.reads = reads;
    }

    /** Counts requests that got the same status after the same time. */
    public void onAnswered(Route route, HttpMethod method, int status, long nanos, int count) {
        Kind kind = kind(route, method);
        if (kind.counts != null) {
            // As in Redis, a miss or an unmet condition is no error.
            kind.counts.add(count, nanos, status >= 400 && status != 404 && status != 412);
        }
        boolean isRead = route.namesEntry() && (status < 400 || status == 404)
                && route.has(method, Operation.Trait.RETURNS_VALUE) && !route.changes(method);
        for (int i = 0; i < count; i++) {
            kind.meter.onAnswered(status, nanos);
            if (isRead) {
                reads.onRead(status != 404);
            }
        }
    }

    private Kind kind(Route route, HttpMethod method) {
        int index = 0;
        while (index < METHODS.length && METHODS[index] != method) {
            index++;
        }
        int slot = route.ordinal() * (METHODS.length + 1) + index;
        Kind kind = known[slot];
        if (kind == null) {
            String name = index < METHODS.length ? METHODS[index].name() : "other";
            kind = new Kind(source.of(route.api().label(), route.template(), name),
                    route.isWatched(method) ? traffic.newCounts(name + " " + route.template()) : null);
            known[slot] = kind;
        }
        return kind;
    }
}
