package io.grapevine.redis.command;

import io.grapevine.cache.StaleChanges;
import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;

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
        Handler resumed = (client, request, reply) -> {
            rest.run(client, request, reply);
            if (loop.replyGate().takeWritten()) {
                client.connection().onWrite();
            }
        };
        return (client, request, reply) -> {
            Request kept = request.detached();
            client.connection().suspend();
            changes.whenSettled(
                    () -> loop.loop().execute(() -> client.connection().resume(kept, resumed)));
        };
    }

    void check(Client client, Command command, Request request) throws CommandException {
        if (isChange(command) && !client.isAtLeader() && changes.isCatchingUp()) {
            // An earlier command of the pipeline may create the key.
            client.connection().executeWrites();
            if (changes.refuses(request.key(1))) {
                throw new CommandException("TRYAGAIN " + StaleChanges.REFUSAL);
            }
        }
    }

    /** Whether it adds to a counter, a document or a collection. */
    private static boolean isChange(Command command) {
        return command.isSingleWrite()
                && switch (command.group()) {
                    case "string", "generic" -> command.has(CommandFlag.COUNTER);
                    default -> !command.has(CommandFlag.ALLOW_OOM);
                };
    }
}
