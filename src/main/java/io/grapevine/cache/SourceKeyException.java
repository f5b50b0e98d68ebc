package io.grapevine.cache;

/** Thrown for an ordinary write to a key that has an upstream server ({@code sources}), and for the removal of all such keys. */
public final class SourceKeyException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    private SourceKeyException(String message) {
        super(message);
    }

    static SourceKeyException ofKey(String key) {
        return new SourceKeyException("the value of " + key + " is at another server (sources), so that nothing was changed; allowed: Cache.store and Cache.delete, "
                + "PUT and DELETE of /v1/entries, and commands of Redis clients");
    }

    static SourceKeyException ofPrefix(String prefix) {
        return new SourceKeyException("the values of keys that begin with '" + prefix + "' are at another server (sources), so that nothing was removed; "
                + "allowed: the removal of one key, and SCAN and DEL of Redis clients. POST /v1/refresh lets nodes read the values again");
    }
}
