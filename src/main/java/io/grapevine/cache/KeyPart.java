package io.grapevine.cache;

import io.grapevine.cache.keys.BytePattern;

/** Something that keys contain. The letters A to Z are the same as a to z. */
public final class KeyPart {

    /** It is in every key. */
    public static final KeyPart ANY = new KeyPart(new byte[0]);

    private final BytePattern pattern;

    /** @param utf8 the text in UTF-8 */
    public KeyPart(byte[] utf8) {
        pattern = new BytePattern(utf8, true);
    }

    boolean isEmpty() {
        return pattern.isEmpty();
    }

    /** Whether it is in a key that has {@code length} bytes from {@code from} on. */
    boolean isIn(byte[] bytes, int from, int length) {
        return pattern.endIn(bytes, from, length) >= 0;
    }
}
