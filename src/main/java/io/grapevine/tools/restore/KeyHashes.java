package io.grapevine.tools.restore;

import java.util.Arrays;

/** Counts keys by their hashes, in eight bytes each. All keys are added before the first one is counted. Not thread-safe. */
final class KeyHashes {

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private long[] hashes = new long[1_024];
    private int size;
    private boolean isSorted;

    /** FNV-1a, with 64 bits. */
    static long hash(int database, byte[] key) {
        long hash = (FNV_OFFSET ^ database) * FNV_PRIME;
        for (byte one : key) {
            hash = (hash ^ (one & 0xff)) * FNV_PRIME;
        }
        return hash;
    }

    void add(long hash) {
        if (size == hashes.length) {
            hashes = Arrays.copyOf(hashes, size + size / 2);
        }
        hashes[size++] = hash;
        isSorted = false;
    }

    int size() {
        return size;
    }

    /** How often the hash was added. */
    int count(long hash) {
        if (!isSorted) {
            Arrays.sort(hashes, 0, size);
            isSorted = true;
        }
        int found = Arrays.binarySearch(hashes, 0, size, hash);
        if (found < 0) {
            return 0;
        }
        int first = found;
        int end = found + 1;
        while (first > 0 && hashes[first - 1] == hash) {
            first--;
        }
        while (end < size && hashes[end] == hash) {
            end++;
        }
        return end - first;
    }
}
