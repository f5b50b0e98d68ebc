package io.grapevine.redis.lua;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Runs scripts in Lua 5.1. They reach nothing but their arguments and the libraries that are added here, and end at the limits of {@link ScriptLimits}.
 * For one thread at a time.
 */
public final class LuaSandbox {

    /** The chunk name of scripts in Redis. */
    public static final String SCRIPT_NAME = "user_script";
    /** The first byte of the bytecode of Lua, which never begins a script. */
    private static final byte BYTECODE = 27;
    private static final LuaString KEYS = LuaString.of("KEYS");
    private static final LuaString ARGV = LuaString.of("ARGV");

    private final ScriptLimits limits = new ScriptLimits();
    /** Scripts cannot change them, so that nothing goes from one script to the next. */
    private final LuaTable globals = new LuaTable();
    private final JsonFunctions json = new JsonFunctions(limits);
    private final Interpreter interpreter;
    private final String chunkName;

    /**
     * Makes a sandbox with the libraries {@code string}, {@code table}, {@code math}, {@code bit}, {@code cjson}, {@code cmsgpack} and {@code struct}.
     *
     * @param chunkName with which its code was {@linkplain #compile compiled}
     */
    public LuaSandbox(String chunkName) {
        this.chunkName = chunkName;
        LuaTable strings = new LuaTable();
        interpreter = new Interpreter(limits, globals, strings);
        new BaseFunctions(interpreter, limits).addTo(globals);
        addLibrary("string", strings, new StringFunctions(interpreter, limits)::addTo);
        addLibrary("table", new TableFunctions(interpreter, limits)::addTo);
        addLibrary("math", new MathFunctions(ThreadLocalRandom.current().nextInt())::addTo);
        addLibrary("bit", new BitFunctions()::addTo);
        addLibrary("cjson", json::addTo);
        addLibrary("cmsgpack", new PackFunctions(limits)::addTo);
        addLibrary("struct", new StructFunctions(limits)::addTo);
        globals.set("_G", globals);
        globals.makeReadOnly();
        globals.makeStrict();
    }

    /** Adds a table with functions. To be called before the first script runs. */
    public void addLibrary(String name, Consumer<LuaTable> functions) {
        addLibrary(name, new LuaTable(), functions);
    }

    private void addLibrary(String name, LuaTable library, Consumer<LuaTable> functions) {
        functions.accept(library);
        library.makeReadOnly();
        globals.put(LuaString.of(name), library);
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
        return compile(source, chunkName, bytes -> {});
    }

    /** As {@link #compile(byte[], String)}, but fails as soon as the code takes more than so much memory. */
    public static Prototype compileWithin(byte[] source, String chunkName, long maxBytes) throws ScriptException {
        AtomicLong bytes = new AtomicLong();
        return compile(source, chunkName, more -> {
            if (bytes.addAndGet(more) > maxBytes) {
                throw new LuaError(LuaString.of("the compiled code is too large; allowed with this heap: " + maxBytes
                        + " bytes"));
            }
        });
    }

    /** Estimates the memory of these values and of all that they refer to, without code. */
    public static long reachableBytes(List<LuaValue> values) {
        LuaHeap heap = new LuaHeap();
        values.forEach(heap::addRoot);
        return heap.measure(Long.MAX_VALUE);
    }

    /** @param onAllocated is told of the memory that the code takes, as it grows */
    static Prototype compile(byte[] source, String chunkName, LongConsumer onAllocated) throws ScriptException {
        if (source.length > 0 && source[0] == BYTECODE) {
            throw new ScriptException(LuaString.of("the script is bytecode; allowed: text"), 0);
        }
        try {
            return Compiler.compile(LuaString.wrap(source), chunkName, onAllocated);
        } catch (LuaError e) {
            throw new ScriptException(e.value(), 0);
        } catch (StackOverflowError e) {
            throw new ScriptException(LuaString.ofLatin1(chunkName + ": chunk has too many syntax levels"), 0);
        }
    }

    /**
     * Runs a script.
     *
     * @param check looks at the result while the limits still hold
     */
    public LuaValue run(Prototype script, List<byte[]> keys, List<byte[]> arguments, Consumer<LuaValue> check) throws ScriptException {
        globals.put(KEYS, list(keys));
        globals.put(ARGV, list(arguments));
        limits.forgetHiddenCalls();
        return run(new LuaClosure(script), Varargs.NONE, false, check);
    }

    /** As {@link #run}, for a function that code in this sandbox has made. It gets the keys and the arguments as its parameters. */
    public LuaValue call(LuaValue function, List<byte[]> keys, List<byte[]> arguments, Consumer<LuaValue> check) throws ScriptException {
        return run(function, Varargs.of(list(keys), list(arguments)), false, check);
    }

    /**
     * Runs code that only defines functions. It sees no global variable but one table, whereas those functions see all when they are {@linkplain #call called}.
     *
     * @param names of that table
     * @param fields fills it
     */
    public void load(Prototype code, List<String> names, Consumer<LuaTable> fields) throws ScriptException {
        LuaTable table = new LuaTable();
        fields.accept(table);
        table.makeReadOnly();
        table.makeStrict();
        LuaTable variables = new LuaTable();
        names.forEach(name -> variables.set(name, table));
        variables.makeReadOnly();
        variables.makeStrict();
        interpreter.setGlobals(variables);
        try {
            run(new LuaClosure(code), Varargs.NONE, true, result -> {});
        } finally {
            interpreter.setGlobals(globals);
        }
    }

    private LuaValue run(LuaValue function, Varargs arguments, boolean isLoading, Consumer<LuaValue> check) throws ScriptException {
        json.reset();
        limits.begin(isLoading);
        try {
            LuaValue result = interpreter.call(function, arguments).first();
            check.accept(result);
            return result;
        } catch (LuaError e) {
            throw new ScriptException(e.value(), e.line() == 0 ? limits.line() : e.line());
        } catch (LimitExceeded e) {
            throw new ScriptException(e, limits.line());
        } catch (StackOverflowError e) {
            throw new ScriptException(ScriptLimits.tooDeep(), 0);
        } finally {
            limits.end();
        }
    }

    private static LuaTable list(List<byte[]> values) {
        LuaTable table = LuaTable.forList(values.size());
        for (int i = 0; i < values.size(); i++) {
            table.set(i + 1, LuaString.wrap(values.get(i)));
        }
        return table;
    }
}
