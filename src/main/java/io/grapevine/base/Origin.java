package io.grapevine.base;

import java.util.Comparator;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/**
 * Identifies one node between its start and its end: 128 random bits, drawn at every start and independent of name, address and clock.
 *
 * <p>Origins are ordered as unsigned 128-bit numbers, so that all nodes sort them alike.
 */
public record Origin(long high, long low) implements Comparable<Origin> {

    /** The length of an origin on the wire. */
    public static final int BYTES = 16;

    /** Draws a new origin. */
    public static Origin random(RandomGenerator random) {
        return new Origin(random.nextLong(), random.nextLong());
    }

    /** Orders origins as a ring that starts at this one: first this and all higher ones, then the lower ones. */
    public Comparator<Origin> ring() {
        return Comparator.<Origin, Boolean>comparing(origin -> origin.compareTo(this) < 0)
                .thenComparing(Comparator.naturalOrder());
    }

    @Override
    public int compareTo(Origin other) {
        int byHigh = Long.compareUnsigned(high, other.high);
        return byHigh != 0 ? byHigh : Long.compareUnsigned(low, other.low);
    }

    /** Written by hand for speed, because each comparison of dots calls it: the JVM does not always inline the generated method of a record. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Origin origin && low == origin.low && high == origin.high;
    }

    /** Uses the low half only: origins are random, so its bits are mixed well enough. */
    @Override
    public int hashCode() {
        return (int) (low ^ low >>> 32);
    }

    /** 32 lower-case hexadecimal digits. */
    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }
}
