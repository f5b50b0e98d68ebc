package io.grapevine.replication.receive;

import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.OrMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the latest removal that has arrived before its entry. It need not name a key, so any key that is missing
 * here may be the removed one, which other nodes may still show.
 */
public final class EarlyRemovals {

    /** Lost removals are sent again well within this time. */
    private static final long KEPT_NANOS = 10_000_000_000L;

    private @Nullable Dot latest;
    private long latestNanos;

    /** To be called before the map merges these deaths. */
    void onRemoved(Now now, OrMap map, List<Dot> dots) {
        for (Dot dot : dots) {
            if (map.dots().state(dot) == OrMap.State.UNKNOWN) {
                latest = dot;
                latestNanos = now.nanos();
                return;
            }
        }
    }

    /** The entry that it has removed; null if there was no such removal lately. */
    public @Nullable Dot latest(Now now) {
        return now.nanos() - latestNanos < KEPT_NANOS ? latest : null;
    }
}
