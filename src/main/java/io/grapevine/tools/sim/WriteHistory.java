package io.grapevine.tools.sim;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** All writes of a run, by dot and by key. */
final class WriteHistory {

    private final Map<Dot, WriteRecord> byDot = new LinkedHashMap<>();
    private final List<List<WriteRecord>> byKey = new ArrayList<>();
    private final Map<Origin, Long> highest = new LinkedHashMap<>();

    WriteHistory(int keys) {
        for (int i = 0; i < keys; i++) {
            byKey.add(new ArrayList<>());
        }
    }

    /**
     * Adds a write.
     *
     * @return null if it was added; the reason if its number was issued before, or numbers were skipped
     */
    @Nullable String addWrite(WriteRecord written) {
        Dot dot = written.dot;
        long before = highest.getOrDefault(dot.origin(), 0L);
        if (dot.number() != before + 1) {
            return dot + " was issued after number " + before;
        }
        highest.put(dot.origin(), dot.number());
        byDot.put(dot, written);
        byKey.get(written.key).add(written);
        return null;
    }

    /** Notes that an origin has used all numbers up to {@code last}, for evictions that no client asked for. */
    void skipTo(Origin origin, long last) {
        highest.put(origin, last);
    }

    /** The highest number that the origin has used; 0 for none. */
    long highest(Origin origin) {
        return highest.getOrDefault(origin, 0L);
    }

    @Nullable WriteRecord get(Dot dot) {
        return byDot.get(dot);
    }

    List<WriteRecord> ofKey(int key) {
        return byKey.get(key);
    }

    int keys() {
        return byKey.size();
    }

    /** How many origins have ever used a number. */
    int writers() {
        return highest.size();
    }
}
