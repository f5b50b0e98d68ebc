package io.grapevine.base;

/**
 * A write was refused, because it needs more room, the cache is full, and {@code cache.evictionPolicy} is {@code noeviction}. The write has changed nothing.
 */
public final class CacheFullException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    public CacheFullException(String message) {
        super(message);
    }
}
