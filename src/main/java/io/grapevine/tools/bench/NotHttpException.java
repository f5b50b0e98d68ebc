package io.grapevine.tools.bench;

/** The bytes are not an HTTP/1.1 answer, or not one whose end this client can find. */
final class NotHttpException extends Exception {

    private static final long serialVersionUID = 1;

    NotHttpException(String message) {
        super(message);
    }
}
