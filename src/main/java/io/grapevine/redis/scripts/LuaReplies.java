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

    static final LuaString ERROR = LuaValue.valueOf("err");
    static final LuaString STATUS = LuaValue.valueOf("ok");
    static final LuaString DOUBLE = LuaValue.valueOf("double");
    static final LuaString MAP = LuaValue.valueOf("map");
    static final LuaString SET = LuaValue.valueOf("set");
    static final LuaString BIG_NUMBER = LuaValue.valueOf("big_number");
    static final LuaString VERBATIM = LuaValue.valueOf("verbatim_string");

    private static final int MAX_DEPTH = 100;

    /** About what a value takes in a reply, beside the bytes of a string. */
    private static final int VALUE_BYTES = 8;

    private LuaReplies() {}

    /** Counts the bytes of a result, so that its reply cannot grow without end. To be called while the script runs. */
    static void count(LuaValue value, ScriptLimits limits) {
        count(value, limits, 0, 0);
    }

    /** Returns the bytes so far, with those of this value. */
    private static long count(LuaValue value, ScriptLimits limits, int depth, long before) {
        long bytes = before + VALUE_BYTES + (value instanceof LuaString text ? text.length() : 0);
        limits.use(1);
        limits.checkString(bytes);
        if (value instanceof LuaTable table) {
            if (depth == MAX_DEPTH) {
                throw new LuaError("the result nests too many tables; allowed: " + MAX_DEPTH);
            }
            for (int i = 1; !table.rawget(i).isnil(); i++) {
                bytes = count(table.rawget(i), limits, depth + 1, bytes);
            }
            bytes = countEntries(table.rawget(MAP), limits, depth + 1, bytes);
            bytes = countEntries(table.rawget(SET), limits, depth + 1, bytes);
        }
        return bytes;
    }

    private static long countEntries(LuaValue entries, ScriptLimits limits, int depth, long before) {
        long bytes = before;
        if (entries instanceof LuaTable table) {
            for (Varargs entry = table.next(LuaValue.NIL); !entry.arg1().isnil(); entry = table.next(entry.arg1())) {
                bytes = count(entry.arg(2), limits, depth, count(entry.arg1(), limits, depth, bytes));
            }
        }
        return bytes;
    }

    /** The line of an error that a script has returned; null for all else. */
    static @Nullable String error(LuaValue value) {
        return value instanceof LuaTable table && table.rawget(ERROR) instanceof LuaString error ? text(error) : null;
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
        if (table.rawget(ERROR) instanceof LuaString error) {
            reply.error(text(error));
        } else if (table.rawget(STATUS) instanceof LuaString status) {
            reply.simple(text(status));
        } else if (table.rawget(DOUBLE).type() == LuaValue.TNUMBER) {
            reply.decimal(table.rawget(DOUBLE).todouble());
        } else if (table.rawget(MAP) instanceof LuaTable map) {
            reply.map(size(map));
            writeEntries(map, reply, resp3, true);
        } else if (table.rawget(SET) instanceof LuaTable set) {
            reply.set(size(set));
            writeEntries(set, reply, resp3, false);
        } else if (table.rawget(BIG_NUMBER) instanceof LuaString number) {
            reply.text(text(number));
        } else if (table.rawget(VERBATIM) instanceof LuaTable verbatim && verbatim.rawget(LuaValue.valueOf("string")) instanceof LuaString text) {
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
