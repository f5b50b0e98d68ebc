package io.grapevine.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A slab allocator on the heap (Bonwick, "The Slab Allocator", 1994). A page is a byte array of up to 32 KiB with slots of one size, and a slot is named by an int:
 * the number of its page, and its offset there. Pages of some size classes also hold one object for each slot, its attachment.
 *
 * <p>A page never changes its size class. An empty one is left to the garbage collector, so its memory serves any other size. If a quarter of a class's slots are free,
 * {@link #slotToMove} names those of a sparse page, which the caller moves elsewhere.
 *
 * <p>The allocator uses the first two ints of a free slot. The caller has to keep the second one {@linkplain #IN_USE nonzero} while the slot is in use. For the writing
 * thread, except for the methods that are marked as thread-safe. These accept any int, because a reader may have followed a link in a slot that was freed meanwhile.
 */
public final class Pages {

    /** No slot. Offset 0 is in the header of a page. */
    public static final int NONE = 0;
    static final int MAX_SLOT_BYTES = 1_280;
    /** Where a slot has the int that is 0 while it is free. */
    static final int IN_USE = 4;

    // Only plain access is allowed, so callers order it with fences.
    static final VarHandle CHAR = MethodHandles.byteArrayViewVarHandle(char[].class, ByteOrder.nativeOrder());
    static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());
    static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    /** Sizes and offsets are multiples of 16 bytes. */
    private static final int UNIT_BITS = 4;
    private static final int OFFSET_BITS = 11;
    /** Together they hold 64 GiB. Past it, {@link #allocate} throws. */
    private static final int MAX_PAGES = 1 << Integer.SIZE - OFFSET_BITS;
    /** With the header of the array, 32 KiB: far below what a collector treats as a huge object, so little is wasted at the end of a heap region. */
    private static final int MAX_PAGE_BYTES = (1 << OFFSET_BITS + UNIT_BITS) - 16;
    /** How many pages to compare when one is chosen to be emptied. */
    private static final int SAMPLED_PAGES = 8;
    private static final int NO_PAGE = -1;
    private static final byte[] GONE = {};

    // The header of a page.
    private static final int SLOT_BYTES = 0;
    private static final int SIZE_CLASS = 2;
    private static final int USED_COUNT = 4;
    /** The offset of the first free slot, which has that of the next one; 0 if the page is full. */
    private static final int FIRST_FREE = 6;
    /** Where the page is in {@link SizeClass#open}, while it is there. */
    private static final int OPEN_POSITION = 8;
    private static final int HEADER_BYTES = 16;

    private static final class SizeClass {
        final int slotBytes;
        /** The numbers of the pages that have a free slot, except the one that is being emptied. The last one is used first. */
        final IntStack open = new IntStack();
        long slotCount;
        long usedCount;
        /** The page that is being emptied, and the offset below which all its slots are free. */
        int draining = NO_PAGE;
        int drainedOffset;
        int sampledPosition;

        SizeClass(int slotBytes) {
            this.slotBytes = slotBytes;
        }

        int maxSlotsPerPage() {
            return (MAX_PAGE_BYTES - HEADER_BYTES) / slotBytes;
        }

        boolean isSparse() {
            long freeCount = slotCount - usedCount;
            return 3 * freeCount > usedCount && freeCount > 2L * maxSlotsPerPage();
        }
    }

    /** By size, and then by whether slots have attachments. */
    private final @Nullable SizeClass[] classes = new SizeClass[sizeClassOf(MAX_SLOT_BYTES, true) + 1];
    private final IntStack unusedNumbers = new IntStack();
    private volatile byte[] @Nullable [] pages = new byte[4][];
    private volatile @Nullable Object[] @Nullable [] attachments = new Object[4][];
    private int numberCount;
    private long heapBytes;

    // ---- thread-safe

    /** The page of a slot; an empty array if there is none. */
    byte[] page(int slot) {
        byte[] @Nullable [] all = pages;
        int number = slot >>> OFFSET_BITS;
        byte[] page = number < all.length ? all[number] : null;
        return page == null ? GONE : page;
    }

    /** Where a slot begins in its page. */
    static int offset(int slot) {
        return (slot & (1 << OFFSET_BITS) - 1) << UNIT_BITS;
    }

    /** Whether a slot begins at this offset. A page may have taken the number of one with another size. */
    static boolean isSlot(byte[] page, int offset) {
        if (offset < HEADER_BYTES || offset >= page.length) {
            return false;
        }
        int slotBytes = slotBytes(page);
        return slotBytes > 0 && (offset - HEADER_BYTES) % slotBytes == 0;
    }

    /** The size of the slots in a page. */
    static int slotBytes(byte[] page) {
        return (char) CHAR.get(page, SLOT_BYTES);
    }

    /** The attachment of a slot; null if it has none. */
    @Nullable Object attachment(int slot) {
        @Nullable Object[] @Nullable [] all = attachments;
        int number = slot >>> OFFSET_BITS;
        @Nullable Object[] ofPage = number < all.length ? all[number] : null;
        byte[] page = page(slot);
        int index = ofPage != null && isSlot(page, offset(slot)) ? indexOf(page, slot) : -1;
        return ofPage != null && index >= 0 && index < ofPage.length ? ofPage[index] : null;
    }

    // ---- for the writing thread

    /** What all pages take, without attachments. */
    long heapBytes() {
        return heapBytes;
    }

    /** Whether three quarters of the possible pages exist. The caller should then keep slots short. */
    boolean isNearLimit() {
        return numberCount - unusedNumbers.size() > MAX_PAGES / 4 * 3;
    }

    /** Returns a free slot of at least this size. Its bytes are those of its last use. */
    int allocate(int bytes, @Nullable Object attachment) {
        int sizeClass = sizeClassOf(bytes, attachment != null);
        SizeClass size = classes[sizeClass];
        if (size == null) {
            size = new SizeClass(sizeClass >> 1 << UNIT_BITS);
            classes[sizeClass] = size;
        }
        if (size.open.size() == 0) {
            addPage(size, sizeClass);
        }
        int number = size.open.get(size.open.size() - 1);
        byte[] page = page(number << OFFSET_BITS);
        int offset = (char) CHAR.get(page, FIRST_FREE);
        int nextFree = (int) INT.get(page, offset);
        CHAR.set(page, FIRST_FREE, (char) nextFree);
        CHAR.set(page, USED_COUNT, (char) (usedCount(page) + 1));
        size.usedCount++;
        if (nextFree == 0) {
            size.open.pop();
        }
        int slot = number << OFFSET_BITS | offset >>> UNIT_BITS;
        if (attachment != null) {
            Objects.requireNonNull(attachments[number])[indexOf(page, slot)] = attachment;
        }
        return slot;
    }

    /** Returns a new slot with the bytes and the attachment of another one. */
    int duplicate(int slot) {
        byte[] page = page(slot);
        int copy = allocate(slotBytes(page), attachment(slot));
        System.arraycopy(page, offset(slot), page(copy), offset(copy), slotBytes(page));
        return copy;
    }

    /** Frees a slot. Returns its size class, for {@link #slotToMove}. */
    int free(int slot) {
        int number = slot >>> OFFSET_BITS;
        byte[] page = page(slot);
        int offset = offset(slot);
        if ((int) INT.get(page, offset + IN_USE) == 0) {
            throw new IllegalStateException("slot " + slot + " is freed twice");
        }
        int sizeClass = (char) CHAR.get(page, SIZE_CLASS);
        SizeClass size = Objects.requireNonNull(classes[sizeClass]);
        if (hasAttachments(sizeClass)) {
            Objects.requireNonNull(attachments[number])[indexOf(page, slot)] = null;
        }
        int firstFree = (char) CHAR.get(page, FIRST_FREE);
        INT.set(page, offset + IN_USE, 0);
        INT.set(page, offset, firstFree);
        CHAR.set(page, FIRST_FREE, (char) offset);
        CHAR.set(page, USED_COUNT, (char) (usedCount(page) - 1));
        size.usedCount--;
        if (firstFree == 0) {
            open(size, number, page);
        }
        // The only open page stays, or an entry that comes and goes would make a new page each time.
        if (usedCount(page) == 0 && (number == size.draining || size.open.size() > 1)) {
            dropPage(size, number, page);
        }
        return sizeClass;
    }

    /** A slot of this size class that should be {@linkplain #duplicate duplicated} and freed, so that its page gets empty; {@link #NONE} if there is no need. */
    int slotToMove(int sizeClass) {
        SizeClass size = Objects.requireNonNull(classes[sizeClass]);
        if (size.draining == NO_PAGE && !(size.isSparse() && beginDraining(size))) {
            return NONE;
        }
        byte[] page = page(size.draining << OFFSET_BITS);
        while ((int) INT.get(page, size.drainedOffset + IN_USE) == 0) {
            size.drainedOffset += size.slotBytes;
        }
        return size.draining << OFFSET_BITS | size.drainedOffset >>> UNIT_BITS;
    }

    /** Chooses the sparsest of some pages. Returns false if it was empty, and is gone already. */
    private boolean beginDraining(SizeClass size) {
        int number = NO_PAGE;
        byte[] sparsest = GONE;
        for (int i = 0; i < SAMPLED_PAGES; i++) {
            size.sampledPosition = (size.sampledPosition + 1) % size.open.size();
            int sampled = size.open.get(size.sampledPosition);
            byte[] page = page(sampled << OFFSET_BITS);
            if (number == NO_PAGE || usedCount(page) * sparsest.length < usedCount(sparsest) * page.length) {
                number = sampled;
                sparsest = page;
            }
        }
        if (usedCount(sparsest) == 0) {
            dropPage(size, number, sparsest);
            return false;
        }
        close(size, sparsest);
        size.draining = number;
        size.drainedOffset = HEADER_BYTES;
        return true;
    }

    /** Adds a page with as many slots as the class has so far, so that a small map stays small. */
    private void addPage(SizeClass size, int sizeClass) {
        if (unusedNumbers.size() == 0 && numberCount == MAX_PAGES) {
            throw new IllegalStateException("the entries fill all " + MAX_PAGES + " pages that a node can have");
        }
        if (numberCount == pages.length) {
            attachments = Arrays.copyOf(attachments, 2 * numberCount);
            pages = Arrays.copyOf(pages, 2 * numberCount);
        }
        int slotCount = (int) Math.max(2, Math.min(size.maxSlotsPerPage(), size.slotCount));
        byte[] page = new byte[HEADER_BYTES + slotCount * size.slotBytes];
        Object[] objects = hasAttachments(sizeClass) ? new Object[slotCount] : null;
        CHAR.set(page, SLOT_BYTES, (char) size.slotBytes);
        CHAR.set(page, SIZE_CLASS, (char) sizeClass);
        CHAR.set(page, FIRST_FREE, (char) HEADER_BYTES);
        for (int offset = HEADER_BYTES; offset + size.slotBytes < page.length; offset += size.slotBytes) {
            INT.set(page, offset, offset + size.slotBytes);
        }
        int number = unusedNumbers.size() > 0 ? unusedNumbers.pop() : numberCount++;
        attachments[number] = objects;
        pages[number] = page;
        size.slotCount += slotCount;
        heapBytes += page.length;
        open(size, number, page);
    }

    private void dropPage(SizeClass size, int number, byte[] page) {
        if (number == size.draining) {
            size.draining = NO_PAGE;
        } else {
            close(size, page);
        }
        size.slotCount -= (page.length - HEADER_BYTES) / size.slotBytes;
        heapBytes -= page.length;
        pages[number] = null;
        attachments[number] = null;
        unusedNumbers.push(number);
    }

    private static void open(SizeClass size, int number, byte[] page) {
        INT.set(page, OPEN_POSITION, size.open.size());
        size.open.push(number);
    }

    /** Takes a page out of the open ones. The last one takes its position. */
    private void close(SizeClass size, byte[] page) {
        int position = (int) INT.get(page, OPEN_POSITION);
        int last = size.open.pop();
        if (position < size.open.size()) {
            size.open.set(position, last);
            INT.set(page(last << OFFSET_BITS), OPEN_POSITION, position);
        }
    }

    private static int sizeClassOf(int bytes, boolean hasAttachment) {
        return (bytes + (1 << UNIT_BITS) - 1) >>> UNIT_BITS << 1 | (hasAttachment ? 1 : 0);
    }

    private static boolean hasAttachments(int sizeClass) {
        return (sizeClass & 1) != 0;
    }

    private static int usedCount(byte[] page) {
        return (char) CHAR.get(page, USED_COUNT);
    }

    private static int indexOf(byte[] page, int slot) {
        return (offset(slot) - HEADER_BYTES) / slotBytes(page);
    }
}
