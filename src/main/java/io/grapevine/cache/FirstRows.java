package io.grapevine.cache;

import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.node.Node;
import io.grapevine.store.order.KeyScan;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a page lists while the keys are not in order yet: it looks at all entries once, and keeps those that come first. To put a million keys in order takes several
 * times as long.
 */
final class FirstRows {

    /** More are found sooner once the keys are in order. */
    static final int MAX_ROWS = 1_000;

    private final KeyScan<Entry> scan;
    private final KeyQuery query;
    /** One entry for each key, or for each folded beginning. One more than the page has, which tells that there are more. */
    private final NavigableMap<byte[], Entry> rows = new TreeMap<>(Arrays::compareUnsigned);
    /** The last of them, once there are enough. */
    private byte @Nullable [] last;

    /** @param scan visits all keys with the prefix */
    FirstRows(KeyScan<Entry> scan, KeyQuery query) {
        this.scan = scan;
        this.query = query;
    }

    /** Looks at some entries. Returns false when it has seen all. */
    boolean step(int maxEntries) {
        return scan.next(maxEntries, this::visit);
    }

    private void visit(Entry entry) {
        byte[] bytes = entry.head();
        int from = entry.shownKeyOffset();
        int folded = query.foldedLength(bytes, from, entry.shownKeyLength());
        int to = from + (folded > 0 ? folded : entry.shownKeyLength());
        byte[] after = query.after();
        if (last != null && Arrays.compareUnsigned(bytes, from, to, last, 0, last.length) >= 0
                || Arrays.compareUnsigned(bytes, from, to, after, 0, after.length) <= 0) {
            return;
        }
        rows.putIfAbsent(Arrays.copyOfRange(bytes, from, to), entry);
        if (rows.size() > query.limit() + 1) {
            rows.pollLastEntry();
        }
        last = rows.size() > query.limit() ? rows.lastKey() : null;
    }

    /**
     * Passes on one entry for each row, in order, as they are now.
     *
     * @param onGone gets the key of one that is not there any more
     * @return whether there may be more keys behind them
     */
    boolean finish(Node node, Now now, Consumer<Entry> visitor, Consumer<byte[]> onGone) {
        for (Map.Entry<byte[], Entry> row : rows.entrySet()) {
            Entry entry = row.getValue();
            boolean isFolded = row.getKey().length < entry.shownKeyLength();
            Entry present = isFolded || entry.isLive() ? entry : node.map().peekCommitted(node.map().keyAt(entry.address()), now.nanos());
            if (present == null) {
                onGone.accept(row.getKey());
            } else {
                visitor.accept(present);
            }
        }
        return last != null;
    }
}
