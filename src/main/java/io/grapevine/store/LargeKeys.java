package io.grapevine.store;

import java.util.stream.IntStream;

/**
 * Remembers the hashes of the largest keys, which a random sample of the entries would probably miss. Each hash has one place in a table of a fixed size. Of two keys that
 * share a place, the heavier one keeps it. For the writing thread.
 */
public final class LargeKeys {

    /** The weight from which an entry is remembered. */
    static final int MIN_BYTES = 32_768;
    private static final int PLACES = 8_192;

    /** The arrays are empty until there is a large entry. */
    private long[] hashes = {};
    private int[] weights = {};
    /** How many large entries have the hash. A value that merges has an entry for each of its writers. */
    private int[] counts = {};

    void add(long keyHash, int weightBytes) {
        if (weightBytes < MIN_BYTES) {
            return;
        }
        if (hashes.length == 0) {
            hashes = new long[PLACES];
            weights = new int[PLACES];
            counts = new int[PLACES];
        }
        int place = placeOf(keyHash);
        if (counts[place] > 0 && hashes[place] == keyHash) {
            counts[place]++;
            weights[place] = weightBytes;
        } else if (counts[place] == 0 || weightBytes > weights[place]) {
            hashes[place] = keyHash;
            counts[place] = 1;
            weights[place] = weightBytes;
        }
    }

    void remove(long keyHash, int weightBytes) {
        int place = placeOf(keyHash);
        if (weightBytes >= MIN_BYTES && place < hashes.length && hashes[place] == keyHash && counts[place] > 0) {
            counts[place]--;
        }
    }

    /** In ascending order, as signed numbers. */
    public long[] hashes() {
        return IntStream.range(0, hashes.length).filter(place -> counts[place] > 0).mapToLong(place -> hashes[place]).sorted().toArray();
    }

    private static int placeOf(long keyHash) {
        return (int) keyHash & PLACES - 1;
    }
}
