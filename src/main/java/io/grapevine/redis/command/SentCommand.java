package io.grapevine.redis.command;

import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.resp.ByteName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The command of a client that is on its way to the leader of strong keys, or is blocked there. Thread-safe. */
public interface SentCommand {

    /** Whether it may wait for a change for as long as the client wants. */
    boolean canBlock();

    /** The addresses of the keys that it waits for; none if it cannot block. */
    List<ByteName> awaitedKeys();

    /** Whether it stops waiting when one of those keys is removed. */
    boolean needsKeys();

    /**
     * Ends the command if it is blocked. If it has an answer already, the client gets that.
     *
     * @param instead writes the answer; null to end the connection
     */
    void cancel(@Nullable Handler instead);
}
