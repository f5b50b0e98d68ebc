package io.grapevine.redis.values;

import io.grapevine.base.Slice;
import io.grapevine.types.SetValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Keeps the elements of a list that a set has, or those that it lacks. It copies none of the set's elements. */
final class SetFilter {

    /** It is quicker to look for each element in a set with so many times as many. */
    static final int MUCH_LARGER = 16;

    private final List<byte[]> elements;
    private final boolean keepsMembers;
    private final List<byte[]> kept;
    private int next;

    private SetFilter(List<byte[]> elements, boolean keepsMembers) {
        this.elements = elements;
        this.keepsMembers = keepsMembers;
        this.kept = new ArrayList<>(elements.size());
    }

    /**
     * @param elements in the order of their bytes, and so is the result
     * @param keepsMembers whether those stay that the set has, and not the others
     */
    static List<byte[]> apply(List<byte[]> elements, SetValue set, boolean keepsMembers) {
        if (elements.size() < set.size() / MUCH_LARGER) {
            return elements.stream().filter(element -> set.contains(element) == keepsMembers).toList();
        }
        SetFilter filter = new SetFilter(elements, keepsMembers);
        set.visitSlices(filter::passUpTo);
        if (!keepsMembers) {
            filter.kept.addAll(elements.subList(filter.next, elements.size()));
        }
        return filter.kept;
    }

    private void passUpTo(Slice member) {
        int order = -1;
        while (order < 0 && next < elements.size()) {
            byte[] element = elements.get(next);
            order = Arrays.compareUnsigned(element, 0, element.length, member.array(), member.from(), member.to());
            if (order <= 0) {
                next++;
                if ((order == 0) == keepsMembers) {
                    kept.add(element);
                }
            }
        }
    }
}
