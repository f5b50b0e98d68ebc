package io.grapevine.redis.resp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The name of a channel or a key, which may have any bytes. They are shared, not copied, and must not be changed. */
public final class ByteName {

    private final byte[] bytes;

    public ByteName(byte[] bytes) {
        this.bytes = bytes;
    }

    public static ByteName of(String text) {
        return new ByteName(text.getBytes(StandardCharsets.UTF_8));
    }

    public byte[] bytes() {
        return bytes;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ByteName name && Arrays.equals(bytes, name.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
