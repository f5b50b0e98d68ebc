package io.grapevine.base.merkle;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Roots and proofs of a Merkle tree (RFC 9162 §2.1), from the hashes of its complete subtrees. Not thread-safe.
 *
 * @param <E> what may go wrong when these hashes are read
 */
public final class HashTree<E extends Exception> {

    /** Gives the hashes of complete subtrees. */
    @FunctionalInterface
    public interface Subtrees<E extends Exception> {

        /**
         * The root of a subtree with 2^height leaves.
         *
         * @param number how many such subtrees are left of it
         */
        byte[] root(int height, long number) throws E;
    }

    private final Subtrees<E> subtrees;
    private final TreeHasher hasher;

    public HashTree(Subtrees<E> subtrees, TreeHasher hasher) {
        this.subtrees = subtrees;
        this.hasher = hasher;
    }

    /** The root of the tree with the first {@code size} leaves. */
    public byte[] root(long size) throws E {
        return size == 0 ? hasher.empty() : root(0, size);
    }

    /** As {@link Subtrees#root}. */
    public byte[] subtree(int height, long number) throws E {
        return subtrees.root(height, number);
    }

    /** The hashes that prove that a leaf is in the tree, from the bottom to the top. */
    public List<byte[]> proof(long leaf, long size) throws E {
        List<byte[]> proof = new ArrayList<>();
        long from = 0;
        long to = size;
        while (to - from > 1) {
            long middle = from + leftLeaves(to - from);
            if (leaf < middle) {
                proof.add(0, root(middle, to));
                to = middle;
            } else {
                proof.add(0, root(from, middle));
                from = middle;
            }
        }
        return proof;
    }

    /** The root above the leaves from {@code from} to {@code to}, which have to be a side of some node. */
    private byte[] root(long from, long to) throws E {
        long count = to - from;
        if (Long.bitCount(count) == 1) {
            return subtrees.root(Long.numberOfTrailingZeros(count), from / count);
        }
        long middle = from + leftLeaves(count);
        return hasher.node(root(from, middle), root(middle, to));
    }

    /** The largest power of two below a number of leaves. */
    private static long leftLeaves(long count) {
        return Long.highestOneBit(count - 1);
    }

    /** Checks a proof that a leaf is in a tree, as RFC 9162 §2.1.3.2 says. What is no SHA-256 proves nothing. */
    public static boolean isProven(long leaf, long size, byte[] leafHash, List<byte[]> proof, byte[] root, TreeHasher hasher) {
        if (leaf < 0 || leaf >= size || leafHash.length != TreeHasher.BYTES || proof.stream().anyMatch(hash -> hash.length != TreeHasher.BYTES)) {
            return false;
        }
        long node = leaf;
        long last = size - 1;
        byte[] hash = leafHash;
        for (byte[] sibling : proof) {
            if (last == 0) {
                return false;
            }
            if ((node & 1) == 1 || node == last) {
                hash = hasher.node(sibling, hash);
                while ((node & 1) == 0 && node != 0) {
                    node >>>= 1;
                    last >>>= 1;
                }
            } else {
                hash = hasher.node(hash, sibling);
            }
            node >>>= 1;
            last >>>= 1;
        }
        return last == 0 && Arrays.equals(hash, root);
    }
}
