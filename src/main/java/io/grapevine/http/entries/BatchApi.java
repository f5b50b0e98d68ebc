package io.grapevine.http.entries;

import io.grapevine.access.Permission;
import io.grapevine.cache.KeyOwner;
import io.grapevine.cache.Precondition;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.admission.KeyUse;
import io.grapevine.http.exchange.BodyKeys;
import io.grapevine.http.exchange.ConsistencyHeaders;
import io.grapevine.http.exchange.ConsistentRequests;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.exchange.Route;
import io.grapevine.http.guard.AccessGuard;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.ConditionalHeaders;
import io.grapevine.http.syntax.Ttls;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@code /v1/batch/get}, {@code /put} and {@code /delete}. It checks the whole request before anything runs.
 * From then on, each item succeeds or fails by itself, as a single request would. For one event loop.
 */
public final class BatchApi {

    /** The limit of a body, unless twice {@code cache.maxValueBytes} is more. */
    private static final int MAX_BODY_BYTES = 16 << 20;
    /** What a parsed item takes beside its texts. */
    private static final int ITEM_BYTES = 64;

    private record Batch(Route route, List<BatchItem> items, int bodyBytes) implements BodyKeys {
        @Override
        public int count() {
            return items.size();
        }

        @Override
        public byte[] key(int index) {
            return items.get(index).key;
        }

        @Override
        public KeyUse useIfMissing(int index) {
            if (route != Route.BATCH_PUT) {
                return route == Route.BATCH_GET ? KeyUse.READ_MISSING : KeyUse.CHANGE_MISSING;
            }
            WriteOptions options = items.get(index).options;
            return BodyKeys.useOfPut(options.precondition(), options.ttlNanos() == WriteOptions.KEEP_TTL);
        }
    }

    private final HttpLoop loop;
    private final ConsistentRequests consistent;
    private final int maxBodyBytes;
    private final String tooLong;

    public BatchApi(HttpLoop loop) {
        this.loop = loop;
        this.consistent = new ConsistentRequests(loop);
        this.maxBodyBytes = Math.max(MAX_BODY_BYTES, 2 * loop.cache().maxValueBytes());
        this.tooLong = "a batch has at most " + BatchItem.MAX_COUNT + " entries and " + maxBodyBytes + " bytes";
    }

    public void onRequest(HttpExchange exchange) throws BadRequestException {
        ConsistencyHeaders asked = ConsistencyHeaders.of(exchange);
        WriteOptions putOptions = exchange.route() == Route.BATCH_PUT ? putOptions(exchange) : null;
        if (NativeApi.refuseEncoded(exchange)) {
            return;
        }
        loop.bodies()
                .read(
                        exchange,
                        maxBodyBytes,
                        tooLong,
                        body -> parse(exchange, body, putOptions),
                        batch -> run(exchange, asked, batch.items, batch.bodyBytes));
    }

    private @Nullable Batch parse(HttpExchange exchange, byte[] body, @Nullable WriteOptions putOptions)
            throws BadRequestException {
        List<BatchItem> items = BatchItem.parse(body, putOptions, loop.cache().maxValueBytes());
        if (items.size() > BatchItem.MAX_COUNT) {
            exchange.refuse(413, tooLong);
            return null;
        }
        return new Batch(exchange.route(), items, body.length);
    }

    private static WriteOptions putOptions(HttpExchange exchange) throws BadRequestException {
        String ttl = exchange.query().value("ttl");
        long ttlNanos = ttl == null ? WriteOptions.DEFAULT_TTL : Ttls.parse("ttl", ttl);
        return new WriteOptions(WriteOptions.DEFAULT.contentType(), ttlNanos, Precondition.NONE, false);
    }

    private void run(HttpExchange exchange, @Nullable ConsistencyHeaders asked, List<BatchItem> items, int bodyBytes)
            throws BadRequestException {
        long inputBytes = bodyBytes + (long) ITEM_BYTES * items.size();
        if (exchange.route() == Route.BATCH_GET) {
            checkSourceKeys(items, asked);
            exchange.memory().runRead(inputBytes, () -> BatchRead.begin(exchange, consistent, asked, items));
        } else {
            checkDistinct(items);
            HttpExchange.Step write = () -> new BatchWrite(exchange, consistent, asked, items).begin();
            exchange.memory()
                    .runWrite(
                            inputBytes,
                            BatchResults.bytesWithoutValues(items),
                            () -> exchange.whenPrefixesKnown(write));
        }
    }

    /** The node can promise nothing about the version of a value that an upstream server has. */
    private void checkSourceKeys(List<BatchItem> items, @Nullable ConsistencyHeaders asked) throws BadRequestException {
        for (BatchItem item : items) {
            boolean asksForVersion = asked != null || item.conditions != ConditionalHeaders.NONE;
            if (asksForVersion && loop.cache().owners().of(item.key) == KeyOwner.SOURCE) {
                throw item.invalid(
                        "key", "belongs to an upstream server; allowed: no precondition and no consistency header");
            }
        }
    }

    /** Writes to strong keys travel side by side, so two of them to one key would have no order. */
    private static void checkDistinct(List<BatchItem> items) throws BadRequestException {
        Map<ByteBuffer, BatchItem> byKey = new HashMap<>();
        for (BatchItem item : items) {
            BatchItem earlier = byKey.put(ByteBuffer.wrap(item.key), item);
            if (earlier != null) {
                throw item.invalid("key", "is the key of " + earlier.name() + " too; allowed: each key once");
            }
        }
    }

    /** Returns the items that the caller has the right for, and counts them for it. The others get 403. */
    static List<BatchItem> permitted(
            HttpExchange exchange, List<BatchItem> items, Permission permission, BatchResults results) {
        AccessGuard guard = AccessGuard.of(exchange.loop());
        List<BatchItem> permitted = items;
        if (guard != null) {
            permitted = new ArrayList<>(items.size());
            for (BatchItem item : items) {
                String refusal = guard.refusalOfKey(exchange, permission, item.key);
                if (refusal == null) {
                    permitted.add(item);
                } else {
                    results.refuse(item, 403, refusal);
                }
            }
        }
        exchange.countKeys(permitted, item -> item.key);
        return permitted;
    }
}
