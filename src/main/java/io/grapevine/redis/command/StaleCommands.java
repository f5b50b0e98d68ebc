package io.grapevine.redis.command;

import io.grapevine.cache.StaleChanges;
import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import java.util.function.Consumer;

/**
 * Applies {@link StaleChanges} to the commands on merged keys. Scripts and transactions wait too, but are never
 * refused, because that would stop them halfway. For one event loop.
 */
final class StaleCommands {

    private final LoopContext loop;
    private final StaleChanges changes;

    StaleCommands(LoopContext loop) {
        this.loop = loop;
        this.changes = loop.cache().router().staleChanges();
    }

    /** A plain {@code SET} waits too, so that its node has a lease when it has to skip a peer. */
    boolean mustWait(Client client, Command command) {
        return (command.mayWrite() && command.usesEntries() || command.isExec())
                && !client.isAtLeader()
                && changes.mustWait();
    }

    /** A handler that suspends the connection, and runs the given one after the wait. */
    Handler afterWait(Handler rest) {
        return after(changes::whenSettled, rest);
    }

    /** The same for a command that {@link #createsUnknownKey}. */
    Handler afterCatchUp(Handler rest) throws CommandException {
        if (changes.isFarBehind()) {
            throw new CommandException("TRYAGAIN " + StaleChanges.REFUSAL);
        }
        return after(changes::whenCaughtUp, rest);
    }

    private Handler after(Consumer<Runnable> event, Handler rest) {
        Handler resumed = (client, request, reply) -> {
            rest.run(client, request, reply);
            if (loop.replyGate().takeWritten()) {
                client.connection().onWrite();
            }
        };
        return (client, request, reply) -> {
            Request kept = request.detached();
            client.connection().suspend();
            event.accept(() -> loop.loop().execute(() -> client.connection().resume(kept, resumed)));
        };
    }

    boolean createsUnknownKey(Client client, Command command, Request request) throws CommandException {
        if (!createsIfMissing(command, request) || client.isAtLeader() || !changes.isCatchingUp()) {
            return false;
        }
        // An earlier command of the pipeline may create the key.
        client.connection().executeWrites();
        return changes.isUnknown(request.key(1));
    }

    /** Whether it adds to a value, or writes one on a condition. */
    private static boolean createsIfMissing(Command command, Request request) {
        if (!command.isSingleWrite() || command.has(CommandFlag.ALLOW_OOM)) {
            return false;
        }
        return switch (command.group()) {
            case "generic" -> false;
            case "string" ->
                command.has(CommandFlag.EDITS_VALUE) || command.orderNeed().kindOf(request) != null;
            default -> true;
        };
    }
}
