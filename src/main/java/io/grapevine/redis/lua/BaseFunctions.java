package io.grapevine.redis.lua;

import org.jspecify.annotations.Nullable;

/** The functions of Lua 5.1 without a table of their own. Those that reach files, other threads or bytecode are missing. */
final class BaseFunctions {

    private static final int MAX_RESULTS = 8_000;
    private static final int STEPS_PER_ERROR = 300;
    private static final LuaString ERROR = LuaString.of("err");
    private static final LuaString METATABLE = LuaString.of("__metatable");
    private static final LuaString MODE = LuaString.of("__mode");
    private static final LuaString TOSTRING = LuaString.of("__tostring");

    /** About what the compiler takes besides the code that it makes. */
    private static final int COMPILER_BYTES_PER_LETTER = 16;
    /** How much of its first line names a chunk of {@code loadstring}. */
    private static final int MAX_CHUNK_NAME = 43;

    private final Interpreter interpreter;
    private final ScriptLimits limits;

    BaseFunctions(Interpreter interpreter, ScriptLimits limits) {
        this.interpreter = interpreter;
        this.limits = limits;
    }

    void addTo(LuaTable globals) {
        globals.define("assert", BaseFunctions::check);
        globals.define("collectgarbage", arguments -> LuaNumber.of(0));
        globals.define("error", this::error);
        globals.define("gcinfo", arguments -> LuaNumber.of(0));
        globals.define("getmetatable", BaseFunctions::getmetatable);
        globals.define("setmetatable", this::setmetatable);
        globals.define("loadstring", this::loadstring);
        globals.define("load", this::load);
        LuaValue next = new LibraryFunction(arguments -> arguments.table(1).next(arguments.get(2), limits));
        globals.set("next", next);
        globals.define("pairs", arguments -> Varargs.of(next, arguments.table(1), LuaValue.NIL));
        LuaValue step = new LibraryFunction(arguments -> step(arguments.table(1), arguments.integer(2) + 1));
        globals.define("ipairs", arguments -> Varargs.of(step, arguments.table(1), LuaNumber.of(0)));
        globals.define("pcall", arguments -> protect(arguments.any(1), arguments.all().skip(1), null));
        globals.define("xpcall", arguments -> protect(arguments.any(1), Varargs.NONE, arguments.any(2)));
        globals.define("rawequal", arguments -> LuaValue.of(arguments.any(1).equals(arguments.any(2))));
        globals.define("rawget", arguments -> arguments.table(1).get(arguments.any(2)));
        globals.define("rawset", this::rawset);
        globals.define("select", BaseFunctions::select);
        globals.define("tonumber", BaseFunctions::tonumber);
        globals.define("tostring", arguments -> tostring(interpreter, arguments.any(1)));
        globals.define("type", arguments -> LuaString.of(arguments.any(1).typeName()));
        globals.define("unpack", this::unpack);
        globals.set("_VERSION", LuaString.of("Lua 5.1"));
    }

    // ---- errors

    private static Varargs check(FunctionArguments arguments) {
        if (arguments.any(1).isTrue()) {
            return arguments.all();
        } else if (arguments.get(2).isNil()) {
            throw new LuaError("assertion failed!");
        }
        LuaString text = LuaText.of(arguments.get(2));
        throw text == null ? new LuaError(arguments.get(2)) : new LuaError(text.latin1());
    }

    private Varargs error(FunctionArguments arguments) {
        int level = arguments.integer(2, 1);
        LuaString text = LuaText.of(arguments.get(1));
        if (text == null || level <= 0) {
            throw new LuaError(arguments.get(1));
        }
        limits.useString(text.length());
        throw level == 1 ? new LuaError(text.latin1())
                : new LuaError(LuaString.ofLatin1(limits.position(level) + text.latin1()));
    }

    private Varargs protect(LuaValue function, Varargs arguments, @Nullable LuaValue handler) {
        limits.onHiddenCalls();
        try {
            Varargs results = interpreter.call(function, arguments);
            limits.use(results.count());
            return results.prepend(LuaValue.TRUE);
        } catch (LuaError e) {
            limits.use(STEPS_PER_ERROR);
            limits.onAllocated(e.value() instanceof LuaString message ? message.length() : 0);
            return Varargs.of(LuaValue.FALSE, handler == null ? text(e.value()) : handle(handler, e.value()));
        }
    }

    private LuaValue handle(LuaValue handler, LuaValue error) {
        try {
            return interpreter.call(handler, error).first();
        } catch (LuaError e) {
            return LuaString.of("error in error handling");
        }
    }

    /** The error of a command is a table with its text. As in Redis, {@code pcall} returns only that, and so scripts can search in it. */
    private static LuaValue text(LuaValue error) {
        return error instanceof LuaTable table && table.get(ERROR) instanceof LuaString text ? text : error;
    }

    /** Compiles the pieces that a function returns. Unlike in Redis, a string is accepted too. */
    private Varargs load(FunctionArguments arguments) {
        if (arguments.get(1) instanceof LuaString) {
            return loadstring(arguments);
        }
        LuaValue reader = arguments.function(1);
        LuaString origin = arguments.get(2).isNil() ? LuaString.of("=(load)") : arguments.text(2);
        TextBuilder source = new TextBuilder(limits);
        limits.onHiddenCalls();
        try {
            for (LuaString piece = readPiece(reader); piece.length() > 0; piece = readPiece(reader)) {
                source.add(piece);
            }
        } catch (LuaError e) {
            limits.use(STEPS_PER_ERROR);
            limits.onAllocated(e.value() instanceof LuaString message ? message.length() : 0);
            return Varargs.of(LuaValue.NIL, e.value());
        }
        return compile(source.text(), origin);
    }

    private LuaString readPiece(LuaValue reader) {
        LuaValue result = interpreter.call(reader, Varargs.NONE).first();
        LuaString piece = result.isNil() ? LuaString.EMPTY : LuaText.of(result);
        if (piece == null) {
            throw new LuaError(LuaString.ofLatin1(limits.position(1) + "reader function must return a string"));
        }
        return piece;
    }

    private Varargs loadstring(FunctionArguments arguments) {
        LuaString source = arguments.text(1);
        return compile(source, arguments.get(2).isNil() ? source : arguments.text(2));
    }

    private Varargs compile(LuaString source, LuaString origin) {
        limits.checkMemory((long) COMPILER_BYTES_PER_LETTER * source.length());
        limits.use(source.length());
        String name = chunkName(origin.latin1());
        try {
            return new LuaClosure(LuaSandbox.compile(source.bytes(), name, limits::useUntraced));
        } catch (ScriptException e) {
            return Varargs.of(LuaValue.NIL, e.value());
        }
    }

    private static String chunkName(String origin) {
        String line = origin.substring(0, Math.min(origin.length(), MAX_CHUNK_NAME)).lines().findFirst().orElse("");
        if (line.startsWith("=") || line.startsWith("@")) {
            return line.substring(1);
        }
        return "[string \"" + line + (line.length() < origin.length() ? "..." : "") + "\"]";
    }

    // ---- tables

    private static Varargs getmetatable(FunctionArguments arguments) {
        LuaTable metatable = arguments.get(1) instanceof LuaTable table ? table.metatable() : null;
        if (metatable == null) {
            return LuaValue.NIL;
        }
        LuaValue shown = metatable.get(METATABLE);
        return shown.isNil() ? metatable : shown;
    }

    private Varargs setmetatable(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        LuaTable metatable = arguments.get(2) instanceof LuaTable given ? given : null;
        if (metatable == null && !arguments.get(2).isNil()) {
            throw arguments.error(2, "nil or table expected");
        }
        if (!Operators.metamethod(table, METATABLE).isNil()) {
            throw new LuaError("cannot change a protected metatable");
        }
        // The result of a script must not depend on the garbage collector.
        if (metatable != null && !metatable.get(MODE).isNil()) {
            throw new LuaError("weak tables are not supported");
        }
        limits.onHiddenCalls();
        table.setMetatable(metatable);
        return table;
    }

    private Varargs rawset(FunctionArguments arguments) {
        limits.useValue();
        arguments.table(1).set(arguments.any(2), arguments.any(3));
        return arguments.get(1);
    }

    private static Varargs step(LuaTable table, int index) {
        LuaValue value = table.get(index);
        return value.isNil() ? Varargs.NONE : Varargs.of(LuaNumber.of(index), value);
    }

    private Varargs unpack(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        int from = arguments.integer(2, 1);
        int to = arguments.get(3).isNil() ? table.length() : arguments.integer(3);
        long count = (long) to - from + 1;
        if (count <= 0) {
            return Varargs.NONE;
        }
        if (count > MAX_RESULTS) {
            throw new LuaError("too many results to unpack; allowed: " + MAX_RESULTS);
        }
        limits.use(count);
        LuaValue[] values = new LuaValue[(int) count];
        for (int i = 0; i < values.length; i++) {
            values[i] = table.get(from + i);
        }
        return Varargs.of(values);
    }

    // ---- values

    private static Varargs select(FunctionArguments arguments) {
        if (arguments.get(1) instanceof LuaString text && text.length() > 0 && text.bytes()[0] == '#') {
            return LuaNumber.of(arguments.count() - 1);
        }
        int index = arguments.integer(1);
        int skipped = index < 0 ? arguments.count() + index : Math.min(index, arguments.count());
        if (skipped < 1) {
            throw arguments.error(1, "index out of range");
        }
        return arguments.all().skip(skipped);
    }

    private static Varargs tonumber(FunctionArguments arguments) {
        int base = arguments.integer(2, 10);
        if (base == 10) {
            return arguments.any(1).toNumber();
        }
        LuaString digits = arguments.text(1);
        if (base < Character.MIN_RADIX || base > Character.MAX_RADIX) {
            throw arguments.error(2, "base out of range");
        }
        return Numerals.parse(digits.latin1(), base);
    }

    static LuaValue tostring(Interpreter interpreter, LuaValue value) {
        LuaValue own = Operators.metamethod(value, TOSTRING);
        if (!own.isNil()) {
            return interpreter.call(own, value).first();
        }
        return value instanceof LuaString ? value : LuaString.of(value.toString());
    }
}
