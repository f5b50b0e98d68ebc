package io.grapevine.redis.lua;

/** The arguments of a library function. They are counted from 1, as in Lua's error messages. */
public record FunctionArguments(Varargs all) {

    public int count() {
        return all.count();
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

    LuaValue function(int index) {
        if (get(index) instanceof LuaFunction function) {
            return function;
        }
        throw wrongType(index, "function");
    }

    public LuaTable table(int index) {
        if (get(index) instanceof LuaTable table) {
            return table;
        }
        throw wrongType(index, "table");
    }

    public double number(int index) {
        if (get(index).toNumber() instanceof LuaNumber number) {
            return number.value();
        }
        throw wrongType(index, "number");
    }

    /** A whole number. Fractions are cut off. */
    public int integer(int index) {
        return (int) number(index);
    }

    public int integer(int index, int ifMissing) {
        return get(index).isNil() ? ifMissing : integer(index);
    }

    LuaError wrongType(int index, String expected) {
        return error(index, expected + " expected, got " + (index > count() ? "no value" : get(index).typeName()));
    }

    public LuaError error(int index, String problem) {
        return LuaError.ofArgument(index, problem);
    }
}
