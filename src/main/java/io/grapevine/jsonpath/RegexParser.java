package io.grapevine.jsonpath;

import java.util.ArrayList;
import java.util.List;

/**
 * Reads a regular expression of RFC 9485. As in most libraries, {@code ^} and {@code $} also stand for the beginning and the end of a text, and {@code (?i)} may come
 * first.
 */
final class RegexParser {

    static final String IGNORE_CASE = "(?i)";

    private static final int MAX_NESTED = 50;
    private static final int MAX_COUNT = 10_000;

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
                yield new RegexPart.Edge(first == '^');
            }
            case '*', '+', '?', '{', '}', ']' -> throw refuse("a '" + first + "' for itself needs a backslash");
            default -> {
                int categories = categories();
                yield new RegexPart.One(categories == 0 ? CharacterSet.of(character()) : new CharacterSet(List.of(), categories, false));
            }
        };
    }

    private RegexPart group() throws JsonPathException {
        at++;
        if (++nested > MAX_NESTED) {
            throw refuse("parentheses are nested more than " + MAX_NESTED + " deep");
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
            int categories = categories();
            if (categories != 0) {
                set.addCategories(categories);
                continue;
            }
            char sign = text.charAt(at);
            boolean isEdge = at == from || text.startsWith("]", at + 1);
            if (sign == '[' || sign == ']' || sign == '-' && !isEdge) {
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
        char escaped = at + 1 < text.length() ? text.charAt(at + 1) : ' ';
        int known = "nrt".indexOf(escaped);
        if (known < 0 && "()*+-.?[\\]^{|}$".indexOf(escaped) < 0) {
            throw refuse("there is no '\\" + escaped + "' in RFC 9485" + (escaped == 'd' ? "; write [0-9]" : ""));
        }
        at += 2;
        return known < 0 ? escaped : "\n\r\t".charAt(known);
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
