package io.grapevine.store;

import com.google.common.primitives.Bytes;
import java.lang.reflect.Field;
import java.util.Arrays;

/** Changes an entry where the map stores it. The block that a lookup returns is only a copy, unless it is long. */
public final class MemoryFault {

    private MemoryFault() {}

    /** Flips a bit in the last byte of the entry's block. */
    public static void flipLastBit(StoredEntry entry) {
        byte[] block = entry.block();
        if (block.length > StoredEntry.MAX_COPIED_BYTES) {
            block[block.length - 1] ^= 1;
            return;
        }
        byte[] page = ((Pages) field(field(entry, StoredEntry.class, "slots"), EntrySlots.class, "pages")).page(entry.slot);
        int from = Pages.offset(entry.slot);
        int at = Bytes.indexOf(Arrays.copyOfRange(page, from, from + Pages.slotBytes(page)), block);
        if (at < 0) {
            throw new IllegalStateException(entry + " is not in its slot any more");
        }
        page[from + at + block.length - 1] ^= 1;
    }

    private static Object field(Object owner, Class<?> type, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
