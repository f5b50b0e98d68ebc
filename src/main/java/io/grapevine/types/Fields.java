package io.grapevine.types;

import io.grapevine.base.ContentHash;
import io.grapevine.types.Cell.Sum;
import java.lang.ref.WeakReference;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a value, and which writes it contains. All types of values are built from this.
 *
 * <p>The rules of a {@linkplain #join merge}: a write replaces the cells that it has seen, and a remove ends them. A cell that
 * was written at the same time stays. What several nodes add to a number at the same time adds up.
 *
 * <p>In the literature this is a dotted map with a causal context (Almeida, Shoker and Baquero, "Delta State Replicated Data
 * Types", 2018). There, a counter that is removed and incremented at the same time loses increments or keeps removed ones.
 * Here each cell holds the whole counter as its writer saw it, and survives a join as a whole. A node then
 * takes the {@link RemovedAmounts} out.
 */
final class Fields {

    static final Fields NONE = new Fields(Writers.NONE, null);

    /** Takes the second tree, and from the first one what both have. */
    private static final Tree.Merger<Field> SHARING = new Tree.Merger<>() {
        @Override
        public @Nullable Field first(Field field) {
            return null;
        }

        @Override
        public @Nullable Field second(Field field) {
            return field;
        }

        @Override
        public @Nullable Field both(Field first, Field second) {
            return first.isSame(second) ? first : second;
        }
    };

    private final Writers writers;
    private final @Nullable Tree<Field> tree;
    /** Null until somebody asks for them; changes keep them up to date from then on. Two threads may both compute them, with the same result. */
    private @Nullable Sums sums;
    /** What somebody has prepared for {@link #copy}. It only saves time. */
    private volatile @Nullable WeakReference<FieldsCopy> preparedCopy;

    Fields(Writers writers, @Nullable Tree<Field> tree) {
        this(writers, tree, null);
    }

    Fields(Writers writers, @Nullable Tree<Field> tree, @Nullable Sums sums) {
        this.writers = writers;
        this.tree = tree;
        this.sums = sums;
    }

    Writers writers() {
        return writers;
    }

    @Nullable Tree<Field> tree() {
        return tree;
    }

    int size() {
        return Tree.size(tree);
    }

    /** A hash over the fields and {@link #writers}. Equal contents have equal hashes, whatever their history is. */
    long hash() {
        return ContentHash.of(sums().hash(), writers.hash(), size());
    }

    /** About how much memory they take, the same on all nodes. */
    long weightBytes() {
        return sums().weightBytes();
    }

    /** The sum of {@link Field#textBytes}. */
    long textBytes() {
        Sums known = sums;
        if (known != null) {
            return known.textBytes();
        }
        // Values that are held as bytes never need the hash, which takes longer to compute.
        long[] total = {0};
        visit(0, size(), field -> total[0] += field.textBytes());
        return total[0];
    }

    long changedBytes() {
        return sums().changedBytes();
    }

    /** As {@link TypedValue#changedBytesSince}, for fields that these were made out of. */
    long changedBytesSince(Fields earlier) {
        long changed = changedBytes() - earlier.changedBytes();
        return changed < 0 ? Long.MAX_VALUE : changed;
    }

    private Sums sums() {
        Sums known = sums;
        if (known == null) {
            known = reduce(0, size(), Sums.NONE, Sums::plus);
            sums = known;
        }
        return known;
    }

    @Nullable Field find(byte[] name) {
        return Tree.find(tree, Field.probe(name));
    }

    /** What readers see of a field; null if there is none. */
    @Nullable Cell content(byte[] name) {
        Field field = find(name);
        return field == null ? null : field.content();
    }

    boolean contains(byte[] name) {
        return Tree.contains(tree, Field.probe(name));
    }

    /** Counts the fields whose names come before this one. */
    int rank(byte[] name) {
        return Tree.rank(tree, Field.probe(name));
    }

    /** The field at an index in the order of names, which has to be there. */
    Field get(int index) {
        return Tree.get(tree, index);
    }

    /** Passes the fields from index {@code from} (included) to {@code to} (excluded) to the visitor, in the order of their names. */
    void visit(int from, int to, Consumer<Field> visitor) {
        Tree.visit(tree, from, to, visitor);
    }

    /** Combines what {@link #visit} finds to one result. */
    <R> R reduce(int from, int to, R initial, BiFunction<R, Field, R> step) {
        var reduction = new Consumer<Field>() {
            private R result = initial;

            @Override
            public void accept(Field field) {
                result = step.apply(result, field);
            }
        };
        visit(from, to, reduction);
        return reduction.result;
    }

    boolean allMatch(int from, int to, Predicate<Field> test) {
        return reduce(from, to, true, (all, field) -> all && test.test(field));
    }

    /** Sets a field to a text, or only makes it exist if the text is null. */
    Fields set(Write write, byte[] name, byte @Nullable [] text) {
        return put(write, name, text, null, new Replaced<>());
    }

    /** @param before is told of the field as it was */
    Fields set(Write write, byte[] name, byte @Nullable [] text, Replaced<Field> before) {
        return put(write, name, text, null, before);
    }

    /**
     * Sets many fields, with the same result as {@link #set} for each of them.
     *
     * @param names sorted, and all different
     * @param texts one for each name; null to only make the fields exist
     */
    Fields setAll(Write write, List<byte[]> names, @Nullable List<byte[]> texts) {
        if (names.isEmpty()) {
            return this;
        }
        Writer writer = writers.writer(write);
        Cell withoutText = new Cell(writer, write.timestamp(), null, null);
        List<Field> added = new ArrayList<>(names.size());
        for (int i = 0; i < names.size(); i++) {
            added.add(Field.of(names.get(i), texts == null ? withoutText : new Cell(writer, write.timestamp(), texts.get(i), null)));
        }
        return with(writers.with(writer, write.timestamp()), added, List.of());
    }

    /**
     * Returns these fields with others in their places.
     *
     * @param newWriters contains all {@link #writers}
     * @param written sorted by name, and all different
     * @param removed names of other fields
     */
    Fields with(Writers newWriters, List<Field> written, List<byte[]> removed) {
        Sums sum = sums;
        if (sum != null) {
            for (Field field : written) {
                sum = sum.replaced(find(field.name()), field);
            }
        }
        List<Field> shared = new ArrayList<>(written);
        shared.replaceAll(this::sharingName);
        Tree<Field> changed = Tree.putAll(tree, shared);
        Replaced<Field> before = new Replaced<>();
        for (byte[] name : removed) {
            before.item = null;
            changed = Tree.remove(changed, Field.probe(name), before);
            sum = sum == null ? null : sum.replaced(before.item, null);
        }
        return new Fields(newWriters, Tree.packIfGrown(tree, changed), sum);
    }

    /**
     * Adds to a number. A field that does not exist counts from 0. The caller checks that the text is a number.
     *
     * @param present the field as it is now; null if there is none
     */
    Fields add(Write write, byte[] name, @Nullable Field present, BigDecimal amount) {
        Writer writer = writers.writer(write);
        Cell before = present == null ? null : present.content();
        Sum sum = before == null ? null : before.sum();
        List<Slot> slots = new ArrayList<>(sum == null ? List.of() : sum.slots());
        int after = slots.size();
        while (after > 0 && slots.get(after - 1).writer().compareTo(writer) > 0) {
            after--;
        }
        Slot last = after == 0 ? null : slots.get(after - 1);
        if (last != null && last.writer().equals(writer)) {
            slots.set(after - 1, new Slot(writer, last.since(), write.timestamp(), Decimals.stripped(last.sum().add(amount))));
        } else {
            slots.add(after, new Slot(writer, write.timestamp(), write.timestamp(), Decimals.stripped(amount)));
        }
        Writer setter = before == null ? null : before.setter();
        long setAt = before == null ? 0 : before.setAt();
        return put(write, name, before == null ? null : before.text(), new Sum(setter, setAt, List.copyOf(slots)), new Replaced<>());
    }

    Fields setNumber(Write write, byte[] name, byte @Nullable [] text, Sum sum) {
        return put(write, name, text, sum, new Replaced<>());
    }

    private Fields put(Write write, byte[] name, byte @Nullable [] text, @Nullable Sum sum, Replaced<Field> before) {
        Writer writer = writers.writer(write);
        Cell cell = new Cell(writer, write.timestamp(), text, sum);
        Field field = sharingName(Field.of(name, cell));
        // Read once, because another thread may compute them meanwhile.
        Sums known = sums;
        Tree<Field> changed = Tree.packIfGrown(tree, Tree.put(tree, field, before));
        return new Fields(writers.with(writer, write.timestamp()), changed, known == null ? null : known.replaced(before.item, field));
    }

    /** Reuses the long name of the field that this one replaces. Guides still refer to that name, so it would be stored twice. */
    private Field sharingName(Field field) {
        Field present = field.hasLongName() ? Tree.find(tree, field) : null;
        return present == null ? field : field.sharingNameOf(present);
    }

    /** Removes a field. Returns the same object if there is none. */
    Fields remove(Write write, byte[] name) {
        return remove(write, name, new Replaced<>());
    }

    /** @param before is told of the field as it was */
    Fields remove(Write write, byte[] name, Replaced<Field> before) {
        Tree<Field> rest = Tree.remove(tree, Field.probe(name), before);
        if (rest == tree) {
            return this;
        }
        Sums known = sums;
        return new Fields(writersAfterRemove(write), rest, known == null ? null : known.replaced(before.item, null));
    }

    /** Removes many fields, with the same result as {@link #remove} for each of them. */
    Fields removeAll(Write write, SortedSet<Field> probes) {
        if (probes.isEmpty()) {
            return this;
        }
        Sums sum = sums;
        TreeEdits<Field> edits = new TreeEdits<>(tree);
        for (Field probe : probes) {
            sum = sum == null ? null : sum.replaced(Tree.find(tree, probe), null);
            edits.remove(probe);
        }
        return new Fields(writersAfterRemove(write), edits.apply(), sum);
    }

    /** After the write, this copy counts as unbroken. So the next one must not go on under an id whose last writes are missing. */
    private Writers writersAfterRemove(Write write) {
        return write.unbroken() ? writers : writers.with(write.newWriter(), write.timestamp());
    }

    /** Removes all fields. Returns the same object if there are none. */
    Fields clear(Write write) {
        return tree == null ? this : new Fields(writersAfterRemove(write), null, sums == null ? null : sums.cleared());
    }

    /** Returns fields with the same content, as if one write had made them all. */
    Fields copy(Write write) {
        WeakReference<FieldsCopy> known = preparedCopy;
        FieldsCopy prepared = known == null ? null : known.get();
        return (prepared == null ? new FieldsCopy(this) : prepared).writtenBy(write);
    }

    void setPreparedCopy(WeakReference<FieldsCopy> copy) {
        preparedCopy = copy;
    }

    /** Returns equal fields that share memory with others where both are equal. */
    Fields sharing(Fields others) {
        return new Fields(writers, Tree.packIfGrown(others.tree, Tree.merge(others.tree, tree, SHARING)), sums);
    }

    /** Returns fields that contain all writes of both. The order of merges and their number make no difference. */
    Fields join(Fields other) {
        if (this == other) {
            return this;
        }
        Join join = new Join(this, other);
        Tree<Field> joined = Tree.merge(tree, other.tree, join);
        return new Fields(writers.join(other.writers), Tree.packIfGrown(tree, joined), join.sums());
    }

    private static final class Join implements Tree.Merger<Field> {

        private final Writers mine;
        private final Writers theirs;
        /** Those of the first fields, with all that was changed so far. */
        private @Nullable Sums sums;
        /** Counts from the fields of which more was changed, and all in which the two differ: the result was made out of both. */
        private long changedBytes;

        Join(Fields mine, Fields theirs) {
            this.mine = mine.writers;
            this.theirs = theirs.writers;
            sums = mine.sums;
            changedBytes = Math.max(mine.sums == null ? 0 : mine.sums.changedBytes(), theirs.sums == null ? 0 : theirs.sums.changedBytes());
        }

        @Nullable Sums sums() {
            Sums sum = sums;
            return sum == null ? null : new Sums(sum.hash(), sum.weightBytes(), sum.textBytes(), changedBytes);
        }

        @Override
        public @Nullable Field first(Field field) {
            changedBytes += field.weightBytes();
            return summed(field, field.unseenBy(theirs));
        }

        @Override
        public @Nullable Field second(Field field) {
            changedBytes += field.weightBytes();
            return summed(null, field.unseenBy(mine));
        }

        @Override
        public @Nullable Field both(Field first, Field second) {
            changedBytes += first.isSame(second) ? 0 : first.weightBytes() + second.weightBytes();
            return summed(first, first.join(mine, second, theirs));
        }

        private @Nullable Field summed(@Nullable Field before, @Nullable Field after) {
            Sums sum = sums;
            if (sum != null && before != after) {
                sums = sum.replaced(before, after);
            }
            return after;
        }
    }
}
