package io.grapevine.types;

import io.grapevine.base.Deadlines;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fields with values. Of two writes to one field the later one wins. Increments of a field by several nodes add up.
 *
 * <p>A field can have a deadline, after which {@link #at} no longer has it. The deadline is a field of its own, which readers do not see. It belongs to the
 * text that its writer has seen: if another node sets the field at the same time, the new text has no deadline.
 *
 * <p>Names and values are shared, not copied, and must not be changed.
 */
public final class HashValue extends TypedValue {

    public static final HashValue EMPTY = new HashValue(Fields.NONE);
    /** The deadline of what does not expire. */
    public static final long NEVER = Long.MAX_VALUE;

    /** How hidden fields begin. That of the key stands for the deadline that the whole hash would have without those of its fields. */
    private static final byte[] OF_KEY = {(byte) 0xff, (byte) 0xfe, 't', 't', 'l', '0'};
    private static final byte[] OF_FIELD = {(byte) 0xff, (byte) 0xfe, 't', 't', 'l', '1'};
    private static final byte[] AFTER_HIDDEN = {(byte) 0xff, (byte) 0xfe, 't', 't', 'l', '2'};
    private static final int DEADLINE_BYTES = 2 * Long.BYTES;

    /** Where the hidden fields are, and how many. */
    private final int firstHidden;
    private final int hidden;
    /** The fields with deadlines, which are the scores. Null until somebody needs them; changes of deadlines keep them up to date from then on. */
    private @Nullable Deadlines deadlines;

    /** What was left when somebody asked last, if that was less than all. */
    private @Nullable View view;

    private record View(HashValue hash, long unixMillis) {}

    /** A tree that may be empty. */
    private record Deadlines(@Nullable Tree<ScoredMember> tree) {

        /** The same again for a field that has changed already. */
        Deadlines with(byte[] field, long before, long after) {
            Tree<ScoredMember> rest = before == after || before == NEVER ? tree : Tree.remove(tree, new ScoredMember(field, before));
            return new Deadlines(before == after || after == NEVER ? rest : Tree.put(rest, new ScoredMember(field, after)));
        }
    }

    HashValue(Fields fields) {
        super(fields);
        firstHidden = fields.rank(OF_KEY);
        hidden = firstHidden == fields.size() ? 0 : fields.rank(AFTER_HIDDEN) - firstHidden;
    }

    private HashValue(Fields fields, int firstHidden, int hidden) {
        super(fields);
        this.firstHidden = firstHidden;
        this.hidden = hidden;
    }

    /** Creates a hash for a key that gets a new value, from fields in the order of their names as unsigned bytes. It has no history, so it cannot be merged with others. */
    public static HashValue of(SortedMap<byte[], byte[]> fields) {
        return new HashValue(Fields.NONE.setAll(Write.LATER, List.copyOf(fields.keySet()), List.copyOf(fields.values())));
    }

    @Override
    public Type type() {
        return Type.HASH;
    }

    @Override
    public int size() {
        return fields().size() - hidden;
    }

    @Override
    int hiddenCount() {
        return hidden;
    }

    @Override
    int firstHidden() {
        return firstHidden;
    }

    /** The value of a field; null if there is none. */
    public byte @Nullable [] get(byte[] field) {
        return Increments.text(fields().content(field));
    }

    public boolean contains(byte[] field) {
        return fields().contains(field);
    }

    /** Sets a field, which then has no deadline. */
    public HashValue put(Write write, byte[] field, byte[] value) {
        Fields after = withoutDeadline(write, field).set(write, field, value);
        return hidden == 0 && !isReserved(field) ? new HashValue(after, after.size(), 0) : changed(after, field);
    }

    /** Adds to an integer, from 0 if there is no such field. Refuses a sum that does not fit into 64 bits. */
    public HashValue add(Write write, byte[] field, long amount) {
        return changed(Increments.addInteger(fields(), write, field, amount), field);
    }

    /** Adds a number such as {@code -0.5} or {@code 3e2}, exactly; from 0 if there is no such field. */
    public HashValue add(Write write, byte[] field, String amount) {
        return changed(Increments.addDecimal(fields(), write, field, Increments.parse(amount)), field);
    }

    /** Returns the same object if there is no such field. */
    public HashValue remove(Write write, byte[] field) {
        Fields rest = withoutDeadline(write, field).remove(write, field);
        return rest == fields() ? this : changed(rest, field);
    }

    /** Passes the fields from index {@code from} (included) to {@code to} (excluded) to the visitor, sorted by name. */
    public void visit(int from, int to, BiConsumer<byte[], byte[]> visitor) {
        visitAll(from, hidden == 0 ? to : Math.min(to, firstHidden), visitor);
        if (hidden > 0) {
            visitAll(Math.max(from, firstHidden) + hidden, (int) Math.min((long) to + hidden, fields().size()), visitor);
        }
    }

    private void visitAll(int from, int to, BiConsumer<byte[], byte[]> visitor) {
        fields().visit(from, to, field -> {
            byte[] value = Increments.text(field.content());
            if (value != null) {
                visitor.accept(field.name(), value);
            }
        });
    }

    @Override
    public void prepare() {
        super.prepare();
        if (hidden > 0) {
            deadlines();
        }
    }

    // ---- deadlines, in Unix milliseconds

    /** Whether the name is one of those that hidden fields have, so that clients cannot use it. */
    public static boolean isReserved(byte[] name) {
        return isReserved(name, 0, name.length);
    }

    /** As {@link #isReserved(byte[])}, for a name in a longer array. */
    public static boolean isReserved(byte[] bytes, int from, int to) {
        return Arrays.compareUnsigned(bytes, from, to, OF_KEY, 0, OF_KEY.length) >= 0
                && Arrays.compareUnsigned(bytes, from, to, AFTER_HIDDEN, 0, AFTER_HIDDEN.length) < 0;
    }

    /** How many fields have deadlines, about. Changes with each field that gets or loses one. */
    public int deadlineCount() {
        return hidden;
    }

    @Override
    public boolean hasDeadlines() {
        return hidden > 0;
    }

    /** The deadline of a field; {@link #NEVER} if it has none, or if there is no such field. */
    public long deadline(byte[] field) {
        Cell content = hidden == 0 ? null : fields().content(field);
        return content == null ? NEVER : deadline(content, fields().content(hidden(field)));
    }

    private static long deadline(Cell content, @Nullable Cell deadline) {
        byte[] text = deadline == null ? null : deadline.text();
        if (text == null || text.length != DEADLINE_BYTES) {
            return NEVER;
        }
        ByteBuffer both = ByteBuffer.wrap(text);
        long millis = both.getLong();
        return both.getLong() == content.setAt() ? millis : NEVER;
    }

    /** Gives a field that is there a deadline, or takes it away with {@link #NEVER}. */
    public HashValue expire(Write write, byte[] field, long deadline) {
        if (deadline == NEVER) {
            Fields rest = withoutDeadline(write, field);
            return rest == fields() ? this : changed(rest, field);
        }
        Cell content = Objects.requireNonNull(fields().content(field));
        return changed(fields().set(write, hidden(field), text(deadline, content.setAt())), field);
    }

    /** Lets no field live longer in this hash than it does after a merge with others that have deadlines. */
    public HashValue limitedBy(HashValue merged, Supplier<Write> write) {
        HashValue result = this;
        for (int place = 0; merged.hasDeadlines() && place < size(); place++) {
            byte[] field = nameAt(place);
            if (!merged.contains(field)) {
                result = result.remove(write.get(), field);
            } else if (merged.deadline(field) < deadline(field) && merged.writtenAt(field) == writtenAt(field)) {
                result = result.expire(write.get(), field, merged.deadline(field));
            }
        }
        return result;
    }

    private HashValue changed(Fields after, byte[] field) {
        HashValue result = new HashValue(after);
        Deadlines known = deadlines;
        result.deadlines = known == null ? null : known.with(field, deadline(field), result.deadline(field));
        return result;
    }

    @Override
    HashValue with(Fields changed) {
        HashValue result = withDeadlinesOf(changed);
        View known = view;
        if (known != null) {
            // Otherwise each change would cost a pass over all expired fields.
            result.view = new View(known.hash.withChanges(this, result), known.unixMillis);
        }
        return result;
    }

    /**
     * Applies a change that was made to the visible part of this hash, and keeps the expired fields.
     *
     * @param visible what {@link #at} has returned for {@code unixMillis}
     */
    public HashValue keepingExpired(HashValue visible, HashValue changed, long unixMillis) {
        HashValue result = withChanges(visible, changed);
        result.view = new View(changed, unixMillis);
        return result;
    }

    /** Takes over the fields that differ between two other hashes, each with its deadline. */
    private HashValue withChanges(HashValue before, HashValue after) {
        TreeSet<byte[]> names = new TreeSet<>(Arrays::compareUnsigned);
        Tree.visitDifference(before.fields().tree(), after.fields().tree(), (old, changed) -> {
            byte[] name = Objects.requireNonNull(changed == null ? old : changed).name();
            names.add(name);
            if (!Arrays.equals(name, OF_KEY)) {
                names.add(isReserved(name) ? Arrays.copyOfRange(name, OF_FIELD.length, name.length) : hidden(name));
            }
            return true;
        });
        List<Field> written = new ArrayList<>();
        List<byte[]> removed = new ArrayList<>();
        for (byte[] name : names) {
            Field field = after.fields().find(name);
            if (field != null) {
                written.add(field);
            } else if (fields().contains(name)) {
                removed.add(name);
            }
        }
        return withDeadlinesOf(fields().with(after.fields().writers(), written, removed));
    }

    private HashValue withDeadlinesOf(Fields changed) {
        HashValue result = new HashValue(changed);
        Deadlines[] known = {deadlines};
        if (known[0] != null) {
            Tree.visitDifference(fields().tree(), changed.tree(), (before, after) -> {
                byte[] name = Objects.requireNonNull(after == null ? before : after).name();
                byte[] field = isReserved(name) ? Arrays.copyOfRange(name, OF_FIELD.length, name.length) : name;
                known[0] = known[0].with(field, deadline(field), result.deadline(field));
                return true;
            });
        }
        result.deadlines = known[0];
        return result;
    }

    private Fields withoutDeadline(Write write, byte[] field) {
        return hidden == 0 ? fields() : fields().remove(write, hidden(field));
    }

    @Override
    public boolean endsWithDeadline() {
        long latest = timestamp();
        return !fields().allMatch(firstHidden, firstHidden + hidden, field -> field.content().timestamp() != latest || Arrays.equals(field.name(), OF_KEY));
    }

    @Override
    public HashValue at(long unixMillis) {
        if (hidden == 0) {
            return this;
        }
        View known = view;
        HashValue from = known == null || known.unixMillis > unixMillis ? this : known.hash;
        HashValue left = from.withoutExpired(unixMillis, -1);
        if (left != from) {
            view = new View(left, unixMillis);
        }
        return left;
    }

    /**
     * Drops the fields whose deadline is at or before a time. Returns the same object if there are none.
     *
     * @param keptTimestamp fields that were set at or before this timestamp stay; -1 for none
     */
    public HashValue withoutExpired(long unixMillis, long keptTimestamp) {
        return withoutExpired(unixMillis, keptTimestamp, this);
    }

    /**
     * As {@link #withoutExpired(long, long)}, for a hash that is shown merged with others.
     *
     * @param merged the result of that merge. The fields that have a later deadline there stay
     */
    public HashValue withoutExpired(long unixMillis, long keptTimestamp, HashValue merged) {
        Tree<ScoredMember> all = hidden == 0 ? null : deadlines();
        int count = countUpTo(all, unixMillis);
        if (count == 0) {
            return this;
        }
        List<ScoredMember> expired = new ArrayList<>(count);
        Tree.visit(all, 0, count, expired::add);
        expired.removeIf(one -> keptTimestamp >= 0 && Objects.requireNonNull(fields().content(one.member())).firstTimestamp() <= keptTimestamp);
        expired.removeIf(one -> merged != this && merged.contains(one.member())
                && merged.deadline(one.member()) > unixMillis);
        if (expired.isEmpty()) {
            return this;
        }
        Fields left = fields();
        for (ScoredMember one : expired) {
            // The writers stay as they are, so the next write ends these fields on all nodes.
            left = left.remove(Write.SEEN, one.member()).remove(Write.SEEN, hidden(one.member()));
            all = Tree.remove(all, one);
        }
        HashValue result = new HashValue(left);
        result.deadlines = new Deadlines(all);
        return result;
    }

    /** The deadline of the field that expires first; {@link #NEVER} if none does. */
    public long firstDeadline() {
        Tree<ScoredMember> all = hidden == 0 ? null : deadlines();
        return all == null ? NEVER : (long) Tree.get(all, 0).score();
    }

    /** The first deadline that is later than a time; {@link #NEVER} if there is none. */
    public long firstDeadlineAfter(long unixMillis) {
        Tree<ScoredMember> all = hidden == 0 ? null : deadlines();
        int count = countUpTo(all, unixMillis);
        return count == Tree.size(all) ? NEVER : (long) Tree.get(all, count).score();
    }

    private static int countUpTo(@Nullable Tree<ScoredMember> all, long unixMillis) {
        return Tree.rank(all, new ScoredMember(new byte[0], Math.nextUp((double) unixMillis)));
    }

    /** Gives fields of a value for a key that gets a new one their deadlines. */
    public HashValue withDeadlines(SortedMap<byte[], Long> byField) {
        HashValue all = this;
        for (Map.Entry<byte[], Long> one : byField.entrySet()) {
            all = all.expire(Write.LATER, one.getKey(), one.getValue());
        }
        return all;
    }

    /** The deadline that the whole hash had before it got that of its last field; 0 if it did not get that. */
    public long keyDeadline() {
        Cell content = hidden == 0 ? null : fields().content(OF_KEY);
        byte[] text = content == null ? null : content.text();
        return text == null || text.length != DEADLINE_BYTES ? 0 : ByteBuffer.wrap(text).getLong();
    }

    /** Makes {@link #keyDeadline} return this. */
    public HashValue withKeyDeadline(Write write, long deadline) {
        if (deadline == keyDeadline()) {
            return this;
        }
        return with(deadline == 0 ? fields().remove(write, OF_KEY) : fields().set(write, OF_KEY, text(deadline, 0)));
    }

    private @Nullable Tree<ScoredMember> deadlines() {
        Deadlines known = deadlines;
        if (known == null) {
            List<ScoredMember> found = new ArrayList<>();
            fields().visit(firstHidden, firstHidden + hidden, field -> {
                byte[] name = field.name();
                if (!Arrays.equals(name, OF_KEY)) {
                    byte[] shown = Arrays.copyOfRange(name, OF_FIELD.length, name.length);
                    Cell content = fields().content(shown);
                    long deadline = content == null ? NEVER : deadline(content, field.content());
                    if (deadline != NEVER) {
                        found.add(new ScoredMember(shown, deadline));
                    }
                }
            });
            found.sort(null);
            known = new Deadlines(Tree.of(found));
            deadlines = known;
        }
        return known.tree;
    }

    @Override
    public HashValue copy(Write write) {
        Fields copied = fields().copy(write);
        if (hidden > 0) {
            List<byte[]> names = new ArrayList<>();
            copied.visit(firstHidden, firstHidden + hidden, field -> names.add(field.name()));
            for (byte[] name : names) {
                copied = Arrays.equals(name, OF_KEY) ? copied : copied.remove(write, name);
            }
            List<ScoredMember> all = new ArrayList<>();
            Tree.visit(deadlines(), 0, hidden, all::add);
            for (ScoredMember one : all) {
                copied = copied.set(write, hidden(one.member()), text((long) one.score(), write.timestamp()));
            }
        }
        return new HashValue(copied);
    }

    private static byte[] hidden(byte[] field) {
        byte[] name = Arrays.copyOf(OF_FIELD, OF_FIELD.length + field.length);
        System.arraycopy(field, 0, name, OF_FIELD.length, field.length);
        return name;
    }

    /** @param setAt the timestamp of the text that the deadline belongs to */
    private static byte[] text(long deadline, long setAt) {
        return ByteBuffer.allocate(DEADLINE_BYTES).putLong(deadline).putLong(setAt).array();
    }
}
