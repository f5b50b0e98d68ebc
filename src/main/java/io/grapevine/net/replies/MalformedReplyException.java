package io.grapevine.net.replies;

/** What a server has sent is not a reply of the Redis protocol, or not the one that was expected. */
public final class MalformedReplyException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public MalformedReplyException(String message) {
        super(message);
    }
}
