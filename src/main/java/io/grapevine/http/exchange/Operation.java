package io.grapevine.http.exchange;

import static io.grapevine.http.exchange.Parameter.CONFIRM;
import static io.grapevine.http.exchange.Parameter.DRY_RUN;
import static io.grapevine.http.exchange.Parameter.OVERWRITE;
import static io.grapevine.http.exchange.Parameter.TOKEN;
import static io.grapevine.http.exchange.Parameter.TTL;

import io.vertx.core.http.HttpMethod;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One method of a {@link Route}, and the input that it takes.
 *
 * @param parameters the query parameters that it obeys
 * @param tolerated parameters that cannot change its result, so that clients may use one URL for several methods
 */
public record Operation(HttpMethod method, List<Parameter> parameters, List<Parameter> tolerated, Set<Trait> traits) {

    public enum Trait {
        /** It changes something, so it needs the right to write. */
        CHANGES,
        /** It also answers {@code HEAD}. */
        HEAD,
        /** Its handler reads the request body. */
        BODY,
        /** It evaluates {@code If-Match} and {@code If-None-Match}. */
        CONDITIONAL,
        /** It returns the value of its key; only with {@code values=true} if it has that parameter. */
        RETURNS_VALUE,
        /** If its key is missing, its answer says so. An operation on all keys with a prefix always does. */
        REPORTS_MISSING,
        /** If its key is missing, it creates the key. Otherwise, it changes the value. */
        CREATES_MISSING,
        /** It takes time in proportion to the stored value, however short its body is. */
        REWRITES_VALUE
    }

    private static final Parameter[] ONLY_FOR_WRITES = {TTL, DRY_RUN, CONFIRM, OVERWRITE, TOKEN};

    /** A {@code GET} that changes nothing. */
    static Operation get(Parameter... parameters) {
        return of(HttpMethod.GET, Trait.HEAD, parameters).tolerating(ONLY_FOR_WRITES);
    }

    /** A {@code GET} of a page or a probe, in which no other parameter could select anything. */
    static Operation page(Parameter... parameters) {
        return get(parameters).tolerating(Parameter.values());
    }

    /** A {@code GET} that changes something, because clients of other servers send it. */
    static Operation changingGet() {
        return of(HttpMethod.GET, Trait.CHANGES);
    }

    static Operation put(Parameter... parameters) {
        return of(HttpMethod.PUT, Trait.CHANGES, parameters);
    }

    static Operation patch(Parameter... parameters) {
        return of(HttpMethod.PATCH, Trait.CHANGES, parameters);
    }

    static Operation post(Parameter... parameters) {
        return of(HttpMethod.POST, Trait.CHANGES, parameters);
    }

    static Operation delete(Parameter... parameters) {
        return of(HttpMethod.DELETE, Trait.CHANGES, parameters);
    }

    private static Operation of(HttpMethod method, Trait trait, Parameter... parameters) {
        return new Operation(method, List.of(parameters), List.of(), EnumSet.of(trait));
    }

    Operation tolerating(Parameter... harmless) {
        List<Parameter> others = Stream.of(harmless).filter(parameter -> !parameters.contains(parameter)).toList();
        return new Operation(method, parameters, others, traits);
    }

    Operation with(Trait... more) {
        Set<Trait> all = EnumSet.copyOf(List.of(more));
        all.addAll(traits);
        return new Operation(method, parameters, tolerated, all);
    }

    Operation without(Trait trait) {
        Set<Trait> rest = EnumSet.copyOf(traits);
        rest.remove(trait);
        return new Operation(method, parameters, tolerated, rest);
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }
}
