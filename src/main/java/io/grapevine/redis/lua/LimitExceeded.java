package io.grapevine.redis.lua;

/** Ends a script that has passed a limit. An error, so that the script cannot catch it with {@code pcall}. */
final class LimitExceeded extends Error {

    private static final long serialVersionUID = 1L;

    LimitExceeded(String message) {
        super(message, null, false, false);
    }
}
