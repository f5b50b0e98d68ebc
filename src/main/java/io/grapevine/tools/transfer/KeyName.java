package io.grapevine.tools.transfer;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The bytes of a key, for sets and maps. It is comparable, so that a map stays quick when many keys have the same hash code. */
final class KeyName implements Comparable<KeyName> {

    private final byte[] bytes;

    KeyName(byte[] bytes) {
        this.bytes = bytes;
    }

    byte[] bytes() {
        return bytes;
    }

    @Override
    public int compareTo(KeyName other) {
        return Arrays.compare(bytes, other.bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyName name && Arrays.equals(bytes, name.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
