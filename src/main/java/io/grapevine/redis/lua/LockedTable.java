package io.grapevine.redis.lua;

import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;

/** A library of functions. Scripts cannot change it, because those of other clients use it, too. */
sealed class LockedTable extends LuaTable permits StrictTable {

    static final String REFUSED = "Attempt to modify a readonly table";

    private boolean locked;

    void lock() {
        locked = true;
    }

    private void check() {
        if (locked) {
            throw new LuaError(REFUSED);
        }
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
