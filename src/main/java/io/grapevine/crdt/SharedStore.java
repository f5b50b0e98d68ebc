package io.grapevine.crdt;

import io.grapevine.base.KeyedHash;
import io.grapevine.base.LargeValue;
import io.grapevine.base.Now;
import io.grapevine.store.KeyIndex;
import io.grapevine.store.block.LargeContent;
import io.grapevine.store.eviction.EntryUses;
import io.grapevine.store.eviction.PinnedEntries;
import io.grapevine.store.eviction.VictimSampler;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The store of a map, as its {@link StrongDelegate} may use it. Strong entries are stored under an origin of their own, which is in no digest, delta or exchange.
 * For the writing thread, apart from the thread-safe methods of the indexes.
 */
public final class SharedStore {

    private final OriginStates origins;
    private final KeyedHash hash;
    private final EntryStore entries;
    private final EntryMerge merging;
    private final OriginState numbers;

    SharedStore(OriginStates origins, KeyedHash hash, EntryStore entries, EntryMerge merging) {
        this.origins = origins;
        this.hash = hash;
        this.entries = entries;
        this.merging = merging;
        this.numbers = new OriginState(StrongDelegate.ORIGIN, hash, entries.slots(), true);
    }

    // ---- strong entries

    /**
     * Makes a strong entry for {@link #install}.
     *
     * @param content a block or a {@link LargeContent}
     */
    public Entry create(long number, long timestamp, long deadlineNanos, Object content, long keyHash) {
        return Entry.shared(numbers, number, timestamp, 0, deadlineNanos, content, keyHash).markComplete(true);
    }

    /** As {@link #create}, for a block with the whole value, which may be a large one. */
    public Entry decode(long number, long timestamp, long deadlineNanos, byte[] block, @Nullable LargeValue large) {
        VersionedEntry whole = new VersionedEntry(new Dot(StrongDelegate.ORIGIN, number), timestamp, 0, block);
        LargeValue decoded = large == null ? merging.readLarge(whole) : null;
        Object content = large != null ? new LargeContent(block, large) : decoded != null ? whole.holding(decoded).content() : block;
        return create(number, timestamp, deadlineNanos, content, whole.keyHash(hash));
    }

    /** A copy of an entry that has ended, which can be installed again. */
    public Entry revive(Entry ended) {
        return new Entry(ended, ended.deadlineNanos());
    }

    public @Nullable Entry get(long number) {
        return numbers.entry(number);
    }

    /** Passes the strong entries from one number to another to the visitor, in order, until it returns false. Returns false if it has. */
    public boolean visit(long first, long last, Predicate<Entry> visitor) {
        return numbers.visit(first, last, visitor);
    }

    public long count() {
        return numbers.live().count();
    }

    /** @param expected the key's previous entry if the caller has just looked it up; otherwise null */
    public void install(Now now, Entry entry, @Nullable Entry expected) {
        entries.install(now, entry, RemovalCause.OVERWRITTEN, expected);
    }

    /** Removes an entry that an equal one is about to replace, so that no observer hears of it. */
    public void removeSilently(Entry entry) {
        entries.removeSilently(entry);
    }

    // ---- entries of any kind

    /** Ends an entry. The dot of a merged one is then dead on all nodes. */
    public void markDead(Now now, Entry entry, RemovalCause cause) {
        entries.markDead(now, entry, cause, null);
    }

    /** Makes the dot of a merged entry unknown that has ended in the current step, so that no other node ends it. */
    public void markUnknown(Dot dead) {
        origins.markUnknown(dead);
    }

    public void dropLocal(Entry local) {
        entries.dropLocal(local);
    }

    /** The merged and the strong entries. */
    public KeyIndex<Entry> keys() {
        return entries.keys();
    }

    public KeyIndex<Entry> localKeys() {
        return entries.overlay().index();
    }

    // ---- eviction

    public EntryUses uses() {
        return entries.uses();
    }

    public PinnedEntries pinned() {
        return entries.pinned();
    }

    /** A sampler with its own memory of candidates, which never chooses a local entry. */
    public VictimSampler<Entry> newSharedSampler() {
        return entries.newSharedSampler();
    }
}
