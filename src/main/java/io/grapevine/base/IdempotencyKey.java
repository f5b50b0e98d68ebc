package io.grapevine.base;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * Identifies a write that a client may send several times, and that has to happen once.
 *
 * @param high the first half of a hash of the caller and the key that it chose
 * @param low the second half
 * @param fingerprint a hash of the request, which tells a retry from another request with the same key
 */
public record IdempotencyKey(long high, long low, long fingerprint) {

    /** @param caller the name of the client; empty if it has none. No caller can produce the key of another */
    public static IdempotencyKey of(String caller, String key, long fingerprint) {
        MessageDigest digest = Sha256.digest();
        digest.update((caller.length() + ":" + caller + key).getBytes(StandardCharsets.UTF_8));
        Sha256 hash = Sha256.of(digest);
        return new IdempotencyKey(hash.a(), hash.b(), fingerprint);
    }

    /** The key of one write in a batch. The first one has the key of the request itself. */
    public IdempotencyKey ofItem(int index) {
        return new IdempotencyKey(high, low + index, fingerprint);
    }
}
