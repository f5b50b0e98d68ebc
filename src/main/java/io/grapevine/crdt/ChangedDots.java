package io.grapevine.crdt;

import io.grapevine.base.Origin;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The dots that have changed in a span of time, and perhaps more. Not thread-safe. */
public final class ChangedDots {

    static final class OfOrigin {
        final Origin origin;
        /** Includes the other two. */
        final NumberBag changed = new NumberBag();
        /** Those that have got an entry. */
        final NumberBag added = new NumberBag();
        /** Those whose TTL has changed. */
        final NumberBag retimed = new NumberBag();

        OfOrigin(Origin origin) {
            this.origin = origin;
        }
    }

    private final Map<Origin, OfOrigin> byOrigin = new TreeMap<>();
    private @Nullable OfOrigin latest;

    ChangedDots() {}

    OfOrigin of(Origin origin) {
        OfOrigin found = latest;
        if (found == null || !found.origin.equals(origin)) {
            found = byOrigin.computeIfAbsent(origin, OfOrigin::new);
            latest = found;
        }
        return found;
    }

    boolean isEmpty() {
        return byOrigin.isEmpty();
    }

    /** Bounds the time that {@link #scan} takes. */
    public int partCount() {
        return byOrigin.values().stream()
                .mapToInt(dots -> dots.changed.partCount() + dots.added.partCount() + dots.retimed.partCount())
                .sum();
    }

    /** Sorts the dots. This does not read the map, so it needs no lock. */
    public ChangeScan scan() {
        return new ChangeScan(byOrigin.values());
    }
}
