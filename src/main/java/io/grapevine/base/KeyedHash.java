package io.grapevine.base;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;

/**
 * A fast 64-bit hash with a secret key, for tables, eviction owners and digests: PolymurHash 2.0 (Peters, 2023). It is
 * a universal hash: without the key, nobody can construct collisions.
 *
 * <p>All nodes of a cluster compute the same hashes. Thread-safe.
 */
public final class KeyedHash {

    private final Hasher64 hasher;

    private KeyedHash(ClusterKey.Half key) {
        hasher = Hashing.polymurHash2_0(0, key.first(), key.second());
    }

    /**
     * Derives the hash function for one purpose.
     *
     * @param purpose what the hash is for, for instance {@code "digest"}; different purposes give unrelated hashes
     */
    public static KeyedHash derive(ClusterKey key, String purpose) {
        return new KeyedHash(key.derive(purpose));
    }

    /** Hashes {@code length} bytes, starting at {@code offset}. */
    public long hash(byte[] bytes, int offset, int length) {
        return hasher.hashBytesToLong(bytes, offset, length);
    }

    /** Hashes a {@linkplain ChunkedBytes stored} byte string. */
    public long hashStored(Object stored) {
        return ChunkedBytes.hash(stored, hasher);
    }

    /** Hashes three numbers. */
    public long hash(long first, long second, long third) {
        return hasher.hashLongLongLongToLong(first, second, third);
    }
}
