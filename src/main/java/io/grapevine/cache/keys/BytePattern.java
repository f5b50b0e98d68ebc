package io.grapevine.cache.keys;

/** Bytes to look for in keys. That takes time by the length of the key alone, whatever both have (Knuth, Morris and Pratt, 1977). */
public final class BytePattern {

    private final byte[] wanted;
    private final boolean ignoresCase;
    /** By how many bytes match: how many of the last of them are a beginning as well. */
    private final int[] shorter;

    /** @param ignoresCase whether the letters A to Z are the same as a to z */
    public BytePattern(byte[] text, boolean ignoresCase) {
        this.ignoresCase = ignoresCase;
        this.wanted = text.clone();
        for (int i = 0; i < wanted.length; i++) {
            wanted[i] = folded(wanted[i]);
        }
        this.shorter = new int[wanted.length + 1];
        for (int length = 1; length < wanted.length; length++) {
            shorter[length + 1] = matchingWith(shorter[length], wanted[length]);
        }
    }

    public boolean isEmpty() {
        return wanted.length == 0;
    }

    /** How many of the {@code length} bytes from {@code from} on there are up to the end of the first match; -1 if there is none. */
    public int endIn(byte[] bytes, int from, int length) {
        int matching = 0;
        int looked = 0;
        while (matching < wanted.length && looked < length) {
            matching = matchingWith(matching, folded(bytes[from + looked]));
            looked++;
        }
        return matching == wanted.length ? looked : -1;
    }

    /** How many bytes match behind the next one. */
    private int matchingWith(int before, byte next) {
        int matching = before;
        while (matching > 0 && wanted[matching] != next) {
            matching = shorter[matching];
        }
        return wanted[matching] == next ? matching + 1 : 0;
    }

    private byte folded(byte one) {
        return ignoresCase && one >= 'A' && one <= 'Z' ? (byte) (one + 'a' - 'A') : one;
    }
}
