package io.grapevine.http.exchange;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The Vert.x Web router, for the routes of operators and probes and for listings. Routes with a key cannot use it,
 * because it normalises paths, and {@code a/../b} is a key. For one event loop.
 */
final class WebRouter {

    private final Router router;
    private final Set<Route> mounted = EnumSet.noneOf(Route.class);
    /** The exchange that is passing through the router, which calls its handlers before it returns. */
    private @Nullable HttpExchange current;

    WebRouter(Vertx vertx) {
        this.router = Router.router(vertx);
        router.errorHandler(
                404,
                context -> current()
                        .refuse(404, "nothing is at " + context.request().path()));
        router.errorHandler(500, context -> current().fail(context.failure()));
    }

    void mount(Route route, Routes.Handler handler) {
        mounted.add(route);
        router.route(route.template()).handler(context -> {
            HttpExchange exchange = current();
            if (exchange.route() == route) {
                exchange.runGuarded(() -> handler.handle(exchange));
            } else {
                // Permissions were checked for another route.
                context.next();
            }
        });
    }

    boolean has(Route route) {
        return mounted.contains(route);
    }

    /** An invalid or missing host is refused here, because the router would log it as an error of the node. */
    void handle(HttpExchange exchange) {
        HttpServerRequest request = exchange.request();
        if (request.authority() == null && request.headers().contains(HttpHeaders.HOST)) {
            exchange.refuse(400, "the Host header is not a valid host");
            return;
        }
        if (request.authority() == null && request.version() != HttpVersion.HTTP_1_0) {
            exchange.refuse(400, "the request names no host; allowed: a Host header, or :authority in HTTP/2");
            return;
        }
        HttpExchange outer = current;
        current = exchange;
        try {
            router.handle(request);
        } finally {
            current = outer;
        }
    }

    private HttpExchange current() {
        return Objects.requireNonNull(current);
    }
}
