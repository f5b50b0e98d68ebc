package io.grapevine.redis.values;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.RedisSupport;
import io.grapevine.cache.SmallHeap;
import io.grapevine.cache.TypedValues;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.WriteResult;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.resp.TypedErrors;
import io.grapevine.redis.resp.UncheckedCommandException;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes values that merge, such as hashes, for commands. A key with another type of value is an exception, which {@link TypedErrors} turns
 * into the error for the client. For one event loop.
 */
public final class TypedEntries {

    /** The copy of a collection shares longer elements with the original. That of a document shares nothing. */
    private static final int MAX_COPIED_ELEMENT_BYTES = 4_096;

    private final Entries entries;
    private final TypedValues values;
    private final ScanCursors cursors;

    /** Changes a value. It may throw the error for the client, and then nothing is changed. */
    @FunctionalInterface
    interface Change<V extends TypedValue> {

        /** Returns the new value, or the same one if there is nothing to change. */
        V apply(V value, Write write) throws CommandException;
    }

    public TypedEntries(Entries entries, ScanCursors cursors) {
        this.entries = entries;
        this.values = entries.cache().values();
        this.cursors = cursors;
    }

    ScanCursors cursors() {
        return cursors;
    }

    ByteKeyCache cache() {
        return entries.cache();
    }

    /** The Unix time of the cache. */
    long nowMillis() {
        return cache().unixNanos() / 1_000_000;
    }

    /** The value of the key that is the first argument. */
    <V extends TypedValue> V read(Request request, V empty) throws CommandException {
        return read(request.key(1), empty);
    }

    <V extends TypedValue> V read(byte[] key, V empty) {
        entries.steps().await();
        V value = values.get(key, empty);
        entries.counts().onRead(value != empty);
        return value;
    }

    /** As {@link TypedValues#removeElements}. The reply waits for the other nodes, even if none of the elements exists. */
    <V extends TypedValue> ValueChange<V> removeElements(Client client, byte[] key, V empty, List<byte[]> elements, Change<V> change) {
        ValueChange<V> applied = new ValueChange<>(empty, change);
        write(Entries.writesOf(client), () -> values.removeElements(key, empty, elements, applied));
        client.connection().onWrite();
        return applied;
    }

    /** Changes the value of the key that is the first argument, while nobody else writes. */
    <V extends TypedValue> ValueChange<V> change(Client client, Request request, V empty, Change<V> change) throws CommandException {
        return change(client, request.key(1), empty, change);
    }

    <V extends TypedValue> ValueChange<V> change(Client client, byte[] key, V empty, Change<V> change) {
        return change(Entries.writesOf(client), key, empty, change);
    }

    /** @param onWrite gets what was written, if anything was */
    <V extends TypedValue> ValueChange<V> change(Consumer<WriteResult> onWrite, byte[] key, V empty, Change<V> change) {
        ValueChange<V> applied = new ValueChange<>(empty, change);
        write(onWrite, () -> values.change(key, empty, WriteOptions.FOREVER, applied));
        return applied;
    }

    /**
     * Changes one field of the value of a key, while nobody else writes.
     *
     * @param onWrite gets what was written, if anything was
     * @param change as for {@link TypedValues#changeField}
     */
    <V extends TypedValue> ValueChange<V> changeField(Consumer<WriteResult> onWrite, byte[] key, byte[] field, V empty, Change<V> change) {
        ValueChange<V> applied = new ValueChange<>(empty, change);
        write(onWrite, () -> values.changeField(key, field, empty, WriteOptions.FOREVER, applied));
        return applied;
    }

    private static void write(Consumer<WriteResult> onWrite, Supplier<@Nullable WriteResult> write) {
        WriteResult result;
        try {
            result = write.get();
        } catch (RuntimeException e) {
            throw TypedErrors.ofCache(e);
        }
        if (result != null) {
            onWrite.accept(result);
        }
    }

    /** Writes what another key has, with its ttl, in the place of whatever the key has. */
    void copy(Client client, byte[] key, CacheEntry from) {
        TypedValue value = from.typedValue();
        if (value == null) {
            entries.put(client, key, from.value(), from.contentType(), from.ttlNanos());
        } else {
            checkRoomToCopy(value);
            replace(client, key, value, from.ttlNanos());
        }
    }

    /** As {@link #copy}, and removes what was copied. Concurrent writes of other nodes stay under the old name. */
    void move(Client client, byte[] from, byte[] to, CacheEntry entry) {
        TypedValue value = entry.typedValue();
        if (value == null) {
            entries.put(client, to, entry.value(), entry.contentType(), entry.ttlNanos());
        } else {
            if (!cache().owners().leader().has(from) || !cache().owners().leader().has(to)) {
                checkRoomToCopy(value);
            }
            write(Entries.writesOf(client), () -> values.move(from, to, value, entry.ttlNanos()));
        }
        entries.take(client, from);
        RedisSupport.onMoved(cache(), from, to);
    }

    /**
     * Beside the copy, the heap needs room for the frame in which peers fetch it, and for one with the original. A
     * peer needs as much to decode it, and a third share covers its collector, which cannot use the heap to its end.
     */
    private void checkRoomToCopy(TypedValue value) {
        long bytes = value.mostEncodedBytes();
        long copiedBytes = value.type() == TypedValue.Type.DOCUMENT
                ? bytes : Math.min(bytes, (long) value.partCount() * MAX_COPIED_ELEMENT_BYTES);
        long neededBytes = copiedBytes + 3 * bytes;
        long freeBytes = SmallHeap.freeBytes(cache().bytes());
        if (neededBytes > freeBytes) {
            throw new UncheckedCommandException("ERR the command needs " + neededBytes + " bytes of memory to copy and"
                    + " replicate the value; allowed: " + freeBytes + ", which is what the entries leave free of the"
                    + " heap (-Xmx). Nothing was changed");
        }
    }

    /** Writes a value in the place of whatever the key has. */
    void replace(Client client, byte[] key, TypedValue value, long ttlNanos) {
        write(Entries.writesOf(client), () -> values.replace(key, value, ttlNanos));
    }
}
