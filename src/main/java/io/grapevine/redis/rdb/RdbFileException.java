package io.grapevine.redis.rdb;

/** A file of Redis cannot be read or written. The message is for the user, and lacks the name of the file. */
public final class RdbFileException extends Exception {

    private static final long serialVersionUID = 1L;

    RdbFileException(String message) {
        super(message, null, false, false);
    }
}
