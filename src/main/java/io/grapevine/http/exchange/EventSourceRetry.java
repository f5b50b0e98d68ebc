package io.grapevine.http.exchange;

import io.grapevine.http.syntax.Freshness;
import io.grapevine.http.syntax.MediaType;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;

/**
 * The temporary refusal of a feed, in the form that an {@code EventSource} survives. A browser gives up for good at any
 * status but 200, and reconnects when a stream ends (HTML Standard §9.2). So it gets a stream without events.
 */
public final class EventSourceRetry {

    private EventSourceRetry() {}

    /** Whether a refusal with this status has to take this form. */
    public static boolean replaces(int status, Route route, HttpServerRequest request) {
        return (status == 429 || status == 503)
                && route == Route.CHANGES
                && request.method() == HttpMethod.GET
                && "text/event-stream".equalsIgnoreCase(request.getHeader(HttpHeaders.ACCEPT));
    }

    /** The whole stream, with the reason as a comment. It has no empty line, which could reset the last event id. */
    public static String body(long delaySeconds, String reason) {
        return "retry: " + delaySeconds * 1_000 + "\n: " + reason + "\n";
    }

    /** Also ends an HTTP/1.1 connection, so that the next attempt can reach another node. */
    static void answer(HttpExchange exchange, String reason) {
        String retryAfter = exchange.response().headers().get(HttpHeaders.RETRY_AFTER);
        exchange.endConnection();
        exchange.header(HttpHeaders.CACHE_CONTROL, Freshness.NO_STORE)
                .answer(200, MediaType.EVENT_STREAM, body(retryAfter == null ? 1 : Long.parseLong(retryAfter), reason));
    }
}
