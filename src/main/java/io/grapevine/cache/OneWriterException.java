package io.grapevine.cache;

/** Thrown for a write to a key that only Redis clients may change, because it is a strong key ({@code redis.strong}). */
public final class OneWriterException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    private OneWriterException(String message) {
        super(message);
    }

    static OneWriterException ofKey(String key) {
        return new OneWriterException(
                "the key " + key + " is a strong key (redis.strong, redis.oneWriter), so nothing was changed; allowed: commands of Redis clients, also over HTTP, and reads");
    }

    static OneWriterException ofPrefix(String prefix) {
        return new OneWriterException("keys that begin with '" + prefix
                + "' are strong keys (redis.strong, redis.oneWriter), so nothing was removed; allowed: SCAN and DEL of Redis clients");
    }
}
