package io.grapevine.crdt;

import io.grapevine.base.ChunkedBytes;
import io.grapevine.base.LargeValue;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a replica, shared or local: the packed content, its rank and its deadline.
 *
 * <p>The map stores entries in {@link EntrySlots}, and each lookup returns a new copy, which any thread may read and keep. Copies of one stored entry are
 * {@linkplain #equals equal}. They show it as it was at the lookup, except that {@link #isLive}, {@link #isShown} and {@link #hasEnded} ask the map.
 *
 * <p>An entry is added to a map once, and never again after its removal.
 */
public sealed class Entry implements EntryBlock permits TouchedEntry {

    /**
     * What an entry weighs beyond the bytes of its block: the header and padding of its slot (58 bytes on average, 76 with a ttl), its places in the key index and the
     * digest tree (12), free slots, and a little for origins and remembered removals. It is the same on all nodes, so that their totals can be compared.
     */
    public static final int OVERHEAD_BYTES = 120;
    /**
     * A block up to this length is stored in the entry's slot, and each lookup copies it. For a longer one that would cost more than the garbage collector saves, so it
     * stays an object of its own, which all copies of the entry share.
     */
    public static final int MAX_COPIED_BYTES = 1_200;
    /** A flag in the state: a local delete hides the entry on this node. */
    static final int HIDDEN = 1;
    /** A flag in the state: the entry has left the key index. */
    static final int ENDED = 2;
    static final int STATE_FLAGS = HIDDEN | ENDED;
    static final int STAMP_STEP = STATE_FLAGS + 1;
    /** A flag for {@link #isComplete}. */
    private static final long COMPLETE = 1L << 61;
    /** A flag for all {@linkplain EntryKind kinds} but plain entries. Saves a look at the key. */
    private static final long NOT_PLAIN = 1L << 60;
    /** Numbers never use the bits of the flags. */
    private static final long FLAGS = COMPLETE | NOT_PLAIN;

    private static final VarHandle DEADLINE;

    static {
        try {
            DEADLINE = MethodHandles.lookup().findVarHandle(Entry.class, "deadlineNanos", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** The {@linkplain ChunkedBytes stored} block or, if the value is a large one, a {@link LargeContent}. */
    private final Object content;
    private final @Nullable OriginState originState;
    /** Contains {@link #FLAGS}. */
    private long number;
    private final long timestamp;
    /** Accessed through {@link #DEADLINE}. The writing thread may set a later one. */
    @SuppressWarnings("unused")
    private long deadlineNanos;
    private final long keyHash;
    private final long contentHash;

    /** Null until the entry is stored. */
    private @Nullable EntrySlots slots;
    /** Where the entry was when the writing thread last looked. It may have moved or ended since. */
    int slot;
    /** The stamp, which the entry gets when it is stored and which is never 0, and the {@link #STATE_FLAGS}. */
    int state;
    /** See {@link Recency}. */
    int recency;

    /** @param content a block or a {@link LargeContent} */
    Entry(Object content, @Nullable OriginState originState, long number, long timestamp, long deadlineNanos, long keyHash) {
        this.content = content instanceof byte[] whole ? ChunkedBytes.store(whole) : content;
        byte[] block = head();
        this.originState = originState;
        this.number = EntryBlock.kind(block) == EntryKind.PLAIN ? number : number | NOT_PLAIN;
        this.timestamp = timestamp;
        this.deadlineNanos = deadlineNanos;
        this.keyHash = keyHash;
        this.contentHash = originState == null || originState.isStrong() ? 0 : originState.contentHash(number, timestamp, this);
    }

    /** Copies an entry, with another deadline. */
    Entry(Entry of, long deadlineNanos) {
        content = of.content;
        originState = of.originState;
        number = of.number;
        state = of.state & HIDDEN;
        timestamp = of.timestamp;
        this.deadlineNanos = deadlineNanos;
        keyHash = of.keyHash;
        contentHash = of.contentHash;
    }

    /** Takes all fields as a slot has them, and does not look at the content. */
    Entry(Object content, @Nullable OriginState originState, long numberWithFlags, long timestamp, long deadlineNanos, long keyHash, long contentHash) {
        this.content = content;
        this.originState = originState;
        this.number = numberWithFlags;
        this.timestamp = timestamp;
        this.deadlineNanos = deadlineNanos;
        this.keyHash = keyHash;
        this.contentHash = contentHash;
    }

    /** Creates the copy of a slot. */
    static Entry stored(Object content, @Nullable OriginState originState, long numberWithFlags, long timestamp, long touch, long deadlineNanos, long keyHash,
            long contentHash) {
        Entry entry = new Entry(content, originState, numberWithFlags, timestamp, deadlineNanos, keyHash, contentHash);
        return touch == 0 ? entry : entry.touched(touch, deadlineNanos);
    }

    /** Creates an entry with a dot, which all nodes share. */
    static Entry shared(OriginState originState, long number, long timestamp, long deadlineNanos, byte[] block, long keyHash) {
        return new Entry(block, originState, number, timestamp, deadlineNanos, keyHash);
    }

    /**
     * As {@link #shared(OriginState, long, long, long, byte[], long)}, for an entry that may have been touched.
     *
     * @param content a block or a {@link LargeContent}
     */
    static Entry shared(OriginState originState, long number, long timestamp, long touch, long deadlineNanos, Object content, long keyHash) {
        return touch == 0 ? new Entry(content, originState, number, timestamp, deadlineNanos, keyHash)
                : new TouchedEntry(originState, number, timestamp, touch, deadlineNanos, content, keyHash);
    }

    /** This entry as it is after a touch. */
    Entry touched(long touch, long deadline) {
        return new TouchedEntry(this, touch, deadline);
    }

    /** Creates a local entry, which has no dot and is shown on this node only. */
    static Entry local(long localNumber, long deadlineNanos, byte[] block, long keyHash) {
        return new Entry(block, null, localNumber, 0, deadlineNanos, keyHash);
    }

    /** @throws IllegalStateException for a local entry, which has no dot */
    public Dot dot() {
        return new Dot(origin(), number());
    }

    /** @throws IllegalStateException for a local entry, which has no dot */
    public Origin origin() {
        return originState().origin();
    }

    /** @throws IllegalStateException for a local entry, which has no dot */
    public long number() {
        originState();
        return plainNumber();
    }

    /** The writer's hybrid logical timestamp; 0 for a local entry. */
    public long timestamp() {
        return timestamp;
    }

    /** The timestamp of the last touch; 0 if there was none. A copy of a value that merges has that of the value, even if the copy was written later. */
    public long touch() {
        return 0;
    }

    /**
     * Roughly when the entry was written, in milliseconds since the Unix epoch; 0 for a local entry. Taken from the
     * hybrid clock, which follows the fastest wall clock that the writer has heard of.
     */
    public long writtenMillis() {
        return timestamp >>> HybridClock.FRACTION_BITS;
    }

    /** The hash of the key, which is the same on all nodes of a cluster. */
    public long keyHash() {
        return keyHash;
    }

    /** When the entry expires, on this node's monotonic clock, or {@link VersionedEntry#FOREVER}. */
    public long deadlineNanos() {
        return (long) DEADLINE.getOpaque(this);
    }

    public boolean expires() {
        return deadlineNanos() != VersionedEntry.FOREVER;
    }

    /** Whether only this node shows the entry ({@code X-Is-Sync}). */
    public boolean isLocal() {
        return originState == null;
    }

    /** Whether it is one of the {@link StrongEntries}. Its dot then names no write of the replicated map. */
    public boolean isStrong() {
        return originState != null && originState.isStrong();
    }

    /** @throws IllegalStateException for an entry that has a dot */
    public long localNumber() {
        if (originState != null) {
            throw new IllegalStateException(dot() + " is not a local entry");
        }
        return plainNumber();
    }

    /** Whether this is a message between clients, and not an entry for them. */
    public boolean isMessage() {
        return kind() == EntryKind.MESSAGE;
    }

    /**
     * Whether a copy of a value that merges contains all that this run has written to the value. It does not if the value has ended here, and then came
     * back from another node.
     */
    public boolean isComplete() {
        return (number & COMPLETE) != 0;
    }

    /** For the writing thread, before the entry is in the map. */
    Entry markComplete(boolean isComplete) {
        number = isComplete ? number | COMPLETE : number & ~COMPLETE;
        return this;
    }

    /** The remaining ttl, at least 0, or {@link VersionedEntry#FOREVER}. */
    public long leftNanos(long nowNanos) {
        long deadline = deadlineNanos();
        return deadline == VersionedEntry.FOREVER ? deadline : Math.max(0, deadline - nowNanos);
    }

    /** The number in the {@link #etag}. For a strong entry it is the timestamp, because a touch changes its number. */
    public long versionNumber() {
        return isStrong() ? timestamp : plainNumber();
    }

    /** The ETag without quotes: the origin and the {@link #versionNumber}, or {@code local-<n>}. */
    public String etag() {
        return isLocal() ? "local-" + plainNumber() : isStrong() ? origin() + "-" + timestamp : dot().toString();
    }

    /** The entry as it is sent to other nodes, with the ttl that remains at this time. */
    public VersionedEntry version(Now now) {
        return VersionedEntry.of(dot(), timestamp, touch(), leftNanos(now.nanos()), content);
    }

    /** The entry as it is after a touch on another node. */
    public VersionedEntry version(long touch, long leftNanos) {
        return VersionedEntry.of(dot(), timestamp, touch, leftNanos, content);
    }

    /** As {@link #version(Now)}, for readers that know nothing of touches. */
    public VersionedEntry versionWithoutTouch(Now now) {
        return VersionedEntry.of(dot(), timestamp, 0, leftNanos(now.nanos()), content);
    }

    /** What the entry counts towards {@code maxBytes}: its block and {@link #OVERHEAD_BYTES}. */
    public int weightBytes() {
        return wholeBytes() + OVERHEAD_BYTES;
    }

    @Override
    public Object storedBlock() {
        return content instanceof LargeContent large ? large.head() : content;
    }

    @Override
    public byte[] head() {
        Object held = content;
        return held instanceof byte[] block ? block : ChunkedBytes.prefix(storedBlock());
    }

    @Override
    public @Nullable LargeValue largeValue() {
        return content instanceof LargeContent large ? large.value() : null;
    }

    @Override
    public EntryKind kind() {
        if ((number & NOT_PLAIN) == 0) {
            return EntryKind.PLAIN;
        }
        EntryKind kind = EntryKind.ofLetter(head()[HEADER_BYTES + 1]);
        if (kind == EntryKind.TYPED) {
            // No value that merges has this letter, so the key need not be compared.
            return contentTypeLength() == 1 && head()[contentTypeOffset()] == EscapedKey.PLAIN_TYPE ? EntryKind.ESCAPED : kind;
        }
        return EntryBlock.kind(head());
    }

    /** Whether both are copies of one stored entry. A touch makes another entry. */
    @Override
    public final boolean equals(@Nullable Object other) {
        return this == other || other instanceof Entry entry && slots != null && slots == entry.slots && stamp(state) == stamp(entry.state) && number == entry.number;
    }

    @Override
    public final int hashCode() {
        return Long.hashCode(keyHash + plainNumber());
    }

    /** {@code <etag> on <hash of the key>}, for debugging. */
    @Override
    public String toString() {
        return etag() + " on " + Long.toHexString(keyHash);
    }

    /** Whether its deadline has passed. */
    boolean isExpired(long nowNanos) {
        long deadline = deadlineNanos();
        return deadline != VersionedEntry.FOREVER && deadline - nowNanos <= 0;
    }

    /** The hash over dot, timestamp, key, content type and value, which the digest contains; 0 for a local entry. */
    long contentHash() {
        return contentHash;
    }

    /** A part of that hash. Another node can tell by it whether it has the same content under this dot. */
    public int contentTag() {
        return (int) contentHash;
    }

    /** What a touch adds to the digest; 0 if there was none. */
    long touchHash() {
        return 0;
    }

    private long plainNumber() {
        return plainNumber(number);
    }

    static long plainNumber(long numberWithFlags) {
        return numberWithFlags & ~FLAGS;
    }

    long numberWithFlags() {
        return number;
    }

    /** The block or a {@link LargeContent}. */
    Object content() {
        return content;
    }

    static int stamp(int state) {
        return state & ~STATE_FLAGS;
    }

    OriginState originState() {
        if (originState == null) {
            throw new IllegalStateException("local-" + plainNumber() + " has no dot");
        }
        return originState;
    }

    /** Whether the entry is live in this replica; false for a local entry. If it is, this copy gets its present deadline. For the writing thread. */
    public boolean isLive() {
        if (originState == null || hasEnded()) {
            return false;
        }
        if (slots != null && kind() == EntryKind.TYPED) {
            DEADLINE.setOpaque(this, slots.deadlineNanos(slots.slotOf(this)));
        }
        return true;
    }

    /** Whether the entry has this dot. */
    boolean has(Dot dot) {
        return originState != null && plainNumber() == dot.number() && originState.origin().equals(dot.origin());
    }

    /** Whether the entry has this key. */
    boolean hasKey(byte[] bytes, int from, int to) {
        return Arrays.equals(head(), HEADER_BYTES, HEADER_BYTES + keyLength(), bytes, from, to);
    }

    /** Whether the entry has exactly this key. */
    public boolean hasKey(Key key) {
        return keyHash == key.hash() && hasKey(key.bytes(), 0, key.bytes().length);
    }

    /** Whether clients know the entry under the same key as the one with these bytes. */
    boolean isShownAs(byte[] key) {
        EntryKind kind = EntryKind.of(key, 0, key.length);
        int from = commonKeyOffset();
        return Arrays.equals(head(), from, from + commonKeyLength(), key, kind.bytesBefore(), key.length - kind.bytesAfter());
    }

    /** As {@link #isShownAs(byte[])}, for a key that a plain entry has as it is. */
    boolean isShownAs(byte[] bytes, int from, int to) {
        int start = commonKeyOffset();
        return Arrays.equals(head(), start, start + commonKeyLength(), bytes, from, to);
    }

    /** Whether clients know both entries under one key. */
    boolean hasShownKeyOf(EntryBlock other) {
        int from = commonKeyOffset();
        int otherFrom = other.commonKeyOffset();
        return Arrays.equals(head(), from, from + commonKeyLength(), other.head(), otherFrom, otherFrom + other.commonKeyLength());
    }

    /** Whether both have one dot: one is the other with another ttl, or two processes share an origin. */
    boolean hasDotOf(Entry other) {
        return originState == other.originState && originState != null && plainNumber() == other.plainNumber();
    }

    boolean hasKeyOf(EntryBlock other) {
        return hasKey(other.head(), HEADER_BYTES, HEADER_BYTES + other.keyLength());
    }

    /** Whether timestamp and content are equal. */
    boolean hasSameContent(VersionedEntry version) {
        LargeValue mine = largeValue();
        LargeValue theirs = version.largeValue();
        return timestamp == version.timestamp() && hasSameBlock(version)
                && (mine == theirs || mine != null && theirs != null && mine.contentHash() == theirs.contentHash());
    }

    /** Whether the entry has a higher rank than the other one: a higher timestamp or, if these are equal, a higher dot. */
    public boolean outranks(VersionedEntry other) {
        return timestamp != other.timestamp() ? timestamp > other.timestamp() : dot().compareTo(other.dot()) > 0;
    }

    /** As {@link #outranks(VersionedEntry)}, for two entries of this replica. */
    boolean outranks(Entry other) {
        int order = Long.compare(timestamp, other.timestamp);
        return order == 0 ? dot().compareTo(other.dot()) > 0 : order > 0;
    }

    /** Whether a local delete hides the entry on this node. */
    public boolean isHidden() {
        return (state & HIDDEN) != 0;
    }

    /** Whether clients cannot see the entry any more: its dot is dead, or its ttl has run out. Thread-safe. */
    boolean hasEnded() {
        return (presentState() & ENDED) != 0;
    }

    /** Whether the entry is still in the map, and no local delete hides it. Thread-safe. */
    public boolean isShown() {
        return (presentState() & STATE_FLAGS) == 0;
    }

    private int presentState() {
        return slots == null || (state & ENDED) != 0 ? state : slots.refresh(this);
    }

    /** Makes this a copy of the entry in a slot. */
    void attach(EntrySlots of, int atSlot, int withState) {
        slots = of;
        slot = atSlot;
        state = withState;
    }

    /** Sets the recency, in the map too. Thread-safe: a lost update does no harm. */
    void setRecency(int value) {
        recency = value;
        if (slots != null) {
            slots.setRecency(this, value);
        }
    }

    /** Sets a later deadline, of an entry that is not in the expiry wheel. For the writing thread. */
    void prolong(long laterDeadlineNanos) {
        DEADLINE.setOpaque(this, laterDeadlineNanos);
        if (slots != null) {
            slots.rewrite(this);
        }
    }

    /** For the writing thread. */
    void hide() {
        setFlag(HIDDEN);
    }

    /** Marks the entry as removed, for good. For the writing thread. */
    void markRemoved() {
        setFlag(ENDED);
    }

    private void setFlag(int flag) {
        if (slots != null) {
            slots.setFlag(this, flag);
        }
        state |= flag;
    }

    /** The next entry in the key index if it has the same hash; null otherwise, and if this one has left the index. For the writing thread. */
    @Nullable Entry nextWithHash() {
        return nextWith(-1);
    }

    /** As {@link #nextWithHash}, if the upper half of the hash is the same. */
    @Nullable Entry nextWithHalf() {
        return nextWith(-1L << Integer.SIZE);
    }

    private @Nullable Entry nextWith(long hashBits) {
        EntrySlots of = slots;
        int at = of == null ? Pages.NONE : of.find(this);
        if (of == null || at == Pages.NONE || of.hasEnded(at)) {
            return null;
        }
        int next = of.next(at);
        return next != Pages.NONE && ((of.keyHash(next) ^ keyHash) & hashBits) == 0 ? of.read(next) : null;
    }
}
