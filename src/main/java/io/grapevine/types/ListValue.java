package io.grapevine.types;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A list. What several nodes push or insert at the same time is all there, and a remove takes the element that it has seen. Of two nodes that set one element
 * at the same time, the later one wins.
 *
 * <p>Elements are shared, not copied, and must not be changed.
 */
public final class ListValue extends TypedValue {

    public static final ListValue EMPTY = new ListValue(Fields.NONE);

    /** How many elements a search reads at once. Workers mostly remove one that is near an end. */
    private static final int SLICE = 64;

    /** What has become of a list. */
    public enum Change {
        PUSHED_FIRST,
        PUSHED_LAST,
        INSERTED,
        SET,
        REMOVED_FIRST,
        REMOVED_LAST,
        /** Elements on both sides. */
        TRIMMED,
        /** Elements in the middle. */
        REMOVED
    }

    ListValue(Fields fields) {
        super(fields);
    }

    /** Creates a list for a key that gets a new value. It has no history, so it cannot be merged with others. */
    public static ListValue of(Collection<byte[]> elements) {
        return EMPTY.addLast(Write.LATER, elements);
    }

    @Override
    public Type type() {
        return Type.LIST;
    }

    /** @param index 0 to {@link #size} - 1 */
    public byte[] get(int index) {
        return text(fields().get(index));
    }

    /** The elements from index {@code from} (included) to {@code to} (excluded). */
    public List<byte[]> range(int from, int to) {
        List<byte[]> elements = new ArrayList<>();
        visit(from, to, elements::add);
        return elements;
    }

    /** Passes the elements from index {@code from} (included) to {@code to} (excluded) to the visitor. */
    public void visit(int from, int to, Consumer<byte[]> visitor) {
        fields().visit(from, to, field -> visitor.accept(text(field)));
    }

    /** Pushes elements to the beginning, one after the other, so that the last one becomes the first of the list. */
    public ListValue addFirst(Write write, Collection<byte[]> elements) {
        List<byte[]> reversed = new ArrayList<>(elements);
        Collections.reverse(reversed);
        long behind = isEmpty() ? 0 : Position.number(fields().get(0).name());
        return add(write, reversed, behind - 1);
    }

    /** Pushes elements to the end, one after the other. */
    public ListValue addLast(Write write, Collection<byte[]> elements) {
        return add(write, List.copyOf(elements), isEmpty() ? 0 : Position.number(fields().get(size() - 1).name()) + 1);
    }

    private ListValue add(Write write, List<byte[]> elements, long number) {
        if (elements.size() == 1) {
            return new ListValue(fields().set(write, Position.of(number, write), elements.get(0)));
        }
        return new ListValue(fields().setAll(write, Position.run(Position.of(number), Position.mark(write), elements.size(), 0), elements));
    }

    /** @param index the one that the element gets: 0 to {@link #size} */
    public ListValue insert(Write write, int index, byte[] element) {
        if (index == 0) {
            return addFirst(write, List.of(element));
        } else if (index == size()) {
            return addLast(write, List.of(element));
        }
        return new ListValue(fields().set(write, Gap.positions(fields(), 0, size(), index, 0, 1, Position.mark(write)).get(0), element));
    }

    /** @param index 0 to {@link #size} - 1 */
    public ListValue set(Write write, int index, byte[] element) {
        return new ListValue(fields().set(write, fields().get(index).name(), element));
    }

    /** Removes the elements from index {@code from} (included) to {@code to} (excluded). Returns the same object if there are none. */
    public ListValue remove(Write write, int from, int to) {
        if (from <= 0 && to >= size()) {
            return isEmpty() ? this : new ListValue(fields().clear(write));
        }
        List<byte[]> positions = new ArrayList<>();
        fields().visit(from, to, field -> positions.add(field.name()));
        return removeAll(write, positions);
    }

    /**
     * Removes elements that are equal to the given one.
     *
     * @param most how many, from the beginning on; negative to count from the end
     */
    public ListValue remove(Write write, byte[] element, long most) {
        List<byte[]> positions = new ArrayList<>();
        long wanted = most == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(most);
        for (int seen = 0; seen < size() && positions.size() < wanted; seen += SLICE) {
            int from = most < 0 ? size() - seen - SLICE : seen;
            int sliceStart = positions.size();
            fields().visit(from, from + SLICE, field -> {
                if (Arrays.equals(text(field), element)) {
                    positions.add(field.name());
                }
            });
            if (most < 0) {
                Collections.reverse(positions.subList(sliceStart, positions.size()));
            }
        }
        return removeAll(write, positions.subList(0, (int) Math.min(positions.size(), wanted)));
    }

    private ListValue removeAll(Write write, List<byte[]> positions) {
        Fields rest = fields();
        for (byte[] position : positions) {
            rest = rest.remove(write, position);
        }
        return rest == fields() ? this : new ListValue(rest);
    }

    /**
     * What the last change was, as far as the two values tell.
     *
     * @param old the value before; null if there was none
     */
    public Change changeSince(@Nullable ListValue old) {
        if (isEmpty() || old == null || old.isEmpty()) {
            return !isEmpty() && Position.number(fields().get(0).name()) < 0 ? Change.PUSHED_FIRST : Change.PUSHED_LAST;
        }
        boolean sameFirst = fields().get(0).equals(old.fields().get(0));
        boolean sameLast = fields().get(size() - 1).equals(old.fields().get(old.size() - 1));
        if (size() == old.size()) {
            return Change.SET;
        } else if (size() > old.size()) {
            return !sameFirst ? Change.PUSHED_FIRST : !sameLast ? Change.PUSHED_LAST : Change.INSERTED;
        }
        return sameFirst ? sameLast ? Change.REMOVED : Change.REMOVED_LAST : sameLast ? Change.REMOVED_FIRST : Change.TRIMMED;
    }

    private static byte[] text(Field field) {
        return Objects.requireNonNull(field.content().text());
    }
}
