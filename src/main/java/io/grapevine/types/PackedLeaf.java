package io.grapevine.types;

import io.grapevine.base.Slice;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A leaf whose items are in one array of bytes, behind two bytes for each of them, which tell where it begins. */
final class PackedLeaf<T extends Packable<T>> extends Leaf<T> {

    private static final int CACHE_LINE = 64;
    private static final VarHandle STARTS = MethodHandles.byteArrayViewVarHandle(char[].class, ByteOrder.LITTLE_ENDIAN);

    private final Packing<T> packing;
    private final byte[] bytes;

    private PackedLeaf(int size, Packing<T> packing, byte[] bytes) {
        super(size);
        this.packing = packing;
        this.bytes = bytes;
    }

    /**
     * @param packing can write all items
     * @param usualBytes about how many bytes they take
     * @return null if they are too long
     */
    static <T extends Packable<T>> @Nullable PackedLeaf<T> of(List<T> items, Packing<T> packing, int usualBytes) {
        GrowingBytes out = new GrowingBytes(usualBytes);
        int table = Character.BYTES * items.size();
        char[] starts = new char[items.size()];
        for (int i = 0; i < starts.length; i++) {
            if (out.length() > Character.MAX_VALUE) {
                return null;
            }
            starts[i] = (char) out.length();
            packing.write(out, items.get(i));
        }
        byte[] bytes = new byte[table + out.length()];
        for (int i = 0; i < starts.length; i++) {
            STARTS.set(bytes, Character.BYTES * i, starts[i]);
        }
        out.copyTo(bytes, table);
        return new PackedLeaf<>(starts.length, packing, bytes);
    }

    /** The same bytes, as another packing reads them. */
    PackedLeaf<T> readBy(Packing<T> other) {
        return new PackedLeaf<>(count(), other, bytes);
    }

    @Override
    LeafWriter<T> writer() {
        return new LeafWriter<>(packing);
    }

    /** Reads each line of the processor's cache in which the leaf has bytes. Returns a number that depends on them. */
    int look() {
        int read = 0;
        for (int i = 0; i < bytes.length; i += CACHE_LINE) {
            read += bytes[i];
        }
        return read;
    }

    @Override
    int byteCount() {
        return bytes.length;
    }

    /** Where an item begins; the end for the one behind the last. */
    private int start(int index) {
        return index == count() ? bytes.length : Character.BYTES * count() + (char) STARTS.get(bytes, Character.BYTES * index);
    }

    @Override
    int place(T probe) {
        int low = 0;
        int high = count() - 1;
        while (low <= high) {
            int middle = low + high >>> 1;
            int order = packing.compare(probe, bytes, start(middle));
            if (order == 0) {
                return middle;
            }
            low = order > 0 ? middle + 1 : low;
            high = order > 0 ? high : middle - 1;
        }
        return ~low;
    }

    @Override
    T get(int index) {
        return packing.read(new ByteCursor(bytes, start(index)));
    }

    @Override
    void visit(int from, int to, Consumer<? super T> visitor) {
        ByteCursor in = new ByteCursor(bytes, 0);
        for (int i = from; i < to; i++) {
            in.moveTo(start(i));
            visitor.accept(packing.read(in));
        }
    }

    @Override
    void visitNames(int from, int to, Slice name, Consumer<Slice> visitor) {
        for (int i = from; i < to; i++) {
            packing.name(bytes, start(i), name);
            visitor.accept(name);
        }
    }

    @Override
    @Nullable Tree<T> with(T item, @Nullable Replaced<T> before) {
        int found = place(item);
        boolean isNew = found < 0;
        int place = isNew ? ~found : found;
        if (before != null) {
            before.item = isNew ? null : get(place);
        }
        int newSize = isNew ? count() + 1 : count();
        if (newSize > MAX_ITEMS || item.hasLongName() || bytes.length + item.packedBytes() > 2 * MAX_BYTES) {
            return null;
        }
        Packing<T> next = packing.including(item);
        if (next != packing && next.isCrowded(newSize)) {
            return null;
        }
        GrowingBytes added = new GrowingBytes(item.packedBytes());
        next.write(added, item);
        int start = start(place);
        int end = isNew ? start : start(place + 1);
        int growth = added.length() - (end - start);
        return bytes.length + growth > MAX_BYTES ? null : new PackedLeaf<>(newSize, next, spliced(place, start, end, added, newSize));
    }

    @Override
    @Nullable Tree<T> without(T probe, @Nullable Replaced<T> before) {
        int place = place(probe);
        if (place < 0) {
            return this;
        }
        if (before != null) {
            before.item = get(place);
        }
        return count() == 1 ? null : new PackedLeaf<>(count() - 1, packing, spliced(place, start(place), start(place + 1), null, count() - 1));
    }

    /** Puts other bytes in the place of those of an item, or between two. The items behind it have the same places, one more or one less. */
    private byte[] spliced(int place, int start, int end, @Nullable GrowingBytes added, int newSize) {
        int length = added == null ? 0 : added.length();
        int growth = length - (end - start);
        int shift = Character.BYTES * (newSize - count());
        if (added != null && growth == 0 && shift == 0) {
            byte[] copy = bytes.clone();
            added.copyTo(copy, start);
            return copy;
        }
        byte[] changed = new byte[bytes.length + growth + shift];
        int table = Character.BYTES * count();
        int at = Character.BYTES * place;
        System.arraycopy(bytes, 0, changed, 0, at);
        if (added != null) {
            STARTS.set(changed, at, (char) (start - table));
        }
        for (int i = end == start ? at : at + Character.BYTES; i < table; i += Character.BYTES) {
            STARTS.set(changed, i + shift, (char) ((char) STARTS.get(bytes, i) + growth));
        }
        System.arraycopy(bytes, table, changed, table + shift, start - table);
        if (added != null) {
            added.copyTo(changed, start + shift);
        }
        System.arraycopy(bytes, end, changed, start + shift + length, bytes.length - end);
        return changed;
    }

    // ---- beside another leaf

    /** How many of the first items the other leaf has, too. They are not read for that, so that some may be left out. */
    int sameFirst(PackedLeaf<T> other) {
        int same = 0;
        while (same < count() && same < other.count() && isSame(same, other, same)) {
            same++;
        }
        return same;
    }

    /** As {@link #sameFirst}, for the last items, without those at the beginning. */
    int sameLast(PackedLeaf<T> other, int first) {
        int same = 0;
        while (same < Math.min(count(), other.count()) - first && isSame(count() - 1 - same, other, other.count() - 1 - same)) {
            same++;
        }
        return same;
    }

    private boolean isSame(int index, PackedLeaf<T> other, int otherIndex) {
        return packing == other.packing && Arrays.equals(bytes, start(index), start(index + 1), other.bytes, other.start(otherIndex), other.start(otherIndex + 1));
    }
}
