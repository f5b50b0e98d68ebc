package io.grapevine.redis.values;

import io.grapevine.redis.resp.CommandException;
import io.grapevine.types.ScoredMember;
import io.grapevine.types.SetValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.TypedValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Intersects sets and sorted sets by looking up the members of the smallest one, so that the sizes of the others hardly matter. */
final class Intersections {

    private Intersections() {}

    static TypedValue smallest(List<TypedValue> sets) {
        return Collections.min(sets, Comparator.comparingInt(TypedValue::size));
    }

    /** Those members of a set that a smaller one has too, in the order of their bytes. */
    static List<ScoredMember> common(TypedValue set, TypedValue smaller, CombinedSize size) throws CommandException {
        List<ScoredMember> found = new ArrayList<>();
        for (int place = 0; place < smaller.size(); place++) {
            byte[] member = smaller.nameAt(place);
            Double score = score(set, member, size);
            if (score != null) {
                found.add(new ScoredMember(member, score));
            }
        }
        return found;
    }

    /** Counts the members that all sets have, and stops at a limit. */
    static long count(List<TypedValue> sets, long limit, CombinedSize size) throws CommandException {
        TypedValue smallest = smallest(sets);
        List<TypedValue> others = sets.stream().filter(set -> set != smallest).distinct().toList();
        long count = 0;
        for (int place = 0; place < smallest.size() && count < limit; place++) {
            byte[] member = smallest.nameAt(place);
            int having = 0;
            while (having < others.size() && score(others.get(having), member, size) != null) {
                having++;
            }
            count += having == others.size() ? 1 : 0;
        }
        return count;
    }

    /** Null if the set lacks the member. Each lookup counts as a member that was read, which limits the time of a command. */
    private static @Nullable Double score(TypedValue set, byte[] member, CombinedSize size) throws CommandException {
        size.add(member);
        size.check();
        return set instanceof SortedSetValue sorted ? sorted.score(member) : ((SetValue) set).contains(member) ? Double.valueOf(1) : null;
    }
}
