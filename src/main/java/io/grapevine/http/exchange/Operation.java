package io.grapevine.http.exchange;

import static io.grapevine.http.exchange.Parameter.CONFIRM;
import static io.grapevine.http.exchange.Parameter.DRY_RUN;
import static io.grapevine.http.exchange.Parameter.OVERWRITE;
import static io.grapevine.http.exchange.Parameter.TOKEN;
import static io.grapevine.http.exchange.Parameter.TTL;

import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.stream.Stream;

/**
 * One method of a {@link Route}, and the input that it takes.
 *
 * @param parameters the query parameters that it obeys
 * @param tolerated parameters that cannot change its result, so that clients may use one URL for several methods
 * @param answersHead whether it also answers {@code HEAD}
 * @param readsBody whether its handler reads the request body
 * @param isConditional whether it evaluates {@code If-Match} and {@code If-None-Match}
 */
public record Operation(
        HttpMethod method,
        List<Parameter> parameters,
        List<Parameter> tolerated,
        boolean answersHead,
        boolean readsBody,
        boolean isConditional) {

    private static final List<Parameter> ONLY_FOR_WRITES = List.of(TTL, DRY_RUN, CONFIRM, OVERWRITE, TOKEN);

    /** A {@code GET} that changes nothing. */
    static Operation get(Parameter... parameters) {
        return of(HttpMethod.GET, parameters).tolerating(ONLY_FOR_WRITES.toArray(Parameter[]::new));
    }

    /** A {@code GET} of a page or a probe, in which no other parameter could select anything. */
    static Operation page(Parameter... parameters) {
        return of(HttpMethod.GET, parameters).tolerating(Parameter.values());
    }

    /** A {@code GET} that changes something, because clients of other servers send it. */
    static Operation changingGet() {
        return of(HttpMethod.GET).withoutHead();
    }

    static Operation put(Parameter... parameters) {
        return of(HttpMethod.PUT, parameters);
    }

    static Operation patch(Parameter... parameters) {
        return of(HttpMethod.PATCH, parameters);
    }

    static Operation post(Parameter... parameters) {
        return of(HttpMethod.POST, parameters);
    }

    static Operation delete(Parameter... parameters) {
        return of(HttpMethod.DELETE, parameters);
    }

    private static Operation of(HttpMethod method, Parameter... parameters) {
        return new Operation(method, List.of(parameters), List.of(), method == HttpMethod.GET, false, false);
    }

    Operation tolerating(Parameter... harmless) {
        List<Parameter> others = Stream.of(harmless).filter(parameter -> !parameters.contains(parameter)).toList();
        return new Operation(method, parameters, others, answersHead, readsBody, isConditional);
    }

    Operation withoutHead() {
        return new Operation(method, parameters, tolerated, false, readsBody, isConditional);
    }

    Operation withBody() {
        return new Operation(method, parameters, tolerated, answersHead, true, isConditional);
    }

    Operation conditional() {
        return new Operation(method, parameters, tolerated, answersHead, readsBody, true);
    }
}
