package io.grapevine.http.feed;

import io.grapevine.access.Permission;
import io.grapevine.access.Rights;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.ChangeLog;
import io.grapevine.http.exchange.ConsistencyHeaders;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.guard.AccessGuard;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.Query;
import io.grapevine.http.syntax.Quote;
import io.grapevine.http.syntax.RequestTarget;
import io.netty.util.AsciiString;
import io.vertx.core.http.HttpHeaders;
import org.jspecify.annotations.Nullable;

/** Answers {@code /v1/changes}, whose response goes on for as long as the client reads it. For one event loop. */
public final class ChangesApi {

    private static final AsciiString LAST_EVENT_ID = AsciiString.cached("last-event-id");
    /** Tells nginx to pass on each part of the response at once. */
    private static final AsciiString BUFFERING = AsciiString.cached("x-accel-buffering");

    private final HttpLoop loop;
    private final OpenFeeds open;
    private @Nullable ChangeFeed feed;

    public ChangesApi(HttpLoop loop, OpenFeeds open) {
        this.loop = loop;
        this.open = open;
    }

    /** Whether somebody with these rights may see the changes of all keys with a prefix. */
    static boolean mayFollow(Rights rights, byte[] prefix, boolean withValues) {
        return rights.allow(Permission.LIST, prefix) && (!withValues || rights.allow(Permission.READ, prefix));
    }

    public void follow(HttpExchange exchange) throws BadRequestException {
        ConsistencyHeaders.refuse(exchange, ConsistencyHeaders.ALL);
        Query query = new Query(RequestTarget.query(exchange.request().uri()));
        byte[] prefix = query.key("prefix");
        if (prefix.length > ByteKeyCache.MAX_KEY_BYTES) {
            throw new BadRequestException("prefix", "prefix has " + prefix.length + " bytes; allowed: at most " + ByteKeyCache.MAX_KEY_BYTES + ", as in a key");
        }
        FeedForm form = FeedForm.of(exchange.request().headers().get(HttpHeaders.ACCEPT), query.isTrue("values"));
        boolean wantsList = query.isTrue("list");
        String after = after(exchange, query);
        AccessGuard guard = AccessGuard.of(loop);
        if (form.hasValues() && guard != null && !guard.mayReadAll(exchange, prefix)) {
            return;
        }
        exchange.header(HttpHeaders.CACHE_CONTROL, "no-store").header(HttpHeaders.VARY, HttpHeaders.ACCEPT);
        String staleReason = exchange.isHead() || !loop.settings().refusesWhenStale() ? null : feed().check(prefix);
        if (staleReason != null) {
            exchange.staleness().refuse(staleReason);
        } else if (exchange.isHead()) {
            exchange.header(HttpHeaders.CONTENT_TYPE, form.contentType()).answer(200);
        } else if (!open.tryOpen()) {
            exchange.header(HttpHeaders.RETRY_AFTER, open.isEnding() ? "1" : "5");
            exchange.refuse(503, "the node is stopping, or already has " + OpenFeeds.MAX_READERS + " clients that follow changes; retry later or at another node");
        } else {
            AckTimeout.set(exchange.channel(), loop.settings().idleTimeoutMillis());
            exchange.header(BUFFERING, "no").beginStream(form.contentType());
            ChangeFeed following = feed();
            FeedReader reader = new FeedReader(following, exchange, prefix, form, wantsList);
            following.add(reader, after, wantsList);
            exchange.onClose(reader::close);
        }
    }

    /**
     * The id of the last change that the client knows; null if it knows none. A browser that connects again sends it as a header, and the query that the page gave
     * at first is older.
     */
    private static @Nullable String after(HttpExchange exchange, Query query) throws BadRequestException {
        String after = query.value("after");
        if (after != null && !ChangeLog.isId(after)) {
            throw new BadRequestException("after", "after is " + Quote.of(after) + "; allowed: the id of a change, or what a list of keys has as 'changes'");
        }
        String last = exchange.request().headers().get(LAST_EVENT_ID);
        return last == null || last.isEmpty() ? after : last;
    }

    private ChangeFeed feed() {
        ChangeFeed running = feed;
        if (running == null || running.isOver()) {
            running = new ChangeFeed(loop, open);
            feed = running;
        }
        return running;
    }

    /** Called once a second. */
    public void onSecond() {
        ChangeFeed running = feed;
        if (running != null && !running.isOver()) {
            running.onSecond(AccessGuard.of(loop));
        }
        loop.cache().changes().endUnused();
    }
}
