package io.grapevine.crdt;

import io.grapevine.store.KeyIndex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells an {@link EntryObserver} what clients see when one of the {@link Siblings} of a key comes or goes. A tombstone
 * need not remove the key, because a concurrent version may stay, and the end of one version may change the value.
 * For the writing thread.
 */
final class SiblingEvents {

    private final KeyIndex<Entry> keys;
    private final ValueOrder values;
    /**
     * Versions that have ended beside others, by the hash of their key. The versions of a value often end one after the
     * other, so the observer is told only at the next {@link #flush}, if there is still a value.
     */
    private final Map<Long, Entry> ended = new LinkedHashMap<>();

    SiblingEvents(KeyIndex<Entry> keys, ValueOrder values) {
        this.keys = keys;
        this.values = values;
    }

    /**
     * An entry has become live, and its key has other entries. Those that lose to it are about to end.
     *
     * @param old the entry that it has replaced in the index; null if there was none
     */
    void onLive(EntryObserver observer, Entry entry, @Nullable Entry old) {
        ended.remove(entry.keyHash());
        List<Entry> others = othersOf(entry);
        Entry before = shown(old == null ? others : with(old, others));
        others.removeIf(other -> values.compare(entry, other) != 0);
        Entry after = shown(with(entry, others));
        if (after != null) {
            observer.onLive(after, after.equals(before) ? entry : before);
        } else if (before != null) {
            observer.onGone(before, RemovalCause.REMOVED);
        }
    }

    /** An entry has ended, and its key has other entries. */
    void onGone(EntryObserver observer, Entry entry, @Nullable RemovalCause cause) {
        List<Entry> others = othersOf(entry);
        if (others.stream().anyMatch(other -> values.compare(entry, other) != 0)) {
            // Another value has replaced it, and was reported. A tombstone may have left a part of what clients saw.
            if (others.stream().anyMatch(other -> !other.isEmptied() && values.compare(entry, other) == 0)) {
                ended.put(entry.keyHash(), entry);
            }
            return;
        }
        Entry before = shown(with(entry, others));
        Entry after = shown(others);
        if (after == null && before != null) {
            observer.onGone(before, cause);
        } else if (after != null && before == null) {
            observer.onLive(after, null);
        } else if (after != null && mayChangeValue(entry, cause, others)) {
            ended.put(entry.keyHash(), entry);
        } else if (after != null) {
            observer.onVersionReplaced(after);
        }
    }

    /** Reports the values that have lost a version since the last call. */
    void flush(@Nullable EntryObserver observer, long nowNanos) {
        if (ended.isEmpty()) {
            return;
        }
        for (Entry entry : ended.values()) {
            Entry after = shown(othersOf(entry));
            if (observer != null && after != null && !after.isExpired(nowNanos)) {
                observer.onLive(after, entry);
            }
        }
        ended.clear();
    }

    /** A version that was replaced changes nothing, but one that ends for another reason may have hidden elements. */
    private boolean mayChangeValue(Entry gone, @Nullable RemovalCause cause, List<Entry> others) {
        return cause == RemovalCause.EXPIRED || gone.isEmptied() && cause != RemovalCause.OVERWRITTEN
                || others.stream().noneMatch(sibling -> values.contains(sibling, gone));
    }

    private List<Entry> othersOf(Entry entry) {
        return new ArrayList<>(
                keys.findAll(entry.keyHash(), other -> !other.equals(entry) && other.hasShownKeyOf(entry)));
    }

    private static List<Entry> with(Entry first, List<Entry> others) {
        List<Entry> all = new ArrayList<>(List.of(first));
        all.addAll(others);
        return all;
    }

    private @Nullable Entry shown(List<Entry> versions) {
        return values.current(versions).stream().findFirst().orElse(null);
    }
}
