package io.grapevine.redis.lua;

import org.jspecify.annotations.Nullable;

/** A number. Lua 5.1 has only doubles. */
public final class LuaNumber extends LuaValue {

    private final double value;

    private LuaNumber(double value) {
        this.value = value;
    }

    public static LuaNumber of(double value) {
        return new LuaNumber(value);
    }

    public double value() {
        return value;
    }

    @Override
    String typeName() {
        return "number";
    }

    @Override
    LuaValue toNumber() {
        return this;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LuaNumber number && number.value == value;
    }

    /** The hash of Lua 5.1, on which the order of {@code pairs} depends: the sum of both halves. */
    @Override
    public int hashCode() {
        long bits = value == 0 ? 0 : Double.doubleToLongBits(value);
        return (int) bits + (int) (bits >>> 32);
    }

    @Override
    public String toString() {
        return LuaText.number(value);
    }
}
