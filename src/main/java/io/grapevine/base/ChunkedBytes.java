package io.grapevine.base;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hasher64;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A long, immutable byte string that is stored in chunks of 32 KiB. Thread-safe.
 *
 * <p>Why not one array? G1 divides the heap into regions of 1 MiB or more. An array of over half a region gets whole
 * regions to itself, and a smaller one cannot cross the end of a region. So an array of 530 kB takes twice its length,
 * and one of 350 kB one and a half times. Chunks fill regions of any size, and the collector can move them.
 *
 * <p>The static methods take a <i>stored</i> byte string, as {@link #store} returns it: a {@code byte[]} or an instance
 * of this class. That saves a wrapper object for short strings, which are by far the most common.
 */
public final class ChunkedBytes {

    /** The longest string that stays one array. It wastes at most a sixteenth of a region. */
    public static final int MAX_ARRAY_BYTES = 64 << 10;
    /** With the header of the array, a chunk takes 32 KiB. */
    static final int CHUNK_BYTES = (32 << 10) - 16;

    private static final byte[] NO_BYTES = {};

    private final byte[][] chunks;
    private final int length;
    private volatile @Nullable WeakReference<byte[]> joined;

    private ChunkedBytes(byte[] prefix, byte[] bytes, int from, int to) {
        length = prefix.length + to - from;
        chunks = new byte[(length - 1) / CHUNK_BYTES + 1][];
        chunks[0] = Arrays.copyOf(prefix, CHUNK_BYTES);
        System.arraycopy(bytes, from, chunks[0], prefix.length, CHUNK_BYTES - prefix.length);
        for (int i = 1; i < chunks.length; i++) {
            int start = from - prefix.length + i * CHUNK_BYTES;
            chunks[i] = Arrays.copyOfRange(bytes, start, Math.min(to, start + CHUNK_BYTES));
        }
    }

    /** Returns the array itself if it is short, and otherwise a copy in chunks. */
    public static Object store(byte[] bytes) {
        return bytes.length <= MAX_ARRAY_BYTES ? bytes : of(NO_BYTES, bytes, 0, bytes.length);
    }

    /**
     * Copies a prefix, and the bytes from {@code from} (inclusive) to {@code to} (exclusive), straight into chunks.
     *
     * @param prefix must fit into one chunk
     * @throws IllegalArgumentException if {@link #store} would keep so few bytes in one array
     */
    public static ChunkedBytes of(byte[] prefix, byte[] bytes, int from, int to) {
        Objects.checkFromToIndex(from, to, bytes.length);
        int length = prefix.length + to - from;
        if (length <= MAX_ARRAY_BYTES) {
            throw new IllegalArgumentException("chunks hold more than " + MAX_ARRAY_BYTES + " bytes, not " + length);
        }
        return new ChunkedBytes(prefix, bytes, from, to);
    }

    public static int length(Object stored) {
        return stored instanceof byte[] array ? array.length : ((ChunkedBytes) stored).length;
    }

    /** The array, or the first chunk. The caller must not change it. */
    public static byte[] prefix(Object stored) {
        return stored instanceof byte[] array ? array : ((ChunkedBytes) stored).chunks[0];
    }

    /**
     * All bytes in one array, which the caller must not change. Callers share the copy of a chunked string until it is
     * collected, so a command that names one element a thousand times copies it once.
     */
    public static byte[] array(Object stored) {
        return stored instanceof byte[] array ? array : ((ChunkedBytes) stored).join();
    }

    /** Copies the bytes from {@code from} (inclusive) to {@code to} (exclusive) into a new array. */
    public static byte[] copyOfRange(Object stored, int from, int to) {
        byte[] copy = new byte[to - from];
        copy(stored, from, copy, 0, copy.length);
        return copy;
    }

    /** As {@link System#arraycopy}. */
    public static void copy(Object stored, int from, byte[] target, int at, int count) {
        if (stored instanceof byte[] array) {
            System.arraycopy(array, from, target, at, count);
        } else {
            ((ChunkedBytes) stored).copyTo(from, target, at, count);
        }
    }

    /** Read-only views of the bytes from {@code from} (inclusive) to {@code to} (exclusive), in order. */
    public static ByteBuffer[] buffers(Object stored, int from, int to) {
        Objects.checkFromToIndex(from, to, length(stored));
        if (from == to) {
            return new ByteBuffer[0];
        }
        if (stored instanceof byte[] array) {
            return new ByteBuffer[] {view(array, from, to)};
        }
        int first = from / CHUNK_BYTES;
        ByteBuffer[] buffers = new ByteBuffer[(to - 1) / CHUNK_BYTES - first + 1];
        for (int i = 0; i < buffers.length; i++) {
            byte[] chunk = ((ChunkedBytes) stored).chunks[first + i];
            int start = (first + i) * CHUNK_BYTES;
            buffers[i] = view(chunk, Math.max(0, from - start), Math.min(chunk.length, to - start));
        }
        return buffers;
    }

    /** As {@link Arrays#equals(byte[], byte[])}. */
    public static boolean equal(@Nullable Object one, @Nullable Object other) {
        return one == other || one != null && other != null && length(one) == length(other) && compare(one, other) == 0;
    }

    /** As {@link Arrays#compareUnsigned(byte[], byte[])}. */
    public static int compare(Object one, Object other) {
        return one instanceof byte[] first && other instanceof byte[] second
                ? Arrays.compareUnsigned(first, second) : compareChunks(one, other);
    }

    /** The hash that the bytes have in one array. */
    static long hash(Object stored, Hasher64 hasher) {
        if (stored instanceof byte[] array) {
            return hasher.hashBytesToLong(array);
        }
        HashStream64 stream = hasher.hashStream();
        for (byte[] chunk : ((ChunkedBytes) stored).chunks) {
            stream.putBytes(chunk);
        }
        return stream.getAsLong();
    }

    private static int compareChunks(Object one, Object other) {
        int common = one == other ? 0 : Math.min(length(one), length(other));
        for (int at = 0; at < common; at += CHUNK_BYTES) {
            int count = Math.min(CHUNK_BYTES, common - at);
            int from = one instanceof byte[] ? at : 0;
            int otherFrom = other instanceof byte[] ? at : 0;
            int order = Arrays.compareUnsigned(
                    arrayAt(one, at), from, from + count, arrayAt(other, at), otherFrom, otherFrom + count);
            if (order != 0) {
                return order;
            }
        }
        return length(one) - length(other);
    }

    private static byte[] arrayAt(Object stored, int index) {
        return stored instanceof byte[] array ? array : ((ChunkedBytes) stored).chunks[index / CHUNK_BYTES];
    }

    private static ByteBuffer view(byte[] array, int from, int to) {
        return ByteBuffer.wrap(array, from, to - from).slice().asReadOnlyBuffer();
    }

    private void copyTo(int from, byte[] target, int at, int count) {
        Objects.checkFromIndexSize(from, count, length);
        for (int done = 0; done < count; ) {
            int offset = (from + done) % CHUNK_BYTES;
            int step = Math.min(count - done, CHUNK_BYTES - offset);
            System.arraycopy(chunks[(from + done) / CHUNK_BYTES], offset, target, at + done, step);
            done += step;
        }
    }

    private byte[] join() {
        WeakReference<byte[]> known = joined;
        byte[] array = known == null ? null : known.get();
        if (array == null) {
            array = copyOfRange(this, 0, length);
            joined = new WeakReference<>(array);
        }
        return array;
    }
}
