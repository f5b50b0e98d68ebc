package io.grapevine.redis.resp;

/** Carries the error of a command out of a function that cannot throw a {@link CommandException}, such as one that runs under the node's lock. */
public final class UncheckedCommandException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final CommandException error;

    public UncheckedCommandException(CommandException error) {
        super(error.line(), null, false, false);
        this.error = error;
    }

    public CommandException error() {
        return error;
    }
}
