package io.grapevine.http.feed;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.Change;
import io.grapevine.cache.KeyPage;
import io.grapevine.cache.KeyQuery;
import io.grapevine.cache.PageScan;
import io.grapevine.cache.keys.KeyText;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The entries with a prefix, for a client that follows their changes. They are read page by page, as the client takes them. For one event loop. */
final class FeedList {

    private static final int PAGE_ROWS = 500;

    private final ByteKeyCache cache;
    private final byte[] prefix;
    private final boolean withValues;
    private byte[] after = {};
    private @Nullable PageScan scan;
    private Iterator<KeyPage.Row> rows = Collections.emptyIterator();
    private boolean isLastPage;
    private String lastListed = "";

    FeedList(ByteKeyCache cache, byte[] prefix, boolean withValues) {
        this.cache = cache;
        this.prefix = prefix;
        this.withValues = withValues;
    }

    boolean isOver() {
        return isLastPage && !rows.hasNext();
    }

    /** The next entry in JSON. Null at the end, and if others should have their turn before it is found. */
    byte @Nullable [] next() {
        while (!rows.hasNext()) {
            if (isLastPage) {
                return null;
            }
            PageScan running = scan == null ? cache.scans().list(new KeyQuery(prefix, after, PAGE_ROWS)) : scan;
            scan = running;
            if (running.step()) {
                return null;
            }
            scan = null;
            rows = running.page().entries().iterator();
            String last = running.page().next();
            byte[] lastKey = last == null ? null : KeyText.decode(last.getBytes(StandardCharsets.UTF_8));
            isLastPage = lastKey == null;
            after = lastKey == null ? after : lastKey;
        }
        byte[] json = null;
        while (json == null && rows.hasNext()) {
            KeyPage.Row row = rows.next();
            lastListed = row.key();
            json = withValues ? readWithValue(row.key()) : ChangeJson.exists(row);
        }
        return json;
    }

    /** Frees the rest of the page, which {@link #next} then reads again. */
    void releasePage() {
        byte[] lastKey = rows.hasNext() ? KeyText.decode(lastListed.getBytes(StandardCharsets.UTF_8)) : null;
        if (lastKey != null) {
            after = lastKey;
            rows = Collections.emptyIterator();
            isLastPage = false;
        }
    }

    /** Reads an entry again, because a page has no values, and may be old. Returns null if the entry is gone. */
    private byte @Nullable [] readWithValue(String keyText) {
        byte[] key = KeyText.decode(keyText.getBytes(StandardCharsets.UTF_8));
        CacheEntry entry = key == null ? null : cache.peek(ByteKeyCache.address(0, key), cache.nanos());
        if (entry == null) {
            return null;
        }
        KeyPage.Row row = new KeyPage.Row(
                keyText, entry.listedLength(), entry.contentType(), entry.ttlNanos(), entry.version(), entry.type());
        return ChangeJson.exists(row, Change.valueOf(entry));
    }
}
