package io.grapevine.tools.trial;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** How commands and answers look on a connection. */
interface Protocol {

    void write(Command command, OutputStream to) throws IOException;

    /**
     * Reads the next answer.
     *
     * @throws MalformedAnswerException if it is none of this protocol
     */
    Reply read(Command command, InputStream from) throws IOException;

    /** Whether the last answer said that the node closes the connection. */
    default boolean hasEnded() {
        return false;
    }

    /** Whether the last answer was marked as stale. */
    default boolean wasStale() {
        return false;
    }
}
