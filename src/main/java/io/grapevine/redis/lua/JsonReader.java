package io.grapevine.redis.lua;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;

/**
 * One call of {@code cjson.decode}. It is no strict parser of JSON, but accepts what cjson accepts: strings are bytes
 * in any encoding and may contain control characters, and numbers are those of C.
 */
final class JsonReader {

    private static final int NONE = -1;
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    /** The names appear in error messages. */
    private enum Token {
        T_OBJ_BEGIN, T_OBJ_END, T_ARR_BEGIN, T_ARR_END, T_STRING, T_NUMBER, T_BOOLEAN, T_NULL, T_COLON, T_COMMA, T_END,
        T_ERROR
    }

    private final ScriptLimits limits;
    private final int maxDepth;
    private final byte[] bytes;
    private final String text;
    private int at;

    private Token token = Token.T_END;
    private int tokenStart;
    private LuaValue scalar = LuaValue.NIL;
    private String problem = "";

    JsonReader(ScriptLimits limits, LuaString json, int maxDepth) {
        this.limits = limits;
        this.maxDepth = maxDepth;
        bytes = json.bytes();
        text = json.latin1();
    }

    LuaValue read() {
        if (bytes.length >= 2 && (bytes[0] == 0 || bytes[1] == 0)) {
            throw new LuaError("JSON parser does not support UTF-16 or UTF-32");
        }
        advance();
        LuaValue value = value(0);
        advance();
        require(Token.T_END, "the end");
        return value;
    }

    // ---- values

    private LuaValue value(int depth) {
        limits.useValue();
        return switch (token) {
            case T_STRING, T_NUMBER, T_BOOLEAN, T_NULL -> scalar;
            case T_OBJ_BEGIN -> object(depth + 1);
            case T_ARR_BEGIN -> array(depth + 1);
            default -> throw unexpected("value");
        };
    }

    private LuaTable object(int depth) {
        LuaTable table = open(depth);
        boolean hasMore = token != Token.T_OBJ_END;
        while (hasMore) {
            require(Token.T_STRING, "object key string");
            LuaValue key = scalar;
            advance();
            require(Token.T_COLON, "colon");
            advance();
            table.set(key, value(depth));
            hasMore = skipComma(Token.T_OBJ_END, "comma or object end");
        }
        return table;
    }

    private LuaTable array(int depth) {
        LuaTable table = open(depth);
        boolean hasMore = token != Token.T_ARR_END;
        for (int index = 1; hasMore; index++) {
            table.set(index, value(depth));
            hasMore = skipComma(Token.T_ARR_END, "comma or array end");
        }
        return table;
    }

    private LuaTable open(int depth) {
        if (depth > maxDepth) {
            throw new LuaError("Found too many nested data structures (" + depth + ") at character " + at);
        }
        advance();
        return new LuaTable();
    }

    /** Returns false at the end of the object or the array. */
    private boolean skipComma(Token end, String expected) {
        advance();
        if (token == end) {
            return false;
        }
        require(Token.T_COMMA, expected);
        advance();
        return true;
    }

    private void require(Token wanted, String expected) {
        if (token != wanted) {
            throw unexpected(expected);
        }
    }

    private LuaError unexpected(String expected) {
        String found = token == Token.T_ERROR ? problem : token.name();
        return new LuaError("Expected " + expected + " but found " + found + " at character " + (tokenStart + 1));
    }

    // ---- tokens

    /** As in C, a zero byte ends the text. */
    private int peek(int offset) {
        return at + offset < bytes.length ? bytes[at + offset] & 0xff : 0;
    }

    private void advance() {
        while (peek(0) == ' ' || peek(0) == '\t' || peek(0) == '\n' || peek(0) == '\r') {
            at++;
        }
        tokenStart = at;
        token = switch (peek(0)) {
            case 0 -> Token.T_END;
            case '{' -> symbol(Token.T_OBJ_BEGIN);
            case '}' -> symbol(Token.T_OBJ_END);
            case '[' -> symbol(Token.T_ARR_BEGIN);
            case ']' -> symbol(Token.T_ARR_END);
            case ':' -> symbol(Token.T_COLON);
            case ',' -> symbol(Token.T_COMMA);
            case '"' -> string();
            case 't' -> word("true", LuaValue.TRUE, Token.T_BOOLEAN);
            case 'f' -> word("false", LuaValue.FALSE, Token.T_BOOLEAN);
            case 'n' -> peek(1) == 'u' ? word("null", LuaValue.JSON_NULL, Token.T_NULL) : number();
            default -> peek(0) == '.' ? error("invalid token") : number();
        };
    }

    private Token symbol(Token kind) {
        at++;
        return kind;
    }

    private Token word(String word, LuaValue value, Token kind) {
        if (!text.startsWith(word, at)) {
            return error("invalid token");
        }
        at += word.length();
        scalar = value;
        return kind;
    }

    private Token error(String description) {
        problem = description;
        tokenStart = at;
        return Token.T_ERROR;
    }

    private Token number() {
        // Most numbers are plain integers, which need no regular expression.
        int digits = 0;
        while (peek(digits) >= '0' && peek(digits) <= '9') {
            digits++;
        }
        if (digits > 0 && ".eExX".indexOf(peek(digits)) < 0) {
            scalar = Numerals.parse(text.substring(at, at + digits));
            at += digits;
            return Token.T_NUMBER;
        }
        Matcher numeral = Numerals.NUMERAL.matcher(text).region(at, text.length());
        if (!numeral.lookingAt()) {
            return error(peek(0) == '-' || peek(0) == '+' ? "invalid number" : "invalid token");
        }
        scalar = LuaNumber.of(Numerals.valueOf(numeral));
        at = numeral.end();
        return Token.T_NUMBER;
    }

    private Token string() {
        at++;
        ByteArrayOutputStream unescaped = null;
        int from = at;
        while (peek(0) != '"') {
            if (peek(0) == 0) {
                return error("unexpected end of string");
            } else if (peek(0) != '\\') {
                at++;
                continue;
            }
            unescaped = unescaped == null ? new ByteArrayOutputStream() : unescaped;
            unescaped.write(bytes, from, at - from);
            boolean isUnicode = peek(1) == 'u';
            int codePoint = isUnicode ? unicodeEscape() : simpleEscape();
            if (codePoint == NONE) {
                return error(isUnicode ? "invalid unicode escape code" : "invalid escape code");
            }
            unescaped.writeBytes(Character.toString(codePoint).getBytes(StandardCharsets.UTF_8));
            from = at;
        }
        if (unescaped == null) {
            scalar = LuaString.copyOf(bytes, from, at - from);
        } else {
            unescaped.write(bytes, from, at - from);
            scalar = LuaString.wrap(unescaped.toByteArray());
        }
        return symbol(Token.T_STRING);
    }

    private int simpleEscape() {
        int index = ESCAPES.indexOf(peek(1));
        if (index < 0) {
            return NONE;
        }
        at += 2;
        return ESCAPED.charAt(index);
    }

    /** Reads one escape of a UTF-16 code unit, or the two of a surrogate pair. */
    private int unicodeEscape() {
        int unit = codeUnit(0);
        if (unit == NONE || !Character.isSurrogate((char) unit)) {
            at += unit == NONE ? 0 : 6;
            return unit;
        }
        int low = codeUnit(6);
        if (low == NONE || !Character.isSurrogatePair((char) unit, (char) low)) {
            return NONE;
        }
        at += 12;
        return Character.toCodePoint((char) unit, (char) low);
    }

    private int codeUnit(int offset) {
        if (peek(offset) != '\\' || peek(offset + 1) != 'u') {
            return NONE;
        }
        int unit = 0;
        for (int i = 2; i < 6; i++) {
            int digit = Character.digit(peek(offset + i), 16);
            if (digit < 0) {
                return NONE;
            }
            unit = 16 * unit + digit;
        }
        return unit;
    }
}
