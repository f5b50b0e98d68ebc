package io.grapevine.blobs.erasure;

import java.util.Arrays;

/**
 * Arithmetic in GF(2^8) with the polynomial x^8 + x^4 + x^3 + x^2 + 1 (0x11d). An addition is an XOR.
 *
 * <p>The methods with ranges calculate with eight bytes at once, packed into a {@code long}. Their loops use one index for all arrays and have no
 * branches, so that the JIT compiler turns them into vector instructions.
 */
final class GaloisField {

    private static final int POLYNOMIAL = 0x11d;
    private static final long HIGH_BITS = 0x8080_8080_8080_8080L;
    /** The low byte of the polynomial, in each byte. */
    private static final long REDUCTION = 0x1d1d_1d1d_1d1d_1d1dL;

    private GaloisField() {}

    // ---- single bytes

    static int multiply(int a, int b) {
        int product = 0;
        int shifted = a;
        for (int rest = b; rest != 0; rest >>>= 1) {
            if ((rest & 1) != 0) {
                product ^= shifted;
            }
            shifted <<= 1;
            if (shifted > 0xff) {
                shifted ^= POLYNOMIAL;
            }
        }
        return product;
    }

    static int power(int base, int exponent) {
        int result = 1;
        for (int i = 0; i < exponent; i++) {
            result = multiply(result, base);
        }
        return result;
    }

    /** The inverse of a byte other than 0. */
    static int inverse(int a) {
        return power(a, 254);
    }

    // ---- eight bytes at once

    private static long twice(long bytes) {
        long high = bytes & HIGH_BITS;
        // The subtraction gives 0x7f for a byte that had its high bit set, and 0 for the others.
        return (bytes ^ high) << 1 ^ high - (high >>> 7) & REDUCTION;
    }

    /** target = target + a */
    static void add(long[] a, long[] target, int from, int to) {
        for (int i = from; i < to; i++) {
            target[i] ^= a[i];
        }
    }

    /** target = target + a + b */
    static void add(long[] a, long[] b, long[] target, int from, int to) {
        for (int i = from; i < to; i++) {
            target[i] ^= a[i] ^ b[i];
        }
    }

    /** target = 4 · target + 2 · a + b: two steps of Horner's rule for the powers of 2 */
    static void addPowersOf2(long[] a, long[] b, long[] target, int from, int to) {
        for (int i = from; i < to; i++) {
            target[i] = twice(twice(target[i]) ^ a[i]) ^ b[i];
        }
    }

    /** target = 2 · target */
    static void twice(long[] target, int from, int to) {
        for (int i = from; i < to; i++) {
            target[i] = twice(target[i]);
        }
    }

    /** target = 2 · target + a: one step of Horner's rule for the powers of 2 */
    static void addPowerOf2(long[] a, long[] target, int from, int to) {
        for (int i = from; i < to; i++) {
            target[i] = twice(target[i]) ^ a[i];
        }
    }

    /** target = 4 · target + a: one step of Horner's rule for the powers of 4 */
    static void addPowerOf4(long[] a, long[] target, int from, int to) {
        for (int i = from; i < to; i++) {
            target[i] = twice(twice(target[i])) ^ a[i];
        }
    }

    /** target = factor · a, for the first words */
    static void multiply(int factor, long[] a, long[] target, int words) {
        Arrays.fill(target, 0, words, 0);
        for (int bit = 6; bit >= 0; bit -= 2) {
            // All bits set where the factor has a bit.
            long high = -(factor >>> bit + 1 & 1L);
            long low = -(factor >>> bit & 1L);
            for (int i = 0; i < words; i++) {
                target[i] = twice(twice(target[i]) ^ a[i] & high) ^ a[i] & low;
            }
        }
    }
}
