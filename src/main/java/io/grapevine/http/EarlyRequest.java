package io.grapevine.http;

import io.grapevine.http.exchange.EventSourceRetry;
import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.http.exchange.Route;
import io.grapevine.http.guard.AllowedOrigins;
import io.grapevine.http.syntax.Freshness;
import io.grapevine.http.syntax.MediaType;
import io.grapevine.http.syntax.RequestTarget;
import io.grapevine.http.syntax.RetryHeaders;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;

/** Refuses requests that arrive after the port has opened, and before the node exists. */
final class EarlyRequest {

    private static final String REASON = "the node is starting";

    private EarlyRequest() {}

    static void refuse(HttpServerRequest request, HttpSettings settings) {
        Route route = Route.of(RequestTarget.path(request.uri()));
        new AllowedOrigins(settings.origins()).admit(request, route);
        if (EventSourceRetry.replaces(503, route, request)) {
            request.response()
                    .putHeader(HttpHeaders.DATE, HttpLoop.currentDate())
                    .putHeader(HttpHeaders.CONTENT_TYPE, MediaType.EVENT_STREAM)
                    .putHeader(HttpHeaders.CACHE_CONTROL, Freshness.NO_STORE)
                    .end(EventSourceRetry.body(1, REASON));
        } else {
            request.response().putHeader(RetryHeaders.REFUSED, "true");
            InvalidRequest.answer(request, 503, REASON);
        }
    }
}
