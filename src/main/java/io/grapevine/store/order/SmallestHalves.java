package io.grapevine.store.order;

import java.util.Arrays;

/** Finds the smallest of many upper halves of hashes, as unsigned numbers. */
final class SmallestHalves {

    /** Turns the order of unsigned numbers into that of signed ones. */
    private static final int SIGN = Integer.MIN_VALUE;

    private final int least;
    private final int most;
    private final int[] found;
    private int count;
    /** The largest that can still be among the smallest. */
    private int limit = Integer.MAX_VALUE;

    /**
     * @param least leaves out smaller ones
     * @param most how many to find
     */
    SmallestHalves(int least, int most) {
        this.least = least ^ SIGN;
        this.most = most;
        this.found = new int[2 * most];
    }

    void add(int half) {
        int signed = half ^ SIGN;
        if (signed >= least && signed <= limit) {
            found[count++] = signed;
            if (count == found.length) {
                Arrays.sort(found);
                count = most;
                limit = found[most - 1];
            }
        }
    }

    /** Those found, the smallest first. One may be there several times. */
    int[] toArray() {
        Arrays.sort(found, 0, count);
        int[] smallest = Arrays.copyOf(found, Math.min(count, most));
        for (int i = 0; i < smallest.length; i++) {
            smallest[i] ^= SIGN;
        }
        return smallest;
    }
}
