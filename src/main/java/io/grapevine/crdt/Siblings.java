package io.grapevine.crdt;

import io.grapevine.base.Now;
import io.grapevine.store.KeyIndex;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries that belong to one key of clients: the plain one, or the copies of a value that merges.
 *
 * <p>Each run of a node writes its own copy, which replaces all that it has seen. So copies that were written at the same time stay side by side, as
 * siblings do in Riak, until somebody writes again. What clients see is all of them merged, which the layers above do.
 * {@link ValueOrder} says which entries can stand side by side.
 */
final class Siblings {

    private final EntryStore entries;
    private final KeyIndex<Entry> keys;

    Siblings(EntryStore entries) {
        this.entries = entries;
        this.keys = entries.keys();
    }

    // ---- thread-safe

    /** Whether there has never been a value that merges, so that each key has one entry at most. */
    boolean neverWere() {
        return entries.switches() == 0;
    }

    /** The entry that {@link OrMap#peek} shows for the key; null if there is none. */
    @Nullable Entry shown(Key key, long nowNanos) {
        Entry shown = null;
        for (Entry entry : of(key, nowNanos)) {
            if (!entry.isHidden() && (shown == null || isBefore(entry, shown))) {
                shown = entry;
            }
        }
        return shown == null || shown.isEmptied() ? null : shown;
    }

    /** The live entries of the key that have not expired, in the order of the index. */
    List<Entry> of(Key key, long nowNanos) {
        List<Entry> found = find(key.hash(), entry -> !entry.isExpired(nowNanos) && entry.isShownAs(key.bytes()));
        if (found.size() > 1) {
            // The writing thread adds a winner before it removes the losers.
            Entry winner = Collections.max(found, entries.values()::compare);
            found.removeIf(entry -> entry != winner && entries.values().compare(winner, entry) > 0);
        }
        return found;
    }

    /** The shared entries that have not expired, of the key with this hash. */
    List<Entry> withHash(long keyHash, long nowNanos) {
        return find(keyHash, entry -> !entry.isExpired(nowNanos) && !entry.isStrong());
    }

    /** The copies of the value that an entry is a copy of; only itself if it has ended, or is a strong or a staged one. */
    List<Entry> copies(Entry entry, long nowNanos) {
        List<Entry> others = entry.hasEnded() || entry.isStrong() || entry.isStaged() ? List.of() : find(entry.keyHash(),
                other -> !other.equals(entry) && !other.isExpired(nowNanos) && other.hasShownKeyOf(entry)
                        && entries.values().compare(entry, other) == 0);
        if (others.isEmpty()) {
            return List.of(entry);
        }
        others.add(entry);
        return others;
    }

    private List<Entry> find(long keyHash, Predicate<Entry> wanted) {
        while (true) {
            long before = entries.switches();
            List<Entry> found = keys.findAll(keyHash, wanted);
            // If entries took each other's places meanwhile, both places may have been looked at when they were empty.
            if (entries.switches() == before) {
                return found;
            }
        }
    }

    // ---- for the writing thread

    private boolean isNone() {
        return entries.counts().typed() == 0;
    }

    /** The entries of a client's key that have not expired, without the one that has exactly this key. */
    List<Entry> others(Now now, Key key) {
        Entry only = keys.onlyWith(key.hash());
        if (only != null && only.hasKey(key)) {
            return List.of();
        }
        if (isNone() && EntryKind.of(key.bytes(), 0, key.bytes().length) != EntryKind.TYPED) {
            return List.of();
        }
        return unexpired(now, keys.findAll(key.hash(), entry -> entry.isShownAs(key.bytes()) && !entry.hasKey(key)));
    }

    /** As {@link #others(Now, Key)}, for the key of an entry. */
    List<Entry> others(Now now, long keyHash, EntryBlock of) {
        if (of.kind() != EntryKind.TYPED && (isNone() || !of.isPlainValue())) {
            return List.of();
        }
        return unexpired(now, keys.findAll(keyHash, entry -> entry.hasShownKeyOf(of) && !entry.hasKeyOf(of)));
    }

    /** Expires the entries of a key whose deadlines have passed since the expiry wheel last advanced. */
    void expireDue(Now now, Key key) {
        unexpired(now, allOf(key));
    }

    /** The same for a merged key of which only the hash is known. */
    void expireDue(Now now, long keyHash) {
        if (entries.mayHaveOverdue(now)) {
            unexpired(now, keys.findAll(keyHash, entry -> entry.isExpired(now.nanos()) && !entry.isStrong()));
        }
    }

    private List<Entry> unexpired(Now now, List<Entry> found) {
        if (!found.isEmpty()) {
            found.removeIf(entry -> entries.unexpired(now, entry) == null);
        }
        return found;
    }

    /** The other copies of the value that an entry is a copy of; none for other entries. */
    List<Entry> copiesBeside(Entry entry) {
        if (entry.kind() != EntryKind.TYPED || keys.hasNoOther(entry)) {
            return List.of();
        }
        return keys.findAll(entry.keyHash(), other -> !other.equals(entry) && other.hasShownKeyOf(entry));
    }

    /** All entries of the client's key to which this key belongs. */
    List<Entry> allOf(Key key) {
        return keys.findAll(key.hash(), entry -> entry.isShownAs(key.bytes()));
    }

    /** The entry of the highest rank among those of a client's key; null if there is none. */
    @Nullable Entry highest(Key key) {
        List<Entry> all = isNone() ? List.of() : allOf(key);
        return all.isEmpty() ? null : highest(all.get(0));
    }

    /** The entry of the highest rank among this one and its siblings. */
    Entry highest(Entry entry) {
        Entry highest = entry;
        for (Entry other : copiesBeside(entry)) {
            if (other.outranks(highest)) {
                highest = other;
            }
        }
        return highest;
    }

    /** Whether clients see this entry when they list keys, and not a sibling. */
    boolean isListed(Entry entry, long nowNanos) {
        if (entry.kind() != EntryKind.TYPED) {
            return true;
        }
        List<Entry> others = copiesBeside(entry);
        if (entry.isEmptied() || others.isEmpty()) {
            return !entry.isEmptied();
        }
        List<Entry> versions = new ArrayList<>(others);
        versions.removeIf(other -> other.isHidden() || other.isExpired(nowNanos));
        boolean isFirst = versions.stream().noneMatch(other -> isBefore(other, entry));
        versions.add(entry);
        // If tombstones cover all versions, the change feed has already reported the key as removed.
        return isFirst && !entries.values().current(versions).isEmpty();
    }

    /** Removes entries that a write has replaced. Returns their dots, after those given. */
    List<Dot> replace(Now now, List<Entry> replaced, Entry by, List<Dot> dots) {
        if (replaced.isEmpty()) {
            return dots;
        }
        List<Dot> all = new ArrayList<>(dots);
        for (Entry entry : replaced) {
            all.add(entry.dot());
            entries.markDead(now, entry, RemovalCause.OVERWRITTEN, by.dot());
        }
        return all;
    }

    /**
     * The {@link Entry#touch} of a new entry. If it has the deadline of one that it replaces, that is the time at which
     * the TTL was set.
     *
     * @param old null if there is none
     * @param isPut whether a put keeps the TTL. Unlike a change, it needs a touch even to keep the lack of one
     */
    long keptTouch(HybridClock clock, @Nullable Entry old, List<Entry> others, long deadlineNanos, boolean isPut) {
        long touch = 0;
        Entry same = null;
        for (int i = -1; i < others.size(); i++) {
            Entry replaced = i < 0 ? old : others.get(i);
            if (replaced != null && !replaced.isEmptied() && replaced.deadlineNanos() == deadlineNanos) {
                touch = Math.max(touch, replaced.touch());
                same = replaced;
                // The timestamp just before a put is reserved for its successor: ValueId.isBackdatedBefore.
                clock.observe(replaced.timestamp() + 1);
            }
        }
        if (touch != 0 || same == null || !same.expires() && !isPut) {
            return touch;
        }
        return clock.firstTtl(Ttl.of(same).setAt(entries.values().idOf(same)));
    }

    /** Whether the first entry is shown rather than the second: one with elements, then the one of the higher rank. */
    private static boolean isBefore(Entry one, Entry other) {
        return one.isEmptied() == other.isEmptied() ? one.outranks(other) : other.isEmptied();
    }
}
