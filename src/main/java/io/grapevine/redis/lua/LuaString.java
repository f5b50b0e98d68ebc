package io.grapevine.redis.lua;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A string: immutable bytes without an encoding. */
public final class LuaString extends LuaValue implements Comparable<LuaString> {

    static final LuaString EMPTY = wrap(new byte[0]);

    private final byte[] bytes;
    /** 0 until it is needed. Threads that share a constant of a script may each compute it. */
    private int hash;

    private LuaString(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Does not copy the array, so nobody may change it afterwards. */
    public static LuaString wrap(byte[] bytes) {
        return new LuaString(bytes);
    }

    static LuaString copyOf(byte[] bytes, int from, int length) {
        return wrap(Arrays.copyOfRange(bytes, from, from + length));
    }

    /** Encodes text as UTF-8. */
    public static LuaString of(String text) {
        return wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The inverse of {@link #latin1}. */
    public static LuaString ofLatin1(String text) {
        return wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Not copied. */
    public byte[] bytes() {
        return bytes;
    }

    /** One character for each byte, so that no byte is lost. */
    public String latin1() {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    public int length() {
        return bytes.length;
    }

    public LuaString substring(int from, int to) {
        return to - from == bytes.length ? this : copyOf(bytes, from, to - from);
    }

    @Override
    String typeName() {
        return "string";
    }

    @Override
    LuaValue toNumber() {
        return Numerals.parse(latin1());
    }

    /** The order of the C locale. */
    @Override
    public int compareTo(LuaString other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || other instanceof LuaString text && Arrays.equals(bytes, text.bytes);
    }

    /** The hash of Redis' Lua, on which the order of {@code pairs} depends: shift-add-xor from the last byte on. */
    @Override
    public int hashCode() {
        int result = hash;
        if (result == 0) {
            result = bytes.length;
            for (int i = bytes.length - 1; i >= 0; i--) {
                result ^= (result << 5) + (result >>> 2) + (bytes[i] & 0xff);
            }
            hash = result;
        }
        return result;
    }

    /** Decodes the bytes as UTF-8, for logs and names. That loses invalid bytes. */
    @Override
    public String toString() {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
