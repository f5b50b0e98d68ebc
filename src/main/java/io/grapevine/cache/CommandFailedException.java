package io.grapevine.cache;

/** A command of {@link Cache#command} has got an error for its reply. The message is that error, as a Redis client would get it. */
public final class CommandFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String code;

    CommandFailedException(String error) {
        super(error);
        this.code = error.split(" ", 2)[0];
    }

    /** The first word of the error, such as {@code ERR}, {@code WRONGTYPE} or {@code OOM}. */
    public String code() {
        return code;
    }
}
