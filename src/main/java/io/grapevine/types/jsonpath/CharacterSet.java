package io.grapevine.types.jsonpath;

import java.util.ArrayList;
import java.util.List;

/**
 * A set of characters in a regular expression.
 *
 * @param ranges the first and the last character of each range
 * @param categories a bit for each general category of Unicode, as {@link Character#getType} counts them
 * @param subsets other sets whose characters it has, too
 * @param isNegated whether it has all characters but these
 */
record CharacterSet(List<Integer> ranges, int categories, List<CharacterSet> subsets, boolean isNegated) {

    static final CharacterSet ALL_BUT_LINE_ENDS = new CharacterSet(List.of((int) '\n', (int) '\n', (int) '\r', (int) '\r'), 0, List.of(), true);

    private static final int ALL_CATEGORIES = -1;

    /** The categories of RFC 9485 at the numbers that {@link Character#getType} returns for them. Halves of characters have none. */
    private static final List<String> NAMES = List.of("Cn", "Lu", "Ll", "Lt", "Lm", "Lo", "Mn", "Me", "Mc", "Nd", "Nl", "No", "Zs", "Zl", "Zp", "Cc", "Cf", "", "Co", "",
            "Pd", "Ps", "Pe", "Pc", "Po", "Sm", "Sc", "Sk", "So", "Pi", "Pf");

    /** What {@code \d}, {@code \s} and {@code \w} stand for. As in Redis, they have the digits, spaces and letters of all scripts. */
    static final CharacterSet DIGIT = ofCategories(categories("Nd", false));
    static final CharacterSet SPACE = new CharacterSet(List.of((int) '\t', (int) '\r', 0x85, 0x85), categories("Z", false), List.of(), false);
    static final CharacterSet WORD = ofCategories(categories("L", false) | categories("M", false) | categories("Nd", false) | categories("Pc", false));

    static CharacterSet of(int character) {
        return new CharacterSet(List.of(character, character), 0, List.of(), false);
    }

    static CharacterSet ofCategories(int bits) {
        return new CharacterSet(List.of(), bits, List.of(), false);
    }

    CharacterSet negated() {
        return new CharacterSet(ranges, categories, subsets, !isNegated);
    }

    /** How many steps {@link #contains} takes at most. */
    int steps() {
        return 1 + ranges.size() / 2 + subsets.size();
    }

    /**
     * Returns the bits of all categories whose names begin with a text; 0 if there is none.
     *
     * @param isNegated whether to return those of all others
     */
    static int categories(String name, boolean isNegated) {
        int bits = 0;
        for (int i = 0; i < NAMES.size(); i++) {
            if (!name.isEmpty() && NAMES.get(i).startsWith(name)) {
                bits |= 1 << i;
            }
        }
        return bits == 0 || !isNegated ? bits : ALL_CATEGORIES ^ bits;
    }

    boolean contains(int character, boolean ignoresCase) {
        return isNegated != (has(character) || ignoresCase && (has(Character.toLowerCase(character)) || has(Character.toUpperCase(character))));
    }

    private boolean has(int character) {
        if ((categories & 1 << Character.getType(character)) != 0) {
            return true;
        }
        for (int i = 0; i < ranges.size(); i += 2) {
            if (ranges.get(i) <= character && character <= ranges.get(i + 1)) {
                return true;
            }
        }
        for (CharacterSet subset : subsets) {
            if (subset.contains(character, false)) {
                return true;
            }
        }
        return false;
    }

    /** Collects what a set in brackets has. */
    static final class Builder {

        private final List<Integer> ranges = new ArrayList<>();
        private final List<CharacterSet> subsets = new ArrayList<>();

        void add(int first, int last) {
            ranges.add(first);
            ranges.add(last);
        }

        void add(CharacterSet subset) {
            subsets.add(subset);
        }

        CharacterSet build(boolean isNegated) {
            return new CharacterSet(List.copyOf(ranges), 0, List.copyOf(subsets), isNegated);
        }
    }
}
