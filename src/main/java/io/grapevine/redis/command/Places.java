package io.grapevine.redis.command;

import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import org.jspecify.annotations.Nullable;

/** Knows where the keys of commands live: on each node, as most do, or elsewhere. For one event loop. */
public interface Places {

    /** What runs a command whose keys live elsewhere; null if they live here. */
    @Nullable Handler handler(Client client, Command command, Request request) throws CommandException;

    /** Whether a command that has such a {@link #handler} also uses merged keys of this node. */
    default boolean alsoUsesMergedKeys(Command command, Request request) {
        return false;
    }

    /** Throws the error for a command that cannot be part of a transaction because of its keys. Returns whether they live here. */
    boolean checkInTransaction(Client client, Command command, Request request) throws CommandException;

    /** Throws the error for a command of a transaction that runs in another database than it was sent for, if its keys do not live here. */
    void checkAfterSelect(Command command, Request request) throws CommandException;

    /**
     * Throws the error for a command of a script whose keys live where the script cannot reach them.
     *
     * @param canMove whether the script can begin again elsewhere
     */
    void checkInScript(Client client, Command command, Request request, boolean canMove) throws CommandException;

    /** Runs a script from its beginning on the leader, because it uses strong keys that are not in KEYS. */
    void runMoved(Client client, Request request) throws CommandException;

    /** Whether another server or the leader runs this command, so that this node does not look at its keys. */
    boolean runsElsewhere(Request request, Command command);
}
