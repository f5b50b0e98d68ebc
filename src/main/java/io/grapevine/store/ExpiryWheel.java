package io.grapevine.store;

import static io.grapevine.store.Pages.NONE;

import io.grapevine.base.Deadlines;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds expired entries. A hierarchical timer wheel (Varghese, Lauck: "Hashed and Hierarchical Timing Wheels", 1987,
 * scheme 7), whose lists link the entries themselves. Here a slot is a place of the wheel, and an entry is the number of its place in the {@link EntrySlots}.
 *
 * <p>There are seven levels of 64 slots. A slot of level 0 is one tick of 2^24 ns (17 ms); a slot of each higher level
 * is as long as the whole level below. The level of an entry is that of the highest six bits in which its tick differs
 * from the wheel's position. When the position reaches the entry's slot, the entry moves to a lower level; on level 0
 * it is due, and so is an entry that is overdue when it moves. One long per level marks the occupied slots, so that idle time is skipped and the next deadline is found
 * without a search.
 *
 * <p>Deadlines are rounded up to a tick: no entry expires early here, and none more than one tick late.
 */
public final class ExpiryWheel<E extends StoredEntry> {

    public static final int TICK_BITS = 24;

    private static final int LEVEL_BITS = 6;
    private static final int SLOTS = 1 << LEVEL_BITS;
    /** Seven levels hold ticks of 42 bits, more than a long of nanoseconds has. */
    private static final int LEVELS = 7;
    /** The farthest wake-up that is reported, in ticks (about 2 years), so that the sum does not overflow. */
    private static final long FARTHEST_TICKS = 1L << 32;

    private final EntrySlots<E> entries;
    /** The first entry of each slot. */
    private final int[] heads = new int[LEVELS * SLOTS];
    private final long[] occupied = new long[LEVELS];
    private long startNanos;
    private boolean started;
    /** All earlier ticks are processed. */
    private long position;

    public ExpiryWheel(EntrySlots<E> entries) {
        this.entries = entries;
    }

    /** Adds a stored entry that has a deadline. */
    public void schedule(long nowNanos, E entry) {
        if (!started) {
            startNanos = nowNanos;
            started = true;
        }
        link(entries.slotOf(entry));
    }

    /** Removes an entry. Does nothing if it is not in the wheel. */
    public void cancel(E entry) {
        int stored = entry.expires() ? entries.find(entry) : NONE;
        if (stored != NONE && entries.wheelList(stored) >= 0) {
            unlink(stored);
        }
    }

    /** Links the duplicate of an entry in the place of the original, if that was in the wheel. */
    public void onMoved(int duplicate) {
        int slot = entries.wheelList(duplicate);
        if (slot >= 0) {
            join(slot, entries.wheelPrevious(duplicate), duplicate);
            join(slot, duplicate, entries.wheelNext(duplicate));
        }
    }

    /**
     * Advances the wheel to {@code nowNanos}, and removes each expired entry before it passes it to {@code due}.
     *
     * @param limit the most entries to pass on or move to a lower level; the rest stays due
     * @return how many entries were passed on
     */
    public int advance(long nowNanos, int limit, Consumer<E> due) {
        if (!started || nowNanos - startNanos < 0) {
            return 0;
        }
        long nowTick = nowNanos - startNanos >>> TICK_BITS;
        int told = 0;
        for (int step = 0; step < limit; step++) {
            int slot = nextSlot();
            if (slot < 0 || startOf(slot) > nowTick) {
                position = Math.max(position, nowTick);
                break;
            }
            position = Math.max(position, startOf(slot));
            int entry = heads[slot];
            if (entry == NONE) {
                throw new IllegalStateException("slot " + slot + " of the expiry wheel is marked as occupied, but empty");
            }
            unlink(entry);
            entries.countVisits(1);
            if (slot < SLOTS || tickOf(entries.deadlineNanos(entry)) <= nowTick) {
                told++;
                due.accept(entries.read(entry));
            } else {
                link(entry);
            }
        }
        return told;
    }

    /** The key hashes of at most {@code limit} entries that {@link #advance} is about to pass on, for prefetching. */
    public long[] peekDue(long nowNanos, int limit) {
        int slot = nextSlot();
        long[] hashes = new long[limit];
        int count = 0;
        int at = slot < 0 ? NONE : heads[slot];
        for (; count < limit && at != NONE && entries.deadlineNanos(at) - nowNanos <= 0; at = entries.wheelNext(at)) {
            hashes[count++] = entries.keyHash(at);
        }
        return Arrays.copyOf(hashes, count);
    }

    /** Prefetches the neighbours of entries that are about to be cancelled. Slots may be {@link Pages#NONE}. */
    public long look(int[] found) {
        long read = 0;
        for (int entry : found) {
            int slot = entry == NONE ? -1 : entries.wheelList(entry);
            // The numbers above those of the wheel mark expired entries, whose links may be out of date.
            if (slot >= 0 && slot < heads.length) {
                read += lookAtLinks(entries.wheelPrevious(entry)) + lookAtLinks(entries.wheelNext(entry));
            }
        }
        return read;
    }

    private long lookAtLinks(int entry) {
        return entry == NONE ? 0 : entries.wheelNext(entry);
    }

    /**
     * Finds an entry that expires sooner than most.
     *
     * @param limit the most entries to look at
     */
    public @Nullable E first(Predicate<E> wanted, int limit) {
        int left = limit;
        for (int slot = 0; slot < heads.length; slot++) {
            for (int at = heads[slot]; at != NONE; at = entries.wheelNext(at)) {
                E entry = entries.read(at);
                if (wanted.test(entry)) {
                    return entry;
                } else if (--left == 0) {
                    return null;
                }
            }
        }
        return null;
    }

    /** When {@link #advance} next has work: at most a tick after the next deadline; {@link Deadlines#NEVER} if the wheel is empty. */
    public long nextNanos() {
        int slot = nextSlot();
        if (slot < 0) {
            return Deadlines.NEVER;
        }
        return startNanos + (Math.min(startOf(slot), position + FARTHEST_TICKS) << TICK_BITS);
    }

    private long tickOf(long deadlineNanos) {
        long nanos = deadlineNanos - startNanos;
        if (nanos < 0) {
            // The deadline is before the wheel's start, and due at once, or so far away that the difference overflows.
            boolean past = deadlineNanos - (startNanos + (position << TICK_BITS)) < 0;
            return past ? position : Long.MAX_VALUE >>> TICK_BITS;
        }
        long tick = (nanos >>> TICK_BITS) + ((nanos & (1L << TICK_BITS) - 1) == 0 ? 0 : 1);
        return Math.max(position, tick);
    }

    private void link(int entry) {
        long tick = tickOf(entries.deadlineNanos(entry));
        int level = (Long.SIZE - 1 - Long.numberOfLeadingZeros((tick ^ position) | SLOTS - 1)) / LEVEL_BITS;
        int index = (int) (tick >>> level * LEVEL_BITS) & SLOTS - 1;
        int slot = level * SLOTS + index;
        entries.setWheelList(entry, slot);
        join(slot, entry, heads[slot]);
        join(slot, NONE, entry);
        occupied[level] |= 1L << index;
    }

    private void unlink(int entry) {
        int slot = entries.wheelList(entry);
        join(slot, entries.wheelPrevious(entry), entries.wheelNext(entry));
        entries.setWheelList(entry, -1);
        if (heads[slot] == NONE) {
            occupied[slot / SLOTS] &= ~(1L << slot % SLOTS);
        }
    }

    /** Makes two entries neighbours in the list of a slot. {@link Pages#NONE} stands for either end of the list. */
    private void join(int slot, int previous, int next) {
        if (previous == NONE) {
            heads[slot] = next;
        } else {
            entries.setWheelNext(previous, next);
        }
        if (next != NONE) {
            entries.setWheelPrevious(next, previous);
        }
    }

    /** The occupied slot that starts first; of several, the one on the highest level. -1 if there is none. */
    private int nextSlot() {
        int first = -1;
        for (int level = LEVELS - 1; level >= 0; level--) {
            if (occupied[level] != 0) {
                int slot = level * SLOTS + Long.numberOfTrailingZeros(occupied[level]);
                if (first < 0 || startOf(slot) < startOf(first)) {
                    first = slot;
                }
            }
        }
        return first;
    }

    /** The tick at which a slot starts. All ticks in it share their higher bits with the position. */
    private long startOf(int slot) {
        int bits = slot / SLOTS * LEVEL_BITS;
        long above = position >>> bits + LEVEL_BITS << bits + LEVEL_BITS;
        return above | (long) (slot % SLOTS) << bits;
    }
}
