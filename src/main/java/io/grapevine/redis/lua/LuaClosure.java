package io.grapevine.redis.lua;

/** A function written in Lua, with the variables that it has captured. */
final class LuaClosure extends LuaFunction {

    final Prototype prototype;
    final Upvalue[] upvalues;

    LuaClosure(Prototype prototype, Upvalue... upvalues) {
        this.prototype = prototype;
        this.upvalues = upvalues;
    }
}
