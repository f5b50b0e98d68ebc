package io.grapevine.http.entries;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.KeyOrdering;
import io.grapevine.cache.KeyPage;
import io.grapevine.cache.KeyPart;
import io.grapevine.cache.KeyQuery;
import io.grapevine.cache.PageScan;
import io.grapevine.cache.PrefixRemoval;
import io.grapevine.cache.keys.KeyText;
import io.grapevine.http.exchange.ConsistencyHeaders;
import io.grapevine.http.exchange.ConsistentRequests;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.exchange.ScanRequests;
import io.grapevine.http.exchange.StrongRead;
import io.grapevine.http.guard.AccessGuard;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.MediaType;
import io.grapevine.http.syntax.Query;
import io.grapevine.http.syntax.RequestTarget;
import io.grapevine.http.syntax.ResponseBody;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers {@code /v1/entries}: lists the keys with a prefix, or removes them. For one event loop. */
public final class KeyListApi {

    private final ByteKeyCache cache;
    private final ScanRequests scans;
    private final ConsistentRequests consistent;

    public KeyListApi(HttpLoop loop) {
        this.cache = loop.cache();
        this.scans = new ScanRequests(loop.vertx(), "lists and removals by prefix");
        this.consistent = new ConsistentRequests(loop);
    }

    public void list(HttpExchange exchange) throws BadRequestException {
        ConsistencyHeaders.refuse(exchange, List.of(ConsistencyHeaders.ACKS, ConsistencyHeaders.READ));
        Query query = new Query(RequestTarget.query(exchange.request().uri()));
        KeyQuery keys = new KeyQuery(query.key("prefix"), query.key("after"), query.limit())
                .containing(new KeyPart(query.utf8("contains")))
                .foldedAt(query.each("delimiter"))
                .in(query.database());
        boolean follows = query.isTrue("changes");
        if (follows && query.database() > 0) {
            throw new BadRequestException("changes", "changes is true, but the change feed only covers database 0");
        }
        boolean hasValues = query.isTrue("values");
        int database = query.database();
        if (hasValues && !AccessGuard.mayRead(exchange, database, query.key("prefix"))) {
            return;
        }
        Runnable scanning = () -> {
            // Before the scan, so that no change is missing both on the page and behind this id.
            String changes = follows ? cache.changes().latestId() : null;
            PageScan scan = cache.scans().list(keys);
            scans.start(exchange, scan, true, () -> {
                KeyPage page = scan.page();
                exchange.answer(200, MediaType.JSON,
                        hasValues ? withValues(page, database, changes) : KeyPageJson.of(page, List.of(), changes));
                if (scan.needsOrder()) {
                    scans.startIdle(new KeyOrdering(cache));
                }
            });
        };
        ConsistencyHeaders asked = ConsistencyHeaders.of(exchange);
        boolean scansStrongKeys = cache.owners().leader().hasAnyWith(query.database(), query.key("prefix"));
        if (asked != null) {
            consistent.scan(exchange, asked, scansStrongKeys, scanning);
        } else if (scansStrongKeys) {
            StrongRead.ofScan(exchange, scanning);
        } else {
            scanning.run();
        }
    }

    /** Reads the entries of a page again, with their values. The page ends before the first value that does not fit. */
    private ResponseBody withValues(KeyPage page, int database, @Nullable String changes) {
        ValueAllowance allowance = new ValueAllowance(cache);
        List<KeyPage.Row> rows = new ArrayList<>();
        List<@Nullable CacheEntry> values = new ArrayList<>();
        long nanos = cache.nanos();
        for (KeyPage.Row row : page.entries()) {
            CacheEntry entry = cache.peek(ByteKeyCache.address(database, KeyText.bytes(row.key())), nanos);
            if (entry == null) {
                continue;
            }
            boolean hasValue = entry.isReadable() && allowance.tryTake(entry);
            if (!hasValue && entry.isReadable() && !allowance.isUnused()) {
                String last = rows.get(rows.size() - 1).key();
                List<String> prefixes = page.prefixes().stream()
                        .filter(prefix -> Arrays.compareUnsigned(KeyText.bytes(prefix), KeyText.bytes(last)) < 0)
                        .toList();
                return KeyPageJson.of(new KeyPage(rows, prefixes, last), values, changes);
            }
            int size = hasValue ? entry.valueLength() : entry.listedLength();
            rows.add(new KeyPage.Row(
                    row.key(), size, entry.contentType(), entry.ttlNanos(), entry.version(), entry.type()));
            values.add(hasValue ? entry : null);
        }
        return KeyPageJson.of(new KeyPage(rows, page.prefixes(), page.next()), values, changes);
    }

    public void remove(HttpExchange exchange) throws BadRequestException {
        ConsistencyHeaders.refuse(exchange, ConsistencyHeaders.ALL);
        Query query = new Query(RequestTarget.query(exchange.request().uri()));
        byte[] prefix = query.key("prefix");
        if (prefix.length == 0 && !"true".equals(query.value("all"))) {
            throw new BadRequestException("prefix", "the parameter prefix is missing or empty;"
                    + " allowed: the prefix of the keys to remove, or all=true to remove all entries");
        }
        int database = query.database();
        exchange.whenPrefixesKnown(() -> {
            PrefixRemoval scan = cache.scans().removePrefix(database, prefix, exchange.deadlineMillis());
            scans.start(exchange, scan, false, () -> exchange.answer(200, MediaType.JSON, "{\"removed\":" + scan.removedCount() + "}"));
        });
    }
}
