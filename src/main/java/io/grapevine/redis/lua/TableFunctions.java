package io.grapevine.redis.lua;

import java.util.Arrays;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The library {@code table}. LuaJ's own one does not count its work, and sorts only a part of some tables. */
final class TableFunctions {

    private final ScriptLimits limits;

    TableFunctions(ScriptLimits limits) {
        this.limits = limits;
    }

    void addTo(LuaTable library) {
        LibraryFunction.add(library, "concat", this::concat);
        LibraryFunction.add(library, "getn", arguments -> LuaValue.valueOf(arguments.table(1).rawlen()));
        LibraryFunction.add(library, "insert", this::insert);
        LibraryFunction.add(library, "maxn", this::maxn);
        LibraryFunction.add(library, "remove", this::remove);
        LibraryFunction.add(library, "sort", this::sort);
    }

    private Varargs concat(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        LuaString separator = arguments.get(2).isnil() ? LuaValue.EMPTYSTRING : arguments.text(2);
        int from = arguments.integer(3, 1);
        int to = arguments.get(4).isnil() ? table.rawlen() : arguments.integer(4);
        TextBuilder result = new TextBuilder(limits);
        for (long i = from; i <= to; i++) {
            limits.use(1);
            LuaString part = LuaText.of(table.get((int) i));
            if (part == null) {
                throw new LuaError("invalid value (" + table.get((int) i).typename() + ") at index " + i + " in table for 'concat'");
            }
            result.add(part);
            if (i < to) {
                result.add(separator);
            }
        }
        return result.text();
    }

    private Varargs insert(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        int end = table.rawlen() + 1;
        limits.useValue();
        if (arguments.count() == 2) {
            table.rawset(end, arguments.get(2));
        } else if (arguments.count() == 3) {
            int position = arguments.integer(2);
            limits.use(Math.max(0, (long) end - position));
            for (int i = end; i > position; i--) {
                table.rawset(i, table.rawget(i - 1));
            }
            table.rawset(position, arguments.get(3));
        } else {
            throw new LuaError("wrong number of arguments to 'insert'");
        }
        return LuaValue.NONE;
    }

    private Varargs remove(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        int end = table.rawlen();
        int position = arguments.integer(2, end);
        if (position < 1 || position > end) {
            return LuaValue.NONE;
        }
        LuaValue removed = table.rawget(position);
        limits.use(end - position);
        for (int i = position; i < end; i++) {
            table.rawset(i, table.rawget(i + 1));
        }
        table.rawset(end, LuaValue.NIL);
        return removed;
    }

    private Varargs maxn(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        double most = 0;
        for (Varargs entry = table.next(LuaValue.NIL); !entry.arg1().isnil(); entry = table.next(entry.arg1())) {
            limits.use(1);
            most = entry.arg1().type() == LuaValue.TNUMBER ? Math.max(most, entry.arg1().todouble()) : most;
        }
        return LuaValue.valueOf(most);
    }

    private Varargs sort(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        LuaValue order = arguments.get(2);
        LuaValue[] values = new LuaValue[table.rawlen()];
        limits.use(values.length);
        limits.onHiddenCalls();
        for (int i = 0; i < values.length; i++) {
            values[i] = table.rawget(i + 1);
        }
        try {
            Arrays.sort(values, (a, b) -> isLess(order, a, b) ? -1 : isLess(order, b, a) ? 1 : 0);
        } catch (IllegalArgumentException e) {
            throw new LuaError("invalid order function for sorting");
        }
        for (int i = 0; i < values.length; i++) {
            table.rawset(i + 1, values[i]);
        }
        return LuaValue.NONE;
    }

    private boolean isLess(LuaValue order, LuaValue a, LuaValue b) {
        limits.use(1);
        if (order.isnil() && a instanceof LuaString text && b instanceof LuaString other) {
            // LuaJ takes bytes above 127 for negative numbers.
            limits.use((text.length() + other.length()) / 64);
            return Arrays.compareUnsigned(LuaText.bytes(text), LuaText.bytes(other)) < 0;
        }
        return order.isnil() ? a.lt_b(b) : order.call(a, b).toboolean();
    }
}
