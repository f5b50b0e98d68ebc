package io.grapevine.redis.lua;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Collects the bytes of a new string, and counts them before they take memory. */
final class TextBuilder {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final ScriptLimits limits;

    TextBuilder(ScriptLimits limits) {
        this.limits = limits;
    }

    TextBuilder add(byte[] text, int from, int to) {
        limits.checkString((long) bytes.size() + to - from);
        limits.useString(to - from);
        bytes.write(text, from, to - from);
        return this;
    }

    TextBuilder add(LuaString text) {
        return add(text.bytes(), 0, text.length());
    }

    TextBuilder add(String latin1) {
        return add(latin1.getBytes(StandardCharsets.ISO_8859_1), 0, latin1.length());
    }

    TextBuilder add(int letter) {
        limits.checkString(bytes.size() + 1L);
        limits.useString(1);
        bytes.write(letter);
        return this;
    }

    LuaString text() {
        return LuaString.wrap(bytes.toByteArray());
    }
}
