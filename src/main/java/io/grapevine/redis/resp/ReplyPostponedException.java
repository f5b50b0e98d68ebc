package io.grapevine.redis.resp;

/** Ends a command that has changed nothing, because there is no memory for its reply at present. Its connection runs it again when there is. */
public final class ReplyPostponedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ReplyPostponedException() {
        super("there is no memory for the reply at present", null, false, false);
    }
}
