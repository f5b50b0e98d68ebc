package io.grapevine.redis.values;

import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Doubles;
import io.grapevine.redis.resp.Request;
import io.grapevine.types.ScoredMember;
import io.grapevine.types.SortedSetValue;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A part of a sorted set, as clients describe it: by ranks, by scores, or by the bytes of the members. */
final class MemberRange {

    /** What the two ends of a range are. */
    enum By {
        RANK,
        SCORE,
        MEMBER
    }

    private static final byte[] FIRST = {};

    private final End min;
    private final End max;
    private final boolean lexical;

    /** One end of a range. */
    @FunctionalInterface
    private interface End {

        /**
         * Counts the members before this end.
         *
         * @param isMax whether it is the upper one, which stands behind the members that it includes
         */
        int position(SortedSetValue set, boolean isMax);
    }

    private MemberRange(End min, End max, boolean lexical) {
        this.min = min;
        this.max = max;
        this.lexical = lexical;
    }

    /**
     * Reads the two ends of a range.
     *
     * @param reversed whether ranks count from the highest score
     */
    static MemberRange of(Request request, int min, int max, By by, boolean reversed) throws CommandException {
        if (by == By.RANK) {
            long start = request.integer(min);
            long stop = request.integer(max);
            return reversed ? new MemberRange(rank(stop, true), rank(start, true), false) : new MemberRange(rank(start, false), rank(stop, false), false);
        }
        End low = by == By.SCORE ? score(request.text(min)) : member(request.copy(min));
        End high = by == By.SCORE ? score(request.text(max)) : member(request.copy(max));
        if (low == null || high == null) {
            throw new CommandException(by == By.SCORE ? "ERR min or max is not a float" : "ERR min or max not valid string range item");
        }
        return new MemberRange(low, high, by == By.MEMBER);
    }

    /** @param rank negative to count from the other side */
    private static End rank(long rank, boolean reversed) {
        return (set, isMax) -> {
            int fromStart = (int) Math.max(-1, Math.min(set.size(), rank < 0 ? rank + set.size() : rank));
            return (reversed ? set.size() - 1 - fromStart : fromStart) + (isMax ? 1 : 0);
        };
    }

    private static @Nullable End score(String text) {
        boolean excluded = text.startsWith("(");
        Double score = Doubles.parseBound(excluded ? text.substring(1) : text);
        if (score == null) {
            return null;
        }
        return (set, isMax) -> {
            boolean behind = isMax != excluded;
            return !behind ? set.place(score, FIRST) : score == Double.POSITIVE_INFINITY ? set.size() : set.place(Math.nextUp(score), FIRST);
        };
    }

    private static @Nullable End member(byte[] text) {
        if (text.length == 1 && (text[0] == '-' || text[0] == '+')) {
            return (set, isMax) -> text[0] == '-' ? 0 : set.size();
        }
        if (text.length == 0 || text[0] != '(' && text[0] != '[') {
            return null;
        }
        boolean excluded = text[0] == '(';
        byte[] member = Arrays.copyOfRange(text, 1, text.length);
        return (set, isMax) -> {
            boolean behind = isMax != excluded;
            return set.lexicalPlace(member) + (behind && set.score(member) != null ? 1 : 0);
        };
    }

    // ---- what it has

    /** The number of members in the range. */
    int count(SortedSetValue set) {
        return to(set) - from(set);
    }

    private int from(SortedSetValue set) {
        return Math.min(set.size(), Math.max(0, min.position(set, false)));
    }

    private int to(SortedSetValue set) {
        return Math.max(from(set), Math.min(set.size(), max.position(set, true)));
    }

    /** Whether the members are in the order of their bytes, and not of their scores. */
    boolean isLexical() {
        return lexical;
    }

    /** Where {@link #members(SortedSetValue, boolean, long, long)} are in the order of the range. */
    record Places(int from, int to) {}

    Places places(SortedSetValue set, boolean reversed, long skipped, long most) {
        int from = from(set);
        int to = to(set);
        int left = skipped < 0 ? 0 : (int) Math.max(0, to - from - skipped);
        int wanted = most < 0 ? left : (int) Math.min(left, most);
        int start = reversed ? from + left - wanted : to - left;
        return new Places(start, start + wanted);
    }

    /** All members of the range. */
    List<ScoredMember> members(SortedSetValue set) {
        return members(set, false, 0, -1);
    }

    /**
     * Some members of the range.
     *
     * @param reversed whether the last one comes first
     * @param skipped how many to leave out at the beginning; all, if it is negative
     * @param most how many there are at most; negative for all
     */
    List<ScoredMember> members(SortedSetValue set, boolean reversed, long skipped, long most) {
        return members(set, places(set, reversed, skipped, most), reversed);
    }

    /** The members at these places. */
    List<ScoredMember> members(SortedSetValue set, Places places, boolean reversed) {
        List<ScoredMember> members = lexical ? set.lexicalRange(places.from, places.to) : set.range(places.from, places.to);
        if (reversed) {
            Collections.reverse(members);
        }
        return members;
    }
}
