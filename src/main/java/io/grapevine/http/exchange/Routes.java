package io.grapevine.http.exchange;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.JsonText;
import io.grapevine.http.syntax.KeyPath;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The handlers of the {@linkplain Route routes}, and what the parts of a node add to its cluster view and its readiness
 * probe. For one event loop.
 */
public final class Routes {

    /** Answers a request that the guards have let through, and whose method the route declares. */
    @FunctionalInterface
    public interface Handler {
        void handle(HttpExchange exchange) throws BadRequestException;
    }

    /** As a {@link Handler}, for some keys. Returns false if it leaves the request to the caller. */
    @FunctionalInterface
    public interface KeyHandler {
        boolean handle(HttpExchange exchange, byte[] key) throws BadRequestException;
    }

    private final WebRouter router;
    private KeyHandler sourceKeys = (exchange, key) -> false;
    private final Map<Route, Map<HttpMethod, Handler>> handlers = new EnumMap<>(Route.class);
    private final Map<String, JsonText.Content> clusterFields = new LinkedHashMap<>();
    private final Map<Route, Predicate<byte[]>> keyFinders = new EnumMap<>(Route.class);
    private Supplier<@Nullable String> leaderProbe = () -> null;

    public Routes(Vertx vertx) {
        this.router = new WebRouter(vertx);
    }

    /** Registers one handler for all methods of a route. */
    public void on(Route route, Handler handler) {
        route.operations().forEach(operation -> on(route, operation.method(), handler));
    }

    /** Registers the handler of one method, in place of an earlier one. That of {@code GET} also gets {@code HEAD}. */
    public void on(Route route, HttpMethod method, Handler handler) {
        handlers.computeIfAbsent(route, absent -> new HashMap<>()).put(method, handler);
    }

    /** As {@link #on(Route, Handler)}, behind the {@linkplain WebRouter router}. Only for routes without a key. */
    public void mount(Route route, Handler handler) {
        on(route, handler);
        router.mount(route, this::serve);
    }

    public void dispatch(HttpExchange exchange) throws BadRequestException {
        if (router.has(exchange.route())) {
            router.handle(exchange);
        } else {
            serve(exchange);
        }
    }

    private void serve(HttpExchange exchange) throws BadRequestException {
        Route route = exchange.route();
        Operation operation = route.operation(exchange.method());
        HttpMethod method = operation == null ? exchange.method() : operation.method();
        Handler handler = handlers.getOrDefault(route, Map.of()).get(method);
        if (handler != null) {
            runWithinBudget(exchange, handler);
        } else if (method == HttpMethod.OPTIONS) {
            exchange.answerOptions();
        } else if (operation == null) {
            exchange.refuseMethod();
        } else {
            BodyReader.refuseUnread(exchange, route.part().status, route.part().absence);
        }
    }

    /** Applies the rules of {@link ExchangeMemory} to a request, by the traits that its route declares. */
    private static void runWithinBudget(HttpExchange exchange, Handler handler) throws BadRequestException {
        Route route = exchange.route();
        ExchangeMemory memory = exchange.memory();
        if (!route.changes(exchange.method())) {
            memory.runRead(0, () -> handler.handle(exchange));
        } else if (route.has(exchange.method(), Operation.Trait.RETURNS_VALUE)
                && (!route.has(Parameter.VALUES) || exchange.query().isTrue("values"))) {
            memory.runRead(0, () -> {
                ByteKeyCache cache = exchange.loop().cache();
                byte[] key = KeyPath.decode(exchange.path(), route.keyFrom());
                CacheEntry entry = key == null ? null : cache.peek(key, cache.nanos());
                if (entry == null || !entry.isReadable() || memory.render(entry, 1)) {
                    memory.forbidRetry();
                    handler.handle(exchange);
                }
            });
        } else {
            handler.handle(exchange);
        }
    }

    /** Says whether this node has a key, for a route whose keys are no entries. */
    public void findKeysBy(Route route, Predicate<byte[]> finder) {
        keyFinders.put(route, finder);
    }

    boolean lacks(Route route, byte[] key) {
        Predicate<byte[]> finder = keyFinders.get(route);
        return finder != null && !finder.test(key);
    }

    /** Registers the handler of {@link Route#ENTRY} for the keys whose owner is a source. */
    public void onSourceKeys(KeyHandler handler) {
        sourceKeys = handler;
    }

    /** Returns false if no part handles such keys. */
    public boolean dispatchToSource(HttpExchange exchange, byte[] key) throws BadRequestException {
        return sourceKeys.handle(exchange, key);
    }

    /** Adds a field to {@code GET /v1/cluster}, or replaces it. The writer writes the name too, or nothing. */
    public void clusterField(String name, JsonText.Content writer) {
        clusterFields.put(name, writer);
    }

    public Collection<JsonText.Content> clusterFields() {
        return clusterFields.values();
    }

    /** Sets what {@code GET /health/ready?strong=true} asks: why the node is not ready, or null. */
    public void leaderProbe(Supplier<@Nullable String> probe) {
        leaderProbe = probe;
    }

    public @Nullable String leaderProbeFailure() {
        return leaderProbe.get();
    }
}
