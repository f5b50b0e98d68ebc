package io.grapevine.redis.scripts;

import io.grapevine.net.replies.RespParser;
import java.io.IOException;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;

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
        table.rawset(field, value);
        return table;
    }

    private static LuaValue next(RespParser from) throws IOException {
        char kind = from.next();
        return switch (kind) {
            case '+' -> table(LuaReplies.STATUS, string(from));
            case '-' -> table(LuaReplies.ERROR, string(from));
            case ':' -> LuaValue.valueOf((double) from.number());
            case '$' -> from.isNull() ? LuaValue.FALSE : string(from);
            case '*' -> from.isNull() ? LuaValue.FALSE : list(from, (int) from.itemCount());
            case '_' -> LuaValue.NIL;
            case '#' -> LuaValue.valueOf(from.text().equals("t"));
            case ',' -> table(LuaReplies.DOUBLE, LuaValue.valueOf(decimal(from.text())));
            case '(' -> table(LuaReplies.BIG_NUMBER, string(from));
            case '=' -> verbatim(string(from));
            case '%' -> table(LuaReplies.MAP, map(from, (int) from.itemCount() / 2));
            case '~' -> table(LuaReplies.SET, set(from, (int) from.itemCount()));
            default -> throw new IllegalStateException("no reply to a script begins with " + kind);
        };
    }

    private static LuaString string(RespParser from) throws IOException {
        return LuaString.valueUsing(from.content());
    }

    private static double decimal(String text) {
        return switch (text) {
            case "inf" -> Double.POSITIVE_INFINITY;
            case "-inf" -> Double.NEGATIVE_INFINITY;
            default -> Double.parseDouble(text);
        };
    }

    private static LuaTable list(RespParser from, int size) throws IOException {
        LuaTable list = new LuaTable(size, 0);
        for (int i = 1; i <= size; i++) {
            list.rawset(i, next(from));
        }
        return list;
    }

    private static LuaTable map(RespParser from, int size) throws IOException {
        LuaTable map = new LuaTable(0, size);
        for (int i = 0; i < size; i++) {
            LuaValue key = next(from);
            map.rawset(key, next(from));
        }
        return map;
    }

    private static LuaTable set(RespParser from, int size) throws IOException {
        LuaTable set = new LuaTable(0, size);
        for (int i = 0; i < size; i++) {
            set.rawset(next(from), LuaValue.TRUE);
        }
        return set;
    }

    /** The format of three letters and a colon come first. */
    private static LuaTable verbatim(LuaString text) {
        LuaTable parts = table(LuaValue.valueOf("format"), text.substring(0, 3));
        parts.rawset(LuaValue.valueOf("string"), text.substring(4, text.length()));
        return table(LuaReplies.VERBATIM, parts);
    }
}
