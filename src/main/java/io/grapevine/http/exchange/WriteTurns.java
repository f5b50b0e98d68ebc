package io.grapevine.http.exchange;

import io.grapevine.cache.eventloop.WriteScheduler;
import io.grapevine.cache.eventloop.WriteScheduler.Kind;
import io.grapevine.http.exchange.HttpExchange.Step;
import io.grapevine.http.syntax.BadRequestException;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets HTTP requests that change entries wait in the {@link WriteScheduler}. A request with a body waits when that has
 * arrived, and any other one before its handler.
 */
public final class WriteTurns {

    private static final int MAX_SINGLE_BYTES = 16 << 10;
    private static final AttributeKey<WriteScheduler.Flow> FLOW = AttributeKey.valueOf(WriteTurns.class, "flow");

    private WriteTurns() {}

    public static void beforeHandler(HttpExchange exchange, Step handler) throws BadRequestException {
        if (exchange.loop().scheduler().isOpen()
                || !writesEntries(exchange)
                || exchange.route().has(exchange.method(), Operation.Trait.BODY)) {
            handler.run();
        } else {
            await(exchange, Kind.SINGLE, 0, handler);
        }
    }

    /** A batch always takes a turn, because a few hundred of them would occupy the event loop for a second. */
    static void afterBody(HttpExchange exchange, int bodyBytes, Step write) {
        boolean isBatch = exchange.route().need() == Need.KEY_IN_BODY;
        if (!isBatch && exchange.loop().scheduler().isOpen() || !writesEntries(exchange)) {
            exchange.runGuarded(write);
        } else {
            Kind kind = isBatch || bodyBytes > MAX_SINGLE_BYTES ? Kind.BULK : Kind.SINGLE;
            await(exchange, kind, bodyBytes, () -> exchange.staleness().resumeWrite(write));
        }
    }

    /** Redis commands take their turns one by one, because some of them only read. */
    private static boolean writesEntries(HttpExchange exchange) {
        Route route = exchange.route();
        return route.changes(exchange.method()) && route.usesLocalCopy() && route.api() != Api.REDIS;
    }

    private static void await(HttpExchange exchange, Kind kind, int bodyBytes, Step write) {
        WriteScheduler scheduler = exchange.loop().scheduler();
        Channel channel = exchange.channel();
        // The close listener outlives the wait, and must not keep the body in memory.
        AtomicReference<@Nullable Step> pending = new AtomicReference<>(write);
        WriteScheduler.Ticket ticket = scheduler.add(channel.eventLoop(), flowOf(channel), kind, bodyBytes, () -> {
            Step step = pending.getAndSet(null);
            if (step != null && !exchange.isClosed()) {
                exchange.runAgain(step);
            }
        });
        exchange.onClose(() -> {
            pending.set(null);
            scheduler.cancel(ticket);
        });
    }

    private static WriteScheduler.Flow flowOf(Channel connection) {
        WriteScheduler.Flow flow = connection.attr(FLOW).get();
        if (flow == null) {
            flow = new WriteScheduler.Flow();
            connection.attr(FLOW).set(flow);
        }
        return flow;
    }
}
