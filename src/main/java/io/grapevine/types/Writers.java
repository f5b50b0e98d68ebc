package io.grapevine.types;

import io.grapevine.base.Origin;
import java.util.Arrays;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Which writes a value contains: each writer, and the timestamp of its last write. So a merge can tell a field that was
 * removed from one that was never there. In the literature this is a causal context, or a version vector.
 *
 * <p>A writer cannot be forgotten while there is a copy of the value that may contain a write of it, and a node that comes
 * back after days may have one. So the list only grows. Only counters forget writers: see {@link EndedRuns}.
 */
sealed class Writers permits OnlyWriter {

    /** The {@linkplain #weightBytes weight} leaves out this many writers, which most values never exceed. */
    private static final int UNWEIGHED_COUNT = 64;
    /** The memory of a writer's places in the arrays, which each version has for itself, and of its shared id. */
    private static final int PLACE_BYTES = 12;
    private static final int ID_BYTES = 32;

    /** The most bytes of one encoded writer. */
    static final int MAX_ENCODED_BYTES = 30;

    static final Writers NONE = new Writers(new Writer[0], new long[0]);

    private final Writer[] ids;
    private final long[] last;

    /** Creates a list from parallel arrays, which are shared: the writers in order, and the timestamps of their last writes. */
    Writers(Writer[] ids, long[] last) {
        this.ids = ids;
        this.last = last;
    }

    /** For a subclass that has no arrays. */
    Writers() {
        this(new Writer[0], new long[0]);
    }

    int size() {
        return ids.length;
    }

    /** About how much memory a long list takes. */
    long weightBytes() {
        return (long) (PLACE_BYTES + ID_BYTES) * Math.max(0, size() - UNWEIGHED_COUNT);
    }

    /** The part of the {@link #weightBytes} that the next version does not share. */
    long unsharedBytes() {
        return (long) PLACE_BYTES * Math.max(0, size() - UNWEIGHED_COUNT);
    }

    Writer id(int index) {
        return ids[index];
    }

    /** {@link Writer#since} of a writer. */
    long since(int index) {
        return ids[index].since();
    }

    /** {@link Writer#run} of a writer. */
    long run(int index) {
        return ids[index].run();
    }

    long last(int index) {
        return last[index];
    }

    void visit(WriterVisitor visitor) {
        for (int i = 0; i < size(); i++) {
            visitor.visit(since(i), run(i), last(i));
        }
    }

    /** Returns those for which a function, given {@link #since} and {@link #run}, has a timestamp above 0. That timestamp becomes their last write. */
    Writers until(LongBinaryOperator lastWrite) {
        long[] others = new long[ids.length];
        boolean[] chosen = new boolean[ids.length];
        for (int i = 0; i < ids.length; i++) {
            others[i] = lastWrite.applyAsLong(since(i), run(i));
            chosen[i] = others[i] >= since(i);
        }
        return new Writers(ids, others).only(chosen);
    }

    /** The index of a writer; negative if it is not in the list. */
    int indexOf(Writer writer) {
        return Arrays.binarySearch(ids, writer);
    }

    /** The timestamp of the last write; 0 if there is none. */
    long latest() {
        long latest = 0;
        for (long timestamp : last) {
            latest = Math.max(latest, timestamp);
        }
        return latest;
    }

    /** The timestamp of the last write of a run; 0 if there is none. */
    long lastOf(Origin run) {
        long latest = 0;
        for (int i = 0; i < ids.length; i++) {
            latest = ids[i].run() == run.low() ? Math.max(latest, last[i]) : latest;
        }
        return latest;
    }

    /** A hash over all of them and their last writes. */
    long hash() {
        long hash = ids.length;
        for (int i = 0; i < ids.length; i++) {
            hash += ids[i].hash(last[i]);
        }
        return hash;
    }

    boolean contains(Cell cell) {
        return contains(cell.writer(), cell.timestamp());
    }

    boolean contains(Writer writer, long timestamp) {
        int index = indexOf(writer);
        return index >= 0 && last[index] >= timestamp || timestamp <= horizon();
    }

    /** The timestamp up to which all writes are contained, also those of writers that were forgotten; 0 if none was. */
    private long horizon() {
        return ids.length > 0 && EndedRuns.WRITER.equals(ids[0]) ? last[0] : 0;
    }

    /** Whether these writes include all the others. */
    boolean containAll(Writers others) {
        int index = 0;
        for (int i = 0; i < others.ids.length; i++) {
            while (index < ids.length && ids[index].compareTo(others.ids[i]) < 0) {
                index++;
            }
            if (index == ids.length || !ids[index].equals(others.ids[i]) || last[index] < others.last[i]) {
                return false;
            }
        }
        return true;
    }

    /** Under which id the run writes: a new one if it has none yet, or may have missed writes of its own. */
    Writer writer(Write write) {
        int place = placeOf(write.origin());
        if (place >= 0 && (write.unbroken() || ids[place].since() == write.timestamp())) {
            return ids[place];
        }
        return write.newWriter();
    }

    /** The place of the last id that a run has created; negative if there is none. */
    int placeOf(Origin run) {
        int place = ids.length - 1;
        while (place >= 0 && ids[place].run() != run.low()) {
            place--;
        }
        return place;
    }

    /** Returns a list that contains this write as well. */
    Writers with(Writer writer, long timestamp) {
        if (timestamp < latest()) {
            throw new IllegalArgumentException("timestamp " + timestamp + " is below " + latest() + ", which the value contains");
        }
        int index = indexOf(writer);
        if (index >= 0) {
            if (last[index] == timestamp) {
                return this;
            }
            long[] later = last.clone();
            later[index] = timestamp;
            return new Writers(ids, later);
        }
        int at = -index - 1;
        Writer[] moreIds = Arrays.copyOf(ids, ids.length + 1);
        long[] moreLast = Arrays.copyOf(last, last.length + 1);
        System.arraycopy(ids, at, moreIds, at + 1, ids.length - at);
        System.arraycopy(last, at, moreLast, at + 1, last.length - at);
        moreIds[at] = writer;
        moreLast[at] = timestamp;
        return new Writers(moreIds, moreLast);
    }

    /** Returns some of them, by their places. */
    Writers only(boolean[] chosen) {
        Writer[] someIds = new Writer[ids.length];
        long[] someLast = new long[ids.length];
        int count = 0;
        for (int i = 0; i < ids.length; i++) {
            if (chosen[i]) {
                someIds[count] = ids[i];
                someLast[count++] = last[i];
            }
        }
        return new Writers(Arrays.copyOf(someIds, count), Arrays.copyOf(someLast, count));
    }

    /** How many writers have written nothing after this timestamp. */
    int countUntil(long timestamp) {
        int count = 0;
        for (long written : last) {
            count += written <= timestamp ? 1 : 0;
        }
        return count;
    }

    /** Returns a list with another {@linkplain EndedRuns horizon}, and without writers that have written nothing since, unless this cell names them. */
    Writers forgetting(long horizon, @Nullable Cell named) {
        boolean[] isKept = new boolean[ids.length];
        // The marks and the first writer name the value.
        long firstWrite = ValueMarks.firstWrite(this);
        for (int i = 0; i < ids.length; i++) {
            isKept[i] = last[i] > horizon || ValueMarks.isMark(run(i)) || since(i) == firstWrite;
        }
        Writer setter = named == null ? null : named.setter();
        if (setter != null && indexOf(setter) >= 0) {
            isKept[indexOf(setter)] = true;
        }
        Cell.Sum sum = named == null ? null : named.sum();
        if (sum != null) {
            sum.slots().forEach(slot -> isKept[indexOf(slot.writer())] = true);
        }
        return only(isKept).join(new Writers(new Writer[] {EndedRuns.WRITER}, new long[] {horizon}));
    }

    /** Whether both lists have the same writers at the same places. */
    boolean hasPlacesOf(Writers other) {
        return ids == other.ids;
    }

    Writers join(Writers other) {
        if (this == other) {
            return this;
        }
        Writer[] allIds = new Writer[ids.length + other.ids.length];
        long[] allLast = new long[allIds.length];
        int count = 0;
        int mine = 0;
        int theirs = 0;
        while (mine < ids.length || theirs < other.ids.length) {
            int order = mine == ids.length ? 1 : theirs == other.ids.length ? -1 : ids[mine].compareTo(other.ids[theirs]);
            allIds[count] = order <= 0 ? ids[mine] : other.ids[theirs];
            allLast[count++] = Math.max(order <= 0 ? last[mine] : 0, order >= 0 ? other.last[theirs] : 0);
            mine += order <= 0 ? 1 : 0;
            theirs += order >= 0 ? 1 : 0;
        }
        return new Writers(Arrays.copyOf(allIds, count), Arrays.copyOf(allLast, count));
    }
}
