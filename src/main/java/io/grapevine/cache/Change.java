package io.grapevine.cache;

import io.grapevine.types.TypedValue;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A change of an entry on one node, as its {@link ChangeLog} keeps it. Any thread may use it. */
public final class Change {

    /** What it takes beyond the entry and the key. */
    private static final int OVERHEAD_BYTES = 150;

    /** What happened. */
    public enum Kind {
        CREATED,
        REPLACED,
        /** Only the ttl has changed. */
        TOUCHED,
        REMOVED,
        EXPIRED,
        /** The entry was removed for lack of memory. */
        EVICTED;

        /** Whether there is an entry afterwards. */
        public boolean isLive() {
            return switch (this) {
                case CREATED, REPLACED, TOUCHED -> true;
                case REMOVED, EXPIRED, EVICTED -> false;
            };
        }
    }

    /** What is known of an entry whose value is too large to be kept. */
    private record Summary(KeyPage.Row row, Instant time) {}

    private final long number;
    private final Kind kind;
    private final byte[] key;
    /** Null if its value is too large to be kept, and there is a summary. */
    private final @Nullable CacheEntry entry;
    private final @Nullable Summary summary;

    /** @param entry the current entry, or the last one if there is none now */
    Change(long number, Kind kind, CacheEntry entry) {
        this.number = number;
        this.kind = kind;
        this.key = entry.keyBytes();
        this.summary = isKept(entry) ? null : summary(entry);
        this.entry = summary == null ? entry : null;
    }

    /** Null if a later release has written the value. Whoever asks for it will hear of that, and not the thread that writes to the map. */
    private static @Nullable Summary summary(CacheEntry entry) {
        try {
            return new Summary(row(entry), entry.readAt());
        } catch (IllegalStateException e) {
            return null;
        }
    }

    /** Its place among the changes of the node. */
    public long number() {
        return number;
    }

    public Kind kind() {
        return kind;
    }

    /** The bytes of the key, which must not be changed. */
    public byte[] key() {
        return key;
    }

    /** When this node made the change, or heard of it. */
    public Instant time() {
        CacheEntry kept = entry;
        return kept == null ? summary().time : kept.readAt();
    }

    /** The entry as a page of keys shows it. The length is -1 if the value is one that merges: computing it would take time for each element. */
    public KeyPage.Row row() {
        CacheEntry kept = entry;
        return kept == null ? summary().row : row(kept);
    }

    /** A copy of the value; null if it has more than {@link ChangeLog#MAX_VALUE_BYTES}, is a collection of many elements, or cannot be read by this release. */
    public byte @Nullable [] value() {
        CacheEntry kept = entry;
        return kept == null ? null : valueOfKept(kept);
    }

    /** As {@link #value()}, for an entry that has not changed. */
    public static byte @Nullable [] valueOf(CacheEntry entry) {
        return isKept(entry) ? valueOfKept(entry) : null;
    }

    private static byte @Nullable [] valueOfKept(CacheEntry entry) {
        boolean isSent = entry.isReadable() && (!isDocument(entry) || entry.valueLength() <= ChangeLog.MAX_VALUE_BYTES);
        return isSent ? entry.value() : null;
    }

    /** Only the text of a document counts. Its length is an estimate here, and {@link #valueOfKept} has the last word. */
    private static boolean isKept(CacheEntry entry) {
        return entry.heldValueBytes() <= ChangeLog.MAX_VALUE_BYTES
                || isDocument(entry) && entry.listedLength() <= 2 * ChangeLog.MAX_VALUE_BYTES;
    }

    private static boolean isDocument(CacheEntry entry) {
        return entry.type() == TypedValue.Type.DOCUMENT && entry.isReadable();
    }

    /** What keeping this change keeps in memory. */
    public int weightBytes() {
        CacheEntry kept = entry;
        return OVERHEAD_BYTES + key.length + (kept == null ? OVERHEAD_BYTES + 3 * key.length : kept.heldBytes());
    }

    private Summary summary() {
        Summary known = summary;
        if (known == null) {
            throw new IllegalStateException("a change has neither an entry nor its summary");
        }
        return known;
    }

    private static KeyPage.Row row(CacheEntry entry) {
        return new KeyPage.Row(entry.key(), entry.type() == null ? entry.valueLength() : -1, entry.contentType(), entry.quickTtlNanos(), entry.version(),
                entry.type());
    }
}
