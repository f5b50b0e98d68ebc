package io.grapevine.redis.lua;

import org.luaj.vm2.LuaTable;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.VarArgFunction;

/** A function of Java that scripts can call. */
public final class LibraryFunction extends VarArgFunction {

    /** What the function does. It counts its work in {@link ScriptLimits} if that grows with the arguments. */
    @FunctionalInterface
    public interface Body {
        Varargs run(FunctionArguments arguments);
    }

    private final String label;
    private final Body body;

    public LibraryFunction(String name, Body body) {
        label = name;
        this.body = body;
    }

    /** Adds a function to a library. */
    public static void add(LuaTable library, String name, Body body) {
        library.set(name, new LibraryFunction(name, body));
    }

    @Override
    public Varargs invoke(Varargs arguments) {
        return body.run(new FunctionArguments(label, arguments));
    }

    @Override
    public String name() {
        return label;
    }
}
