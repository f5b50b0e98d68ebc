package io.grapevine.redis.scripts;

import io.grapevine.net.replies.RespParser;
import io.grapevine.redis.lua.LuaNumber;
import io.grapevine.redis.lua.LuaString;
import io.grapevine.redis.lua.LuaTable;
import io.grapevine.redis.lua.LuaValue;
import java.io.IOException;

/** Turns the reply to a command into a value for the script that has called it, by the rules of Redis. */
public final class ReplyReader {

    private ReplyReader() {}

    static LuaValue read(byte[] reply) {
        try {
            return next(new RespParser(reply, 0, reply.length));
        } catch (IOException e) {
            throw new IllegalStateException("a command has written only a part of its reply", e);
        }
    }

    /** A table with one field, such as that of an error. */
    static LuaTable table(LuaString field, LuaValue value) {
        LuaTable table = new LuaTable();
        table.set(field, value);
        return table;
    }

    private static LuaValue next(RespParser from) throws IOException {
        char kind = from.next();
        return switch (kind) {
            case '+' -> table(LuaReplies.STATUS, string(from));
            case '-' -> table(LuaReplies.ERROR, string(from));
            case ':' -> LuaNumber.of((double) from.number());
            case '$' -> from.isNull() ? LuaValue.FALSE : string(from);
            case '*' -> from.isNull() ? LuaValue.FALSE : list(from, (int) from.itemCount());
            case '_' -> LuaValue.NIL;
            case '#' -> LuaValue.of(from.text().equals("t"));
            case ',' -> table(LuaReplies.DOUBLE, LuaNumber.of(decimal(from.text())));
            case '(' -> table(LuaReplies.BIG_NUMBER, string(from));
            case '=' -> verbatim(string(from));
            case '%' -> table(LuaReplies.MAP, map(from, (int) from.itemCount() / 2));
            case '~' -> table(LuaReplies.SET, set(from, (int) from.itemCount()));
            default -> throw new IllegalStateException("no reply to a script begins with " + kind);
        };
    }

    private static LuaString string(RespParser from) throws IOException {
        return LuaString.wrap(from.content());
    }

    private static double decimal(String text) {
        return switch (text) {
            case "inf" -> Double.POSITIVE_INFINITY;
            case "-inf" -> Double.NEGATIVE_INFINITY;
            default -> Double.parseDouble(text);
        };
    }

    private static LuaTable list(RespParser from, int size) throws IOException {
        LuaTable list = LuaTable.forList(size);
        for (int i = 1; i <= size; i++) {
            list.set(i, next(from));
        }
        return list;
    }

    private static LuaTable map(RespParser from, int size) throws IOException {
        LuaTable map = new LuaTable();
        for (int i = 0; i < size; i++) {
            LuaValue key = next(from);
            map.set(key, next(from));
        }
        return map;
    }

    private static LuaTable set(RespParser from, int size) throws IOException {
        LuaTable set = new LuaTable();
        for (int i = 0; i < size; i++) {
            set.set(next(from), LuaValue.TRUE);
        }
        return set;
    }

    /** The format of three letters and a colon come first. */
    private static LuaTable verbatim(LuaString text) {
        LuaTable parts = table(LuaString.of("format"), text.substring(0, 3));
        parts.set(LuaString.of("string"), text.substring(4, text.length()));
        return table(LuaReplies.VERBATIM, parts);
    }
}
