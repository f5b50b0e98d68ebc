package io.grapevine.http.guard;

import io.grapevine.http.exchange.Route;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lets the web pages of the origins in {@code http.origins} read responses (Fetch standard, "CORS protocol").
 *
 * <p>Credentials are never allowed: a page has to send its token itself, and cannot use the cookies or the client
 * certificate of its visitor. Requests with an {@code Origin} header do not take the fast path.
 */
public final class AllowedOrigins {

    /** How long a browser may remember a preflight. The request itself is still checked each time. */
    private static final String PREFLIGHT_SECONDS = "7200";

    private final Set<String> origins;

    public AllowedOrigins(List<String> listed) {
        this.origins = listed.stream().map(AllowedOrigins::serialized).collect(Collectors.toSet());
    }

    /** As browsers send it: in lower case, and without the default port (RFC 6454 §6.2). */
    private static String serialized(String origin) {
        return origin.toLowerCase(Locale.ROOT).replaceFirst("^(http://.*):80$|^(https://.*):443$", "$1$2");
    }

    /** Prepares the CORS headers of the response. Returns whether a page of a listed origin sent the request. */
    public boolean admit(HttpServerRequest request, Route route) {
        if (origins.isEmpty()) {
            return false;
        }
        String origin = request.getHeader(HttpHeaders.ORIGIN);
        boolean isListed = origin != null && origins.contains(origin);
        // At the last moment, because a handler that fails clears the headers.
        request.response().headersEndHandler(end -> {
            request.response().headers().add(HttpHeaders.VARY, HttpHeaders.ORIGIN);
            if (isListed) {
                allow(request, route, origin);
            }
        });
        return isListed;
    }

    private static void allow(HttpServerRequest request, Route route, String origin) {
        MultiMap headers = request.response().headers();
        headers.set(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN, origin)
                .set(HttpHeaders.ACCESS_CONTROL_EXPOSE_HEADERS, "*");
        if (request.method() == HttpMethod.OPTIONS) {
            // The wildcard does not cover Authorization.
            headers.set(HttpHeaders.ACCESS_CONTROL_ALLOW_HEADERS, "Authorization, *")
                    .set(HttpHeaders.ACCESS_CONTROL_ALLOW_METHODS, route.allow())
                    .set(HttpHeaders.ACCESS_CONTROL_MAX_AGE, PREFLIGHT_SECONDS);
        }
    }
}
