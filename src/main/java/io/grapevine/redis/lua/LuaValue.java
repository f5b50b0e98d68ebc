package io.grapevine.redis.lua;

import java.util.Locale;

/** A value of Lua. {@link #equals} is Lua's {@code rawequal}. */
public abstract class LuaValue extends Varargs {

    public static final LuaValue NIL = new Constant("nil", "nil");
    public static final LuaValue TRUE = new Constant("boolean", "true");
    public static final LuaValue FALSE = new Constant("boolean", "false");
    /** {@code cjson.null}, which stands for null in tables, where nil would be no entry. */
    static final LuaValue JSON_NULL = new Constant("userdata", "userdata: (nil)");

    private static final class Constant extends LuaValue {
        private final String typeName;
        private final String text;

        Constant(String typeName, String text) {
            this.typeName = typeName;
            this.text = text;
        }

        @Override
        String typeName() {
            return typeName;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    LuaValue() {}

    public static LuaValue of(boolean flag) {
        return flag ? TRUE : FALSE;
    }

    /** The result of Lua's {@code type}. */
    abstract String typeName();

    public final boolean isNil() {
        return this == NIL;
    }

    public final boolean isBoolean() {
        return this == TRUE || this == FALSE;
    }

    /** Whether the value passes a condition, as all but nil and false do. */
    public final boolean isTrue() {
        return this != NIL && this != FALSE;
    }

    /** The value as a number, if it is a number or a numeral; otherwise nil. */
    LuaValue toNumber() {
        return NIL;
    }

    @Override
    final int count() {
        return 1;
    }

    @Override
    final LuaValue arg(int index) {
        return index == 1 ? this : NIL;
    }

    /** Tables and functions show their identity hash where Lua shows an address. */
    @Override
    public String toString() {
        return typeName() + ": 0x" + String.format(Locale.ROOT, "%012x", System.identityHashCode(this));
    }
}
