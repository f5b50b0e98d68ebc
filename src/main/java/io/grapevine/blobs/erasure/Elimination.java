package io.grapevine.blobs.erasure;

import java.util.ArrayList;
import java.util.List;

/**
 * Solves a few equations with one unknown piece each, by Gaussian elimination. The steps depend on the coefficients only, so they are found once and
 * then done with all bytes of the pieces. Not thread-safe.
 *
 * <p>The coefficients are such that no step divides by 0, see {@link ErasureCode}.
 */
final class Elimination {

    /** Adds a multiple of one piece to another one, or to itself. */
    private record Step(int factor, int source, int target) {}

    private final List<Step> steps = new ArrayList<>();
    private final long[][] block;
    private final long[] product = new long[ErasureCode.BLOCK];

    /** @param matrix the coefficients, one row for each equation. They are overwritten. */
    Elimination(int[][] matrix) {
        block = new long[matrix.length][ErasureCode.BLOCK];
        for (int column = 0; column < matrix.length; column++) {
            // x + (f + 1) · x = f · x
            step(matrix, GaloisField.inverse(matrix[column][column]) ^ 1, column, column);
            for (int row = 0; row < matrix.length; row++) {
                if (row != column) {
                    step(matrix, matrix[row][column], column, row);
                }
            }
        }
    }

    private void step(int[][] matrix, int factor, int source, int target) {
        if (factor == 0) {
            return;
        }
        for (int i = 0; i < matrix.length; i++) {
            matrix[target][i] ^= GaloisField.multiply(factor, matrix[source][i]);
        }
        steps.add(new Step(factor, source, target));
    }

    /** Turns the right sides of the equations into the unknown pieces, in a range of at most {@link ErasureCode#BLOCK} words. */
    void solve(long[][] sums, int from, int to) {
        int words = to - from;
        for (int i = 0; i < sums.length; i++) {
            System.arraycopy(sums[i], from, block[i], 0, words);
        }
        for (Step step : steps) {
            long[] summand = block[step.source];
            if (step.factor != 1) {
                GaloisField.multiply(step.factor, summand, product, words);
                summand = product;
            }
            GaloisField.add(summand, block[step.target], 0, words);
        }
        for (int i = 0; i < sums.length; i++) {
            System.arraycopy(block[i], 0, sums[i], from, words);
        }
    }
}
