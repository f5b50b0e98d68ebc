package io.grapevine.redis.lua;

import org.luaj.vm2.LuaValue;

/** A locked table in which reading a missing field is an error, as with global variables. */
final class StrictTable extends LockedTable {

    @Override
    public LuaValue get(LuaValue key) {
        LuaValue value = rawget(key);
        if (value.isnil()) {
            throw ScriptGlobals.missing(key);
        }
        return value;
    }
}
