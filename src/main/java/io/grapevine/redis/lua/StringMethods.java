package io.grapevine.redis.lua;

import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.lib.StringLib;
import org.luaj.vm2.lib.TwoArgFunction;

/**
 * Finds the function for {@code text:len()} and the like. LuaJ has one metatable of strings for the whole process. So it leads to the library of the
 * sandbox that runs on this thread, and to LuaJ's own one for a program that embeds a node and uses LuaJ itself.
 */
final class StringMethods extends TwoArgFunction {

    private static final ThreadLocal<@Nullable LuaTable> RUNNING = new ThreadLocal<>();

    static {
        LuaTable scratch = new LuaTable();
        LuaTable loaded = new LuaTable();
        loaded.set("loaded", new LuaTable());
        scratch.set("package", loaded);
        // It sets the metatable, unless the program has done so.
        new StringLib().call(LuaValue.valueOf("string"), scratch);
        LuaTable shared = new LuaTable();
        shared.set(LuaValue.INDEX, new StringMethods(LuaString.s_metatable.get(LuaValue.INDEX)));
        LuaString.s_metatable = shared;
    }

    private final LuaValue others;

    private StringMethods(LuaValue others) {
        this.others = others;
    }

    /** Returns the library to pass to {@link #leave}: that of a script whose command has started this sandbox, or null. */
    static @Nullable LuaTable enter(LuaTable library) {
        LuaTable outer = RUNNING.get();
        RUNNING.set(library);
        return outer;
    }

    static void leave(@Nullable LuaTable outer) {
        if (outer == null) {
            RUNNING.remove();
        } else {
            RUNNING.set(outer);
        }
    }

    @Override
    public LuaValue call(LuaValue text, LuaValue name) {
        LuaTable library = RUNNING.get();
        return library == null ? others.get(name) : library.rawget(name);
    }
}
