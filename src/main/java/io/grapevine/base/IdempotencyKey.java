package io.grapevine.base;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * Identifies a write that a client may send several times, and that has to happen once.
 *
 * <p>Raft logs and snapshots store the hash, so it has to stay the same in all releases. It covers the caller's name.
 * The identity, which tells callers with the same name apart, travels beside it.
 *
 * @param high the first half of a hash of the caller's name and the key that it chose
 * @param low the second half
 * @param fingerprint a hash of the request, which tells a retry from another request with the same key
 * @param identity a hash of the caller's identity, or {@link #UNKNOWN_IDENTITY}
 * @param isOfBatch whether the write is an item of a batch
 */
public record IdempotencyKey(long high, long low, long fingerprint, long identity, boolean isOfBatch) {

    /** The identity of a key from the files of release 36400ec5. It matches every caller. */
    public static final long UNKNOWN_IDENTITY = 0;

    /** @param name of the caller; empty if it has none */
    public static IdempotencyKey of(String name, String identity, String key, long fingerprint) {
        Sha256 hash = hash((name.length() + ":" + name + key).getBytes(StandardCharsets.UTF_8));
        // A charset would replace all unpaired surrogates with the same character.
        ByteBuffer chars = ByteBuffer.allocate(identity.length() * Character.BYTES);
        chars.asCharBuffer().put(identity);
        return new IdempotencyKey(
                hash.a(), hash.b(), fingerprint, hash(chars.array()).a() | 1, false);
    }

    private static Sha256 hash(byte[] bytes) {
        MessageDigest digest = Sha256.digest();
        digest.update(bytes);
        return Sha256.of(digest);
    }

    /** The key of one write in a batch. The first one has the hash of the request itself. */
    public IdempotencyKey ofItem(int index) {
        return new IdempotencyKey(high, low + index, fingerprint, identity, true);
    }

    /** The key to use if another caller with the same name has used this one first. */
    public IdempotencyKey alternate() {
        return new IdempotencyKey(high ^ identity, low, fingerprint, identity, isOfBatch);
    }

    public boolean matchesIdentity(long other) {
        return identity == other || identity == UNKNOWN_IDENTITY || other == UNKNOWN_IDENTITY;
    }
}
