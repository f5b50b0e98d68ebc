package io.grapevine.store.order;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Ranges of keys, one behind the other without a gap, each with something that belongs to it. A range begins with a key, and ends where the next one
 * begins.
 *
 * <p>A search takes its time where it reads keys, which lie anywhere in memory. So the eight bytes that come after what all these keys have in common
 * stand in an array of their own, as in the nodes of a prefix B-tree (Bayer and Unterauer, 1977). They nearly always decide.
 */
final class KeyRanges<T> {

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private int count;
    private byte[][] starts;
    /** For each start the bytes from {@link #common} on, as a number with the order of the bytes. */
    private long[] heads;
    private T[] contents;
    /** With how many bytes all starts begin alike, without the first one: it is never compared, because no key before it is looked for. */
    private int common;

    KeyRanges(byte[] start, T content) {
        this(new byte[][] {start}, new long[1], array(1), 1);
        contents[0] = content;
    }

    private KeyRanges(byte[][] starts, long[] heads, T[] contents, int count) {
        this.starts = starts;
        this.heads = heads;
        this.contents = contents;
        this.count = count;
        readHeads();
    }

    int count() {
        return count;
    }

    T get(int at) {
        return contents[at];
    }

    void set(int at, T content) {
        contents[at] = content;
    }

    byte[] start(int at) {
        return starts[at];
    }

    /** The range of a key, given by a part of an array. */
    int find(byte[] bytes, int from, int to) {
        if (count == 1) {
            return 0;
        }
        if (common > 0) {
            byte[] any = starts[1];
            int order = Arrays.compareUnsigned(bytes, from, Math.min(to, from + common), any, 0, common);
            if (order != 0) {
                return order < 0 ? 0 : count - 1;
            }
        }
        long head = head(bytes, from + common, to);
        int low = 1;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            long other = heads[middle];
            if (other < head || other == head && Arrays.compareUnsigned(starts[middle], 0, starts[middle].length, bytes, from, to) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    /** Lets the range before this place end with a key, and another one begin there. */
    void insert(int at, byte[] start, T content) {
        if (count == starts.length) {
            resize(count + (count >> 1) + 1);
        }
        System.arraycopy(starts, at, starts, at + 1, count - at);
        System.arraycopy(heads, at, heads, at + 1, count - at);
        System.arraycopy(contents, at, contents, at + 1, count - at);
        starts[at] = start;
        contents[at] = content;
        count++;
        if (count > 2 && start.length >= common && Arrays.equals(start, 0, common, starts[at == 1 ? 2 : 1], 0, common)) {
            heads[at] = head(start, common, start.length);
        } else {
            readHeads();
        }
    }

    /** Removes a range other than the first one. The range before it then ends where this one did. */
    void remove(int at) {
        count--;
        System.arraycopy(starts, at + 1, starts, at, count - at);
        System.arraycopy(heads, at + 1, heads, at, count - at);
        System.arraycopy(contents, at + 1, contents, at, count - at);
        clear(count, count + 1);
        if (count < starts.length / 4) {
            resize(2 * count);
        }
    }

    /** Takes the upper half out. */
    KeyRanges<T> splitOff() {
        int half = count >> 1;
        KeyRanges<T> upper = new KeyRanges<>(Arrays.copyOfRange(starts, half, count), new long[count - half], Arrays.copyOfRange(contents, half, count), count - half);
        clear(half, count);
        count = half;
        readHeads();
        return upper;
    }

    /** Adds the ranges that come after these. */
    void append(KeyRanges<T> next) {
        if (count + next.count > starts.length) {
            resize(count + next.count);
        }
        System.arraycopy(next.starts, 0, starts, count, next.count);
        System.arraycopy(next.contents, 0, contents, count, next.count);
        count += next.count;
        readHeads();
    }

    private void resize(int length) {
        starts = Arrays.copyOf(starts, length);
        heads = Arrays.copyOf(heads, length);
        contents = Arrays.copyOf(contents, length);
    }

    @SuppressWarnings("NullAway")
    private void clear(int from, int to) {
        Arrays.fill(starts, from, to, null);
        Arrays.fill(contents, from, to, null);
    }

    private void readHeads() {
        if (count > 1) {
            int differs = Arrays.mismatch(starts[1], starts[count - 1]);
            common = differs < 0 ? starts[1].length : differs;
        }
        for (int i = 1; i < count; i++) {
            heads[i] = head(starts[i], common, starts[i].length);
        }
    }

    /** Eight bytes, or what there is of them, as a number with their order. */
    private static long head(byte[] bytes, int from, int to) {
        int length = to - from;
        if (length <= 0) {
            return Long.MIN_VALUE;
        }
        long head = 0;
        if (from + Long.BYTES <= bytes.length) {
            head = (long) LONG.get(bytes, from);
            if (length < Long.BYTES) {
                head &= -1L << Long.SIZE - Byte.SIZE * length;
            }
        } else {
            for (int i = 0; i < Long.BYTES; i++) {
                head = head << Byte.SIZE | (i < length ? bytes[from + i] & 0xff : 0);
            }
        }
        return head ^ Long.MIN_VALUE;
    }

    @SuppressWarnings("unchecked")
    private static <T> T[] array(int length) {
        return (T[]) new Object[length];
    }
}
