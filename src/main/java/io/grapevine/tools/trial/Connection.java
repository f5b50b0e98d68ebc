package io.grapevine.tools.trial;

import java.io.IOException;
import java.util.List;

/** What a client has with a node. For one thread; only {@link #close} may be called by others. */
interface Connection extends AutoCloseable {

    /** Sends commands together. With an {@link Ending}, not all of them may leave. */
    void send(List<Command> commands, Ending ending) throws IOException;

    /** Waits for the next answer. */
    Reply read(Command command) throws IOException;

    /** Whether something has come that nobody has asked for. */
    boolean hasMore() throws IOException;

    /** Whether the last answer said that the node closes the connection, and runs no later command. */
    default boolean hasEnded() {
        return false;
    }

    /** Whether the last answer was marked as stale. */
    default boolean wasStale() {
        return false;
    }

    /** Ends it as the last {@link Ending} says. */
    void hangUp(Ending ending);

    @Override
    void close();
}
