package io.grapevine.redis.lua;

import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/**
 * The arguments of a library function. They are counted from 1, as in Lua's error messages.
 *
 * @param function the name for errors
 */
public record FunctionArguments(String function, Varargs all) {

    public int count() {
        return all.narg();
    }

    public LuaValue get(int index) {
        return all.arg(index);
    }

    /** Any value, which has to be there. */
    LuaValue any(int index) {
        if (index > count()) {
            throw error(index, "value expected");
        }
        return get(index);
    }

    /** A string, or the text of a number. */
    public LuaString text(int index) {
        LuaString text = LuaText.of(get(index));
        if (text == null) {
            throw wrongType(index, "string");
        }
        return text;
    }

    public LuaTable table(int index) {
        if (get(index) instanceof LuaTable table) {
            return table;
        }
        throw wrongType(index, "table");
    }

    public double number(int index) {
        LuaValue number = get(index).tonumber();
        if (number.isnil()) {
            throw wrongType(index, "number");
        }
        return number.todouble();
    }

    /** A whole number. Fractions are cut off. */
    public int integer(int index) {
        return (int) number(index);
    }

    public int integer(int index, int ifMissing) {
        return get(index).isnil() ? ifMissing : integer(index);
    }

    LuaError wrongType(int index, String expected) {
        return error(index, expected + " expected, got " + (index > count() ? "no value" : get(index).typename()));
    }

    public LuaError error(int index, String problem) {
        return new LuaError("bad argument #" + index + " to '" + function + "' (" + problem + ")");
    }

    /** The argument if it has the right type, else null. */
    @Nullable LuaTable tableOrNull(int index) {
        return get(index) instanceof LuaTable table ? table : null;
    }
}
