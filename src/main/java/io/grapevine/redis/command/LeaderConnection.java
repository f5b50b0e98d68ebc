package io.grapevine.redis.command;

import io.grapevine.redis.command.Command.Handler;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The connection of a client of any node, while the leader runs its commands on strong keys. It has no socket, and is used under the node's lock. */
public interface LeaderConnection extends Connection {

    /**
     * Suspends a command that waits for a change. {@link #resume} ends it at once, on any thread.
     *
     * @param millis 0 for no limit
     */
    void block(long millis, Runnable onTimeout, Runnable onCancel);

    /** Tries a blocked command again, with the right to write strong keys. */
    @Nullable Handler retry(Supplier<@Nullable Handler> attempt);

    /** Asks for a turn of the leader, in which blocked commands are served. */
    void wakeLeader();
}
