package io.grapevine.types;

import io.grapevine.base.Slice;
import io.grapevine.types.RefusedWriteException.Why;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ObjDoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Members with scores, ordered by score and then by their bytes. Of two scores that are set at the same time the later one
 * wins. Increments of a score by several nodes add up.
 *
 * <p>Members are shared, not copied, and must not be changed.
 */
public final class SortedSetValue extends TypedValue {

    public static final SortedSetValue EMPTY = new SortedSetValue(Fields.NONE, null);

    /** To order more members takes some milliseconds. */
    private static final int MAX_ORDERED_EARLY = 10_000;
    /** If more than this part of the members has changed, it is quicker to sort them all again. */
    private static final int CHANGED_PART = 8;

    private static final Comparator<ScoredMember> BY_SCORE = Comparator.comparingDouble(ScoredMember::score);

    /** The order by score, which is not encoded. Null until somebody needs it; changes keep it up to date from then on. */
    private @Nullable ScoreOrder order;

    SortedSetValue(Fields fields) {
        this(fields, null);
    }

    private SortedSetValue(Fields fields, @Nullable ScoreOrder order) {
        super(fields);
        this.order = order;
    }

    /**
     * Creates a sorted set for a key that gets a new value. It has no history, so it cannot be merged with others.
     *
     * @param members all different
     */
    public static SortedSetValue of(Collection<ScoredMember> members) {
        List<ScoredMember> byName = new ArrayList<>(members);
        byName.sort((one, other) -> Arrays.compareUnsigned(one.member(), other.member()));
        List<byte[]> names = byName.stream().map(ScoredMember::member).toList();
        List<byte[]> texts = byName.stream().map(scored -> Scores.text(scored.score())).toList();
        return new SortedSetValue(Fields.NONE.setAll(Write.LATER, names, texts));
    }

    @Override
    public Type type() {
        return Type.SORTED_SET;
    }

    /** The score of a member; null if there is none. */
    public @Nullable Double score(byte[] member) {
        Cell content = fields().content(member);
        return content == null ? null : Scores.score(content);
    }

    /** Sets a score. It may be infinite. */
    public SortedSetValue put(Write write, byte[] member, double score) {
        if (Double.isNaN(score)) {
            throw new RefusedWriteException(Why.NOT_A_NUMBER, "the score is not a number");
        }
        return put(write, member, Scores.text(score));
    }

    /** As {@link #put(Write, byte[], double)}, for a score that {@link #scoreText} has returned. */
    public SortedSetValue put(Write write, byte[] member, byte[] scoreText) {
        Replaced<Field> before = new Replaced<>();
        Fields after = fields().set(write, member, scoreText, before);
        return changed(after, before.item, member.length > Leaf.MAX_PACKED_NAME_BYTES
                ? scored(Objects.requireNonNull(after.find(member))) : new ScoredMember(member, Scores.score(scoreText)));
    }

    /** How a value has a score, which must be a number. */
    public static byte[] scoreText(double score) {
        return Scores.text(score);
    }

    /** Adds to a score, from 0 if there is no such member. */
    public SortedSetValue add(Write write, byte[] member, double amount) {
        Field present = fields().find(member);
        double sum = (present == null ? 0 : Scores.score(present.content())) + amount;
        if (Double.isNaN(sum)) {
            throw new RefusedWriteException(Why.NOT_A_NUMBER, "the score would not be a number");
        }
        if (Double.isInfinite(sum)) {
            return put(write, member, sum);
        }
        Fields after = Increments.addDecimal(fields(), write, member, present, Increments.decimal(amount));
        return changed(after, present, scored(Objects.requireNonNull(after.find(member))));
    }

    /** Returns the same object if there is no such member. */
    public SortedSetValue remove(Write write, byte[] member) {
        Replaced<Field> before = new Replaced<>();
        Fields rest = fields().remove(write, member, before);
        return rest == fields() ? this : changed(rest, before.item, null);
    }

    /** How many members come before this one; -1 if it is not in the set. */
    public int rank(byte[] member) {
        Double score = score(member);
        return score == null ? -1 : Tree.rank(order(), new ScoredMember(member, score));
    }

    /** How many members come before the place that a member with this score has or would have. An empty member is the first with its score. */
    public int place(double score, byte[] member) {
        return Tree.rank(order(), new ScoredMember(member, score));
    }

    /** Passes the members from rank {@code from} (included) to {@code to} (excluded) to the visitor. */
    public void visit(int from, int to, ObjDoubleConsumer<byte[]> visitor) {
        Tree.visit(order(), from, to, scored -> visitor.accept(scored.member(), scored.score()));
    }

    /** As {@link #visit}, without scores. The visitor has to copy what it keeps. */
    public void visitSlices(int from, int to, Consumer<Slice> visitor) {
        Tree.visitNames(order(), from, to, visitor);
    }

    /** The members from rank {@code from} (included) to {@code to} (excluded). */
    public List<ScoredMember> range(int from, int to) {
        List<ScoredMember> members = new ArrayList<>();
        Tree.visit(order(), from, to, members::add);
        return members;
    }

    /** How many members have lower bytes than this one, whatever their scores are. */
    public int lexicalPlace(byte[] member) {
        return fields().rank(member);
    }

    /** As {@link #range}, in the order of the members' bytes. */
    public List<ScoredMember> lexicalRange(int from, int to) {
        List<ScoredMember> members = new ArrayList<>();
        fields().visit(from, to, field -> members.add(scored(field)));
        return members;
    }

    @Override
    public void prepare() {
        super.prepare();
        order();
    }

    @Override
    public SortedSetValue copy(Write write) {
        return new SortedSetValue(fields().copy(write), isLarge() ? new ScoreOrder(order()) : null);
    }

    @Override
    public long weightBytes() {
        // The order has all members again.
        return super.weightBytes() * 3 / 2;
    }

    @Override
    SortedSetValue with(Fields changed) {
        ScoreOrder known = order;
        return new SortedSetValue(changed, known == null ? null : reordered(known, fields().tree(), changed.tree())).ordered();
    }

    @Override
    SortedSetValue with(Fields changed, List<Field> written, List<byte[]> removed) {
        ScoreOrder known = order;
        if (known == null || written.size() + removed.size() > changed.size() / CHANGED_PART) {
            return with(changed);
        }
        List<ScoredMember> gone = new ArrayList<>(written.size() + removed.size());
        List<ScoredMember> added = new ArrayList<>(written.size());
        for (Field field : written) {
            Field before = fields().find(field.name());
            ScoredMember now = scored(before != null && field.hasLongName() ? field.sharingNameOf(before) : field);
            ScoredMember old = before == null ? null : scored(before);
            if (old == null || !old.isSame(now)) {
                added.add(now);
                addIfAny(gone, old);
            }
        }
        for (byte[] name : removed) {
            Field before = fields().find(name);
            addIfAny(gone, before == null ? null : scored(before));
        }
        ScoreOrder after = reordered(known, gone, added).applied();
        // They differ if a peer names a member twice.
        return Tree.size(after.tree()) == changed.size() ? new SortedSetValue(changed, after) : with(changed);
    }

    private static void addIfAny(List<ScoredMember> members, @Nullable ScoredMember member) {
        if (member != null) {
            members.add(member);
        }
    }

    /** Returns the order after a change of some members; null if it is quicker to sort them all again. */
    private static @Nullable ScoreOrder reordered(ScoreOrder known, @Nullable Tree<Field> before, @Nullable Tree<Field> after) {
        List<ScoredMember> gone = new ArrayList<>();
        List<ScoredMember> added = new ArrayList<>();
        int most = Tree.size(after) / CHANGED_PART;
        boolean isWhole = Tree.visitDifference(before, after, (old, field) -> {
            if (old != null) {
                gone.add(scored(old));
            }
            if (field != null) {
                added.add(scored(field));
            }
            return gone.size() + added.size() <= most;
        });
        return isWhole ? reordered(known, gone, added) : null;
    }

    private static ScoreOrder reordered(ScoreOrder known, List<ScoredMember> gone, List<ScoredMember> added) {
        ScoreOrder changed = known;
        for (ScoredMember member : gone) {
            changed = changed.without(member);
        }
        for (ScoredMember member : added) {
            changed = changed.with(member);
        }
        return changed;
    }

    private static ScoredMember scored(Field field) {
        return new ScoredMember(field, Scores.score(field.content()));
    }

    /**
     * @param before the field of the member that has changed; null if there was none
     * @param added the member as it is now; null if it is gone
     */
    private SortedSetValue changed(Fields after, @Nullable Field before, @Nullable ScoredMember added) {
        ScoreOrder newOrder = order;
        if (newOrder != null) {
            ScoredMember gone = before == null ? null : scored(before);
            if (gone == null || added == null || gone.compareTo(added) != 0) {
                newOrder = gone == null ? newOrder : newOrder.without(gone);
                newOrder = added == null ? newOrder : newOrder.with(added);
            }
        }
        return new SortedSetValue(after, newOrder).ordered();
    }

    /** A growing value is ordered before that takes long, so that no reader has to wait for it. */
    private SortedSetValue ordered() {
        if (order == null && isLarge() && size() <= MAX_ORDERED_EARLY) {
            order();
        }
        return this;
    }

    /** Two threads may both build the tree, with the same result. */
    private @Nullable Tree<ScoredMember> order() {
        ScoreOrder known = order;
        if (known == null && isEmpty()) {
            return null;
        }
        ScoreOrder built = known == null ? sorted() : known.applied();
        if (built != known) {
            order = built;
        }
        return built.tree();
    }

    private ScoreOrder sorted() {
        List<ScoredMember> members = new ArrayList<>(size());
        fields().visit(0, size(), field -> members.add(scored(field)));
        // They come in the order of their names, and those with equal scores stay in it.
        members.sort(BY_SCORE);
        return new ScoreOrder(Tree.of(members));
    }
}
