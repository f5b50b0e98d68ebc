package io.grapevine.redis.lua;

/** The library {@code table}. */
final class TableFunctions {

    private final Interpreter interpreter;
    private final ScriptLimits limits;

    TableFunctions(Interpreter interpreter, ScriptLimits limits) {
        this.interpreter = interpreter;
        this.limits = limits;
    }

    void addTo(LuaTable library) {
        library.define("concat", this::concat);
        library.define("foreach", this::foreach);
        library.define("foreachi", this::foreachi);
        library.define("getn", arguments -> LuaNumber.of(arguments.table(1).length()));
        library.define("insert", this::insert);
        library.define("maxn", this::maxn);
        library.define("remove", this::remove);
        library.define("setn", arguments -> {
            arguments.table(1);
            throw new LuaError("'setn' is obsolete");
        });
        library.define("sort", this::sort);
    }

    private Varargs concat(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        LuaString separator = arguments.get(2).isNil() ? LuaString.EMPTY : arguments.text(2);
        int from = arguments.integer(3, 1);
        int to = arguments.get(4).isNil() ? table.length() : arguments.integer(4);
        TextBuilder result = new TextBuilder(limits);
        for (long i = from; i <= to; i++) {
            limits.use(1);
            LuaString part = LuaText.of(table.get((int) i));
            if (part == null) {
                throw new LuaError("invalid value (" + table.get((int) i).typeName() + ") at index " + i
                        + " in table for 'concat'");
            }
            result.add(part);
            if (i < to) {
                result.add(separator);
            }
        }
        return result.text();
    }

    private Varargs foreach(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        LuaValue visitor = arguments.function(2);
        limits.onHiddenCalls();
        Varargs entry = table.next(LuaValue.NIL, limits);
        while (!entry.first().isNil()) {
            limits.use(1);
            LuaValue result = interpreter.call(visitor, entry).first();
            if (!result.isNil()) {
                return result;
            }
            entry = table.next(entry.first(), limits);
        }
        return Varargs.NONE;
    }

    private Varargs foreachi(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        LuaValue visitor = arguments.function(2);
        limits.onHiddenCalls();
        int length = table.length();
        for (int i = 1; i <= length; i++) {
            limits.use(1);
            LuaValue result = interpreter.call(visitor, Varargs.of(LuaNumber.of(i), table.get(i))).first();
            if (!result.isNil()) {
                return result;
            }
        }
        return Varargs.NONE;
    }

    private Varargs insert(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        int end = table.length() + 1;
        limits.useValue();
        if (arguments.count() == 2) {
            table.set(end, arguments.get(2));
        } else if (arguments.count() == 3) {
            int position = arguments.integer(2);
            for (int i = end; i > position; i--) {
                limits.use(1);
                table.set(i, table.get(i - 1));
            }
            table.set(position, arguments.get(3));
        } else {
            throw new LuaError("wrong number of arguments to 'insert'");
        }
        return Varargs.NONE;
    }

    private Varargs remove(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        int end = table.length();
        int position = arguments.integer(2, end);
        if (position < 1 || position > end) {
            return Varargs.NONE;
        }
        LuaValue removed = table.get(position);
        for (int i = position; i < end; i++) {
            limits.use(1);
            table.set(i, table.get(i + 1));
        }
        table.set(end, LuaValue.NIL);
        return removed;
    }

    private Varargs maxn(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        double most = 0;
        limits.use(table.capacity());
        for (LuaTable.Entry entry : table.entries()) {
            most = entry.key() instanceof LuaNumber key ? Math.max(most, key.value()) : most;
        }
        return LuaNumber.of(most);
    }

    private Varargs sort(FunctionArguments arguments) {
        LuaTable table = arguments.table(1);
        LuaValue order = arguments.get(2);
        if (!order.isNil() && !(order instanceof LuaFunction)) {
            throw arguments.wrongType(2, "function");
        }
        limits.onHiddenCalls();
        new TableSort(table, (a, b) -> isLess(order, a, b)).sort(1, table.length());
        return Varargs.NONE;
    }

    private boolean isLess(LuaValue order, LuaValue a, LuaValue b) {
        limits.use(1);
        return order.isNil() ? interpreter.operators().isLess(a, b)
                : interpreter.call(order, Varargs.of(a, b)).first().isTrue();
    }
}
