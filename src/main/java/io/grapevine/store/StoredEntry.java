package io.grapevine.store;

import io.grapevine.base.ChunkedBytes;
import io.grapevine.base.Deadlines;
import io.grapevine.base.LargeValue;
import io.grapevine.base.Origin;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.Key;
import io.grapevine.store.block.LargeContent;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One entry as the store knows it: the packed content, its origin and number, its timestamp and its deadline. The user of the store extends this class with what these mean.
 *
 * <p>The store keeps entries in {@link EntrySlots}, and each lookup returns a new copy, which any thread may read and keep. Copies of one stored entry are
 * {@linkplain #equals equal}. They show it as it was at the lookup, except that {@link #isLive}, {@link #isShown} and {@link #hasEnded} ask the store.
 *
 * <p>An entry is added to a store once, and never again after its removal.
 */
public abstract class StoredEntry implements EntryBlock {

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
    /** A flag for {@link #isStaged}. */
    private static final long STAGED = 1L << 62;

    /** Numbers never use the bits of the flags. */
    private static final long FLAGS = COMPLETE | NOT_PLAIN | STAGED;

    private static final VarHandle DEADLINE;

    static {
        try {
            DEADLINE = MethodHandles.lookup().findVarHandle(StoredEntry.class, "deadlineNanos", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** The {@linkplain ChunkedBytes stored} block or, if the value is a large one, a {@link LargeContent}. */
    private final Object content;
    private final @Nullable StoredOrigin origin;
    /** Contains {@link #FLAGS}. */
    private long number;
    private final long timestamp;
    /** Accessed through {@link #DEADLINE}. The writing thread may set a later one. */
    @SuppressWarnings("unused")
    private long deadlineNanos;
    private final long keyHash;
    private final long contentHash;

    /** Null until the entry is stored. */
    private @Nullable EntrySlots<?> slots;
    /** Where the entry was when the writing thread last looked. It may have moved or ended since. */
    int slot;
    /** The stamp, which the entry gets when it is stored and which is never 0, and the {@link #STATE_FLAGS}. */
    int state;
    /** How often and how recently the entry was used. Only eviction knows what the bits mean. */
    int recency;

    /** @param content a block or a {@link LargeContent} */
    @SuppressWarnings("this-escape") // The content hash reads only the fields that are set before it.
    protected StoredEntry(Object content, @Nullable StoredOrigin origin, long number, long timestamp, long deadlineNanos, long keyHash) {
        this.content = content instanceof byte[] whole ? ChunkedBytes.store(whole) : content;
        byte[] block = head();
        this.origin = origin;
        this.number = EntryBlock.kind(block) == EntryKind.PLAIN ? number : number | NOT_PLAIN;
        this.timestamp = timestamp;
        this.deadlineNanos = deadlineNanos;
        this.keyHash = keyHash;
        this.contentHash = origin == null || origin.isStrong() ? 0 : origin.contentHash(number, timestamp, this);
    }

    /** Copies an entry, with another deadline. */
    protected StoredEntry(StoredEntry of, long deadlineNanos) {
        content = of.content;
        origin = of.origin;
        number = of.number;
        state = of.state & HIDDEN;
        timestamp = of.timestamp;
        this.deadlineNanos = deadlineNanos;
        keyHash = of.keyHash;
        contentHash = of.contentHash;
    }

    /** Takes all fields as a slot has them, and does not look at the content. */
    protected StoredEntry(Object content, @Nullable StoredOrigin origin, long numberWithFlags, long timestamp, long deadlineNanos, long keyHash, long contentHash) {
        this.content = content;
        this.origin = origin;
        this.number = numberWithFlags;
        this.timestamp = timestamp;
        this.deadlineNanos = deadlineNanos;
        this.keyHash = keyHash;
        this.contentHash = contentHash;
    }

    /** @throws IllegalStateException for a local entry, which has no dot */
    public Origin origin() {
        return storedOrigin().origin();
    }

    /** @throws IllegalStateException for a local entry, which has no dot */
    public long number() {
        storedOrigin();
        return plainNumber();
    }

    /** The writer's hybrid logical timestamp; 0 for a local entry. */
    public long timestamp() {
        return timestamp;
    }

    /** The timestamp of the last touch; 0 if there was none. A write that keeps the TTL of its predecessor has the time at which that was set. */
    public long touch() {
        return 0;
    }

    /** The hash of the key, which is the same on all nodes of a cluster. */
    public long keyHash() {
        return keyHash;
    }

    /** When the entry expires, on this node's monotonic clock, or {@link Deadlines#NEVER}. */
    public long deadlineNanos() {
        return (long) DEADLINE.getOpaque(this);
    }

    public boolean expires() {
        return deadlineNanos() != Deadlines.NEVER;
    }

    /** Whether only this node shows the entry ({@code X-Is-Sync}). */
    public boolean isLocal() {
        return origin == null;
    }

    /** Whether it is the entry of a strong key. Its dot then names no write of the replicated map. */
    public boolean isStrong() {
        return origin != null && origin.isStrong();
    }

    /** Whether it stands for a write that may still be dropped, and is not in the map. Its dot then names no write. */
    public boolean isStaged() {
        return (number & STAGED) != 0;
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
    protected final void setComplete(boolean isComplete) {
        number = isComplete ? number | COMPLETE : number & ~COMPLETE;
    }

    /** Makes a new entry a {@linkplain #isStaged staged} one. Its timestamp stands in for its number, and is far above the number of any dot. */
    protected final void markStaged() {
        number = timestamp & ~FLAGS | STAGED | (EntryBlock.kind(head()) == EntryKind.PLAIN ? 0 : NOT_PLAIN);
    }

    /** The remaining ttl, at least 0, or {@link Deadlines#NEVER}. */
    public long leftNanos(long nowNanos) {
        long deadline = deadlineNanos();
        return deadline == Deadlines.NEVER ? deadline : Math.max(0, deadline - nowNanos);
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
        // The key is known to have a reserved prefix, so one letter of it is enough to find the values.
        byte[] head = head();
        return EntryKind.ofLetter(head[HEADER_BYTES + 1]) == EntryKind.TYPED ? EntryBlock.kindByTypeLetter(head) : EntryBlock.kind(head);
    }

    /** When the value of a backdated put was really created; 0 for all other entries. Such a put has a touch. */
    public long creation() {
        return 0;
    }

    /** Whether both are copies of one stored entry. A touch makes another entry. */
    @Override
    public final boolean equals(@Nullable Object other) {
        return this == other || other instanceof StoredEntry entry && slots != null && slots == entry.slots && stamp(state) == stamp(entry.state) && number == entry.number;
    }

    @Override
    public final int hashCode() {
        return Long.hashCode(keyHash + plainNumber());
    }

    /** Whether its deadline has passed. */
    public boolean isExpired(long nowNanos) {
        long deadline = deadlineNanos();
        return deadline != Deadlines.NEVER && deadline - nowNanos <= 0;
    }

    /** The hash over dot, timestamp, key, content type and value, which the digest contains; 0 for a local entry. */
    public long contentHash() {
        return contentHash;
    }

    /** What a touch adds to the digest; 0 if there was none. */
    protected long touchHash() {
        return 0;
    }

    /** The number of the dot, or that of a local entry. */
    protected final long plainNumber() {
        return plainNumber(number);
    }

    static long plainNumber(long numberWithFlags) {
        return numberWithFlags & ~FLAGS;
    }

    long numberWithFlags() {
        return number;
    }

    /** The block or a {@link LargeContent}. */
    public Object content() {
        return content;
    }

    /** Tells this entry from others that had its dot or its slot; 0 until it is stored. */
    public int stamp() {
        return stamp(state);
    }

    static int stamp(int state) {
        return state & ~STATE_FLAGS;
    }

    /** @throws IllegalStateException for a local entry */
    protected final StoredOrigin storedOrigin() {
        if (origin == null) {
            throw new IllegalStateException("local-" + plainNumber() + " has no dot");
        }
        return origin;
    }

    /** Whether the entry is live in this replica; false for a local entry. If it is, this copy gets its present deadline. For the writing thread. */
    public boolean isLive() {
        if (origin == null || hasEnded()) {
            return false;
        }
        if (slots != null && kind() == EntryKind.TYPED) {
            DEADLINE.setOpaque(this, slots.deadlineNanos(slots.slotOf(this)));
        }
        return true;
    }

    /** Whether the entry has this key. */
    public boolean hasKey(byte[] bytes, int from, int to) {
        return Arrays.equals(head(), HEADER_BYTES, HEADER_BYTES + keyLength(), bytes, from, to);
    }

    /** Whether the entry has exactly this key. */
    public boolean hasKey(Key key) {
        return keyHash == key.hash() && hasKey(key.bytes(), 0, key.bytes().length);
    }

    /** Whether clients know the entry under the same key as the one with these bytes. */
    public boolean isShownAs(byte[] key) {
        EntryKind kind = EntryKind.of(key, 0, key.length);
        int from = commonKeyOffset();
        return Arrays.equals(head(), from, from + commonKeyLength(), key, kind.bytesBefore(), key.length - kind.bytesAfter());
    }

    /** As {@link #isShownAs(byte[])}, for a key that a plain entry has as it is. */
    public boolean isShownAs(byte[] bytes, int from, int to) {
        int start = commonKeyOffset();
        return Arrays.equals(head(), start, start + commonKeyLength(), bytes, from, to);
    }

    /** Whether clients know both entries under one key. */
    public boolean hasShownKeyOf(EntryBlock other) {
        int from = commonKeyOffset();
        int otherFrom = other.commonKeyOffset();
        return Arrays.equals(head(), from, from + commonKeyLength(), other.head(), otherFrom, otherFrom + other.commonKeyLength());
    }

    /** Whether both have one dot: one is the other with another ttl, or two processes share an origin. */
    public boolean hasDotOf(StoredEntry other) {
        return origin == other.origin && origin != null && plainNumber() == other.plainNumber();
    }

    public boolean hasKeyOf(EntryBlock other) {
        return hasKey(other.head(), HEADER_BYTES, HEADER_BYTES + other.keyLength());
    }

    /** Whether a local delete hides the entry on this node. */
    public boolean isHidden() {
        return (state & HIDDEN) != 0;
    }

    /** Whether clients cannot see the entry any more: its dot is dead, or its ttl has run out. Thread-safe. */
    public boolean hasEnded() {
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
    void attach(EntrySlots<?> of, int atSlot, int withState) {
        slots = of;
        slot = atSlot;
        state = withState;
    }

    /** The recency at the lookup. */
    public int recency() {
        return recency;
    }

    /** Sets the recency, in the map too. Thread-safe: a lost update does no harm. */
    public void setRecency(int value) {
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
    public void hide() {
        setFlag(HIDDEN);
    }

    /** Marks the entry as removed, for good. For the writing thread. */
    public void markRemoved() {
        setFlag(ENDED);
    }

    private void setFlag(int flag) {
        if (slots != null) {
            slots.setFlag(this, flag);
        }
        state |= flag;
    }

    /** Whether this is a copy of an entry in these slots, or was one. */
    boolean isFrom(EntrySlots<?> of) {
        return slots == of;
    }
}
