package io.grapevine.types;

import io.grapevine.base.Slice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * A set. An element that is added on one node and removed on another at the same time stays.
 *
 * <p>Elements are shared, not copied, and must not be changed.
 */
public final class SetValue extends TypedValue {

    public static final SetValue EMPTY = new SetValue(Fields.NONE);

    SetValue(Fields fields) {
        super(fields);
    }

    /** Creates a set for a key that gets a new value. It has no history, so it cannot be merged with others. */
    public static SetValue of(Collection<byte[]> elements) {
        return EMPTY.addAll(Write.LATER, elements);
    }

    @Override
    public Type type() {
        return Type.SET;
    }

    public boolean contains(byte[] element) {
        return fields().contains(element);
    }

    /** Adds an element. One that is there already is added again, so that a remove on another node does not end it. */
    public SetValue add(Write write, byte[] element) {
        return new SetValue(fields().set(write, element, null));
    }

    /** Adds many elements, which takes less time than one by one. */
    public SetValue addAll(Write write, Collection<byte[]> elements) {
        List<byte[]> sorted = new ArrayList<>(elements);
        sorted.sort(Arrays::compareUnsigned);
        List<byte[]> different = new ArrayList<>(sorted.size());
        for (byte[] element : sorted) {
            if (different.isEmpty() || !Arrays.equals(different.get(different.size() - 1), element)) {
                different.add(element);
            }
        }
        return new SetValue(fields().setAll(write, different, null));
    }

    /** Returns the same object if there is no such element. */
    public SetValue remove(Write write, byte[] element) {
        Fields rest = fields().remove(write, element);
        return rest == fields() ? this : new SetValue(rest);
    }

    /** The elements from index {@code from} (included) to {@code to} (excluded), in the order of their bytes. */
    public List<byte[]> range(int from, int to) {
        List<byte[]> elements = new ArrayList<>(Math.max(0, Math.min(to, size()) - Math.max(0, from)));
        visit(from, to, elements::add);
        return elements;
    }

    /** Passes the elements from index {@code from} (included) to {@code to} (excluded) to the visitor, in the order of their bytes. */
    public void visit(int from, int to, Consumer<byte[]> visitor) {
        Tree.visitNames(fields().tree(), from, to, name -> visitor.accept(name.length() == name.array().length ? name.array() : name.copy()));
    }

    /** Passes all elements to the visitor, in the order of their bytes. It has to copy what it keeps. */
    public void visitSlices(Consumer<Slice> visitor) {
        Tree.visitNames(fields().tree(), 0, size(), visitor);
    }
}
