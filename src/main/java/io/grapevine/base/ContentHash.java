package io.grapevine.base;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;

/**
 * A fast 64-bit hash without a key (XXH3), the same on all nodes of all clusters. It finds differences that come about by accident. Where somebody could
 * gain from a collision, use {@link KeyedHash}.
 */
public final class ContentHash {

    private static final Hasher64 HASHER = Hashing.xxh3_64();

    private ContentHash() {}

    public static long of(byte[] bytes) {
        return HASHER.hashBytesToLong(bytes);
    }

    /** Hashes a {@linkplain ChunkedBytes stored} byte string. */
    public static long ofStored(Object stored) {
        return ChunkedBytes.hash(stored, HASHER);
    }

    public static long of(long first, long second, long third) {
        return HASHER.hashLongLongLongToLong(first, second, third);
    }
}
