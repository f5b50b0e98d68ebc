package io.grapevine.http.syntax;

/** A request that is answered with status 400 and changed nothing. The message is written for the client. */
public final class BadRequestException extends Exception {

    private static final long serialVersionUID = 1L;

    private final String parameter;

    /** @param parameter the parameter or header that is wrong, as the client wrote it: {@code ttl}, {@code If-Match} */
    public BadRequestException(String parameter, String message) {
        super(Quote.abridged(message), null, false, false);
        this.parameter = Quote.start(parameter);
    }

    public String parameter() {
        return parameter;
    }

    public String detail() {
        return String.valueOf(getMessage());
    }
}
