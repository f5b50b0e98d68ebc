package io.grapevine.base;

/** A write needs its idempotency key, which is malformed. The write has changed nothing. */
public final class MalformedIdempotencyKeyException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MalformedIdempotencyKeyException(String problem) {
        super(problem, null, false, false);
    }
}
