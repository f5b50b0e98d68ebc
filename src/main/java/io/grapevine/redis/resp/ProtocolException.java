package io.grapevine.redis.resp;

/** The client does not speak the Redis protocol. The connection has to end, because nobody knows where its next command begins. */
public final class ProtocolException extends Exception {

    private static final long serialVersionUID = 1L;

    private final String line;

    /** @param line what the client is told; empty to tell it nothing */
    ProtocolException(String line) {
        super(line, null, false, false);
        this.line = line;
    }

    public String line() {
        return line;
    }
}
