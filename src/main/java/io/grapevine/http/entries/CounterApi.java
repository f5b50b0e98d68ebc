package io.grapevine.http.entries;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.EntryWrite;
import io.grapevine.cache.Precondition;
import io.grapevine.cache.TypedValues;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.WriteResult;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.Problem;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.ConditionalHeaders;
import io.grapevine.http.syntax.MediaType;
import io.grapevine.http.syntax.Query;
import io.grapevine.http.syntax.RequestTarget;
import io.grapevine.http.syntax.Ttls;
import io.vertx.core.http.HttpHeaders;
import java.math.BigInteger;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Answers {@code POST /v1/counters/{key}}, which adds to an entry as {@code INCRBY} does. For one event loop. */
public final class CounterApi {

    private record Addition(@Nullable String query, long amount, long min, long max, long ttlNanos) {}

    private final NativeApi entries;
    private final WriteOptionsParser parser = new WriteOptionsParser();
    /** A rate limiter sends the same query with each request. */
    private @Nullable Addition last;

    public CounterApi(NativeApi entries) {
        this.entries = entries;
    }

    public void onAdd(HttpExchange exchange) throws BadRequestException {
        byte[] key = exchange.key();
        if (key.length > TypedValues.MAX_KEY_BYTES && ByteKeyCache.keyOf(key) == key) {
            throw new BadRequestException(
                    "key",
                    "the key has " + key.length + " bytes; allowed for a counter: 1 to " + TypedValues.MAX_KEY_BYTES);
        }
        String query = RequestTarget.query(exchange.request().uri());
        Addition addition = last != null && Objects.equals(last.query, query) ? last : parse(exchange, query);
        last = addition;
        Precondition precondition =
                ConditionalHeaders.of(exchange.request().headers()).precondition();
        EntryWrite write = EntryWrite.increment(key, addition.amount, addition.ttlNanos)
                .withPrecondition(precondition)
                .within(addition.min, addition.max);
        entries.writeAndRead(exchange, write, result -> answer(exchange, write, result));
    }

    private Addition parse(HttpExchange exchange, @Nullable String rawQuery) throws BadRequestException {
        Query query = exchange.query();
        Long amount = query.number("add");
        if (amount == null) {
            throw new BadRequestException("add", "add is missing; allowed: a whole number, such as add=1 or add=-1");
        }
        long min = Objects.requireNonNullElse(query.number("min"), Long.MIN_VALUE);
        long max = Objects.requireNonNullElse(query.number("max"), Long.MAX_VALUE);
        if (min > max) {
            throw new BadRequestException("min", "min is " + min + "; allowed: at most max, which is " + max);
        }
        long ttlNanos = parser.ttlNanos(exchange.request().uri());
        if (ttlNanos == WriteOptions.KEEP_TTL) {
            // Every addition keeps the TTL.
            ttlNanos = WriteOptions.DEFAULT_TTL;
        }
        return new Addition(rawQuery, amount, min, max, ttlNanos);
    }

    private static void answer(HttpExchange exchange, EntryWrite write, WriteResult result) {
        CacheEntry entry = result.entry();
        if (!result.isDone() && !write.options.precondition().allows(entry)) {
            Problem.answer(exchange, 412, NativeApi.preconditionDetail(entry));
            return;
        }
        CharSequence seconds = entry == null ? "" : Ttls.header(entry.ttlNanos());
        if (entry != null) {
            exchange.header(Ttls.HEADER, seconds);
        }
        if (result.isDone()) {
            CacheEntry counter = result.written();
            exchange.header(HttpHeaders.ETAG, exchange.loop().etags().of(counter));
            CharSequence ttl = counter.ttlNanos() == WriteOptions.FOREVER ? "null" : seconds;
            long sum = Long.parseLong(counter.text());
            exchange.answer(200, MediaType.JSON, "{\"sum\":" + sum + ",\"ttl\":" + ttl + "}");
            return;
        }
        BigInteger sum = new BigInteger(entry == null ? "0" : entry.text()).add(BigInteger.valueOf(write.amount));
        boolean isBelow = sum.compareTo(BigInteger.valueOf(write.min)) < 0;
        String detail = "nothing was added: the sum would be " + sum + "; allowed: "
                + (isBelow ? "at least " + write.min + " (min)" : "at most " + write.max + " (max)");
        exchange.answer(409, MediaType.PROBLEM, Problem.bytes(409, detail, "parameter", isBelow ? "min" : "max"));
    }
}
