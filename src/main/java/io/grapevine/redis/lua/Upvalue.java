package io.grapevine.redis.lua;

/** A captured variable. It refers to a register while the variable is in scope, and holds the value afterwards. */
final class Upvalue {

    private LuaValue[] cells;
    private int index;

    Upvalue(LuaValue[] registers, int register) {
        cells = registers;
        index = register;
    }

    LuaValue get() {
        return cells[index];
    }

    void set(LuaValue value) {
        cells[index] = value;
    }

    void close() {
        cells = new LuaValue[] {get()};
        index = 0;
    }
}
