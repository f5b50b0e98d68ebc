package io.grapevine.redis.lua;

/**
 * Matches a text with a pattern of Lua. Patterns with several repetitions can take time that grows with a power of the text's length, so each step
 * counts.
 */
final class LuaPattern {

    static final int NO_MATCH = -1;

    private static final int MAX_CAPTURES = 32;
    private static final int MAX_DEPTH = 200;
    private static final int OPEN = -1;
    private static final int POSITION = -2;
    private static final char ESCAPE = '%';

    private final ScriptLimits limits;
    private final byte[] text;
    private final byte[] pattern;
    private final int[] starts = new int[MAX_CAPTURES];
    private final int[] lengths = new int[MAX_CAPTURES];
    private int captures;
    private int depth;

    LuaPattern(ScriptLimits limits, byte[] text, byte[] pattern) {
        this.limits = limits;
        this.text = text;
        this.pattern = pattern;
    }

    /** Matches the pattern, from a place in it on, exactly here. Returns where the match ends, or {@link #NO_MATCH}. */
    int match(int from, int patternFrom) {
        captures = 0;
        depth = 0;
        return matchHere(from, patternFrom);
    }

    private int matchHere(int from, int patternFrom) {
        if (++depth > MAX_DEPTH) {
            throw new LuaError("pattern too complex");
        }
        int end = matchLoop(from, patternFrom);
        depth--;
        return end;
    }

    private int matchLoop(int from, int patternFrom) {
        int at = from;
        int p = patternFrom;
        while (p < pattern.length) {
            limits.use(1);
            char kind = (char) (pattern[p] & 0xff);
            char next = p + 1 < pattern.length ? (char) (pattern[p + 1] & 0xff) : 0;
            if (kind == '(') {
                return next == ')' ? capture(at, p + 2, POSITION) : capture(at, p + 1, OPEN);
            } else if (kind == ')') {
                return endCapture(at, p + 1);
            } else if (kind == '$' && p + 1 == pattern.length) {
                return at == text.length ? at : NO_MATCH;
            } else if (kind == ESCAPE && next == 'b') {
                at = balanced(at, p + 2);
                p += 4;
            } else if (kind == ESCAPE && next == 'f') {
                int end = endOfSet(p + 2);
                at = isFrontier(at, p + 2, end) ? at : NO_MATCH;
                p = end;
            } else if (kind == ESCAPE && next >= '0' && next <= '9') {
                at = repeated(at, next - '1');
                p += 2;
            } else {
                int end = endOfSingle(p);
                char repetition = end < pattern.length ? (char) pattern[end] : 0;
                if (repetition == '*' || repetition == '+') {
                    return longest(at, p, end, repetition == '+' ? 1 : 0);
                } else if (repetition == '-') {
                    return shortest(at, p, end);
                }
                boolean matches = isSingle(at, p, end);
                if (repetition == '?') {
                    int found = matches ? matchHere(at + 1, end + 1) : NO_MATCH;
                    if (found != NO_MATCH) {
                        return found;
                    }
                    p = end + 1;
                } else {
                    at = matches ? at + 1 : NO_MATCH;
                    p = end;
                }
            }
            if (at == NO_MATCH) {
                return NO_MATCH;
            }
        }
        return at;
    }

    // ---- repetitions

    private int longest(int from, int p, int end, int least) {
        int count = 0;
        while (isSingle(from + count, p, end)) {
            limits.use(1);
            count++;
        }
        for (; count >= least; count--) {
            int found = matchHere(from + count, end + 1);
            if (found != NO_MATCH) {
                return found;
            }
        }
        return NO_MATCH;
    }

    private int shortest(int from, int p, int end) {
        for (int at = from; ; at++) {
            int found = matchHere(at, end + 1);
            if (found != NO_MATCH || !isSingle(at, p, end)) {
                return found;
            }
        }
    }

    // ---- single characters and sets

    private int endOfSingle(int p) {
        if (pattern[p] == ESCAPE) {
            if (p + 1 >= pattern.length) {
                throw new LuaError("malformed pattern (ends with '%')");
            }
            return p + 2;
        }
        return pattern[p] == '[' ? endOfSet(p) : p + 1;
    }

    private int endOfSet(int p) {
        if (p >= pattern.length || pattern[p] != '[') {
            throw new LuaError("missing '[' after '" + ESCAPE + "f' in pattern");
        }
        int at = p + 1;
        if (at < pattern.length && pattern[at] == '^') {
            at++;
        }
        // The first character of a set may be a closing bracket.
        for (int first = at; at < pattern.length; at++) {
            if (pattern[at] == ']' && at > first) {
                return at + 1;
            }
            at += pattern[at] == ESCAPE ? 1 : 0;
        }
        throw new LuaError("malformed pattern (missing ']')");
    }

    private boolean isSingle(int at, int p, int end) {
        if (at >= text.length) {
            return false;
        }
        int letter = text[at] & 0xff;
        return switch (pattern[p]) {
            case '.' -> true;
            case ESCAPE -> isOfClass(letter, pattern[p + 1] & 0xff);
            case '[' -> isInSet(letter, p, end);
            default -> letter == (pattern[p] & 0xff);
        };
    }

    private boolean isInSet(int letter, int p, int end) {
        limits.use((end - p) / 8);
        boolean negated = pattern[p + 1] == '^';
        int last = end - 1;
        for (int at = negated ? p + 2 : p + 1; at < last; at++) {
            if (pattern[at] == ESCAPE) {
                if (isOfClass(letter, pattern[++at] & 0xff)) {
                    return !negated;
                }
            } else if (at + 2 < last && pattern[at + 1] == '-') {
                if ((pattern[at] & 0xff) <= letter && letter <= (pattern[at + 2] & 0xff)) {
                    return !negated;
                }
                at += 2;
            } else if ((pattern[at] & 0xff) == letter) {
                return !negated;
            }
        }
        return negated;
    }

    private static boolean isOfClass(int letter, int name) {
        boolean lower = letter >= 'a' && letter <= 'z';
        boolean upper = letter >= 'A' && letter <= 'Z';
        boolean digit = letter >= '0' && letter <= '9';
        boolean printed = letter > ' ' && letter < 127;
        boolean is = switch (name | 0x20) {
            case 'a' -> lower || upper;
            case 'c' -> letter < ' ' || letter == 127;
            case 'd' -> digit;
            case 'l' -> lower;
            case 'p' -> printed && !lower && !upper && !digit;
            case 's' -> letter == ' ' || letter >= 9 && letter <= 13;
            case 'u' -> upper;
            case 'w' -> lower || upper || digit;
            case 'x' -> digit || (letter | 0x20) >= 'a' && (letter | 0x20) <= 'f';
            case 'z' -> letter == 0;
            default -> name == letter;
        };
        boolean isClass = "acdlpsuwxz".indexOf(name | 0x20) >= 0 && Character.isLetter(name);
        return isClass ? is == (name >= 'a') : name == letter;
    }

    // ---- captures and what depends on them

    private int capture(int at, int p, int length) {
        if (captures >= MAX_CAPTURES) {
            throw new LuaError("too many captures");
        }
        starts[captures] = at;
        lengths[captures++] = length;
        int end = matchHere(at, p);
        if (end == NO_MATCH) {
            captures--;
        }
        return end;
    }

    private int endCapture(int at, int p) {
        int index = captures - 1;
        while (index >= 0 && lengths[index] != OPEN) {
            index--;
        }
        if (index < 0) {
            throw new LuaError("invalid pattern capture");
        }
        lengths[index] = at - starts[index];
        int end = matchHere(at, p);
        if (end == NO_MATCH) {
            lengths[index] = OPEN;
        }
        return end;
    }

    private int repeated(int at, int index) {
        if (index < 0 || index >= captures || lengths[index] == OPEN) {
            throw new LuaError("invalid capture index");
        }
        int length = Math.max(0, lengths[index]);
        limits.use(length);
        for (int i = 0; i < length; i++) {
            if (at + i >= text.length || text[at + i] != text[starts[index] + i]) {
                return NO_MATCH;
            }
        }
        return at + length;
    }

    private int balanced(int from, int p) {
        if (p + 1 >= pattern.length) {
            throw new LuaError("unbalanced pattern");
        }
        if (from >= text.length || text[from] != pattern[p]) {
            return NO_MATCH;
        }
        int open = 1;
        for (int at = from + 1; at < text.length; at++) {
            limits.use(1);
            if (text[at] == pattern[p + 1]) {
                if (--open == 0) {
                    return at + 1;
                }
            } else if (text[at] == pattern[p]) {
                open++;
            }
        }
        return NO_MATCH;
    }

    private boolean isFrontier(int at, int p, int end) {
        int before = at == 0 ? 0 : text[at - 1] & 0xff;
        int after = at == text.length ? 0 : text[at] & 0xff;
        return !isInSet(before, p, end) && isInSet(after, p, end);
    }

    /** How many values a match has: its captures, or all of it if there are none. */
    int valueCount() {
        return Math.max(1, captures);
    }

    /** @param index from 0 on */
    LuaValue value(int index, int from, int to) {
        if (index >= captures) {
            if (index > 0) {
                throw new LuaError("invalid capture index");
            }
            return part(from, to);
        }
        if (lengths[index] == OPEN) {
            throw new LuaError("unfinished capture");
        }
        return lengths[index] == POSITION
                ? LuaNumber.of(starts[index] + 1) : part(starts[index], starts[index] + lengths[index]);
    }

    Varargs values(int from, int to) {
        LuaValue[] all = new LuaValue[valueCount()];
        for (int i = 0; i < all.length; i++) {
            all[i] = value(i, from, to);
        }
        return Varargs.of(all);
    }

    int captureCount() {
        return captures;
    }

    LuaString whole(int from, int to) {
        return part(from, to);
    }

    private LuaString part(int from, int to) {
        limits.useString(to - from);
        return LuaString.copyOf(text, from, to - from);
    }
}
