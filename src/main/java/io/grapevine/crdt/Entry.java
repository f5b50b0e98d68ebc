package io.grapevine.crdt;

import io.grapevine.base.LargeValue;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One live entry of a replica, shared or local: the packed content, its rank and its deadline.
 *
 * <p>The content never changes and may be read by any thread. An entry also serves as its own node in the linked lists
 * of the key index and the expiry wheel, so that it takes only two objects. The writing thread sets the key index's
 * link, which readers follow without a lock ({@link KeyIndex}). The wheel's links belong to the writing thread. Readers
 * update the recency without synchronization, since a lost update does no harm.
 *
 * <p>An entry is added to an index once and never again after its removal. It keeps its link then, so that a reader
 * that has reached it can continue.
 */
public sealed class Entry implements EntryBlock permits TouchedEntry {

    /**
     * What an entry weighs beyond the bytes of its block: this object (80 bytes with compressed references, 72 with
     * compact headers too), the block's header and padding (20 on average), its places in the key index and the digest
     * tree (12), and a little for origins and remembered removals. It is the same on all nodes, so that their totals
     * can be compared.
     */
    public static final int OVERHEAD_BYTES = 120;
    /** A flag in the sign bit of the number: a local delete hides the entry on this node. */
    private static final long HIDDEN = Long.MIN_VALUE;
    /** A flag in the bit below: the entry has been removed from the map. */
    private static final long REMOVED = 1L << 62;
    /** A flag for {@link #isComplete}. */
    private static final long COMPLETE = 1L << 61;
    /** A flag for all {@linkplain EntryKind kinds} but plain entries. Saves a look at the key. */
    private static final long NOT_PLAIN = 1L << 60;
    /** Numbers never use the bits of the flags. */
    private static final long FLAGS = HIDDEN | REMOVED | COMPLETE | NOT_PLAIN;

    private static final byte[] NO_BLOCK = {};
    private static final VarHandle NEXT;
    private static final VarHandle NUMBER;
    private static final VarHandle DEADLINE;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            NEXT = lookup.findVarHandle(Entry.class, "next", Entry.class);
            NUMBER = lookup.findVarHandle(Entry.class, "number", long.class);
            DEADLINE = lookup.findVarHandle(Entry.class, "deadlineNanos", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** The block or, if the value is a large one, a {@link LargeContent}. A second reference would make each entry longer. */
    private final Object content;
    private final @Nullable OriginState originState;
    /** Contains {@link #FLAGS}, which the writing thread may set. */
    private long number;
    private final long timestamp;
    /** Accessed through {@link #DEADLINE}. The writing thread may set a later one. */
    @SuppressWarnings("unused")
    private long deadlineNanos;
    private final long keyHash;
    /** See {@link #rehash}. */
    private long contentHash;

    /** Accessed through {@link #NEXT}. */
    @SuppressWarnings("unused")
    private @Nullable Entry next;
    @Nullable Entry wheelPrevious;
    @Nullable Entry wheelNext;
    /** See {@link Recency}. */
    int recency;

    /** @param content a block or a {@link LargeContent} */
    Entry(Object content, @Nullable OriginState originState, long number, long timestamp, long deadlineNanos, long keyHash) {
        this.content = content;
        byte[] block = block();
        this.originState = originState;
        this.number = block.length == 0 || EntryBlock.kind(block) == EntryKind.PLAIN ? number : number | NOT_PLAIN;
        this.timestamp = timestamp;
        this.deadlineNanos = deadlineNanos;
        this.keyHash = keyHash;
        this.contentHash = originState == null || originState.isStrong() ? 0 : originState.contentHash(number, timestamp, this);
    }

    /** Copies an entry, with another deadline. */
    Entry(Entry of, long deadlineNanos) {
        content = of.content;
        originState = of.originState;
        number = of.number & ~REMOVED;
        timestamp = of.timestamp;
        this.deadlineNanos = deadlineNanos;
        keyHash = of.keyHash;
        contentHash = of.contentHash;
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

    /** Creates the head of a list in the expiry wheel, which is no entry. */
    static Entry wheelHead(int slot) {
        return new Entry(NO_BLOCK, null, slot, 0, 0, 0);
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
    public byte[] block() {
        Object held = content;
        return held instanceof byte[] block ? block : ((LargeContent) held).head();
    }

    @Override
    public @Nullable LargeValue largeValue() {
        return content instanceof LargeContent large ? large.value() : null;
    }

    @Override
    public EntryKind kind() {
        if (((long) NUMBER.getOpaque(this) & NOT_PLAIN) == 0) {
            return EntryKind.PLAIN;
        }
        EntryKind kind = EntryKind.ofLetter(block()[HEADER_BYTES + 1]);
        if (kind == EntryKind.TYPED) {
            // No value that merges has this letter, so the key need not be compared.
            return contentTypeLength() == 1 && block()[contentTypeOffset()] == EscapedKey.PLAIN_TYPE ? EntryKind.ESCAPED : kind;
        }
        return EntryBlock.kind(block());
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

    /** Computes that hash again. To be called when the entry is in no tree of digests. */
    void rehash() {
        contentHash = originState().contentHash(plainNumber(), timestamp, this);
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
        return number & ~FLAGS;
    }

    /** The slot of the expiry wheel whose list starts with this head. */
    int wheelSlot() {
        return (int) number;
    }

    OriginState originState() {
        if (originState == null) {
            throw new IllegalStateException("local-" + plainNumber() + " has no dot");
        }
        return originState;
    }

    /** Whether the entry is live in this replica; false for a local entry. For the writing thread. */
    public boolean isLive() {
        return originState != null && (number & REMOVED) == 0;
    }

    /** Whether the entry has this dot. */
    boolean has(Dot dot) {
        return originState != null && plainNumber() == dot.number() && originState.origin().equals(dot.origin());
    }

    /** Whether the entry has this key. */
    boolean hasKey(byte[] bytes, int from, int to) {
        return Arrays.equals(block(), HEADER_BYTES, HEADER_BYTES + keyLength(), bytes, from, to);
    }

    /** Whether the entry has exactly this key. */
    public boolean hasKey(Key key) {
        return keyHash == key.hash() && hasKey(key.bytes(), 0, key.bytes().length);
    }

    /** Whether clients know the entry under the same key as the one with these bytes. */
    boolean isShownAs(byte[] key) {
        EntryKind kind = EntryKind.of(key, 0, key.length);
        int from = commonKeyOffset();
        return Arrays.equals(block(), from, from + commonKeyLength(), key, kind.bytesBefore(), key.length - kind.bytesAfter());
    }

    /** As {@link #isShownAs(byte[])}, for a key that a plain entry has as it is. */
    boolean isShownAs(byte[] bytes, int from, int to) {
        int start = commonKeyOffset();
        return Arrays.equals(block(), start, start + commonKeyLength(), bytes, from, to);
    }

    /** Whether clients know both entries under one key. */
    boolean hasShownKeyOf(EntryBlock other) {
        int from = commonKeyOffset();
        int otherFrom = other.commonKeyOffset();
        return Arrays.equals(block(), from, from + commonKeyLength(), other.block(), otherFrom, otherFrom + other.commonKeyLength());
    }

    /** Whether both have one dot: one is the other with another ttl, or two processes share an origin. */
    boolean hasDotOf(Entry other) {
        return originState == other.originState && originState != null && plainNumber() == other.plainNumber();
    }

    boolean hasKeyOf(EntryBlock other) {
        return hasKey(other.block(), HEADER_BYTES, HEADER_BYTES + other.keyLength());
    }

    /** Whether timestamp and content are equal. */
    boolean hasSameContent(VersionedEntry version) {
        LargeValue mine = largeValue();
        LargeValue theirs = version.largeValue();
        return timestamp == version.timestamp() && Arrays.equals(block(), version.block())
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
        return (long) NUMBER.getOpaque(this) < 0;
    }

    /** Whether clients cannot see the entry any more: its dot is dead, or its ttl has run out. Thread-safe. */
    boolean hasEnded() {
        return ((long) NUMBER.getOpaque(this) & REMOVED) != 0;
    }

    /** Whether the entry is still in the map, and no local delete hides it. Thread-safe. */
    public boolean isShown() {
        return ((long) NUMBER.getOpaque(this) & (HIDDEN | REMOVED)) == 0;
    }

    /** Sets a later deadline. For the writing thread. */
    void prolong(long laterDeadlineNanos) {
        DEADLINE.setOpaque(this, laterDeadlineNanos);
    }

    /** For the writing thread. */
    void hide() {
        NUMBER.setOpaque(this, number | HIDDEN);
    }

    /** Marks the entry as removed, for good. For the writing thread. */
    void markRemoved() {
        NUMBER.setOpaque(this, number | REMOVED);
    }

    @Nullable Entry next() {
        return (Entry) NEXT.getAcquire(this);
    }

    void setNext(@Nullable Entry entry) {
        NEXT.setRelease(this, entry);
    }
}
