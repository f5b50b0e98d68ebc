package io.grapevine.source;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The last changes that a loader has heard of, and the copies that it offers to all nodes, in their order and numbered from 1 on. For one thread. */
final class LoaderLog {

    /** Who was away for longer drops all that it has from this loader. */
    static final int MAX_ENTRIES = 1 << 15;
    /** The same applies past this many bytes of keys. */
    static final int MAX_KEY_BYTES = 4 << 20;

    /** What nodes have to do. */
    enum Step {
        /** To drop a copy. */
        DROP,
        /** To drop all copies whose keys begin with these bytes. */
        DROP_ALL,
        /** To take a copy. */
        TAKE
    }

    /** @param key the key, or the beginning of keys */
    record Entry(long number, Step step, SourceKey key) {}

    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private long keyBytes;
    private long last;

    /** Returns the number of the entry. */
    long add(Step step, SourceKey key) {
        entries.add(new Entry(++last, step, key));
        keyBytes += key.bytes.length;
        while (entries.size() > MAX_ENTRIES || keyBytes > MAX_KEY_BYTES) {
            keyBytes -= entries.remove().key.bytes.length;
        }
        return last;
    }

    long last() {
        return last;
    }

    /** What has followed an entry; null if some of it is forgotten. */
    @Nullable List<Entry> since(long number) {
        if (number < 0 || number > last || last - number > entries.size()) {
            return null;
        }
        List<Entry> since = new ArrayList<>((int) (last - number));
        for (Iterator<Entry> newest = entries.descendingIterator(); since.size() < last - number; ) {
            since.add(newest.next());
        }
        Collections.reverse(since);
        return since;
    }
}
