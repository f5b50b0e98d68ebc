package io.grapevine.types.jsonpath;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a regular expression of RFC 9485, and what most libraries add to it that needs no backtracking: {@code ^ $ \A \z \b \B}, {@code \d \s \w} and their
 * opposites, {@code \xFF}, a backslash before any punctuation, groups with {@code ?:} or a name, lazy repetitions, and {@code (?i)} at the beginning.
 */
final class RegexParser {

    static final String IGNORE_CASE = "(?i)";

    private static final int MAX_NESTED = 50;
    private static final int MAX_COUNT = 10_000;
    /** The letter after a backslash for each {@link RegexPart.Edge}. */
    private static final String EDGE_LETTERS = "AzbB";
    private static final Pattern GROUP_HEAD = Pattern.compile("\\?(:|P?<\\w+>)");
    private static final Pattern HEX_ESCAPE = Pattern.compile("\\\\(?:x(\\p{XDigit}{2})|u(\\p{XDigit}{4})|[xu]\\{(\\p{XDigit}{1,5})})");

    private final String text;
    private final int place;
    private int at;
    private int nested;

    /** @param place the index of the expression in the path, for messages */
    RegexParser(String text, int place) {
        this.text = text;
        this.place = place;
    }

    RegexPart parse() throws JsonPathException {
        at = text.startsWith(IGNORE_CASE) ? IGNORE_CASE.length() : 0;
        RegexPart all = choice();
        if (at < text.length()) {
            throw refuse("a ')' has no '('");
        }
        return all;
    }

    private RegexPart choice() throws JsonPathException {
        List<RegexPart> branches = new ArrayList<>();
        do {
            List<RegexPart> pieces = new ArrayList<>();
            while (at < text.length() && text.charAt(at) != '|' && text.charAt(at) != ')') {
                pieces.add(piece());
            }
            branches.add(new RegexPart.Sequence(pieces));
        } while (skip('|'));
        return branches.size() == 1 ? branches.get(0) : new RegexPart.Choice(branches);
    }

    private RegexPart piece() throws JsonPathException {
        RegexPart atom = atom();
        RegexPart piece = repeated(atom);
        if (piece != atom) {
            // A lazy repetition matches the same texts.
            skip('?');
        }
        return piece;
    }

    private RegexPart repeated(RegexPart atom) throws JsonPathException {
        if (skip('*')) {
            return new RegexPart.Repetition(atom, 0, RegexPart.Repetition.WITHOUT_END);
        }
        if (skip('+')) {
            return new RegexPart.Repetition(atom, 1, RegexPart.Repetition.WITHOUT_END);
        }
        if (skip('?')) {
            return new RegexPart.Repetition(atom, 0, 1);
        }
        if (!skip('{')) {
            return atom;
        }
        int least = count();
        int most = !skip(',') ? least : at < text.length() && text.charAt(at) == '}' ? RegexPart.Repetition.WITHOUT_END : count();
        if (!skip('}') || most < least) {
            throw refuse("a count has to look like {2} or {2,5}");
        }
        return new RegexPart.Repetition(atom, least, most);
    }

    private int count() throws JsonPathException {
        int from = at;
        int value = 0;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9' && value <= MAX_COUNT) {
            value = 10 * value + text.charAt(at++) - '0';
        }
        if (from == at || value > MAX_COUNT) {
            throw refuse("expected a number up to " + MAX_COUNT);
        }
        return value;
    }

    private RegexPart atom() throws JsonPathException {
        char first = text.charAt(at);
        return switch (first) {
            case '(' -> group();
            case '[' -> new RegexPart.One(brackets());
            case '.' -> {
                at++;
                yield new RegexPart.One(CharacterSet.ALL_BUT_LINE_ENDS);
            }
            case '^', '$' -> {
                at++;
                yield first == '^' ? RegexPart.Edge.BEGIN : RegexPart.Edge.END;
            }
            case '*', '+', '?', '{', '}', ']' -> throw refuse("a '" + first + "' for itself needs a backslash");
            default -> {
                int edge = first == '\\' && at + 1 < text.length() ? EDGE_LETTERS.indexOf(text.charAt(at + 1)) : -1;
                if (edge >= 0) {
                    at += 2;
                    yield RegexPart.Edge.values()[edge];
                }
                CharacterSet named = namedSet();
                yield new RegexPart.One(named == null ? CharacterSet.of(character()) : named);
            }
        };
    }

    private RegexPart group() throws JsonPathException {
        at++;
        if (++nested > MAX_NESTED) {
            throw refuse("parentheses are nested more than " + MAX_NESTED + " deep");
        }
        if (text.startsWith("?", at)) {
            Matcher head = GROUP_HEAD.matcher(text).region(at, text.length());
            if (!head.lookingAt()) {
                throw refuse("there is no look-ahead or look-behind, and the only flag is (?i) at the beginning");
            }
            at = head.end();
        }
        RegexPart group = choice();
        if (!skip(')')) {
            throw refuse("a ')' is missing");
        }
        nested--;
        return group;
    }

    private CharacterSet brackets() throws JsonPathException {
        at++;
        boolean isNegated = skip('^');
        CharacterSet.Builder set = new CharacterSet.Builder();
        int from = at;
        while (at == from || !skip(']')) {
            if (at >= text.length()) {
                throw refuse("a ']' is missing");
            }
            CharacterSet named = namedSet();
            if (named != null) {
                set.add(named);
                continue;
            }
            char sign = text.charAt(at);
            if (sign == '[' || sign == ']') {
                throw refuse("a '" + sign + "' in brackets needs a backslash");
            }
            int first = character();
            boolean isRange = sign != '-' && text.startsWith("-", at) && !text.startsWith("-]", at);
            at += isRange ? 1 : 0;
            int last = isRange ? character() : first;
            if (last < first) {
                throw refuse("a range ends before it begins");
            }
            set.add(first, last);
        }
        return set.build(isNegated);
    }

    /** Reads a set such as {@code \d} or {@code \p{L}}; returns null if there is none. */
    private @Nullable CharacterSet namedSet() throws JsonPathException {
        int letter = text.startsWith("\\", at) && at + 1 < text.length() ? "dswDSW".indexOf(text.charAt(at + 1)) : -1;
        if (letter < 0) {
            int categories = categories();
            return categories == 0 ? null : CharacterSet.ofCategories(categories);
        }
        at += 2;
        CharacterSet set = List.of(CharacterSet.DIGIT, CharacterSet.SPACE, CharacterSet.WORD).get(letter % 3);
        return letter < 3 ? set : set.negated();
    }

    /** Reads {@code \p{…}} or {@code \P{…}}; returns 0 if there is none. */
    private int categories() throws JsonPathException {
        boolean isNegated = text.startsWith("\\P{", at);
        if (!isNegated && !text.startsWith("\\p{", at)) {
            return 0;
        }
        int end = text.indexOf('}', at);
        int bits = end < 0 ? 0 : CharacterSet.categories(text.substring(at + 3, end), isNegated);
        if (bits == 0) {
            throw refuse("expected a category of Unicode such as \\p{L} or \\p{Nd}");
        }
        at = end + 1;
        return bits;
    }

    /** Reads a character, or its escaped form. */
    private int character() throws JsonPathException {
        if (at >= text.length()) {
            throw refuse("a character is missing");
        }
        int character = text.codePointAt(at);
        if (character != '\\') {
            at += Character.charCount(character);
            return character;
        }
        Matcher hex = HEX_ESCAPE.matcher(text).region(at, text.length());
        if (hex.lookingAt()) {
            at = hex.end();
            return Integer.parseInt(hex.group(hex.group(1) != null ? 1 : hex.group(2) != null ? 2 : 3), 16);
        }
        if (at + 1 == text.length()) {
            throw refuse("a character is missing after the backslash");
        }
        char escaped = text.charAt(at + 1);
        int known = "nrtfv".indexOf(escaped);
        if (known < 0 && (escaped > '~' || Character.isLetterOrDigit(escaped))) {
            throw refuse("there is no '\\" + escaped + "'" + (Character.isDigit(escaped) ? ": an expression cannot refer to its groups" : ""));
        }
        at += 2;
        return known < 0 ? escaped : "\n\r\t\f\013".charAt(known);
    }

    private boolean skip(char expected) {
        if (at < text.length() && text.charAt(at) == expected) {
            at++;
            return true;
        }
        return false;
    }

    private JsonPathException refuse(String why) {
        return new JsonPathException("the regular expression cannot be read at its character " + (at + 1) + ": " + why, place);
    }
}
