package io.grapevine.redis.scripts;

import io.grapevine.redis.lua.LuaText;
import io.grapevine.redis.lua.ScriptLimits;
import io.grapevine.redis.resp.Reply;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaError;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** Writes what a script returns as a reply, by the rules of Redis. */
public final class LuaReplies {

    static final String ERROR = "err";
    public static final String STATUS = "ok";
    static final String DOUBLE = "double";
    static final String MAP = "map";
    static final String SET = "set";
    static final String BIG_NUMBER = "big_number";
    static final String VERBATIM = "verbatim_string";

    private static final int MAX_DEPTH = 100;

    private LuaReplies() {}

    /** Counts the values and bytes of a result, so that its reply cannot grow without end. To be called while the script runs. */
    static void count(LuaValue value, ScriptLimits limits) {
        count(value, limits, 0);
    }

    private static void count(LuaValue value, ScriptLimits limits, int depth) {
        limits.use(1);
        if (value instanceof LuaString text) {
            limits.useString(text.length());
        } else if (value instanceof LuaTable table) {
            if (depth == MAX_DEPTH) {
                throw new LuaError("the result nests too many tables; allowed: " + MAX_DEPTH);
            }
            for (int i = 1; !table.rawget(i).isnil(); i++) {
                count(table.rawget(i), limits, depth + 1);
            }
            countEntries(field(table, MAP), limits, depth + 1);
            countEntries(field(table, SET), limits, depth + 1);
        }
    }

    private static void countEntries(LuaValue entries, ScriptLimits limits, int depth) {
        if (entries instanceof LuaTable table) {
            for (Varargs entry = table.next(LuaValue.NIL); !entry.arg1().isnil(); entry = table.next(entry.arg1())) {
                count(entry.arg1(), limits, depth);
                count(entry.arg(2), limits, depth);
            }
        }
    }

    /** The line of an error that a script has returned; null for all else. */
    static @Nullable String error(LuaValue value) {
        return value instanceof LuaTable table && field(table, ERROR) instanceof LuaString error ? text(error) : null;
    }

    /** @param resp3 whether the script has chosen the third version of the protocol. The client has its own choice */
    static void write(LuaValue value, Reply reply, boolean resp3) {
        if (value instanceof LuaString text) {
            reply.bytes(LuaText.bytes(text));
        } else if (value.type() == LuaValue.TNUMBER) {
            reply.number(whole(value.todouble()));
        } else if (value.isboolean()) {
            writeFlag(value.toboolean(), reply, resp3);
        } else if (value instanceof LuaTable table) {
            writeTable(table, reply, resp3);
        } else {
            reply.none();
        }
    }

    /** As on the processors that Redis runs on: what does not fit is the lowest number. */
    private static long whole(double number) {
        return Math.abs(number) < 0x1p63 ? (long) number : Long.MIN_VALUE;
    }

    private static void writeFlag(boolean flag, Reply reply, boolean resp3) {
        if (resp3) {
            reply.bool(flag);
        } else if (flag) {
            reply.number(1);
        } else {
            reply.none();
        }
    }

    private static void writeTable(LuaTable table, Reply reply, boolean resp3) {
        if (field(table, ERROR) instanceof LuaString error) {
            reply.error(text(error));
        } else if (field(table, STATUS) instanceof LuaString status) {
            reply.simple(text(status));
        } else if (field(table, DOUBLE).type() == LuaValue.TNUMBER) {
            reply.decimal(field(table, DOUBLE).todouble());
        } else if (field(table, MAP) instanceof LuaTable map) {
            reply.map(size(map));
            writeEntries(map, reply, resp3, true);
        } else if (field(table, SET) instanceof LuaTable set) {
            reply.set(size(set));
            writeEntries(set, reply, resp3, false);
        } else if (field(table, BIG_NUMBER) instanceof LuaString number) {
            reply.text(text(number));
        } else if (field(table, VERBATIM) instanceof LuaTable verbatim && verbatim.rawget(LuaValue.valueOf("string")) instanceof LuaString text) {
            reply.bytes(LuaText.bytes(text));
        } else {
            int length = 0;
            while (!table.rawget(length + 1).isnil()) {
                length++;
            }
            reply.array(length);
            for (int i = 1; i <= length; i++) {
                write(table.rawget(i), reply, resp3);
            }
        }
    }

    private static LuaValue field(LuaTable table, String name) {
        return table.rawget(LuaValue.valueOf(name));
    }

    private static String text(LuaString value) {
        return new String(LuaText.bytes(value), StandardCharsets.UTF_8);
    }

    private static int size(LuaTable table) {
        int size = 0;
        for (Varargs entry = table.next(LuaValue.NIL); !entry.arg1().isnil(); entry = table.next(entry.arg1())) {
            size++;
        }
        return size;
    }

    private static void writeEntries(LuaTable table, Reply reply, boolean resp3, boolean withValues) {
        for (Varargs entry = table.next(LuaValue.NIL); !entry.arg1().isnil(); entry = table.next(entry.arg1())) {
            write(entry.arg1(), reply, resp3);
            if (withValues) {
                write(entry.arg(2), reply, resp3);
            }
        }
    }
}
