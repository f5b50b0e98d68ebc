package io.grapevine.redis.lua;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses numbers as Lua 5.1 does, which leaves that to {@code strtod} and {@code strtoul} of C. */
final class Numerals {

    /** A regular expression for all that {@code strtod} accepts. */
    static final Pattern NUMERAL = Pattern.compile("[-+]?(?:"
            + "(?<hex>0x(?:\\p{XDigit}++\\.?+\\p{XDigit}*+|\\.\\p{XDigit}++))(?<power>p[-+]?\\d++)?+"
            + "|(?:\\d++\\.?+\\d*+|\\.\\d++)(?:e[-+]?\\d++)?+"
            + "|(?<infinity>inf(?:inity)?+)|(?<nan>nan(?:\\(\\w*+\\))?+))", Pattern.CASE_INSENSITIVE);

    /** Any integer with so many digits fits into a long. */
    private static final int LONG_DIGITS = 18;

    private Numerals() {}

    /** Returns nil unless the text is one numeral, with any white space around it. */
    static LuaValue parse(String text) {
        if (isShortInteger(text)) {
            return LuaNumber.of((double) Long.parseLong(text));
        }
        Matcher numeral = NUMERAL.matcher(trim(text));
        return numeral.matches() ? LuaNumber.of(valueOf(numeral)) : LuaValue.NIL;
    }

    /** @param numeral a match of {@link #NUMERAL} */
    static double valueOf(Matcher numeral) {
        String text = numeral.group();
        if (numeral.start("nan") >= 0) {
            return Double.NaN;
        } else if (numeral.start("infinity") >= 0) {
            return text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        return Double.parseDouble(numeral.start("hex") >= 0 && numeral.start("power") < 0 ? text + "p0" : text);
    }

    /** Parses an unsigned integer of 64 bits. As in C, a larger one saturates and a negative one wraps around. */
    static LuaValue parse(String text, int base) {
        String digits = trim(text);
        boolean isNegative = digits.startsWith("-");
        int from = isNegative || digits.startsWith("+") ? 1 : 0;
        from += base == 16 && digits.regionMatches(true, from, "0x", 0, 2) ? 2 : 0;
        if (from == digits.length() || digits.chars().skip(from).anyMatch(c -> Character.digit(c, base) < 0)) {
            return LuaValue.NIL;
        }
        long bits;
        try {
            bits = Long.parseUnsignedLong(digits.substring(from), base) * (isNegative ? -1 : 1);
        } catch (NumberFormatException tooLarge) {
            bits = -1;
        }
        return LuaNumber.of(StructFunctions.unsigned(bits));
    }

    private static boolean isShortInteger(String text) {
        if (text.isEmpty() || text.length() > LONG_DIGITS) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    /** A string of C ends at its first zero byte. */
    private static String trim(String text) {
        int from = 0;
        int to = text.indexOf(0) < 0 ? text.length() : text.indexOf(0);
        while (from < to && isSpace(text.charAt(from))) {
            from++;
        }
        while (from < to && isSpace(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    static boolean isSpace(int letter) {
        return letter == ' ' || letter >= '\t' && letter <= '\r';
    }
}
