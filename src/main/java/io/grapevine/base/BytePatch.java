package io.grapevine.base;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two byte arrays, for sending a value of which little has changed. Without it, three nodes take 1.8 times the processor time to set one field of a
 * hash of 1 KiB, and about 3 times with 16 or 128 KiB.
 *
 * <p>It is a list of steps, each of three numbers and some bytes: where to copy from in the old array, relative to the end of the last copy; how many
 * bytes; how many new bytes follow; and these. Numbers are in LEB128. The first one of a step can be negative: 0, -1, 1, -2 and so on are 0, 1, 2, 3.
 */
public final class BytePatch {

    static final int MAX_NUMBER_BYTES = 5;

    private final byte[] steps;

    /** @param steps shared, not copied */
    public BytePatch(byte[] steps) {
        this.steps = steps;
    }

    /**
     * Computes a patch that makes {@code to} out of {@code from}.
     *
     * @return null if it would have more than {@code maxBytes}
     */
    public static @Nullable BytePatch between(byte[] from, byte[] to, int maxBytes) {
        byte[] steps = BytePatchWriter.write(from, to, maxBytes, false);
        return steps == null ? null : new BytePatch(steps);
    }

    /** As {@link #between}, but also copies from the common prefix and suffix. It takes longer to search those. */
    public static @Nullable BytePatch withRepeats(byte[] from, byte[] to, int maxBytes) {
        byte[] steps = BytePatchWriter.write(from, to, maxBytes, true);
        return steps == null ? null : new BytePatch(steps);
    }

    /** The steps as bytes, which must not be changed. */
    public byte[] steps() {
        return steps;
    }

    /**
     * Applies a patch.
     *
     * @param length of the result
     * @return null if the patch does not fit to the old array and this length
     */
    public byte @Nullable [] apply(byte[] from, int length) {
        byte[] to = new byte[length];
        try {
            return new Steps(steps).apply(from, to) ? to : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** As {@link #apply}, for a result of any length up to a limit. */
    public byte @Nullable [] applyWithin(byte[] from, int maxLength) {
        try {
            long length = new Steps(steps).resultLength(from.length);
            return length > maxLength ? null : apply(from, (int) length);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BytePatch patch && Arrays.equals(steps, patch.steps);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(steps);
    }

    private static final class Steps extends CheckedBytes<IllegalArgumentException> {

        private static final long MAX_NUMBER = 0xffff_ffffL;

        Steps(byte[] steps) {
            super(steps, 0, steps.length);
        }

        @Override
        protected IllegalArgumentException malformed(String what) {
            return new IllegalArgumentException(what);
        }

        long resultLength(int oldLength) {
            long length = 0;
            while (remaining() > 0) {
                varint(0, MAX_NUMBER);
                length += varint(0, oldLength);
                int fresh = (int) varint(0, remaining());
                position += fresh;
                length += fresh;
            }
            return length;
        }

        /** Returns whether the result fills the array. */
        boolean apply(byte[] from, byte[] to) {
            long copied = 0;
            int at = 0;
            while (remaining() > 0) {
                long distance = varint(0, MAX_NUMBER);
                long copyFrom = copied + (distance >>> 1 ^ -(distance & 1));
                long copyBytes = varint(0, MAX_NUMBER);
                long fresh = varint(0, MAX_NUMBER);
                if (copyFrom < 0 || copyFrom + copyBytes > from.length || fresh > remaining() || at + copyBytes + fresh > to.length) {
                    return false;
                }
                System.arraycopy(from, (int) copyFrom, to, at, (int) copyBytes);
                at += (int) copyBytes;
                System.arraycopy(bytes, position, to, at, (int) fresh);
                at += (int) fresh;
                position += (int) fresh;
                copied = copyFrom + copyBytes;
            }
            return at == to.length;
        }
    }
}
