package io.grapevine.http.entries;

import io.grapevine.access.Permission;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.KeyOwner;
import io.grapevine.http.exchange.ConsistencyHeaders;
import io.grapevine.http.exchange.ConsistentRequests;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.StrongRead;
import io.grapevine.http.syntax.ConditionalHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to answer {@code POST /v1/batch/get}. If its response has to wait for memory, all that it has read is
 * dropped, and a new attempt follows. For the event loop of the request.
 */
final class BatchRead {

    /** How many keys are loaded from upstream servers at a time. */
    private static final int LOADS = 32;

    private final HttpExchange exchange;
    private final ByteKeyCache cache;
    private final BatchResults results;
    private final ValueAllowance allowance;
    private final List<BatchItem> ofSources = new ArrayList<>(0);

    private BatchRead(HttpExchange exchange, List<BatchItem> items) {
        this.exchange = exchange;
        this.cache = exchange.loop().cache();
        this.results = new BatchResults(exchange, items);
        this.allowance = new ValueAllowance(cache);
    }

    static void begin(
            HttpExchange exchange,
            ConsistentRequests consistent,
            @Nullable ConsistencyHeaders asked,
            List<BatchItem> items) {
        BatchRead read = new BatchRead(exchange, items);
        List<BatchItem> permitted = BatchApi.permitted(exchange, items, Permission.READ, read.results);
        if (asked == null || asked.session() == null && asked.read() == null) {
            read.readPlainly(permitted);
        } else if (asked.read() == null || read.reserveMemory()) {
            read.readConsistently(permitted, consistent, asked);
        }
    }

    /** For values that are collected while the request waits for others. Returns false if it has to wait for that. */
    private boolean reserveMemory() {
        return exchange.memory().reserve(allowance.maxBytes());
    }

    private void readPlainly(List<BatchItem> items) {
        List<BatchItem> own = new ArrayList<>(items.size());
        boolean hasStrongKeys = false;
        for (BatchItem item : items) {
            KeyOwner owner = cache.owners().of(item.key);
            (owner == KeyOwner.SOURCE ? ofSources : own).add(item);
            hasStrongKeys |= owner == KeyOwner.STRONG;
        }
        if (!ofSources.isEmpty() && !reserveMemory()) {
            return;
        }
        if (hasStrongKeys) {
            // One round trip to the leader serves all of them.
            StrongRead.ofScan(exchange, () -> readHere(own));
        } else {
            readHere(own);
        }
    }

    private void readHere(List<BatchItem> items) {
        long nanos = cache.nanos();
        boolean isStale = exchange.response().headers().contains(ConsistencyHeaders.STALE);
        for (BatchItem item : items) {
            if (isStale && cache.owners().leader().lacksOwnWrite(item.key)) {
                results.refuse(item, 503, StrongRead.LACKS_OWN_WRITE);
            } else {
                onRead(item, cache.getMerged(item.key, nanos));
            }
        }
        load(0);
    }

    private void readConsistently(List<BatchItem> items, ConsistentRequests consistent, ConsistencyHeaders asked) {
        consistent.forEach(
                exchange,
                asked,
                items.stream().map(item -> item.key).toList(),
                (index, request) -> {
                    BatchItem item = items.get(index);
                    boolean isMajority = asked.read() != null && cache.owners().of(item.key) == KeyOwner.MERGED;
                    CacheEntry entry = isMajority ? request.confirmed() : cache.get(item.key, cache.nanos());
                    return () -> onRead(item, entry);
                },
                (index, reason) -> results.refuse(items.get(index), 503, reason),
                results::send);
    }

    private void onRead(BatchItem item, @Nullable CacheEntry entry) {
        cache.httpReads().onRead(entry != null);
        String version = entry == null || item.conditions == ConditionalHeaders.NONE ? "" : entry.version();
        if (entry == null) {
            results.set(item, 404, null);
        } else if (item.conditions.failsIfMatch(version)) {
            results.refuse(item, 412, NativeApi.preconditionDetail(entry));
        } else if (item.conditions.isKnown(version)) {
            results.set(item, 304, entry);
        } else if (admits(item, entry)) {
            results.set(item, 200, entry);
        }
    }

    /** Refuses the item unless the response can have its value. */
    private boolean admits(BatchItem item, CacheEntry entry) {
        if (!entry.isReadable()) {
            results.refuse(item, 501, "a newer release has written this value, and this node cannot read it");
        } else if (!allowance.tryTake(entry)) {
            String limit = "the values of one response have at most " + allowance.maxBytes() + " bytes";
            results.refuse(item, 413, limit + "; ask for this key in another request");
        }
        return !results.has(item);
    }

    /** Loads the keys of sources from this one on, and then sends the response. */
    private void load(int from) {
        if (from >= ofSources.size()) {
            results.send();
            return;
        } else if (exchange.isClosed()) {
            return;
        }
        Executor executor = exchange.executor();
        CompletableFuture<?>[] loads = ofSources.subList(from, Math.min(from + LOADS, ofSources.size())).stream()
                .map(item -> cache.owners()
                        .load(item.key)
                        .handleAsync((entry, failure) -> onLoaded(item, entry, failure), executor)
                        .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(loads)
                .whenCompleteAsync((all, failure) -> exchange.runGuarded(() -> load(from + LOADS)), executor);
    }

    private BatchItem onLoaded(BatchItem item, @Nullable CacheEntry entry, @Nullable Throwable failure) {
        if (failure != null) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            results.refuse(item, 503, String.valueOf((cause == null ? failure : cause).getMessage()));
        } else if (entry == null) {
            results.set(item, 404, null);
        } else if (admits(item, entry)) {
            results.setFromSource(item, entry);
        }
        return item;
    }
}
