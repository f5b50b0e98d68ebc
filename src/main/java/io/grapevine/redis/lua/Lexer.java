package io.grapevine.redis.lua;

import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Splits source code into tokens (Lua 5.1 Reference Manual, section 2.1). Each character stands for one byte. */
final class Lexer {

    static final String NAME = "<name>";
    static final String NUMBER = "<number>";
    static final String STRING = "<string>";
    static final String END = "<eof>";

    private static final Set<String> KEYWORDS = Set.of("and", "break", "do", "else", "elseif", "end", "false", "for",
            "function", "if", "in", "local", "nil", "not", "or", "repeat", "return", "then", "true", "until", "while");
    private static final List<String> LONG_SYMBOLS = List.of("...", "..", "==", "~=", "<=", ">=", "::");
    private static final String ESCAPES = "abfnrtv";
    private static final String ESCAPED = "\007\b\f\n\r\t\013";
    private static final int NONE = -1;
    private static final int MAX_QUOTED = 200;

    /**
     * A token.
     *
     * @param kind a keyword or a symbol itself, or one of the constants of the lexer
     * @param value of a number or a string; otherwise nil
     * @param line where the token ends
     */
    record Token(String kind, String text, LuaValue value, int line) {}

    private final String source;
    private final String chunkName;
    private int at;
    private int line = 1;

    private Token current;
    private @Nullable Token ahead;
    private int previousLine = 1;

    Lexer(String source, String chunkName) {
        this.source = source;
        this.chunkName = chunkName;
        // A first line such as "#!lua name=queue" is no code.
        if (peek(0) == '#') {
            skipWhile(letter -> !isLineBreak(letter));
        }
        current = scan();
    }

    Token current() {
        return current;
    }

    /** The line of the last token that was consumed. */
    int previousLine() {
        return previousLine;
    }

    boolean isAt(String kind) {
        return current.kind.equals(kind);
    }

    boolean isFollowedBy(String kind) {
        if (ahead == null) {
            ahead = scan();
        }
        return ahead.kind.equals(kind);
    }

    /** Consumes the current token, and returns it. */
    Token take() {
        Token taken = current;
        previousLine = taken.line;
        current = ahead == null ? scan() : ahead;
        ahead = null;
        return taken;
    }

    boolean accept(String kind) {
        boolean isThere = isAt(kind);
        if (isThere) {
            take();
        }
        return isThere;
    }

    Token expect(String kind) {
        if (!isAt(kind)) {
            throw error("'" + kind + "' expected");
        }
        return take();
    }

    void expectClosing(String kind, Token opening) {
        if (!isAt(kind) && opening.line != current.line) {
            throw error("'" + kind + "' expected (to close '" + opening.kind + "' at line " + opening.line + ")");
        }
        expect(kind);
    }

    /** A syntax error at the current token. */
    LuaError error(String problem) {
        return error(problem, current.text);
    }

    private LuaError error(String problem, String near) {
        String quoted = near.substring(0, Math.min(near.length(), MAX_QUOTED));
        return new LuaError(LuaString.ofLatin1(chunkName + ":" + line + ": " + problem + " near '" + quoted + "'"));
    }

    // ---- characters

    private int peek(int offset) {
        return at + offset < source.length() ? source.charAt(at + offset) : NONE;
    }

    private static boolean isDigit(int letter) {
        return letter >= '0' && letter <= '9';
    }

    private static boolean isWordPart(int letter) {
        return isDigit(letter) || letter == '_' || letter >= 'a' && letter <= 'z' || letter >= 'A' && letter <= 'Z';
    }

    private static boolean isLineBreak(int letter) {
        return letter == '\n' || letter == '\r';
    }

    /** Skips a line break, if there is one: CR, LF, or both in any order. */
    private boolean skipLineBreak() {
        if (!isLineBreak(peek(0))) {
            return false;
        }
        at += isLineBreak(peek(1)) && peek(1) != peek(0) ? 2 : 1;
        line++;
        return true;
    }

    private void skipWhile(IntPredicate condition) {
        while (peek(0) != NONE && condition.test(peek(0))) {
            at++;
        }
    }

    // ---- tokens

    private Token scan() {
        skipSpaceAndComments();
        int from = at;
        int first = peek(0);
        if (first == NONE) {
            return new Token(END, END, LuaValue.NIL, line);
        } else if (isDigit(first) || first == '.' && isDigit(peek(1))) {
            return number();
        } else if (isWordPart(first)) {
            skipWhile(Lexer::isWordPart);
            String word = source.substring(from, at);
            return new Token(KEYWORDS.contains(word) ? word : NAME, word, LuaValue.NIL, line);
        } else if (first == '"' || first == '\'' || longBracketLevel() != NONE) {
            LuaString value = LuaString.ofLatin1(first == '[' ? longString("string") : quotedString());
            return new Token(STRING, source.substring(from, at), value, line);
        }
        String symbol = symbol();
        at += symbol.length();
        return new Token(symbol, symbol, LuaValue.NIL, line);
    }

    private String symbol() {
        for (String symbol : LONG_SYMBOLS) {
            if (source.startsWith(symbol, at)) {
                return symbol;
            }
        }
        return source.substring(at, at + 1);
    }

    private void skipSpaceAndComments() {
        while (Numerals.isSpace(peek(0)) || source.startsWith("--", at)) {
            if (peek(0) == '-') {
                at += 2;
                if (longBracketLevel() == NONE) {
                    skipWhile(letter -> !isLineBreak(letter));
                } else {
                    longString("comment");
                }
            } else if (!skipLineBreak()) {
                at++;
            }
        }
    }

    private Token number() {
        int from = at;
        skipWhile(letter -> isDigit(letter) || letter == '.');
        if ((peek(0) == 'e' || peek(0) == 'E') && (peek(1) == '+' || peek(1) == '-')) {
            at += 2;
        }
        skipWhile(Lexer::isWordPart);
        String text = source.substring(from, at);
        LuaValue value = Numerals.parse(text);
        if (value.isNil()) {
            throw error("malformed number", text);
        }
        return new Token(NUMBER, text, value, line);
    }

    private String quotedString() {
        char quote = source.charAt(at++);
        StringBuilder text = new StringBuilder();
        while (peek(0) != quote) {
            if (peek(0) == NONE || isLineBreak(peek(0))) {
                throw error("unfinished string", peek(0) == NONE ? END : quote + text.toString());
            }
            char letter = source.charAt(at++);
            int code = letter == '\\' && peek(0) != NONE ? escape() : letter;
            if (code > 0xff) {
                throw error("escape sequence too large", quote + text.toString());
            }
            text.append((char) code);
        }
        at++;
        return text.toString();
    }

    /** An unknown escape stands for its letter. In Lua 5.1, that includes {@code x} and {@code z}. */
    private int escape() {
        if (skipLineBreak()) {
            return '\n';
        } else if (!isDigit(peek(0))) {
            char letter = source.charAt(at++);
            return ESCAPES.indexOf(letter) < 0 ? letter : ESCAPED.charAt(ESCAPES.indexOf(letter));
        }
        int code = 0;
        for (int i = 0; i < 3 && isDigit(peek(0)); i++) {
            code = 10 * code + source.charAt(at++) - '0';
        }
        return code;
    }

    /** The number of equal signs in the opening long bracket that begins here, or {@link #NONE}. */
    private int longBracketLevel() {
        if (peek(0) != '[') {
            return NONE;
        }
        int level = 0;
        while (peek(level + 1) == '=') {
            level++;
        }
        return peek(level + 1) == '[' ? level : NONE;
    }

    private String longString(String role) {
        String closing = "]" + "=".repeat(longBracketLevel()) + "]";
        at += closing.length();
        skipLineBreak();
        StringBuilder text = new StringBuilder();
        while (!source.startsWith(closing, at)) {
            if (peek(0) == NONE) {
                throw error("unfinished long " + role, END);
            }
            text.append(skipLineBreak() ? '\n' : source.charAt(at++));
        }
        at += closing.length();
        return text.toString();
    }
}
