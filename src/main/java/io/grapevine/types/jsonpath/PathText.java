package io.grapevine.types.jsonpath;

/** The text of a path, and how far it has been read. Not thread-safe. */
final class PathText {

    private static final long MAX_INTEGER = (1L << 53) - 1;
    private static final int MAX_WEIGHT = 4 * JsonPath.MAX_LENGTH;

    /** What ends a name after a dot in the spelling of Redis clients. */
    private static final String NAME_ENDS = ".[]()<>=!'\" |&,\t\n\r";

    private final String text;
    private final boolean isStrict;
    private int at;
    private int weight;

    /** @param isStrict whether to accept only what RFC 9535 does */
    PathText(String text, boolean isStrict) {
        this.text = text;
        this.isStrict = isStrict;
        weight = text.length();
    }

    boolean isStrict() {
        return isStrict;
    }

    /** As {@link JsonPath#weight}. */
    int weight() {
        return weight;
    }

    /** Counts the states of a regular expression that was read. */
    void addStates(int count) throws JsonPathException {
        weight += count;
        if (weight > MAX_WEIGHT) {
            throw refuse("the regular expressions of the path are too large together");
        }
    }

    int index() {
        return at;
    }

    void goTo(int index) {
        at = index;
    }

    boolean isAtEnd() {
        return at == text.length();
    }

    boolean sees(String expected) {
        return text.startsWith(expected, at);
    }

    boolean skip(String expected) {
        if (!sees(expected)) {
            return false;
        }
        at += expected.length();
        return true;
    }

    void expect(String expected) throws JsonPathException {
        if (!skip(expected)) {
            throw refuse("expected '" + expected + "'");
        }
    }

    void skipSpace() {
        while (at < text.length() && " \t\n\r".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    /** Skips space and one of several texts after it; stays where it is if there is none. */
    boolean skipAfterSpace(String expected) {
        int from = at;
        skipSpace();
        if (skip(expected)) {
            return true;
        }
        at = from;
        return false;
    }

    boolean seesDigit() {
        return at < text.length() && isDigit(text.charAt(at));
    }

    JsonPathException refuse(String why) {
        return new JsonPathException(why, at);
    }

    /** Reads a name as it stands after a dot. */
    String readName() throws JsonPathException {
        int from = at;
        while (at < text.length()) {
            int character = text.codePointAt(at);
            if (isStrict ? !isNameCharacter(character, at > from) : NAME_ENDS.indexOf(character) >= 0 || isHalf(character)) {
                break;
            }
            at += Character.charCount(character);
        }
        if (at == from) {
            throw refuse("expected a name; one with other characters than letters, digits and _ stands in brackets and quotes");
        }
        return text.substring(from, at);
    }

    private static boolean isNameCharacter(int character, boolean canBeDigit) {
        return character >= 'a' && character <= 'z' || character >= 'A' && character <= 'Z' || character == '_' || character > 0x7f && !isHalf(character)
                || canBeDigit && isDigit(character);
    }

    /** Reads lower-case letters, digits and underscores: the name of a function or of a constant. */
    String readWord() {
        int from = at;
        while (at < text.length() && (text.charAt(at) >= 'a' && text.charAt(at) <= 'z' || at > from && (isDigit(text.charAt(at)) || text.charAt(at) == '_'))) {
            at++;
        }
        return text.substring(from, at);
    }

    /** Reads an index or a bound of a slice. */
    long readInteger() throws JsonPathException {
        if (!isStrict && text.startsWith("+", at)) {
            at++;
        }
        int from = at;
        boolean isNegative = skip("-");
        int first = at;
        long value = 0;
        while (seesDigit() && value <= MAX_INTEGER) {
            value = 10 * value + text.charAt(at++) - '0';
        }
        if (first == at || value > MAX_INTEGER || text.charAt(first) == '0' && (at > first + 1 || isNegative)) {
            at = from;
            throw refuse("expected a whole number up to " + MAX_INTEGER + " without zeros before it");
        }
        return isNegative ? -value : value;
    }

    /** Reads a number as JSON writes it. */
    String readNumber() throws JsonPathException {
        int from = at;
        skip("-");
        int first = at;
        skipDigits();
        if (text.charAt(first) == '0' && at > first + 1) {
            at = first;
            throw refuse("a number cannot begin with more than one 0");
        }
        if (skip(".")) {
            skipDigits();
        }
        if (skip("e") || skip("E")) {
            if (!skip("-")) {
                skip("+");
            }
            skipDigits();
        }
        return text.substring(from, at);
    }

    private void skipDigits() throws JsonPathException {
        if (!seesDigit()) {
            throw refuse("expected a digit");
        }
        while (seesDigit()) {
            at++;
        }
    }

    /** Reads a text in single or double quotes. */
    String readQuoted() throws JsonPathException {
        char quote = text.charAt(at++);
        StringBuilder read = new StringBuilder();
        while (at < text.length() && text.charAt(at) != quote) {
            int character = text.codePointAt(at);
            if (character == '\\') {
                read.appendCodePoint(readEscaped(quote));
            } else if (character < ' ' || isHalf(character)) {
                throw refuse("a text has a character that has to be escaped");
            } else {
                read.appendCodePoint(character);
                at += Character.charCount(character);
            }
        }
        if (isAtEnd()) {
            throw refuse("a " + quote + " is missing");
        }
        at++;
        return read.toString();
    }

    private int readEscaped(char quote) throws JsonPathException {
        char escaped = at + 1 < text.length() ? text.charAt(at + 1) : ' ';
        int known = "bfnrt/\\".indexOf(escaped);
        if (known >= 0 || escaped == quote) {
            at += 2;
            return known >= 0 ? "\b\f\n\r\t/\\".charAt(known) : quote;
        }
        if (!isStrict && escaped != 'u' && at + 1 < text.length()) {
            // Such as the \d of a regular expression, or the other kind of quote.
            at += escaped == '"' || escaped == '\'' ? 2 : 1;
            return escaped == '"' || escaped == '\'' ? escaped : '\\';
        }
        int first = readHex();
        if (!isHalf(first)) {
            return first;
        }
        int second = Character.isHighSurrogate((char) first) ? readHex() : 0;
        if (!Character.isLowSurrogate((char) second)) {
            throw refuse("half a character is missing");
        }
        return Character.toCodePoint((char) first, (char) second);
    }

    private int readHex() throws JsonPathException {
        int value = 0;
        boolean isHex = text.startsWith("\\u", at) && at + 6 <= text.length();
        for (int i = at + 2; isHex && i < at + 6; i++) {
            char character = text.charAt(i);
            int digit = character < 0x80 ? Character.digit(character, 16) : -1;
            isHex = digit >= 0;
            value = 16 * value + digit;
        }
        if (!isHex) {
            throw refuse("expected an escaped character as in JSON");
        }
        at += 6;
        return value;
    }

    private static boolean isDigit(int character) {
        return character >= '0' && character <= '9';
    }

    /** Whether this is half a character without the other half. */
    private static boolean isHalf(int character) {
        return character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE;
    }
}
