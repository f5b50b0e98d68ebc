package io.grapevine.redis.lua;

/** The arguments or the results of a call, counted from 1. A {@link LuaValue} is a list of one. */
public abstract class Varargs {

    public static final Varargs NONE = new Several(0);

    private static final class Several extends Varargs {
        private final int offset;
        private final LuaValue[] values;

        Several(int offset, LuaValue... values) {
            this.offset = offset;
            this.values = values;
        }

        @Override
        int count() {
            return values.length - offset;
        }

        @Override
        LuaValue arg(int index) {
            return index <= count() ? values[offset + index - 1] : LuaValue.NIL;
        }
    }

    Varargs() {}

    /** Does not copy the array. */
    static Varargs of(LuaValue... values) {
        return values.length == 1 ? values[0] : new Several(0, values);
    }

    /** Copies {@code count} values of an array, followed by {@code rest}. */
    static Varargs join(LuaValue[] values, int from, int count, Varargs rest) {
        int restCount = rest.count();
        if (count == 0) {
            return rest;
        } else if (count == 1 && restCount == 0) {
            return values[from];
        }
        LuaValue[] all = new LuaValue[count + restCount];
        System.arraycopy(values, from, all, 0, count);
        for (int i = 0; i < restCount; i++) {
            all[count + i] = rest.arg(i + 1);
        }
        return new Several(0, all);
    }

    abstract int count();

    /** Returns nil beyond the end. */
    abstract LuaValue arg(int index);

    final LuaValue first() {
        return arg(1);
    }

    final Varargs prepend(LuaValue value) {
        return join(new LuaValue[] {value}, 0, 1, this);
    }

    /** Shares the values, so that nested calls of {@code pcall} do not each hold a copy. */
    final Varargs skip(int skipped) {
        if (skipped >= count()) {
            return NONE;
        }
        return this instanceof Several several ? new Several(several.offset + skipped, several.values) : this;
    }
}
