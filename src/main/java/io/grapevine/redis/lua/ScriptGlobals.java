package io.grapevine.redis.lua;

import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;

/** The global variables of all scripts. They cannot change them, so that nothing goes from one script to the next. */
final class ScriptGlobals extends Globals {

    private boolean locked;
    /** If not null, the running code sees these variables and no others. */
    private @Nullable LuaTable restricted;

    void lock() {
        locked = true;
    }

    void restrictTo(@Nullable LuaTable variables) {
        restricted = variables;
    }

    /** Sets what differs from run to run. */
    void setArguments(LuaTable keys, LuaTable arguments) {
        super.rawset(LuaValue.valueOf("KEYS"), keys);
        super.rawset(LuaValue.valueOf("ARGV"), arguments);
    }

    private void check() {
        if (locked) {
            throw new LuaError(LockedTable.REFUSED);
        }
    }

    @Override
    public LuaValue get(LuaValue key) {
        LuaValue value = restricted == null ? rawget(key) : restricted.rawget(key);
        if (value.isnil() && locked) {
            throw missing(key);
        }
        return value;
    }

    static LuaError missing(LuaValue name) {
        return new LuaError("Script attempted to access nonexistent global variable '" + name.tojstring() + "'");
    }

    @Override
    public void set(int key, LuaValue value) {
        check();
        super.set(key, value);
    }

    @Override
    public void set(LuaValue key, LuaValue value) {
        check();
        super.set(key, value);
    }

    @Override
    public void rawset(int key, LuaValue value) {
        check();
        super.rawset(key, value);
    }

    @Override
    public void rawset(LuaValue key, LuaValue value) {
        check();
        super.rawset(key, value);
    }

    @Override
    public LuaValue setmetatable(LuaValue metatable) {
        check();
        return super.setmetatable(metatable);
    }
}
