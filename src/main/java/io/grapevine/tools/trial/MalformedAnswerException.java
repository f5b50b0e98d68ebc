package io.grapevine.tools.trial;

import java.io.IOException;

/** What came is no answer of the protocol. */
final class MalformedAnswerException extends IOException {

    private static final long serialVersionUID = 1L;

    MalformedAnswerException(String message) {
        super(message);
    }
}
