package io.grapevine.types;

import com.google.common.base.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Reads JSON as RFC 8259 has it, and nothing beyond. A byte order mark is skipped, as the RFC allows. */
final class JsonReader {

    private static final byte[] NULL = {'n', 'u', 'l', 'l'};
    private static final byte[] TRUE = {'t', 'r', 'u', 'e'};
    private static final byte[] FALSE = {'f', 'a', 'l', 's', 'e'};
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

    /** A program that reads the number could not hold it either. */
    private static final int MAX_EXPONENT_DIGITS = 9;

    private final byte[] bytes;
    private final int maxValues;
    private int position;
    private int values;

    JsonReader(byte[] bytes, int maxValues) {
        this.bytes = bytes;
        this.maxValues = maxValues;
    }

    Json read() throws InvalidJsonException {
        checkEncoding();
        position = hasByteOrderMark() ? BYTE_ORDER_MARK.length : 0;
        if (next() < 0) {
            throw new InvalidJsonException("the JSON text is empty");
        }
        Json value = value(0);
        if (next() >= 0) {
            throw expected("the end");
        }
        return value;
    }

    private boolean hasByteOrderMark() {
        return Arrays.equals(bytes, 0, Math.min(bytes.length, BYTE_ORDER_MARK.length), BYTE_ORDER_MARK, 0, BYTE_ORDER_MARK.length);
    }

    /** JSON begins with an ASCII character, so the first bytes tell the encoding, with a byte order mark or without (RFC 4627, section 3). */
    private void checkEncoding() throws InvalidJsonException {
        if (bytes.length < 2) {
            return;
        }
        int first = (bytes[0] & 0xff) << Byte.SIZE | bytes[1] & 0xff;
        if (first == 0xfeff || first == 0xfffe || bytes[0] == 0 || bytes[1] == 0) {
            boolean isWide = bytes.length >= 4 && (first == 0 || bytes[2] == 0 && bytes[3] == 0);
            throw new InvalidJsonException("the JSON text seems to be in " + (isWide ? "UTF-32" : "UTF-16") + "; allowed: UTF-8");
        }
    }

    /** The next byte that is no space, without reading it; -1 at the end. */
    private int next() {
        while (position < bytes.length) {
            byte next = bytes[position];
            if (next != ' ' && next != '\n' && next != '\r' && next != '\t') {
                return next & 0xff;
            }
            position++;
        }
        return -1;
    }

    private InvalidJsonException expected(String what) {
        return new InvalidJsonException("expected " + what + " at byte " + position + " of the JSON text" + found());
    }

    /** Names what editors and other languages often leave where JSON has something else. */
    private String found() {
        if (position >= bytes.length) {
            return "";
        }
        int character = new String(bytes, position, Math.min(4, bytes.length - position), StandardCharsets.UTF_8).codePointAt(0);
        return switch (character) {
            case '/', '#' -> "; JSON has no comments";
            case '\'' -> "; JSON has only double quotes";
            case ']', '}' -> followsComma() ? "; JSON has no comma after the last item" : "";
            case '`' -> "; remove the Markdown fence around it";
            case 'N', 'I' -> isNext("NaN") || isNext("Infinity") ? "; JSON has neither NaN nor Infinity" : "";
            case 0xfffd -> ", which is not UTF-8";
            default -> character < ' ' || character > '~' ? String.format(Locale.ROOT, ", which has the character U+%04X", character) : "";
        };
    }

    private boolean isNext(String word) {
        return word.equals(new String(bytes, position, Math.min(word.length(), bytes.length - position), StandardCharsets.ISO_8859_1));
    }

    private boolean followsComma() {
        int before = position - 1;
        while (before > 0 && bytes[before] <= ' ') {
            before--;
        }
        return before > 0 && bytes[before] == ',';
    }

    private Json value(int depth) throws InvalidJsonException {
        int first = next();
        if (++values > maxValues) {
            throw new InvalidJsonException("the JSON text has more than " + maxValues + " values");
        }
        if (depth == Json.MAX_DEPTH && (first == '{' || first == '[')) {
            throw new InvalidJsonException("the JSON text is deeper than " + Json.MAX_DEPTH + " objects and arrays");
        }
        return switch (first) {
            case '{' -> object(depth);
            case '[' -> array(depth);
            case '"' -> Json.string(string());
            case 'n' -> literal(NULL, Json.NULL);
            case 't' -> literal(TRUE, Json.TRUE);
            case 'f' -> literal(FALSE, Json.FALSE);
            default -> number();
        };
    }

    private Json literal(byte[] text, Json value) throws InvalidJsonException {
        int end = position + text.length;
        if (end > bytes.length || !Arrays.equals(bytes, position, end, text, 0, text.length)) {
            throw expected("a value");
        }
        position = end;
        return value;
    }

    private Json object(int depth) throws InvalidJsonException {
        List<Json.Member> members = new ArrayList<>();
        position++;
        if (next() == '}') {
            position++;
            return Json.object(members);
        }
        while (true) {
            if (next() != '"') {
                throw expected("a name in quotes");
            }
            byte[] name = string();
            if (next() != ':') {
                throw expected("a colon");
            }
            position++;
            members.add(new Json.Member(name, members.size(), value(depth + 1)));
            if (isLast('}', "a comma or }")) {
                return Json.object(members);
            }
        }
    }

    private Json array(int depth) throws InvalidJsonException {
        List<Json> elements = new ArrayList<>();
        position++;
        if (next() == ']') {
            position++;
            return Json.array(elements);
        }
        while (true) {
            elements.add(value(depth + 1));
            if (isLast(']', "a comma or ]")) {
                return Json.array(elements);
            }
        }
    }

    private boolean isLast(char closing, String what) throws InvalidJsonException {
        int next = next();
        if (next != ',' && next != closing) {
            throw expected(what);
        }
        position++;
        return next == closing;
    }

    // ---- numbers

    private Json number() throws InvalidJsonException {
        int start = position;
        if (at('-')) {
            position++;
        }
        if (at('0')) {
            position++;
        } else {
            digits();
        }
        if (at('.')) {
            position++;
            digits();
        }
        if (at('e') || at('E')) {
            position++;
            if (at('+') || at('-')) {
                position++;
            }
            int exponent = position;
            digits();
            if (position - exponent > MAX_EXPONENT_DIGITS) {
                throw new InvalidJsonException("the number at byte " + start + " of the JSON text has an exponent of more than " + MAX_EXPONENT_DIGITS + " digits");
            }
        }
        return Json.number(Arrays.copyOfRange(bytes, start, position));
    }

    private boolean at(char wanted) {
        return position < bytes.length && bytes[position] == wanted;
    }

    private void digits() throws InvalidJsonException {
        int start = position;
        while (position < bytes.length && bytes[position] >= '0' && bytes[position] <= '9') {
            position++;
        }
        if (position == start) {
            throw expected(start > 0 && bytes[start - 1] > ' ' && "-.eE+".indexOf(bytes[start - 1]) >= 0 ? "a digit" : "a value");
        }
    }

    // ---- strings

    private byte[] string() throws InvalidJsonException {
        int start = ++position;
        boolean isAscii = true;
        while (position < bytes.length) {
            byte next = bytes[position];
            if (next == '"') {
                checkUtf8(isAscii, start);
                return Arrays.copyOfRange(bytes, start, position++);
            } else if (next == '\\') {
                checkUtf8(isAscii, start);
                return withEscapes(start);
            } else if (next >= 0 && next < ' ') {
                throw expected("an escape for a control character");
            }
            isAscii &= next >= 0;
            position++;
        }
        throw expected("a quote");
    }

    private void checkUtf8(boolean isAscii, int start) throws InvalidJsonException {
        if (!isAscii && !Utf8.isWellFormed(bytes, start, position - start)) {
            throw new InvalidJsonException("the string at byte " + start + " of the JSON text is not UTF-8");
        }
    }

    /** Reads the rest of a string whose first escape is next. */
    private byte[] withEscapes(int start) throws InvalidJsonException {
        int end = position;
        while (end < bytes.length && bytes[end] != '"') {
            end += bytes[end] == '\\' ? 2 : 1;
        }
        // What an escape stands for is never longer than the escape.
        byte[] text = new byte[Math.min(end, bytes.length) - start];
        int length = position - start;
        System.arraycopy(bytes, start, text, 0, length);
        int copied = position;
        while (position < bytes.length) {
            byte next = bytes[position];
            if (next == '"') {
                checkUtf8(false, copied);
                position++;
                return Arrays.copyOf(text, length);
            } else if (next == '\\') {
                checkUtf8(false, copied);
                position++;
                length = escape(text, length);
                copied = position;
            } else if (next >= 0 && next < ' ') {
                throw expected("an escape for a control character");
            } else {
                text[length++] = next;
                position++;
            }
        }
        throw expected("a quote");
    }

    private int escape(byte[] text, int length) throws InvalidJsonException {
        int letter = position < bytes.length ? bytes[position] : -1;
        int code = switch (letter) {
            case '"', '\\', '/' -> letter;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> hex();
            default -> throw expected("an escape that JSON has");
        };
        position++;
        if (Character.isHighSurrogate((char) code) && at('\\') && position + 1 < bytes.length && bytes[position + 1] == 'u') {
            int before = position;
            position++;
            int low = hex();
            if (Character.isLowSurrogate((char) low)) {
                position++;
                return utf8(Character.toCodePoint((char) code, (char) low), text, length);
            }
            position = before;
        }
        return utf8(code, text, length);
    }

    /** Reads the digits behind a {@code u}, but for the last one. */
    private int hex() throws InvalidJsonException {
        int code = 0;
        for (int i = 0; i < 4; i++) {
            position++;
            int digit = position < bytes.length ? Character.digit(bytes[position], 16) : -1;
            if (digit < 0) {
                throw expected("four hexadecimal digits");
            }
            code = code << 4 | digit;
        }
        return code;
    }

    private static int utf8(int code, byte[] text, int length) {
        int at = length;
        if (code < 0x80) {
            text[at++] = (byte) code;
            return at;
        }
        int more = code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
        text[at++] = (byte) (0xf0 << 3 - more | code >> 6 * more);
        for (int i = more - 1; i >= 0; i--) {
            text[at++] = (byte) (0x80 | code >> 6 * i & 0x3f);
        }
        return at;
    }
}
