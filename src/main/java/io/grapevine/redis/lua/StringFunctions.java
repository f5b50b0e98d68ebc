package io.grapevine.redis.lua;

import java.util.Arrays;

/** The library {@code string}. */
final class StringFunctions {

    private static final int MAX_RESULTS = 8_000;

    private final Interpreter interpreter;
    private final ScriptLimits limits;

    StringFunctions(Interpreter interpreter, ScriptLimits limits) {
        this.interpreter = interpreter;
        this.limits = limits;
    }

    void addTo(LuaTable library) {
        library.define("byte", this::bytes);
        library.define("char", this::chars);
        library.define("dump", StringFunctions::dump);
        library.define("find", arguments -> find(arguments, true));
        library.define("format", arguments -> new TextFormat(interpreter, limits, arguments).text());
        library.define("gfind", this::gmatch);
        library.define("gmatch", this::gmatch);
        library.define("gsub", this::gsub);
        library.define("len", arguments -> LuaNumber.of(arguments.text(1).length()));
        library.define("lower", arguments -> changeCase(arguments, 'A', 32));
        library.define("match", arguments -> find(arguments, false));
        library.define("rep", this::rep);
        library.define("reverse", this::reverse);
        library.define("sub", this::sub);
        library.define("upper", arguments -> changeCase(arguments, 'a', -32));
    }

    /** Where a position is that may count from the end. */
    private static int position(int index, int length) {
        return index >= 0 ? index : Math.max(0, length + index + 1);
    }

    /** Redis lets a script dump a function, but never load the dump. So the signature of bytecode is all it needs. */
    private static Varargs dump(FunctionArguments arguments) {
        if (!(arguments.get(1) instanceof LuaFunction)) {
            throw arguments.wrongType(1, "function");
        } else if (!(arguments.get(1) instanceof LuaClosure)) {
            throw new LuaError("unable to dump given function");
        }
        return LuaString.of("\033Lua");
    }

    // ---- parts and letters

    private Varargs bytes(FunctionArguments arguments) {
        LuaString text = arguments.text(1);
        int from = position(arguments.integer(2, 1), text.length());
        int to = Math.min(text.length(), position(arguments.integer(3, from), text.length()));
        int first = Math.max(1, from);
        if (to - first >= MAX_RESULTS) {
            throw new LuaError("string slice too long; allowed: " + MAX_RESULTS + " bytes");
        }
        LuaValue[] codes = new LuaValue[Math.max(0, to - first + 1)];
        limits.use(codes.length);
        for (int i = 0; i < codes.length; i++) {
            codes[i] = LuaNumber.of(text.bytes()[first - 1 + i] & 0xff);
        }
        return Varargs.of(codes);
    }

    private Varargs chars(FunctionArguments arguments) {
        byte[] letters = new byte[arguments.count()];
        limits.useString(letters.length);
        for (int i = 0; i < letters.length; i++) {
            int code = arguments.integer(i + 1);
            if (code < 0 || code > 255) {
                throw arguments.error(i + 1, "invalid value");
            }
            letters[i] = (byte) code;
        }
        return LuaString.wrap(letters);
    }

    private Varargs sub(FunctionArguments arguments) {
        LuaString text = arguments.text(1);
        int from = Math.max(1, position(arguments.integer(2), text.length()));
        int to = Math.min(text.length(), position(arguments.integer(3, -1), text.length()));
        if (from > to) {
            return LuaString.EMPTY;
        }
        limits.useString(to - from + 1L);
        return text.substring(from - 1, to);
    }

    private Varargs rep(FunctionArguments arguments) {
        LuaString text = arguments.text(1);
        long length = (long) text.length() * Math.max(0, arguments.integer(2));
        limits.useString(length);
        byte[] all = new byte[(int) length];
        for (int at = 0; at < all.length; at += text.length()) {
            System.arraycopy(text.bytes(), 0, all, at, text.length());
        }
        return LuaString.wrap(all);
    }

    private Varargs reverse(FunctionArguments arguments) {
        LuaString text = arguments.text(1);
        limits.useString(text.length());
        byte[] letters = new byte[text.length()];
        for (int i = 0; i < letters.length; i++) {
            letters[i] = text.bytes()[letters.length - 1 - i];
        }
        return LuaString.wrap(letters);
    }

    private Varargs changeCase(FunctionArguments arguments, char first, int difference) {
        LuaString text = arguments.text(1);
        limits.useString(text.length());
        byte[] letters = text.bytes().clone();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] >= first && letters[i] < first + 26) {
                letters[i] += (byte) difference;
            }
        }
        return LuaString.wrap(letters);
    }

    // ---- patterns

    private LuaPattern pattern(byte[] text, byte[] pattern) {
        limits.use((text.length + (long) pattern.length) / 64);
        return new LuaPattern(limits, text, pattern);
    }

    private static boolean isAnchored(byte[] pattern) {
        return pattern.length > 0 && pattern[0] == '^';
    }

    private Varargs find(FunctionArguments arguments, boolean withPosition) {
        byte[] text = arguments.text(1).bytes();
        byte[] pattern = arguments.text(2).bytes();
        int from = Math.min(text.length, Math.max(0, position(arguments.integer(3, 1), text.length) - 1));
        if (withPosition && (arguments.get(4).isTrue() || isPlain(pattern))) {
            int at = indexOf(text, pattern, from);
            return at < 0 ? LuaValue.NIL : Varargs.of(LuaNumber.of(at + 1), LuaNumber.of(at + pattern.length));
        }
        boolean anchored = isAnchored(pattern);
        LuaPattern matcher = pattern(text, pattern);
        for (int at = from; at <= text.length; at++) {
            int end = matcher.match(at, anchored ? 1 : 0);
            if (end != LuaPattern.NO_MATCH) {
                if (!withPosition) {
                    return matcher.values(at, end);
                }
                Varargs captures = matcher.captureCount() == 0 ? Varargs.NONE : matcher.values(at, end);
                return captures.prepend(LuaNumber.of(end)).prepend(LuaNumber.of(at + 1));
            }
            if (anchored) {
                break;
            }
            limits.use(1);
        }
        return LuaValue.NIL;
    }

    private static boolean isPlain(byte[] pattern) {
        for (byte letter : pattern) {
            if ("^$*+?.([%-".indexOf(letter) >= 0) {
                return false;
            }
        }
        return true;
    }

    private int indexOf(byte[] text, byte[] part, int from) {
        for (int at = from; at <= text.length - part.length; at++) {
            int same = Arrays.mismatch(text, at, at + part.length, part, 0, part.length);
            if (same < 0) {
                return at;
            }
            limits.use(same / 64 + (at & 7) / 7);
        }
        return -1;
    }

    private Varargs gmatch(FunctionArguments arguments) {
        byte[] text = arguments.text(1).bytes();
        LuaPattern matcher = pattern(text, arguments.text(2).bytes());
        limits.useUntraced(text.length + (long) arguments.text(2).length() + LuaHeap.OBJECT_BYTES);
        int[] next = {0};
        return new LibraryFunction(nothing -> {
            for (int at = next[0]; at <= text.length; at++) {
                int end = matcher.match(at, 0);
                if (end != LuaPattern.NO_MATCH) {
                    next[0] = end == at ? end + 1 : end;
                    return matcher.values(at, end);
                }
                limits.use(1);
            }
            next[0] = text.length + 1;
            return Varargs.NONE;
        });
    }

    private Varargs gsub(FunctionArguments arguments) {
        byte[] text = arguments.text(1).bytes();
        byte[] pattern = arguments.text(2).bytes();
        LuaValue replacement = arguments.get(3);
        if (LuaText.of(replacement) == null
                && !(replacement instanceof LuaTable || replacement instanceof LuaFunction)) {
            throw arguments.error(3, "string/function/table expected");
        }
        int most = arguments.integer(4, Integer.MAX_VALUE);
        boolean anchored = isAnchored(pattern);
        LuaPattern matcher = pattern(text, pattern);
        TextBuilder result = new TextBuilder(limits);
        int at = 0;
        int count = 0;
        while (count < most) {
            limits.use(1);
            int end = matcher.match(at, anchored ? 1 : 0);
            if (end != LuaPattern.NO_MATCH) {
                count++;
                replace(result, matcher, replacement, text, at, end);
            }
            if (end > at) {
                at = end;
            } else if (at < text.length) {
                result.add(text[at++]);
            } else {
                break;
            }
            if (anchored) {
                break;
            }
        }
        return Varargs.of(result.add(text, at, text.length).text(), LuaNumber.of(count));
    }

    private void replace(TextBuilder result, LuaPattern matcher, LuaValue replacement, byte[] text, int from, int to) {
        LuaString template = LuaText.of(replacement);
        if (template != null) {
            expand(result, matcher, template.bytes(), from, to);
            return;
        }
        limits.onHiddenCalls();
        LuaValue value = replacement instanceof LuaTable
                ? interpreter.operators().index(replacement, matcher.value(0, from, to), null)
                : interpreter.call(replacement, matcher.values(from, to)).first();
        LuaString found = LuaText.of(value);
        if (found != null) {
            result.add(found);
        } else if (!value.isTrue()) {
            result.add(text, from, to);
        } else {
            throw new LuaError("invalid replacement value (a " + value.typeName() + ")");
        }
    }

    private static void expand(TextBuilder result, LuaPattern matcher, byte[] template, int from, int to) {
        for (int i = 0; i < template.length; i++) {
            int end = i;
            while (end < template.length && template[end] != '%') {
                end++;
            }
            result.add(template, i, end);
            if (end + 1 >= template.length) {
                result.add(template, end, template.length);
                return;
            }
            i = end + 1;
            int name = template[i];
            if (name == '0') {
                result.add(matcher.whole(from, to));
            } else if (name >= '1' && name <= '9') {
                LuaString part = LuaText.of(matcher.value(name - '1', from, to));
                result.add(part == null ? LuaString.EMPTY : part);
            } else {
                result.add(name);
            }
        }
    }
}
