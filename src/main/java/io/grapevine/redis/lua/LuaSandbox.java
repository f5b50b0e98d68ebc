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
import org.luaj.vm2.compiler.LuaC;

/**
 * Runs scripts in Lua 5.1. They reach nothing but their arguments and the libraries that are added here, and end at the limits of {@link ScriptLimits}.
 * For one thread.
 */
public final class LuaSandbox {

    /** Stands in errors for the name of the script's file. */
    public static final String SCRIPT_NAME = "user_script";
    private static final String SOURCE = "@" + SCRIPT_NAME;
    /** LuaJ reads bytecode, too. Its first byte never begins a script. */
    private static final byte BYTECODE = 27;
    private static final int STACK_HEADROOM = 1_000;
    private static final Pattern MISSING_TABLE = Pattern.compile("^index expected, got (.*)$");
    private static final Pattern MISSING_FUNCTION = Pattern.compile("^attempt to call (\\w+)$");

    private final ScriptLimits limits = new ScriptLimits();
    private final ScriptGlobals globals = new ScriptGlobals();
    private final JsonFunctions json = new JsonFunctions(limits);
    private final LuaTable strings;

    /** Makes a sandbox with the libraries {@code string}, {@code table}, {@code math}, {@code bit}, {@code cjson}, {@code cmsgpack} and {@code struct}. */
    public LuaSandbox() {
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

    /** Compiles a script. The result can run in any sandbox. */
    public static Prototype compile(byte[] source) throws ScriptException {
        if (source.length > 0 && source[0] == BYTECODE) {
            throw new ScriptException(LuaValue.valueOf("the script is bytecode; allowed: text"), 0);
        }
        try {
            return LuaC.instance.compile(new ByteArrayInputStream(ArgumentTables.declare(source)), SOURCE);
        } catch (LuaError e) {
            throw new ScriptException(value(e), 0);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw new ScriptException(LuaValue.valueOf(SCRIPT_NAME + ": the script cannot be compiled: " + e.getMessage()), 0);
        }
    }

    /**
     * Runs a script. What it has done until it fails stands.
     *
     * @param check looks at the result while the limits still hold
     */
    public LuaValue run(Prototype script, List<byte[]> keys, List<byte[]> arguments, Consumer<LuaValue> check) throws ScriptException {
        globals.lock();
        globals.setArguments(list(keys), list(arguments));
        json.reset();
        StringMethods.enter(strings);
        limits.begin();
        try {
            LuaValue result = function(script).call();
            check.accept(result);
            return result;
        } catch (LuaError e) {
            throw failure(e);
        } catch (LimitExceeded e) {
            throw new ScriptException(LuaValue.valueOf(e.getMessage()), limits.line());
        } catch (StackOverflowError e) {
            throw new ScriptException(LuaValue.valueOf(ScriptLimits.tooDeep().getMessage()), 0);
        } finally {
            limits.end();
            StringMethods.leave();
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

    /**
     * Makes sure that there is enough stack left. To be called by library functions before they change anything outside of the sandbox: a script can nest
     * calls of metatables that {@link ScriptLimits} does not see.
     */
    public static void reserveStack() {
        reserveStack(STACK_HEADROOM);
    }

    private static int reserveStack(int frames) {
        return frames == 0 ? 0 : 1 + reserveStack(frames - 1);
    }

    // ---- errors

    static String position(int line) {
        return line == 0 ? "" : SCRIPT_NAME + ":" + line + ": ";
    }

    private ScriptException failure(LuaError error) {
        if (isLocated(error)) {
            return new ScriptException(value(error), limits.errorLine());
        }
        LuaValue value = value(error);
        boolean lacksPosition = value instanceof LuaString && !value.tojstring().startsWith(SCRIPT_NAME + ":");
        return new ScriptException(lacksPosition ? LuaValue.valueOf(position(limits.line()) + value.tojstring()) : value, limits.line());
    }

    /** Whether LuaJ knows where an error came up. It does not if that was behind {@code return}. */
    private static boolean isLocated(LuaError error) {
        return error.getMessage() != null && error.getMessage().startsWith(SOURCE + ":");
    }

    /**
     * What an error is for the script: the value that was thrown, or a message of LuaJ. LuaJ writes the position before its messages in another form than
     * Lua, and a line break behind them.
     */
    static LuaValue value(LuaError error) {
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
        boolean located = isLocated(error) && end > 0;
        String position = located ? message.substring(1, end) + ": " : "";
        String problem = located ? message.substring(end + 1) : message;
        problem = MISSING_FUNCTION.matcher(problem).replaceFirst("attempt to call a $1 value");
        return LuaValue.valueOf(position + MISSING_TABLE.matcher(problem).replaceFirst("attempt to index a $1 value"));
    }
}
