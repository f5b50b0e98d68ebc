package io.grapevine.crdt;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.store.KeyIndex;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Scans the complete state of a replica while it changes, slice by slice, for a stream or a snapshot: first the entries,
 * then the dead dots (docs/CONCEPTS.md, "Origins and dots"). Expired entries that are still kept are passed on, too.
 *
 * <p>The first pass reads the entries that existed at the start, in the order of their dots. The second reads those written
 * since. If they are few, it takes them all at once. Otherwise it walks the keys in the order of their hashes, where a key
 * keeps its place however often it is written. So the scan ends at any write rate, returns a key at most twice, and misses
 * none that exists throughout. For the writing thread.
 */
public final class FullStateScan {

    /** The most new entries that are read at once: less than a millisecond's work. */
    private static final int MAX_LAST = 8_192;
    /** The most that they weigh. They stay in memory until they are returned, even if they are replaced. */
    private static final int MAX_LAST_BYTES = 8 << 20;
    private static final int ENTRIES_PER_LOOK = 512;
    /** A slice has one look for this much of its limit, and a few more. It ends then, even if they have found nothing. */
    private static final int BYTES_PER_LOOK = 16 << 10;
    private static final int MIN_LOOKS = 4;
    private static final int PREFETCHED_KEYS = 32;

    private enum Pass {
        OLD_BY_DOT,
        CHOOSE,
        NEW_BY_KEY,
        DONE
    }

    private final OrMap map;
    private final KeyIndex<Entry> keys;
    /** The numbers seen at the start, and those of them whose entries were returned. */
    private final Map<Origin, LongRangeSet> seen = new TreeMap<>();
    private final Map<Origin, LongRangeSet> returned = new TreeMap<>();
    /** The next old entries. Only their dots wait here, so that a slow reader keeps no replaced values in memory. */
    private final ArrayDeque<Dot> oldDots = new ArrayDeque<>();
    private final ArrayDeque<Entry> read = new ArrayDeque<>();
    private final DotScan cursor;
    private final long shedBefore;
    private Pass pass = Pass.OLD_BY_DOT;
    private long nextHash;

    FullStateScan(OrMap map, KeyIndex<Entry> keys) {
        this.map = map;
        this.keys = keys;
        cursor = map.scans().byDot();
        shedBefore = map.counts().shed();
        map.dots().origins().forEach(origin -> seen.put(origin, map.dots().seen(origin)));
    }

    /** Whether entries were shed since the scan began. If so, the entry that replaced a dead dot may be missing. */
    public boolean hasShed() {
        return map.counts().shed() != shedBefore;
    }

    /** Whether all entries were returned. */
    public boolean isDone() {
        return pass == Pass.DONE && read.isEmpty();
    }

    /**
     * Returns the next entries, of at most about {@code limitBytes} together; there may be none. A longer one comes alone: what is sent or written at once can be
     * little longer than the longest value.
     */
    public List<Entry> next(int limitBytes) {
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        for (int looks = 0; bytes < limitBytes && looks < MIN_LOOKS + limitBytes / BYTES_PER_LOOK && !isDone();) {
            while (read.isEmpty() && !oldDots.isEmpty()) {
                Entry old = map.dots().entry(oldDots.remove());
                if (old != null) {
                    read.add(old);
                }
            }
            Entry before = read.peek();
            if (before == null) {
                readMore(limitBytes);
                looks++;
                continue;
            }
            boolean isOld = isOld(before);
            // It may have been touched or have expired.
            Entry entry = before.isLive() ? before : map.dots().entry(before.dot());
            // No later pass would find the successor of a new entry.
            entry = entry == null && !isOld ? before : entry;
            if (entry != null && bytes > 0 && entry.wholeBytes() > limitBytes) {
                break;
            }
            read.remove();
            if (entry != null) {
                entries.add(entry);
                bytes += entry.wholeBytes() + Origin.BYTES;
                if (isOld) {
                    returned.computeIfAbsent(entry.origin(), origin -> new LongRangeSet()).add(entry.number());
                }
            }
        }
        return entries;
    }

    /**
     * Scans the dead dots, once all entries were returned. They were seen at the start and died before the second pass, so
     * their successors were returned. Dots that were shed or have lapsed are not among them. This call does not read
     * the map, so it needs no lock.
     */
    public DeadDotScan deadDots() {
        Map<Origin, LongRangeSet> rest = new TreeMap<>(seen);
        returned.forEach((origin, numbers) -> rest.computeIfPresent(origin, (same, all) -> all.minus(numbers)));
        return new DeadDotScan(map, rest);
    }

    private boolean isOld(Entry entry) {
        LongRangeSet numbers = seen.get(entry.origin());
        return numbers != null && numbers.contains(entry.number());
    }

    private void readMore(int limitBytes) {
        pass = switch (pass) {
            case OLD_BY_DOT -> readOld() ? Pass.OLD_BY_DOT : Pass.CHOOSE;
            case CHOOSE -> readAllNew() ? Pass.DONE : Pass.NEW_BY_KEY;
            case NEW_BY_KEY -> readNewByKey(limitBytes) ? Pass.NEW_BY_KEY : Pass.DONE;
            case DONE -> Pass.DONE;
        };
    }

    /** Returns whether more are left. */
    private boolean readOld() {
        return cursor.next(ENTRIES_PER_LOOK, entry -> {
            if (isOld(entry)) {
                oldDots.add(entry.dot());
            }
        });
    }

    /** Reads all entries written since the start. Returns false, and reads none, if they are too many. */
    private boolean readAllNew() {
        for (Origin origin : map.dots().origins()) {
            LongRangeSet born = map.dots().seen(origin).minus(seen.getOrDefault(origin, new LongRangeSet()));
            for (int range = 0; range < born.rangeCount() && read.size() < MAX_LAST; range++) {
                read.addAll(map.dots().entries(origin, born.first(range), born.last(range), MAX_LAST - read.size()));
            }
        }
        boolean areFew = read.size() < MAX_LAST && read.stream().mapToLong(Entry::weightBytes).sum() <= MAX_LAST_BYTES;
        if (!areFew) {
            read.clear();
        }
        return areFew;
    }

    /** Reads the new entries of the next keys, and all versions of a value together. Returns whether more keys are left. */
    private boolean readNewByKey(int limitBytes) {
        long bytes = 0;
        for (int i = 0; i < ENTRIES_PER_LOOK && bytes < limitBytes; i++) {
            if (i % PREFETCHED_KEYS == 0) {
                keys.lookAhead(nextHash, PREFETCHED_KEYS);
            }
            Entry first = keys.firstAtOrAfter(nextHash);
            for (Entry entry = first; entry != null; entry = keys.nextWithHash(entry)) {
                if (!entry.isStrong() && !isOld(entry)) {
                    read.add(entry);
                    bytes += entry.wholeBytes();
                }
            }
            nextHash = first == null ? 0 : first.keyHash() + 1;
            if (nextHash == 0) {
                return false;
            }
        }
        return true;
    }
}
