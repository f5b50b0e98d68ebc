package io.grapevine.redis.lua;

/** Reads MessagePack into values of Lua. */
final class PackReader {

    /** More could exhaust the stack. */
    private static final int MAX_DEPTH = 1_000;

    private final ScriptLimits limits;
    private final byte[] bytes;
    private int at;

    PackReader(ScriptLimits limits, byte[] bytes, int from) {
        this.limits = limits;
        this.bytes = bytes;
        this.at = from;
    }

    boolean hasMore() {
        return at < bytes.length;
    }

    int position() {
        return at;
    }

    LuaValue next(int depth) {
        limits.useValue();
        if (depth == MAX_DEPTH) {
            throw new LuaError("the data nests too many tables; allowed: " + MAX_DEPTH);
        }
        int kind = (int) integer(1);
        if (kind < 0x80 || kind >= 0xe0) {
            return LuaNumber.of((byte) kind);
        } else if (kind < 0x90) {
            return map(kind & 0x0f, depth);
        } else if (kind < 0xa0) {
            return list(kind & 0x0f, depth);
        } else if (kind < 0xc0) {
            return text(kind & 0x1f);
        }
        return switch (kind) {
            case 0xc0 -> LuaValue.NIL;
            case 0xc2 -> LuaValue.FALSE;
            case 0xc3 -> LuaValue.TRUE;
            case 0xca -> LuaNumber.of((double) Float.intBitsToFloat((int) integer(4)));
            case 0xcb -> LuaNumber.of(Double.longBitsToDouble(integer(8)));
            case 0xcc, 0xcd, 0xce, 0xcf -> LuaNumber.of(StructFunctions.unsigned(integer(1 << kind - 0xcc)));
            case 0xd0, 0xd1, 0xd2, 0xd3 -> {
                int size = 1 << kind - 0xd0;
                int unused = Long.SIZE - 8 * size;
                yield LuaNumber.of((double) (integer(size) << unused >> unused));
            }
            case 0xd9, 0xda, 0xdb -> text(integer(1 << kind - 0xd9));
            case 0xdc, 0xdd -> list(integer(2 << kind - 0xdc), depth);
            case 0xde, 0xdf -> map(integer(2 << kind - 0xde), depth);
            default -> throw new LuaError("Bad data format in input.");
        };
    }

    private void require(long count) {
        if (count > bytes.length - at) {
            throw new LuaError("Missing bytes in input.");
        }
    }

    /** A whole number without a sign. */
    private long integer(int size) {
        require(size);
        long number = 0;
        for (int i = 0; i < size; i++) {
            number = number << 8 | bytes[at++] & 0xff;
        }
        return number;
    }

    private LuaString text(long length) {
        require(length);
        limits.useString(length);
        LuaString text = LuaString.copyOf(bytes, at, (int) length);
        at += (int) length;
        return text;
    }

    private LuaTable list(long size, int depth) {
        LuaTable list = new LuaTable();
        for (long i = 1; i <= size; i++) {
            list.set((int) i, next(depth + 1));
        }
        return list;
    }

    private LuaTable map(long size, int depth) {
        LuaTable map = new LuaTable();
        for (long i = 0; i < size; i++) {
            LuaValue key = next(depth + 1);
            map.set(key, next(depth + 1));
        }
        return map;
    }
}
