package io.grapevine.cache;

import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.KeyPrefixes;
import io.grapevine.crdt.KeyScan;
import io.grapevine.node.Node;
import java.util.ArrayList;
import java.util.List;

/** Removes every merged entry that this node shows under a prefix, in one database or in all. */
public final class PrefixRemoval extends Scan {

    private final ByteKeyCache cache;
    private final KeyScan scan;
    private final List<Entry> found = new ArrayList<>();
    private long removedCount;

    PrefixRemoval(ByteKeyCache cache, int database, byte[] prefix) {
        super(cache.driver());
        this.cache = cache;
        this.scan = cache.driver().call((node, now) -> {
            node.onPrefixRemoved(now, database, prefix);
            return node.map().scan(database, prefix, 0);
        });
    }

    /** How many entries are removed so far. */
    public long removedCount() {
        return removedCount;
    }

    /** Longer while other nodes cannot keep up with what is written here, as for all writes. */
    @Override
    public long pauseNanos() {
        return Math.max(PAUSE_NANOS, cache.writeDelayNanos());
    }

    @Override
    boolean step(Node node, Now now, int maxEntries) {
        if (!scan.prepare(maxEntries)) {
            return true;
        }
        boolean more = scan.next(maxEntries, found::add);
        for (Entry entry : found) {
            byte[] address = entry.address();
            if (node.map().strong().reserved().find(address) == KeyPrefixes.NONE && node.remove(now, node.map().keyAt(address)) != null) {
                removedCount++;
            }
        }
        found.clear();
        if (!more) {
            node.onPrefixEmptied(now);
        }
        return more;
    }
}
