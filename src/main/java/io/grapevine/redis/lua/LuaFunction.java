package io.grapevine.redis.lua;

/** A function, written in Lua or in Java. */
public abstract sealed class LuaFunction extends LuaValue permits LuaClosure, LibraryFunction {

    LuaFunction() {}

    @Override
    final String typeName() {
        return "function";
    }
}
