package io.grapevine.redis.lua;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.compiler.LuaC;

/**
 * Runs scripts in Lua 5.1. They reach nothing but their arguments and the libraries that are added here, and end at the limits of {@link ScriptLimits}.
 * For one thread at a time.
 */
public final class LuaSandbox {

    /** The chunk name of scripts in Redis. */
    public static final String SCRIPT_NAME = "user_script";
    /** LuaJ reads bytecode, too. Its first byte never begins a script. */
    private static final byte BYTECODE = 27;
    private static final Pattern MISSING_TABLE = Pattern.compile("^index expected, got (.*)$");
    private static final Pattern MISSING_FUNCTION = Pattern.compile("^attempt to call (\\w+)$");

    private final ScriptLimits limits = new ScriptLimits();
    private final ScriptGlobals globals = new ScriptGlobals();
    private final JsonFunctions json = new JsonFunctions(limits);
    private final LuaTable strings;
    private final String chunkName;

    /**
     * Makes a sandbox with the libraries {@code string}, {@code table}, {@code math}, {@code bit}, {@code cjson}, {@code cmsgpack} and {@code struct}.
     *
     * @param chunkName with which its code was {@linkplain #compile compiled}
     */
    public LuaSandbox(String chunkName) {
        this.chunkName = chunkName;
        globals.debuglib = limits;
        new BaseFunctions(this).addTo(globals);
        strings = addLibrary("string", new StringFunctions(limits)::addTo);
        addLibrary("table", new TableFunctions(limits)::addTo);
        addLibrary("math", new MathFunctions()::addTo);
        addLibrary("bit", new BitFunctions()::addTo);
        addLibrary("cjson", json::addTo);
        addLibrary("cmsgpack", new PackFunctions(limits)::addTo);
        addLibrary("struct", new StructFunctions(limits)::addTo);
        globals.set("_G", globals);
    }

    /** Adds a table with functions. To be called before the first script runs. */
    public LuaTable addLibrary(String name, Consumer<LuaTable> functions) {
        LockedTable library = new LockedTable();
        functions.accept(library);
        library.lock();
        globals.set(name, library);
        return library;
    }

    /** What the running script uses. */
    public ScriptLimits limits() {
        return limits;
    }

    public String chunkName() {
        return chunkName;
    }

    /**
     * Compiles a script. The result can run in any sandbox with this chunk name.
     *
     * @param chunkName stands in errors for the name of the script's file
     */
    public static Prototype compile(byte[] source, String chunkName) throws ScriptException {
        if (source.length > 0 && source[0] == BYTECODE) {
            throw new ScriptException(LuaValue.valueOf("the script is bytecode; allowed: text"), 0);
        }
        try {
            return LuaC.instance.compile(new ByteArrayInputStream(ArgumentTables.declare(source)), "@" + chunkName);
        } catch (LuaError e) {
            throw new ScriptException(value(e, chunkName), 0);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw new ScriptException(LuaValue.valueOf(chunkName + ": the script cannot be compiled: " + e.getMessage()), 0);
        }
    }

    /**
     * Runs a script.
     *
     * @param check looks at the result while the limits still hold
     */
    public LuaValue run(Prototype script, List<byte[]> keys, List<byte[]> arguments, Consumer<LuaValue> check) throws ScriptException {
        globals.setArguments(list(keys), list(arguments));
        limits.forgetHiddenCalls();
        return run(function(script), LuaValue.NONE, false, check);
    }

    /** As {@link #run}, for a function that code in this sandbox has made. It gets the keys and the arguments as its parameters. */
    public LuaValue call(LuaValue function, List<byte[]> keys, List<byte[]> arguments, Consumer<LuaValue> check) throws ScriptException {
        return run(function, LuaValue.varargsOf(list(keys), list(arguments)), false, check);
    }

    /**
     * Runs code that only defines functions. It sees no global variable but one table, whereas those functions see all when they are {@linkplain #call called}.
     *
     * @param names of that table
     * @param fields fills it
     */
    public void load(Prototype code, List<String> names, Consumer<LuaTable> fields) throws ScriptException {
        StrictTable table = new StrictTable();
        fields.accept(table);
        table.lock();
        LuaTable variables = new LuaTable();
        names.forEach(name -> variables.set(name, table));
        globals.restrictTo(variables);
        try {
            run(function(code), LuaValue.NONE, true, result -> {});
        } finally {
            globals.restrictTo(null);
        }
    }

    private LuaValue run(LuaValue function, Varargs arguments, boolean isLoading, Consumer<LuaValue> check) throws ScriptException {
        globals.lock();
        json.reset();
        LuaTable outerStrings = StringMethods.enter(strings);
        limits.begin(isLoading);
        try {
            LuaValue result = function.invoke(arguments).arg1();
            check.accept(result);
            return result;
        } catch (LuaError e) {
            throw failure(e);
        } catch (LimitExceeded e) {
            throw new ScriptException(e, limits.line());
        } catch (StackOverflowError e) {
            throw new ScriptException(ScriptLimits.tooDeep(), 0);
        } finally {
            limits.end();
            StringMethods.leave(outerStrings);
        }
    }

    LuaClosure function(Prototype script) {
        return new LuaClosure(script, globals);
    }

    private static LuaTable list(List<byte[]> values) {
        LuaTable table = new LuaTable(values.size(), 0);
        for (int i = 0; i < values.size(); i++) {
            table.rawset(i + 1, LuaString.valueUsing(values.get(i)));
        }
        return table;
    }

    // ---- errors

    String position(int line) {
        return line == 0 ? "" : chunkName + ":" + line + ": ";
    }

    private ScriptException failure(LuaError error) {
        if (isLocated(error, chunkName)) {
            return new ScriptException(value(error, chunkName), limits.errorLine());
        }
        LuaValue value = value(error, chunkName);
        boolean lacksPosition = value instanceof LuaString && !value.tojstring().startsWith(chunkName + ":");
        return new ScriptException(lacksPosition ? LuaValue.valueOf(position(limits.line()) + value.tojstring()) : value, limits.line());
    }

    /** Whether LuaJ knows where an error came up. It does not if that was behind {@code return}. */
    private static boolean isLocated(LuaError error, String chunkName) {
        return error.getMessage() != null && error.getMessage().startsWith("@" + chunkName + ":");
    }

    /**
     * What an error is for the script: the value that was thrown, or a message of LuaJ. LuaJ writes the position before its messages in another form than
     * Lua, and a line break behind them.
     */
    static LuaValue value(LuaError error, String chunkName) {
        LuaValue value = error.getMessageObject();
        String text = error.getMessage();
        if (value == null || text == null) {
            return value == null ? LuaValue.NIL : value;
        }
        if (!(value instanceof LuaString) || !value.tojstring().equals(text)) {
            return value;
        }
        String message = text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
        int end = message.indexOf(' ');
        boolean located = isLocated(error, chunkName) && end > 0;
        String position = located ? message.substring(1, end) + ": " : "";
        String problem = located ? message.substring(end + 1) : message;
        problem = MISSING_FUNCTION.matcher(problem).replaceFirst("attempt to call a $1 value");
        return LuaValue.valueOf(position + MISSING_TABLE.matcher(problem).replaceFirst("attempt to index a $1 value"));
    }
}
