package io.grapevine.crdt;

import io.grapevine.base.KeyedHash;
import io.grapevine.base.LargeValue;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.store.DigestTree;
import io.grapevine.store.EntrySlots;
import io.grapevine.store.KeyIndex;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.EscapedKey;
import io.grapevine.store.block.Key;
import io.grapevine.store.block.LargeContent;
import io.grapevine.store.block.PlainBlock;
import io.grapevine.store.eviction.AccessSampler;
import io.grapevine.store.eviction.PinnedEntries;
import io.grapevine.store.eviction.UsageSample;
import io.grapevine.store.order.CandidateHashes;
import io.grapevine.store.order.KeyScan;
import io.grapevine.store.order.OrderedScan;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One replica of the replicated map, an observed-remove map (OR-Map). Each dot is unknown, live or dead, and a merge
 * keeps the later state of each dot (docs/CONCEPTS.md, "The map").
 *
 * <p>How does this differ from the OR-Sets of Shapiro et al. ("A comprehensive study of CRDTs", 2011) and from the
 * optimized one of Bieniusa et al. (2012)? As in the latter there are no tombstones: a dot that was seen and is not
 * live is dead. But the seen numbers are stored as ranges and may have gaps, so that any part of a replica can be
 * merged in any order. A key shows one entry, the one of the highest rank. And an entry can become unknown again, for
 * lack of memory ({@link #shed}) or after its expiry ({@link LapsedDots}).
 *
 * <p>{@link #get}, {@link #peek}, {@link #countRead}, {@link #whyAbsent}, {@link #lastRemoval}, the prefetch methods and the totals are thread-safe
 * and take no lock. Everything else is for one thread at a time. Each method completes its changes before it returns.
 * While an entry is replaced, readers see the old one or the new one, never none.
 */
public final class OrMap implements KeyFactory {

    /** Clocks and timestamps above it are wrong: no wall clock gets there before the year 3084. */
    public static final long CLOCK_HORIZON = HybridClock.HORIZON;

    /** Wall clocks that differ by more than this contradict each other. */
    public static final long MAX_CLOCK_AHEAD_MILLIS = HybridClock.MAX_AHEAD_MILLIS;

    /** The state of a dot in a replica. States only move in this order, except by {@link #shed}, {@link #touch} and a {@linkplain LapsedDots lapse}. */
    public enum State {
        UNKNOWN,
        LIVE,
        /** The ttl has run out. Clients do not see the entry, and only a touch that this node has missed makes it live again. */
        EXPIRED,
        DEAD
    }

    /** The result of merging an entry. */
    public enum Merge {
        /** The entry is live. */
        LIVE,
        /** The dot was unknown and is dead at once: the entry was outranked or had expired. */
        DEAD,
        /** The dot was live or dead already. */
        KNOWN
    }

    /** Why a key is absent. */
    public enum Gone {
        NEVER_SEEN_OR_FORGOTTEN,
        /** The entry has expired recently. */
        EXPIRED
    }

    /** The longest key of a value that merges: the map needs the other bytes for itself. */
    public static final int MAX_TYPED_KEY_BYTES = Key.MAX_TYPED_BYTES;

    /** How many entries to compare for each one that is evicted. */
    public static final int VICTIM_SAMPLES = 4;

    private final KeyedHash hash;
    private final int digestTag;
    private final RandomGenerator random;
    private final HybridClock clock = new HybridClock();
    private final OriginStates origins;
    private final EntryStore entries;
    private final KeyIndex<Entry> keys;
    private final Siblings siblings;
    private final LocalOverlay overlay;
    private final OwnOrigin own;
    private final OwnWrites writes;
    private final EntryMerge merging;
    private final DotView dots;
    private final StagedEntries staged;
    private final AccessSampler served = new AccessSampler();

    /** Set once, before other threads get the map. Null if no key can be strong. */
    private @Nullable StrongDelegate strong;
    private long lastNanos;
    private long shedCount;

    /**
     * Creates an empty replica.
     *
     * @param hash for keys and digests; all nodes of a cluster need the same one
     */
    public OrMap(Origin self, KeyedHash hash, RandomGenerator random) {
        this.hash = hash;
        int tag = (int) hash.hash(0, 0, 0);
        this.digestTag = tag == 0 ? 1 : tag;
        this.random = random;
        EntrySlots<Entry> slots = new EntrySlots<>(Entry::stored);
        origins = new OriginStates(hash, slots);
        entries = new EntryStore(origins, slots);
        keys = entries.keys();
        siblings = new Siblings(entries);
        overlay = entries.overlay();
        own = new OwnOrigin(self, origins);
        writes = new OwnWrites(hash, random, clock, own, entries, siblings);
        merging = new EntryMerge(hash, own, origins, entries, siblings);
        dots = new DotView(origins);
        staged = new StagedEntries(hash, slots, own, writes);
    }

    /** Creates the entries of writes that may still be dropped. */
    public StagedEntries staged() {
        return staged;
    }

    // ---- strong keys

    /** Lets a delegate keep the entries of strong keys in this map's store. Reads find them like all others, and the methods that write pass their keys on. */
    public SharedStore share(StrongDelegate delegate) {
        if (strong != null) {
            throw new IllegalStateException("the map shares its store already");
        }
        strong = delegate;
        entries.setStrongExpiry(delegate::onDue);
        merging.setStrongDelegate(delegate);
        return new SharedStore(origins, hash, entries, merging);
    }

    /** The delegate that was passed to {@link #share}. Thread-safe. */
    public StrongDelegate strong() {
        return Objects.requireNonNull(strong, "the map has no delegate for strong keys");
    }

    /** Whether a key is strong. Thread-safe. */
    public boolean isStrong(Key key) {
        return strong != null && strong.isActive(key);
    }

    /** As {@link #isStrong(Key)}, for the key in a block. */
    public boolean isStrong(byte[] block) {
        return strong != null && strong.isActive(block);
    }

    // ---- keys

    /** The key that an entry is stored under. */
    @Override
    public io.grapevine.crdt.Key key(byte[] utf8) {
        return io.grapevine.crdt.Key.of(hash, utf8);
    }

    /** As {@link #get(Key, long)}, for programs that were compiled before build d1f46f1d. */
    public @Nullable Entry get(io.grapevine.crdt.Key key, long nowNanos) {
        return get((Key) key, nowNanos);
    }

    /** The key of a client, by its {@linkplain EscapedKey#address address}. */
    public Key keyAt(byte[] address) {
        return Key.ofAddress(hash, address);
    }

    /** The hash of the key in a block. */
    public long keyHash(byte[] block) {
        return EntryKind.hash(hash, block, EntryBlock.HEADER_BYTES, EntryBlock.keyLength(block));
    }

    /** The hash of the key of an entry that has arrived. */
    public long keyHash(VersionedEntry arrived) {
        return arrived.keyHash(hash);
    }

    // ---- reads, thread-safe

    /**
     * Returns the entry that this node shows for the key, and counts the read. A local entry hides the shared one.
     * Expired entries are not shown.
     */
    public @Nullable Entry get(Key key, long nowNanos) {
        Entry entry = peek(key, nowNanos);
        if (entry != null) {
            countRead(entry);
        }
        return entry;
    }

    /**
     * Like {@link #get}, but does not count as a read. For callers that are about to write: replacing or removing an
     * entry does not make it worth keeping.
     */
    public @Nullable Entry peek(Key key, long nowNanos) {
        Entry local = local(key, nowNanos);
        if (local != null) {
            return local;
        }
        Entry entry = keys.find(key);
        if (entry == null && !siblings.neverWere()) {
            return siblings.shown(key, nowNanos);
        }
        return visible(entry, nowNanos);
    }

    /**
     * As {@link #peek(Key, long)}, without an object for the key.
     *
     * @param keyHash {@link #keyHash}
     * @param block a {@link PlainBlock}
     */
    public @Nullable Entry peek(long keyHash, byte[] block, long nowNanos) {
        Entry entry = hasLocalEntries() ? null : keys.find(keyHash, block, EntryBlock.HEADER_BYTES, PlainBlock.keyEnd(block));
        return entry == null && (hasLocalEntries() || !siblings.neverWere()) ? peek(key(PlainBlock.key(block)), nowNanos) : visible(entry, nowNanos);
    }

    /** As {@link #peek(Key, long)}, for all but the commands that a leader runs: it shows no uncommitted write to a strong key. */
    public @Nullable Entry peekCommitted(Key key, long nowNanos) {
        return strong != null && strong.hasPrefixes() ? strong.peekCommitted(key, nowNanos) : peek(key, nowNanos);
    }

    private static @Nullable Entry visible(@Nullable Entry entry, long nowNanos) {
        return entry == null || entry.isHidden() || entry.isExpired(nowNanos) ? null : entry;
    }

    /** Counts a read of an entry that {@link #peek} has returned. Entries that are read often are evicted later. */
    public void countRead(Entry entry) {
        entries.uses().read(entry);
        if (entry.isStrong()) {
            strong().onRead(entry.keyHash());
        }
        if (!entry.isLocal()) {
            served.record(entry.keyHash());
        }
    }

    /**
     * All live entries of a key: the plain one, or the copies of a value that merges. Clients see the copies merged. Local entries and deletes make no
     * difference here.
     */
    public List<Entry> siblings(Key key, long nowNanos) {
        return siblings.of(key, nowNanos);
    }

    /** The copies of the value that an entry is a copy of, itself included; no others if it has ended. */
    public List<Entry> copies(Entry entry, long nowNanos) {
        return siblings.copies(entry, nowNanos);
    }

    /** Tells why {@link #get} returns nothing for this key, as far as this node remembers. */
    public Gone whyAbsent(Key key, long nowNanos) {
        Entry local = overlay.find(key);
        Entry entry = keys.find(key);
        boolean passed = entry != null
                ? !entry.isHidden() && entry.isExpired(nowNanos)
                : local != null && local.isExpired(nowNanos) || entries.removalLog().hasExpired(key.hash());
        return passed ? Gone.EXPIRED : Gone.NEVER_SEEN_OR_FORGOTTEN;
    }

    /** Returns how the last entry of this key ended. This node remembers a few thousand removals. */
    public @Nullable Removal lastRemoval(Key key) {
        return entries.removalLog().of(key.hash());
    }

    /**
     * Loads the entries of the keys with these hashes into the processor's cache, for callers that are about to read or replace them one after the other. Memory that was
     * not used lately, or that another core wrote last, is slow to read, but many reads can be on their way at once.
     *
     * @param found as long as the other array; gets the places of most of the entries, for {@link #prefetchDigests} and {@link #prefetchedValue}
     * @return a value that depends on what was read; the caller has to use it, or the JIT would remove the reads
     */
    public long prefetch(long[] keyHashes, int[] found) {
        return keys.look(keyHashes, found);
    }

    /** The large value at a place that {@link #prefetch} has found, or another one, or null. Only to prefetch parts of it. */
    public @Nullable LargeValue prefetchedValue(int found) {
        return entries.slots().peekLargeValue(found);
    }

    // ---- totals, thread-safe

    /**
     * The sum of {@link Entry#weightBytes} over all entries, shared and local, without {@linkplain #limitEmptied emptied values}. What copies of a large value
     * have in common counts once.
     */
    public long liveBytes() {
        return entries.counts().weightBytes();
    }

    /** The part of {@link #liveBytes} that is in messages. */
    public long messageBytes() {
        return entries.counts().messageBytes();
    }

    /** The number of entries of all {@linkplain EntryKind kinds}, shared and local. */
    public long entryCount() {
        return entries.count();
    }

    /** The number of entries that clients can see in database 0. */
    public long visibleCount() {
        return visibleCount(0);
    }

    /** The number of entries that clients can see in a database. */
    public long visibleCount(int database) {
        return entries.visibleCount(database);
    }

    /** The number of entries that clients can see in a database, and that have a ttl. Local entries do not count. */
    public long expiringCount(int database) {
        return entries.counts().expiring(database);
    }

    /** How many values of clients have a ttl. */
    public long withTtlCount() {
        return entries.counts().withTtl();
    }

    /** The digest of all that was seen and is live. Replicas in equal states have equal digests. */
    public long digest() {
        return origins.digest();
    }

    /** The number of dots seen, live or dead, of all origins, modulo 2^63. */
    public long seenCount() {
        return origins.seenCount();
    }

    // ---- the clock and the origin of this node

    /** The last timestamp of the hybrid logical clock. */
    public long clock() {
        return clock.last();
    }

    /** What the hybrid logical clock shows now: at least every timestamp that this node has issued or received. */
    public long clock(Now now) {
        return clock.at(now);
    }

    /** The milliseconds of a timestamp, for differences: no wall clock need ever have shown them. */
    public static long clockMillis(long timestamp) {
        return timestamp >>> HybridClock.FRACTION_BITS;
    }

    /** Issues a timestamp above all that this node has issued or received. */
    public long tick(Now now) {
        return clock.tick(now);
    }

    /** As {@link #tick}, for a touch. */
    public long tickForTouch(Now now) {
        return clock.touch(now, random);
    }

    /**
     * Advances the clock to that of a message's sender. Call this for every message of a member, and before merging
     * what any other sender knows (docs/CONCEPTS.md, "Last write wins").
     */
    public void observe(long timestamp) {
        clock.observe(timestamp);
    }

    /**
     * Notes what another member's wall clock showed when it sent a message, so that timestamps follow the fastest clock.
     *
     * @param timestamp its {@link #clock(Now)} at that time
     */
    public void observeWall(Now now, long wallMillis, long timestamp) {
        clock.observeWall(now, wallMillis, timestamp);
    }

    public Origin self() {
        return own.get();
    }

    /** Under which origin this node writes the value of a key. */
    public Origin writerOf(Key key) {
        return isStrong(key) ? StrongDelegate.ORIGIN : own.get();
    }

    /** As {@link #writerOf(Key)}, for the key in a block. */
    public Origin writerOf(byte[] block) {
        return isStrong(block) ? StrongDelegate.ORIGIN : own.get();
    }

    /** The highest number that this node has given to a write under its origin. */
    public long issued() {
        return own.issued();
    }

    /**
     * Whether another process writes under this node's origin: a dot of it has arrived that this node never issued, or
     * whose entry has other content (docs/CONCEPTS.md, "Self-fencing").
     */
    public boolean fenced() {
        return own.isFenced();
    }

    /** Continues under a new origin, starting at number 1. Entries of the old origin stay. */
    public void changeOrigin(Origin fresh) {
        own.change(fresh);
    }

    // ---- this node's own writes

    /**
     * Writes an entry.
     *
     * @param leftNanos the ttl, at least 1; {@link VersionedEntry#FOREVER} for an entry that does not expire
     */
    public MapChange put(Now now, Key key, String contentType, byte[] value, long leftNanos) {
        updateNow(now);
        return isStrong(key) ? strong().put(now, key.hash(), key.pack(contentType, value), VersionedEntry.deadlineNanos(now, leftNanos))
                : writes.put(now, key, contentType, value, leftNanos);
    }

    /**
     * As {@link #put(Now, Key, String, byte[], long)}, without an object for the key.
     *
     * @param keyHash {@link #keyHash}
     * @param block a {@link PlainBlock}
     * @return valid until the next write
     */
    public MapChange put(Now now, long keyHash, byte[] block, long leftNanos) {
        updateNow(now);
        return isStrong(block) ? strong().put(now, keyHash, block, VersionedEntry.deadlineNanos(now, leftNanos)) : writes.put(now, keyHash, block, leftNanos);
    }

    /**
     * Writes this run's copy of a value that merges. It replaces all that {@link #siblings} returns now, so the value has to contain that.
     *
     * @param type an ASCII letter for the type; upper-case if the value has no elements, so that no client sees it
     * @param leftNanos as for {@link #put}
     * @param complete whether the value contains all that this run has written to it: {@link Entry#isComplete}
     */
    public MapChange putTyped(Now now, Key key, char type, byte[] value, long leftNanos, boolean complete) {
        updateNow(now);
        if (isStrong(key)) {
            return strong().put(now, key.hash(), key.ofCopy(StrongDelegate.ORIGIN).packCopy(type, value), VersionedEntry.deadlineNanos(now, leftNanos));
        }
        return writes.putTyped(now, key, type, value, leftNanos, complete);
    }

    /** As {@link #putTyped(Now, Key, char, byte[], long, boolean)}, for a value that is held as it is. */
    public MapChange putTyped(Now now, Key key, char type, LargeValue value, long leftNanos, boolean complete) {
        updateNow(now);
        if (isStrong(key)) {
            byte[] head = key.ofCopy(StrongDelegate.ORIGIN).packCopy(type, new byte[0]);
            return strong().put(now, key.hash(), new LargeContent(head, value), VersionedEntry.deadlineNanos(now, leftNanos));
        }
        return writes.putTyped(now, key, type, value, leftNanos, complete);
    }

    /**
     * As {@link #putTyped(Now, Key, char, byte[], long, boolean)}, for a copy that the node writes by itself. It ranks just above the entries that it replaces, so it loses
     * against all that clients have written since on other nodes.
     *
     * @param encoded the value; empty if it is a large one
     * @param large null unless it is a large one
     * @param aboveTimestamp another timestamp that the copy ranks above; 0 for none
     * @param kept the copies of other values of the key, which it does not replace
     */
    public MapChange repairTyped(Now now, Key key, char type, byte[] encoded, @Nullable LargeValue large,
            long leftNanos, boolean complete, long aboveTimestamp, List<Entry> kept) {
        updateNow(now);
        return writes.repairTyped(now, key, type, encoded, large, leftNanos, complete, aboveTimestamp, kept);
    }

    /** Sets who is notified of single copies of values that merge. For the writing thread. */
    public void setCopyObserver(CopyObserver observer) {
        entries.setCopyObserver(observer);
    }

    /** Sets how much memory emptied values may take. They are not part of {@link #liveBytes}; past this limit, the oldest ones end early. There is none at first. */
    public void limitEmptied(long bytes) {
        entries.limitEmptied(bytes);
    }

    /** Whether there is nothing that a write to this key would end. */
    public boolean isNew(long keyHash) {
        return !hasLocalEntries() && !keys.has(keyHash) && !entries.hasExpired(keyHash);
    }

    /**
     * The block of this run's first copy of a value that merges, up to the value.
     *
     * @param key a {@link PlainBlock} with at most {@link #MAX_TYPED_KEY_BYTES} bytes of key
     * @param type as for {@link #putTyped(Now, Key, char, byte[], long, boolean)}
     */
    public byte[] headOfCopy(byte[] key, char type) {
        return PlainBlock.headOfCopy(key, writerOf(key), type);
    }

    /**
     * Writes the first entry of a key: this run's copy of a value that merges.
     *
     * @param keyHash that {@link #isNew}
     * @param block what {@link #headOfCopy} has returned, with the value behind it
     * @param leftNanos as for {@link #put}
     * @return valid until the next write
     */
    public MapChange create(Now now, long keyHash, byte[] block, long leftNanos) {
        updateNow(now);
        return isStrong(block) ? strong().put(now, keyHash, block, VersionedEntry.deadlineNanos(now, leftNanos)) : writes.create(now, keyHash, block, leftNanos);
    }

    /**
     * Writes this run's copy again, with a value that contains the present one. It keeps its ttl.
     *
     * @param copy the {@linkplain #onlySibling only live entry} of the client's key, written by this run
     * @param block that of the copy, with another value
     * @return valid until the next write
     */
    public MapChange rewrite(Now now, Entry copy, byte[] block) {
        updateNow(now);
        return copy.isStrong() ? strong().put(now, copy.keyHash(), block, copy.deadlineNanos()) : writes.rewrite(now, copy, block);
    }

    /**
     * Writes an entry again, with another ttl or with a value that differs in nothing that a client wrote. If another node has taken a put meanwhile, that
     * put wins, whichever came first.
     *
     * @param old a live entry that is not a copy of a value that merges
     * @param block that of the old entry, or one with another value
     * @param leftNanos as for {@link #put}
     */
    public MapChange amend(Now now, Entry old, byte[] block, long leftNanos) {
        updateNow(now);
        return old.isStrong() ? strong().put(now, old.keyHash(), block, VersionedEntry.deadlineNanos(now, leftNanos)) : writes.amend(now, old, block, leftNanos);
    }

    /**
     * Gives an entry another ttl. It stays the same write: who removes it on another node ends it here too, and a put on another node wins. Of two touches, the
     * later one stays.
     *
     * @param old a live entry. If it is a copy of a value that merges, all copies get the ttl
     * @param leftNanos as for {@link #put}
     * @return the entry with its new ttl, and after it the other copies
     */
    public List<Entry> touch(Now now, Entry old, long leftNanos) {
        updateNow(now);
        return old.isStrong() ? List.of(strong().touch(now, old, VersionedEntry.deadlineNanos(now, leftNanos))) : writes.touch(now, old, leftNanos);
    }

    /**
     * Removes the live entry of the key, even if a local delete hides it, and any local entry.
     *
     * @return null if no dot died
     */
    public @Nullable MapChange remove(Now now, Key key) {
        updateNow(now);
        if (isStrong(key)) {
            strong().remove(now, key);
            return null;
        }
        return writes.remove(now, key);
    }

    /**
     * Removes entries of the key that this node does not show any more because their ttl has run out. Another node may have touched them.
     *
     * @return null if no dot died
     */
    public @Nullable MapChange removeExpired(Now now, Key key) {
        updateNow(now);
        return writes.removeExpired(now, key);
    }

    /**
     * The only entry that {@link #siblings} would return; null if there are none or several, and where another key has the same hash. For the writing
     * thread.
     */
    public @Nullable Entry onlySibling(Key key, long nowNanos) {
        Entry only = siblings.only(key);
        return only == null || only.isExpired(nowNanos) ? null : only;
    }

    /**
     * As {@link #onlySibling(Key, long)}, without an object for the key.
     *
     * @param keyHash {@link #keyHash}
     * @param block a {@link PlainBlock}
     */
    public @Nullable Entry onlySibling(long keyHash, byte[] block, long nowNanos) {
        Entry only = siblings.only(keyHash, block);
        return only == null || only.isExpired(nowNanos) ? null : only;
    }

    /** Like {@link #prefetch}, for what it changes in the digests and elsewhere to replace these entries. For the writing thread. */
    public long prefetchDigests(long[] keyHashes, int[] found) {
        return entries.removalLog().look(keyHashes) + DigestTree.look(entries.slots(), found);
    }

    /** Sets who is told of this node's own writes; null for nobody. For the writing thread. */
    public void setWriteObserver(@Nullable WriteObserver observer) {
        writes.setObserver(observer);
        if (strong != null) {
            strong.setWriteObserver(observer);
        }
    }

    /** Why clients may not write now; null if they may. */
    public @Nullable String writeRefusal() {
        return writes.refusal();
    }

    // ---- local entries, which only this node shows

    /** Whether this node has local entries, which may hide shared ones. */
    public boolean hasLocalEntries() {
        return overlay.index().count() > 0;
    }

    /** The local entry of the key; null if there is none or it has expired. */
    public @Nullable Entry local(Key key, long nowNanos) {
        Entry local = overlay.find(key);
        return local == null || local.isExpired(nowNanos) ? null : local;
    }

    /** Writes a local entry, which only this node shows. Returns null, and leaves no local entry, if there is no time left. */
    public @Nullable Entry putLocal(Now now, Key key, String contentType, byte[] value, long leftNanos) {
        byte[] block = EntryBlock.pack(key, contentType, value);
        if (leftNanos < 1) {
            removeLocal(now, key);
            return null;
        }
        updateNow(now);
        Entry entry = overlay.make(key, block, VersionedEntry.deadlineNanos(now, leftNanos));
        entries.addLocal(now, entry);
        return entry;
    }

    /** Hides the key on this node until its next ordinary write. Returns whether there was anything to hide. */
    public boolean removeLocal(Now now, Key key) {
        updateNow(now);
        Entry local = overlay.find(key);
        boolean shown = local != null && !local.isExpired(now.nanos());
        for (Entry shared : siblings.of(key, now.nanos())) {
            shown |= !shared.isHidden() && !shared.isEmptied();
            shared.hide();
        }
        entries.dropLocal(local);
        return shown;
    }

    // ---- merging what other nodes know

    /** Sets what reads the copies of values that merge. For the writing thread. */
    public void setCopyReader(CopyReader reader) {
        merging.setCopyReader(reader);
        entries.setCopyReader(reader);
    }

    /**
     * Does the longest part of {@link #merge} before the lock is taken: reads a value of many elements. Thread-safe, as long as nobody else has the entry.
     */
    public void readAhead(Now now, VersionedEntry arrived) {
        if (arrived.kind() == EntryKind.TYPED) {
            merging.readAhead(arrived, siblings(keyAt(arrived.address()), now.nanos()));
        }
    }

    /**
     * Merges an entry, and marks dead the dots that its write replaced. These die even if the entry itself is known
     * already or outranked. Does not advance the clock: the receiver of the message does ({@link #observe}).
     */
    public Merge merge(Now now, VersionedEntry version, List<Dot> kills) {
        updateNow(now);
        return merging.merge(now, version, kills);
    }

    /** Marks dots dead that are dead on another replica. Returns how many were not dead before. */
    public int mergeDead(Now now, List<Dot> dots, RemovalCause cause) {
        updateNow(now);
        return merging.mergeDead(now, dots, cause);
    }

    /** What other nodes have removed a moment ago. For the writing thread. */
    public RemoteRemovals remoteRemovals() {
        return entries.remoteRemovals();
    }

    /** Marks dots of one origin dead that are dead on another replica. Returns how many were not dead before. */
    public int mergeDead(Now now, Origin origin, LongRangeSet numbers, RemovalCause cause) {
        updateNow(now);
        return merging.mergeDead(now, origin, numbers, cause);
    }

    /**
     * Marks these dots dead, slice by slice. The result is that of
     * {@link #mergeDead(Now, Origin, LongRangeSet, RemovalCause)}.
     *
     * @param dead dots that are dead on another replica; the scan consumes the map, so the caller must not use it any
     *     more
     */
    public DeadDotMerge mergeDeadInSlices(SortedMap<Origin, LongRangeSet> dead, RemovalCause cause) {
        return new DeadDotMerge(this, dead, cause);
    }

    // ---- expiry

    /**
     * Processes at most {@code limit} entries of the expiry wheel: removes those that have expired, and moves others
     * closer to their deadline. Returns how many were removed.
     */
    public int expire(Now now, int limit) {
        updateNow(now);
        return entries.expire(now, limit);
    }

    /** When {@link #expire} next has work: at most 17 ms after the next deadline; Long.MAX_VALUE if no entry expires. */
    public long nextExpiryNanos() {
        return entries.retained().mustEvict(liveBytes()) ? lastNanos : entries.nextExpiryNanos();
    }

    /** Frees an expired entry whose dot has lapsed on a peer, which would otherwise fetch and discard it in every exchange. */
    public void onLapsedAtPeer(Dot dot) {
        entries.onLapsedAtPeer(dot);
    }

    /** The expired entries that other replicas may still need. */
    public RetainedVersions retained() {
        return entries.retained();
    }

    /** Takes in an expired entry of a snapshot, which is to be {@linkplain #retained retained}. */
    void restoreExpired(Now now, VersionedEntry version) {
        updateNow(now);
        merging.restoreExpired(now, version);
    }

    /** The dots of expired entries that are no longer kept. */
    public LapsedDots lapsed() {
        return origins.lapsed();
    }

    // ---- eviction

    /** What all {@link PinnedEntries} weigh. Thread-safe. */
    public long pinnedBytes() {
        return entries.pinned().weightBytes();
    }

    /**
     * Picks an entry to evict: of a random sample without pinned entries, the one that was served least. Returns null if the sample is empty.
     *
     * @param mine selects the shared entries that may be chosen; local entries always may
     * @param samples the number of entries to compare
     */
    public @Nullable Entry victim(Now now, RandomGenerator random, Predicate<Entry> mine, int samples) {
        return victim(now, random, entry -> false, mine, samples);
    }

    /**
     * As {@link #victim(Now, RandomGenerator, Predicate, int)}.
     *
     * @param spared selects entries that are skipped like pinned ones
     */
    public @Nullable Entry victim(Now now, RandomGenerator random, Predicate<Entry> spared, Predicate<Entry> mine, int samples) {
        updateNow(now);
        return entries.victims().choose(now.nanos(), random, spared, mine, samples);
    }

    /**
     * As {@link #victim}, but only among entries with a ttl, and messages. Where few have one, it is the next to expire.
     * Null if none of them may be chosen.
     */
    public @Nullable Entry victimWithTtl(Now now, RandomGenerator random, Predicate<Entry> mine, int samples) {
        updateNow(now);
        return entries.victims().chooseWithTtl(now.nanos(), random, mine, samples);
    }

    /** Estimates which part of the bytes that could be evicted is in some entries, from 0 to 1. Each call has another sample. Returns 1 if that is empty. */
    public double shareOf(Predicate<Entry> part, boolean onlyWithTtl, int samples) {
        return entries.victims().shareOf(part, onlyWithTtl, samples);
    }

    /**
     * Removes an entry from all nodes, for lack of memory. A local entry is only dropped here.
     *
     * @return null if no dot died
     */
    public @Nullable MapChange evict(Now now, Entry entry) {
        updateNow(now);
        return entry.isStrong() ? null : writes.evict(now, entry);
    }

    /** A message leaves for another node. */
    public void onSent() {
        own.onSent();
    }

    /**
     * Whether no other node can have the entry: this one has written it and sent no message since. Of a value that merges, that has to be so for all
     * copies.
     */
    public boolean isUnsent(Entry entry) {
        return own.isUnsent(entry) && (entry.kind() != EntryKind.TYPED || siblings.copiesBeside(entry).stream().allMatch(own::isUnsent));
    }

    /** Drops an entry on this node only, for lack of memory: its dot goes back from live to unknown. */
    public void shed(Entry entry) {
        if (entry.isLocal()) {
            entries.dropLocal(entry);
        } else if (entry.isLive() && !entry.isStrong()) {
            siblings.copiesBeside(entry).forEach(copy -> entries.markUnknown(lastNanos, copy));
            entries.markUnknown(lastNanos, entry);
            shedCount++;
        }
    }

    /** Counts a read of this key on another node. Reads of strong keys reach their leader in a {@code ReadReport} instead. */
    public void served(long keyHash, Now now) {
        updateNow(now);
        Entry entry = keys.firstAtOrAfter(keyHash);
        if (entry != null && entry.keyHash() == keyHash && !entry.isStrong()) {
            entries.uses().read(entry);
        }
    }

    /** Returns hashes of keys that this node has served since the last call, at most {@code limit}. */
    public List<Long> drainAccessSample(int limit) {
        return served.drain(random.nextInt(), limit);
    }

    /**
     * Begins to rank entries of database 0 by how much clients use them.
     *
     * @param position where it looks in a large map: another number each time
     */
    public UsageSample<Entry> sampleUsage(Now now, byte[] prefix, long position) {
        updateNow(now);
        return new UsageSample<>(shown(0, prefix), entries.uses(), entries.pinned(), served.recent(), position);
    }

    // ---- live entries, dots and digests, for exchanges

    /** The replica by its dots. */
    public DotView dots() {
        return dots;
    }

    /** The live shared entry of the key, even if a local entry or a local delete hides it. Of copies of a value that merges, the one of the highest rank. */
    public @Nullable Entry live(Key key) {
        Entry entry = keys.find(key);
        Entry highest = entry == null ? siblings.highest(key) : entry;
        return highest == null || highest.isStrong() ? null : highest;
    }

    /** The live entry of the key with this hash; null if there is none, if its ttl has run out, or if it is a strong one. */
    public @Nullable Entry live(long keyHash, long nowNanos) {
        Entry entry = newest(keyHash, nowNanos);
        return entry == null || entry.isStrong() ? null : entry;
    }

    /** As {@link #live(long, long)}, strong entries included. */
    public @Nullable Entry newest(long keyHash, long nowNanos) {
        Entry entry = keys.firstAtOrAfter(keyHash);
        return entry == null || entry.keyHash() != keyHash || entry.leftNanos(nowNanos) == 0 ? null : siblings.highest(entry);
    }

    /** Equal for nodes whose digests can be compared, because their hashes have the same key. Never 0. */
    public int digestTag() {
        return digestTag;
    }

    /** The hash of an entry's block, by which another node can tell whether it has the same one. */
    public long blockHash(byte[] block) {
        return hash.hash(block, 0, block.length);
    }

    // ---- scans in slices

    /** Scans the live entries in the order of their dots. */
    public DotScan scanByDot() {
        return new DotScan(origins);
    }

    /** Scans the complete state, for a stream or a snapshot. */
    public FullStateScan everything() {
        return new FullStateScan(this, keys);
    }

    /** Finds out which of these dots are dead. */
    public DeadDotScan scanDead(Map<Origin, LongRangeSet> of) {
        return new DeadDotScan(this, of);
    }

    /** Scans the entries of database 0 that this node shows and whose keys have this prefix, in the order of the keys' hashes. */
    public KeyScan<Entry> scan(byte[] prefix) {
        return scan(0, prefix, 0);
    }

    /**
     * As {@link #scan(byte[])}, for any database.
     *
     * @param database {@link KeyScan#ALL_DATABASES} for all
     * @param cursor 0, or that of an earlier scan
     */
    public KeyScan<Entry> scan(int database, byte[] prefix, long cursor) {
        ShownEntries shown = shown(database, prefix);
        return new KeyScan<>(shown, CandidateHashes.of(shown, entries.order(), entries.count(), entries::visibleCount), cursor);
    }

    /** Scans the entries of a database that this node shows in a hash slot of Redis Cluster, and perhaps those in other slots. */
    public KeyScan<Entry> scanHashSlot(int database, int hashSlot) {
        return new KeyScan<>(shown(database, new byte[0]), entries.hashSlots().candidates(hashSlot), 0);
    }

    /**
     * Scans the entries of a database that this node shows and whose keys have this prefix, in the order of their keys.
     *
     * @param after the scan begins behind this key; empty to begin with the first
     */
    public OrderedScan<Entry> scanInOrder(int database, byte[] prefix, byte[] after) {
        return new OrderedScan<>(shown(database, prefix), entries.order(), database, prefix, after);
    }

    /**
     * Whether a list may look at all entries, instead of having the keys put in order first. That is sooner for one page, and takes longer for many, so only a few lists get
     * this answer.
     */
    public boolean mayListWithoutOrder() {
        return entries.order().mayListWithout();
    }

    /** Puts some of the keys in order for {@link #scanInOrder}. Returns whether all are. */
    public boolean prepareOrder(int maxEntries) {
        return entries.order().prepare(maxEntries);
    }

    /** The hashes of the largest keys, in ascending order as signed numbers. A few may be missing, or gone. */
    public long[] largeKeyHashes() {
        return entries.counts().large().hashes();
    }

    /** Visits the entries with this hash that a scan of all databases would visit. */
    public void visitShown(long keyHash, Consumer<Entry> visitor) {
        shown(KeyScan.ALL_DATABASES, new byte[0]).visit(keyHash, visitor);
    }

    private ShownEntries shown(int database, byte[] prefix) {
        return new ShownEntries(entries, siblings, strong, () -> lastNanos, database, prefix);
    }

    // ---- entries that come and go

    /**
     * Sets the observer of entries that come and go; null for none. For the writing thread.
     *
     * @param kind which entries; {@link EntryKind#PLAIN} includes values that merge, and those with escaped keys
     */
    public void setObserver(EntryKind kind, @Nullable EntryObserver observer) {
        entries.setObserver(kind, observer);
    }

    /** Tells the observer of the values that have changed because one of their versions has ended. */
    public void flushEvents(Now now) {
        entries.flushEvents(now);
    }

    /** Sets who hears of each entry that is evicted or shed. The writing thread calls it, so it has to be quick. Thread-safe. */
    public void setEvictionObserver(Consumer<Entry> observer) {
        entries.setEvictionObserver(observer);
    }

    /** What the pages of the entries take, with their free slots. Long blocks and large values are not in there. */
    public long pageBytes() {
        return entries.slots().heapBytes();
    }

    // ---- counts since the start

    public long putCount() {
        return writes.putCount();
    }

    public long removeCount() {
        return writes.removeCount();
    }

    /** The number of entries that died here, or were dead on arrival, for this cause; on whichever node it began. */
    public long diedCount(RemovalCause cause) {
        return entries.removalLog().count(cause);
    }

    /** The number of entries that this node has evicted. */
    public long evictedCount() {
        return writes.evictedCount() + (strong == null ? 0 : strong.evictedCount());
    }

    /** The number of entries that this node has removed because another one has evicted them. For the writing thread. */
    public long evictedByOthersCount() {
        return merging.evictedCount();
    }

    /** The number of entries that have left this node for lack of memory, though clients had read them less than a minute before. */
    public long evictedRecentCount() {
        return entries.uses().recentCount();
    }

    /** The number of entries that have left this node for lack of memory, and were written again soon. With twice as much room, about as many more reads would find their key. */
    public long evictedReturnedCount() {
        return entries.uses().returnedCount();
    }

    /** The number of entries that this node has shed. A stream is aborted when it changes, because the successor of a dead dot may be missing. */
    public long shedCount() {
        return shedCount;
    }

    // ---- helpers

    private void updateNow(Now now) {
        lastNanos = now.nanos();
    }
}
