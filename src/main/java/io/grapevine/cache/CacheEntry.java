package io.grapevine.cache;

import io.grapevine.base.ChunkedBytes;
import io.grapevine.base.Origin;
import io.grapevine.cache.keys.KeyText;
import io.grapevine.cache.values.ContentTypes;
import io.grapevine.cache.values.MergedValue;
import io.grapevine.cache.values.TypedText;
import io.grapevine.cache.values.UnixTime;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.store.block.EntryKind;
import io.grapevine.types.TypedValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An immutable snapshot of an entry at the time when it was read. Safe for use by any thread. */
public final class CacheEntry {

    private final Entry entry;
    private final long nowNanos;
    private final UnixTime time;
    private final @Nullable MergedValue merged;

    /** @param merged the value if it is one that merges; null for a plain one */
    CacheEntry(Entry entry, long nowNanos, UnixTime time, @Nullable MergedValue merged) {
        this.entry = entry;
        this.merged = merged;
        this.nowNanos = nowNanos;
        this.time = time;
    }

    /** The key as text, by which {@link Cache} finds it if it is in database 0. A binary key is encoded as in the JSON of the HTTP API. */
    public String key() {
        return entry.kind() == EntryKind.PLAIN
                ? new String(entry.head(), entry.shownKeyOffset(), entry.shownKeyLength(), StandardCharsets.UTF_8)
                : KeyText.of(entry.shownKeyBytes());
    }

    /** A copy of the key's bytes. */
    public byte[] keyBytes() {
        return entry.shownKeyBytes();
    }

    /** The key together with its database: the key itself if it is text in UTF-8 in database 0. */
    public byte[] address() {
        return entry.address();
    }

    /** The Redis database that the entry is in. All other interfaces use database 0. */
    public int database() {
        return entry.database();
    }

    /**
     * Whether this node can read the value. During a rolling upgrade, a node stores and replicates values that a later release has written, even if
     * it cannot decode them. The methods that return such a value throw an {@link io.grapevine.base.UnreadableValueException} with the reason; all
     * other methods work.
     */
    public boolean isReadable() {
        return merged == null || merged.isReadable();
    }

    /** A copy of the value. */
    public byte[] value() {
        return merged == null ? entry.value() : merged.text().clone();
    }

    /** The value as text in UTF-8. */
    public String text() {
        return merged == null
                ? new String(entry.wholeBlock(), entry.valueOffset(), entry.valueLength(), StandardCharsets.UTF_8)
                : new String(merged.text(), StandardCharsets.UTF_8);
    }

    /**
     * A part of a JSON value, as JSON. If the value has been patched before, this takes time in proportion to the size of the part.
     *
     * @param path such as {@code /items/0} (RFC 6901), or {@code $.items[*].name} (RFC 9535) for an array of all matches
     * @return null if there is none
     * @throws IllegalArgumentException if the path is not valid
     * @throws WrongTypeException if the value is not JSON
     */
    public byte @Nullable [] part(String path) {
        return PlainJson.part(this, path);
    }

    public int valueLength() {
        return merged == null ? entry.valueLength() : merged.text().length;
    }

    /** As {@link #valueLength}, in a time that hardly grows with the value. For a hash, set, sorted set, list or stream of 128 elements or more it is an estimate. */
    public int listedLength() {
        return merged == null ? entry.valueLength() : merged.listedLength();
    }

    /** The value, for reading. Only a value of more than about 64 KiB is copied, which {@link #valueBuffers} avoids. */
    public ByteBuffer valueBuffer() {
        return merged == null
                ? ByteBuffer.wrap(entry.block(), entry.valueOffset(), entry.valueLength()).slice().asReadOnlyBuffer()
                : ByteBuffer.wrap(merged.text()).asReadOnlyBuffer();
    }

    /** The bytes of the value from {@code from} (inclusive) to {@code to} (exclusive) without a copy, as a sequence of read-only buffers. */
    public ByteBuffer[] valueBuffers(int from, int to) {
        Objects.checkFromToIndex(from, to, valueLength());
        return merged == null
                ? ChunkedBytes.buffers(entry.storedBlock(), entry.valueOffset() + from, entry.valueOffset() + to)
                : ChunkedBytes.buffers(merged.text(), from, to);
    }

    /** Copies the value into {@code to}, beginning at {@code at}. There must be space for {@link #valueLength} bytes. */
    public void copyValue(byte[] to, int at) {
        if (merged == null) {
            ChunkedBytes.copy(entry.storedBlock(), entry.valueOffset(), to, at, entry.valueLength());
        } else {
            System.arraycopy(merged.text(), 0, to, at, merged.text().length);
        }
    }

    /** The content type; {@code application/octet-stream} if the writer gave none. */
    public String contentType() {
        return merged == null ? ContentTypes.of(entry) : TypedText.contentType(merged.type());
    }

    /** The type of a value that merges; null for a plain value. {@code UNKNOWN} if a later release has added the type. */
    public TypedValue.@Nullable Type type() {
        return merged == null ? null : merged.type();
    }

    /** The value if it is one that merges; null for a plain value. */
    public @Nullable TypedValue typedValue() {
        return merged == null ? null : merged.value();
    }

    /** The time that the entry had left when it was read; null if it does not expire. */
    public @Nullable Duration ttl() {
        return expires() ? Duration.ofNanos(ttlNanos()) : null;
    }

    /** As {@link #ttl}, in nanoseconds; {@code Long.MAX_VALUE} if it does not expire. */
    public long ttlNanos() {
        return leftNanos();
    }

    /** When the entry expires, by this machine's clock; null if it does not expire. */
    public @Nullable Instant expiresAt() {
        return expires() ? time.instantOf(deadlineNanos()) : null;
    }

    /** As {@link #expiresAt}, in Unix milliseconds, rounded; {@code Long.MAX_VALUE} if it does not expire. */
    public long expiresAtMillis() {
        return expires() ? time.instantOf(deadlineNanos()).plusNanos(500_000).toEpochMilli() : Long.MAX_VALUE;
    }

    /** As {@link #expiresAt}, in Unix nanoseconds; {@code Long.MAX_VALUE} if it does not expire, or after the year 2262. */
    public long expiresAtNanos() {
        return time.nanosOf(deadlineNanos());
    }

    public boolean expires() {
        return deadlineNanos() != VersionedEntry.FOREVER;
    }

    boolean hasExpiringPart() {
        return expires() || merged != null && merged.hasExpiringPart();
    }

    /** The version of the entry: equal on all nodes, and never given to another write. HTTP shows it as the {@code ETag}. */
    public String version() {
        return merged == null ? entry.etag() : merged.version();
    }

    /** What the map holds. */
    Entry stored() {
        return entry;
    }

    /** The writer's hybrid logical timestamp. */
    long timestamp() {
        return entry.timestamp();
    }

    /** The version and the time of the last touch. It changes whenever the value or the ttl does. */
    public String revision() {
        return entry.isStrong() ? version() + "+" + entry.number() : entry.touch() == 0 ? version() : version() + "+" + entry.touch();
    }

    /** The origin of the node that wrote the entry; null for a local entry. */
    public @Nullable Origin origin() {
        return entry.isLocal() ? null : entry.origin();
    }

    /** The number of the write among those of its origin, or among the local entries of this node: the end of its {@link #version}. */
    public long number() {
        return entry.versionNumber();
    }

    /** When it was read, on this node's monotonic clock. */
    public long readNanos() {
        return nowNanos;
    }

    /** The number of bytes that the entry counts towards {@code cache.maxBytes}. */
    public int weightBytes() {
        return entry.weightBytes();
    }

    /** What keeping this object keeps in memory: the entry, and all copies of a value that merges. */
    int heldBytes() {
        return merged == null ? entry.weightBytes() : merged.weightBytes();
    }

    /** As {@link #heldBytes}, for the value alone. For a collection of many elements, of which each version shares most with others, it is infinite. */
    long heldValueBytes() {
        return merged == null ? entry.valueLength() : entry.largeValue() == null ? merged.weightBytes() : Long.MAX_VALUE;
    }

    /** As {@link #ttlNanos}, in a time that does not depend on the size of the value. While several nodes change the value, it may be that of one of them. */
    long quickTtlNanos() {
        return leftNanos(merged == null ? entry.deadlineNanos() : merged.quickDeadlineNanos(entry.deadlineNanos()));
    }

    /** About how long ago it was written. Two clocks are compared, which may differ by minutes. */
    long ageNanos() {
        return entry.isLocal() ? 0 : Math.max(0, TimeUnit.MILLISECONDS.toNanos(readAt().toEpochMilli() - entry.writtenMillis()));
    }

    /** When it was read, by this machine's clock. */
    Instant readAt() {
        return time.instantOf(nowNanos);
    }

    /** The write; null for a local or a strong entry. */
    @Nullable Dot dot() {
        return entry.isLocal() || entry.isStrong() ? null : entry.dot();
    }

    /** Whether only this node shows the entry. */
    public boolean isLocal() {
        return entry.isLocal();
    }

    /** Whether nothing of the value is left. Its entry ends a little later. */
    boolean hasExpired() {
        return merged != null && merged.hasExpired();
    }

    private long deadlineNanos() {
        return merged == null ? entry.deadlineNanos() : merged.deadlineNanos(entry.deadlineNanos());
    }

    private long leftNanos() {
        return leftNanos(deadlineNanos());
    }

    private long leftNanos(long deadline) {
        return VersionedEntry.nanosUntil(deadline, nowNanos);
    }

    /** Key and version, never the value. */
    @Override
    public String toString() {
        return key() + " " + version();
    }
}
