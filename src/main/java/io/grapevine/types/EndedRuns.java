package io.grapevine.types;

import io.grapevine.types.Cell.Sum;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps counters small that hundreds of runs have written. There, a run adds to a slot for a day only, and begins another one then. So what is in old
 * slots stays as it is. When all nodes have it, a text takes their place, as if somebody had set the sum at a time in the past, the <em>horizon</em>.
 * {@link Cell#combined} does the rest: of copies that still have these slots, only later ones count.
 *
 * <p>So nothing counts twice, however old a copy is. Nothing gets lost if each write reaches all nodes within a third of {@link #DELAY}, the time until a
 * slot is old. A node adds up only if it has all copies that the others have: {@link Write#addsUp}.
 */
final class EndedRuns {

    /** Sets the sums, and has the horizon as its last write. It comes before all other writers, and no run has its id. */
    static final Writer WRITER = new Writer(1, -1);

    /** So many old slots are added up at once. Counters that never had more keep them all. */
    static final int MANY = 256;

    static final long DAY = 24L * 60 * 60 * 1_000 << ValueWriter.COUNTER_BITS;
    private static final long DELAY = 7 * DAY;

    private EndedRuns() {}

    static boolean isWriter(long since, long run) {
        return since == WRITER.since() && run == WRITER.run();
    }

    /** Whether a text is the sum of earlier slots. */
    static boolean isSum(@Nullable Writer setter) {
        return WRITER.equals(setter);
    }

    /** Returns a write to a counter that begins a new slot if others may soon add up the last one of this run. */
    static Write next(Fields counter, Write write) {
        Sum sum = sum(counter);
        if (sum == null || sum.slots().size() < MANY && !isSum(sum.setter())) {
            return write;
        }
        int place = counter.writers().placeOf(write.origin());
        return place < 0 || write.timestamp() - counter.writers().since(place) < DAY ? write : write.inNewSlot();
    }

    /** Whether a counter has enough old writers for a write with this timestamp to add them up. */
    static boolean areMany(Fields counter, long timestamp) {
        return counter.writers().countUntil(timestamp - DELAY) >= MANY;
    }

    /** Returns a counter with the same number that has forgotten ended runs, if there are many. */
    static Fields addUp(Fields counter, Write write) {
        if (!write.addsUp() || !areMany(counter, write.timestamp())) {
            return counter;
        }
        Writers writers = counter.writers();
        long horizon = write.timestamp() - DELAY;
        Cell content = counter.content(CounterValue.NAME);
        Cell left = content == null ? null : addUp(content, horizon, write.timestamp() - DELAY / 3);
        return new Fields(writers.forgetting(horizon, left), left == null ? null : Tree.of(List.of(Field.of(CounterValue.NAME, left))));
    }

    /** @param settled up to when all nodes have all writes */
    private static Cell addUp(Cell content, long horizon, long settled) {
        Sum sum = content.sum();
        byte[] text = content.text();
        BigDecimal total = text == null ? BigDecimal.ZERO : Decimals.decimal(text);
        if (sum == null || total == null) {
            return content;
        }
        List<Slot> left = new ArrayList<>();
        for (Slot slot : sum.slots()) {
            if (slot.since() > horizon) {
                left.add(slot);
            } else if (slot.timestamp() > settled) {
                // The run began it before there were many, or has an earlier release.
                return content;
            } else {
                total = total.add(slot.sum());
            }
        }
        return sum.slots().size() - left.size() < MANY ? content
                : new Cell(WRITER, horizon, Decimals.text(Decimals.stripped(total)), new Sum(WRITER, horizon, List.copyOf(left)));
    }

    private static @Nullable Sum sum(Fields counter) {
        Cell content = counter.content(CounterValue.NAME);
        return content == null ? null : content.sum();
    }
}
