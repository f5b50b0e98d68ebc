package io.grapevine.cache;

import io.grapevine.base.Now;
import io.grapevine.cache.keys.KeyText;
import io.grapevine.crdt.Entry;
import io.grapevine.node.Node;
import io.grapevine.store.order.OrderedScan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the keys of a {@link KeyPage}. It keeps no values. */
public final class PageScan extends Scan {

    /** How many keys to look at for a page of those that contain something. */
    static final int MAX_LOOKS = 100_000;

    private static final byte[] NOTHING = {};

    private final ByteKeyCache cache;
    private final OrderedScan<Entry> scan;
    private final KeyQuery query;
    private final List<KeyPage.Row> rows = new ArrayList<>();
    private final List<String> prefixes = new ArrayList<>();
    private int looked;
    /** The last key on the page or looked at, or what was folded last. */
    private byte[] last = NOTHING;
    private byte[] folded = NOTHING;
    private boolean more;
    /** Finds the rows if the keys are not in order yet; null if they are, or when it is done. */
    private @Nullable FirstRows first;
    private final boolean needsOrder;

    PageScan(ByteKeyCache cache, KeyQuery query) {
        super(cache.driver());
        this.cache = cache;
        this.query = query;
        this.scan = cache.driver().call((node, now) -> node.map().scans().inOrder(query.database(), query.prefix(), query.after()));
        int known = query.foldedLength(query.after(), 0, query.after().length);
        if (known > 0) {
            scan.skip(Arrays.copyOf(query.after(), known));
        }
        this.first = query.limit() > FirstRows.MAX_ROWS || !query.part().isEmpty() ? null : cache.driver().call((node, now) -> node.map().scans().mayListWithoutOrder()
                ? new FirstRows(node.map().scans().byHash(query.database(), query.prefix(), 0), query) : null);
        this.needsOrder = first != null;
    }

    /** Whether the keys were not in order. Later lists are found sooner if they are: {@link KeyOrdering}. */
    public boolean needsOrder() {
        return needsOrder;
    }

    /** The page. It is complete once {@link #step} has returned false. */
    public KeyPage page() {
        return new KeyPage(List.copyOf(rows), List.copyOf(prefixes), more ? KeyText.of(last) : null);
    }

    /** Pauses only if another thread waits for the lock. Otherwise the first lists would take three times as long. */
    @Override
    public long pauseNanos() {
        return hasKeptWaiting() ? PAUSE_NANOS : 0;
    }

    @Override
    boolean step(Node node, Now now, int maxEntries) {
        FirstRows finding = first;
        if (finding != null) {
            if (!finding.step(maxEntries)) {
                first = null;
                more |= finding.finish(node, now, entry -> visit(entry, now.nanos()), gone -> last = gone);
            }
            return first != null;
        }
        boolean hasNext = scan.next(maxEntries, entry -> visit(entry, now.nanos()));
        return (hasNext && folded.length > 0 ? scan.skip(folded) : hasNext) && !more;
    }

    private void visit(Entry entry, long nowNanos) {
        byte[] bytes = entry.head();
        int from = entry.shownKeyOffset();
        int length = entry.shownKeyLength();
        if (more || folded.length > 0 && length >= folded.length && Arrays.equals(bytes, from, from + folded.length, folded, 0, folded.length)) {
            return;
        }
        if (rows.size() + prefixes.size() == query.limit() || looked == MAX_LOOKS) {
            more = true;
            return;
        }
        if (!query.part().isEmpty()) {
            looked++;
            if (!query.part().isIn(bytes, from, length)) {
                last = entry.shownKeyBytes();
                return;
            }
        }
        if (cache.entries().hasOnlyExpiredFields(entry, nowNanos)) {
            last = entry.shownKeyBytes();
            return;
        }
        int foldedLength = query.foldedLength(bytes, from, length);
        if (foldedLength > 0) {
            folded = Arrays.copyOfRange(bytes, from, from + foldedLength);
            last = folded;
            prefixes.add(KeyText.of(folded));
            return;
        }
        last = entry.shownKeyBytes();
        CacheEntry shown = cache.entries().read(entry, nowNanos);
        rows.add(new KeyPage.Row(shown.key(), shown.listedLength(), shown.contentType(), shown.ttlNanos(), shown.version(), shown.type()));
    }
}
