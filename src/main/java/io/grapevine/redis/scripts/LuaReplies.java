package io.grapevine.redis.scripts;

import io.grapevine.redis.lua.LuaError;
import io.grapevine.redis.lua.LuaNumber;
import io.grapevine.redis.lua.LuaString;
import io.grapevine.redis.lua.LuaTable;
import io.grapevine.redis.lua.LuaValue;
import io.grapevine.redis.lua.ScriptLimits;
import io.grapevine.redis.resp.Reply;
import org.jspecify.annotations.Nullable;

/** Writes what a script returns as a reply, by the rules of Redis. */
public final class LuaReplies {

    static final LuaString ERROR = LuaString.of("err");
    static final LuaString STATUS = LuaString.of("ok");
    static final LuaString DOUBLE = LuaString.of("double");
    static final LuaString MAP = LuaString.of("map");
    static final LuaString SET = LuaString.of("set");
    static final LuaString BIG_NUMBER = LuaString.of("big_number");
    static final LuaString VERBATIM = LuaString.of("verbatim_string");

    private static final int MAX_DEPTH = 100;

    /** About what a value takes in a reply, beside the bytes of a string. */
    private static final int VALUE_BYTES = 8;

    private LuaReplies() {}

    /** Counts the bytes of a result, so that its reply cannot grow without end. To be called while the script runs. */
    static void count(LuaValue value, ScriptLimits limits) {
        if (count(value, limits, 0, 0) > Reply.MAX_BYTES) {
            throw ScriptLimits.abort("the result of the script is too long; allowed: " + Reply.MAX_BYTES + " bytes");
        }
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
            for (int i = 1; !table.get(i).isNil(); i++) {
                bytes = count(table.get(i), limits, depth + 1, bytes);
            }
            bytes = countEntries(table.get(MAP), limits, depth + 1, bytes);
            bytes = countEntries(table.get(SET), limits, depth + 1, bytes);
        }
        return bytes;
    }

    private static long countEntries(LuaValue entries, ScriptLimits limits, int depth, long before) {
        long bytes = before;
        if (entries instanceof LuaTable table) {
            limits.use(table.capacity());
            for (LuaTable.Entry entry : table.entries()) {
                bytes = count(entry.value(), limits, depth, count(entry.key(), limits, depth, bytes));
            }
        }
        return bytes;
    }

    /** The line of an error that a script has returned; null for all else. */
    static @Nullable LuaString error(LuaValue value) {
        return value instanceof LuaTable table && table.get(ERROR) instanceof LuaString error ? error : null;
    }

    /** @param resp3 whether the script has chosen the third version of the protocol. The client has its own choice */
    static void write(LuaValue value, Reply reply, boolean resp3) {
        if (value instanceof LuaString text) {
            reply.bytes(text.bytes());
        } else if (value instanceof LuaNumber number) {
            reply.number(whole(number.value()));
        } else if (value.isBoolean()) {
            writeFlag(value.isTrue(), reply, resp3);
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
        if (table.get(ERROR) instanceof LuaString error) {
            reply.error(error.bytes());
        } else if (table.get(STATUS) instanceof LuaString status) {
            reply.simple(status.bytes());
        } else if (table.get(DOUBLE) instanceof LuaNumber number) {
            reply.decimal(number.value());
        } else if (table.get(MAP) instanceof LuaTable map) {
            reply.map(size(map));
            writeEntries(map, reply, resp3, true);
        } else if (table.get(SET) instanceof LuaTable set) {
            reply.set(size(set));
            writeEntries(set, reply, resp3, false);
        } else if (table.get(BIG_NUMBER) instanceof LuaString number) {
            reply.bytes(number.bytes());
        } else if (table.get(VERBATIM) instanceof LuaTable verbatim
                && verbatim.get(LuaString.of("string")) instanceof LuaString text) {
            reply.bytes(text.bytes());
        } else {
            int length = table.prefixLength();
            reply.array(length);
            for (int i = 1; i <= length; i++) {
                write(table.get(i), reply, resp3);
            }
        }
    }

    private static int size(LuaTable table) {
        int size = 0;
        for (LuaTable.Entry _ : table.entries()) {
            size++;
        }
        return size;
    }

    private static void writeEntries(LuaTable table, Reply reply, boolean resp3, boolean withValues) {
        for (LuaTable.Entry entry : table.entries()) {
            write(entry.key(), reply, resp3);
            if (withValues) {
                write(entry.value(), reply, resp3);
            }
        }
    }
}
