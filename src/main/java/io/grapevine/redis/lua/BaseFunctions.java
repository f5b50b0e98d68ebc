package io.grapevine.redis.lua;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The functions of Lua 5.1 without a table of their own. Those that reach files, other threads or bytecode are missing. */
final class BaseFunctions {

    private static final Varargs NOTHING = LuaValue.NONE;
    private static final int MAX_RESULTS = 8_000;
    private static final int STEPS_PER_ERROR = 300;
    private static final LuaString ERROR = LuaValue.valueOf("err");
    private static final LuaString METATABLE = LuaValue.valueOf("__metatable");
    private static final LuaString MODE = LuaValue.valueOf("__mode");
    private static final LuaString TOSTRING = LuaValue.valueOf("__tostring");

    /** About what the code takes that {@code loadstring} compiles. */
    private static final int COMPILED_BYTES_PER_LETTER = 8;

    private final LuaSandbox sandbox;
    private final ScriptLimits limits;

    BaseFunctions(LuaSandbox sandbox) {
        this.sandbox = sandbox;
        this.limits = sandbox.limits();
    }

    void addTo(LuaTable globals) {
        LibraryFunction.add(globals, "assert", this::check);
        LibraryFunction.add(globals, "collectgarbage", arguments -> LuaValue.ZERO);
        LibraryFunction.add(globals, "error", this::error);
        LibraryFunction.add(globals, "getmetatable", BaseFunctions::getmetatable);
        LibraryFunction.add(globals, "setmetatable", this::setmetatable);
        LibraryFunction.add(globals, "loadstring", this::load);
        LibraryFunction.add(globals, "load", this::load);
        LibraryFunction.add(globals, "next", arguments -> arguments.table(1).next(arguments.get(2)));
        LuaValue next = globals.get("next");
        LibraryFunction.add(globals, "pairs", arguments -> LuaValue.varargsOf(next, arguments.table(1), LuaValue.NIL));
        LuaValue step = new LibraryFunction("ipairs", arguments -> step(arguments.table(1), arguments.integer(2) + 1));
        LibraryFunction.add(globals, "ipairs", arguments -> LuaValue.varargsOf(step, arguments.table(1), LuaValue.ZERO));
        LibraryFunction.add(globals, "pcall", arguments -> protect(arguments.any(1), arguments.all().subargs(2), null));
        LibraryFunction.add(globals, "xpcall", arguments -> protect(arguments.any(1), NOTHING, arguments.any(2)));
        LibraryFunction.add(globals, "rawequal", arguments -> LuaValue.valueOf(arguments.any(1).raweq(arguments.any(2))));
        LibraryFunction.add(globals, "rawget", arguments -> arguments.table(1).rawget(arguments.any(2)));
        LibraryFunction.add(globals, "rawset", this::rawset);
        LibraryFunction.add(globals, "select", BaseFunctions::select);
        LibraryFunction.add(globals, "tonumber", BaseFunctions::tonumber);
        LibraryFunction.add(globals, "tostring", arguments -> tostring(arguments.any(1)));
        LibraryFunction.add(globals, "type", arguments -> LuaValue.valueOf(arguments.any(1).typename()));
        LibraryFunction.add(globals, "unpack", this::unpack);
        globals.set("_VERSION", LuaValue.valueOf("Lua 5.1"));
    }

    // ---- errors

    private Varargs check(FunctionArguments arguments) {
        if (arguments.any(1).toboolean()) {
            return arguments.all();
        }
        throw new LuaError(arguments.count() > 1 ? arguments.get(2) : LuaValue.valueOf("assertion failed!"));
    }

    private Varargs error(FunctionArguments arguments) {
        LuaValue message = arguments.get(1);
        int level = arguments.integer(2, 1);
        if (level > 0 && message instanceof LuaString text) {
            message = LuaText.ofBytes(sandbox.position(limits.line(level))).concat(text);
        }
        throw new LuaError(message);
    }

    private Varargs protect(LuaValue function, Varargs arguments, @Nullable LuaValue handler) {
        limits.onHiddenCalls();
        try {
            return LuaValue.varargsOf(LuaValue.TRUE, function.invoke(arguments));
        } catch (LuaError e) {
            limits.use(STEPS_PER_ERROR);
            LuaValue error = LuaSandbox.value(e, sandbox.chunkName());
            return LuaValue.varargsOf(LuaValue.FALSE, handler == null ? text(error) : handler.call(error));
        }
    }

    /** The error of a command is a table with its text. As in Redis, {@code pcall} returns only that, and so scripts can search in it. */
    private static LuaValue text(LuaValue error) {
        return error instanceof LuaTable table && table.rawget(ERROR) instanceof LuaString text ? text : error;
    }

    private Varargs load(FunctionArguments arguments) {
        LuaString source = arguments.text(1);
        limits.useUntraced((long) COMPILED_BYTES_PER_LETTER * source.length() + LuaHeap.OBJECT_BYTES);
        try {
            return sandbox.function(LuaSandbox.compile(LuaText.bytes(source), sandbox.chunkName()));
        } catch (ScriptException e) {
            return LuaValue.varargsOf(LuaValue.NIL, e.value());
        }
    }

    // ---- tables

    private static Varargs getmetatable(FunctionArguments arguments) {
        LuaTable table = arguments.tableOrNull(1);
        LuaValue metatable = table == null ? null : table.getmetatable();
        if (metatable == null) {
            return LuaValue.NIL;
        }
        LuaValue shown = metatable.rawget(METATABLE);
        return shown.isnil() ? metatable : shown;
    }

    private Varargs setmetatable(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        LuaValue metatable = arguments.get(2);
        LuaValue old = table.getmetatable();
        if (!metatable.isnil() && !metatable.istable()) {
            throw arguments.wrongType(2, "nil or table");
        }
        if (old != null && !old.rawget(METATABLE).isnil()) {
            throw new LuaError("cannot change a protected metatable");
        }
        // The result of a script must not depend on the garbage collector.
        if (metatable.istable() && !metatable.rawget(MODE).isnil()) {
            throw new LuaError("weak tables are not supported");
        }
        limits.onHiddenCalls();
        table.setmetatable(metatable.isnil() ? null : metatable);
        return table;
    }

    private Varargs rawset(FunctionArguments arguments) {
        LuaValue key = arguments.any(2);
        if (!key.isvalidkey()) {
            throw new LuaError("table index is " + (key.isnil() ? "nil" : "NaN"));
        }
        limits.useValue();
        arguments.table(1).rawset(key, arguments.any(3));
        return arguments.get(1);
    }

    private static Varargs step(LuaTable table, int index) {
        LuaValue value = table.get(index);
        return value.isnil() ? LuaValue.NIL : LuaValue.varargsOf(LuaValue.valueOf(index), value);
    }

    private Varargs unpack(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        int from = arguments.integer(2, 1);
        int to = arguments.get(3).isnil() ? table.rawlen() : arguments.integer(3);
        long count = (long) to - from + 1;
        if (count <= 0) {
            return NOTHING;
        }
        if (count > MAX_RESULTS) {
            throw new LuaError("too many results to unpack; allowed: " + MAX_RESULTS);
        }
        limits.use(count);
        LuaValue[] values = new LuaValue[(int) count];
        for (int i = 0; i < values.length; i++) {
            values[i] = table.get(from + i);
        }
        return LuaValue.varargsOf(values);
    }

    // ---- values

    private static Varargs select(FunctionArguments arguments) {
        if (arguments.any(1) instanceof LuaString text && text.tojstring().equals("#")) {
            return LuaValue.valueOf(arguments.count() - 1);
        }
        int index = arguments.integer(1);
        int from = index < 0 ? arguments.count() + index + 1 : index + 1;
        if (index == 0 || from < 2) {
            throw arguments.error(1, "index out of range");
        }
        return from > arguments.count() ? NOTHING : arguments.all().subargs(from);
    }

    private static Varargs tonumber(FunctionArguments arguments) {
        int base = arguments.integer(2, 10);
        LuaValue value = arguments.any(1);
        if (base == 10) {
            return value.tonumber();
        }
        if (base < Character.MIN_RADIX || base > Character.MAX_RADIX) {
            throw arguments.error(2, "base out of range");
        }
        String digits = arguments.text(1).tojstring().strip().toLowerCase(Locale.ROOT);
        try {
            return LuaValue.valueOf((double) Long.parseLong(base == 16 && digits.startsWith("0x") ? digits.substring(2) : digits, base));
        } catch (NumberFormatException e) {
            return LuaValue.NIL;
        }
    }

    static LuaValue tostring(LuaValue value) {
        LuaValue metatable = value instanceof LuaTable table ? table.getmetatable() : null;
        LuaValue own = metatable == null ? LuaValue.NIL : metatable.rawget(TOSTRING);
        if (!own.isnil()) {
            return own.call(value);
        }
        LuaString text = LuaText.of(value);
        return text != null ? text : LuaValue.valueOf(value.isnil() || value.isboolean() ? value.tojstring() : address(value));
    }

    /** Not a real address, but as in Lua different values have different ones. */
    private static String address(LuaValue value) {
        return value.typename() + ": 0x" + String.format(Locale.ROOT, "%012x", System.identityHashCode(value));
    }
}
