package io.grapevine.redis.command;

import io.grapevine.cache.StaleChanges;
import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.command.Transaction.QueuedCommand;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import java.util.List;
import java.util.function.Consumer;

/**
 * Applies {@link StaleChanges} to the commands on merged keys. A script or a transaction waits or is refused as a
 * whole, before it begins. For one event loop.
 */
final class StaleCommands {

    private final LoopContext loop;
    private final StaleChanges changes;

    StaleCommands(LoopContext loop) {
        this.loop = loop;
        this.changes = loop.cache().router().staleChanges();
    }

    /**
     * A plain {@code SET} waits too, so that its node has a lease when it has to skip a peer. A read waits only if it
     * would be refused otherwise.
     */
    boolean mustWait(Client client, Command command, boolean isLoading) {
        return ((command.mayWrite() || isLoading) && command.usesEntries() || command.isExec())
                && !client.isAtLeader()
                && changes.mustWait();
    }

    /** A handler that suspends the connection, and runs the given one after the wait. */
    Handler afterWait(Handler rest) {
        return after(changes::whenSettled, rest);
    }

    /** The same for a command that {@link #mustCatchUp}. */
    Handler afterCatchUp(Handler rest) {
        return after(changes::whenCaughtUp, rest);
    }

    private Handler after(Consumer<Runnable> event, Handler rest) {
        return (client, request, reply) -> {
            Request kept = request.detached();
            client.connection().suspend();
            event.accept(() -> loop.loop().execute(() -> client.connection().resume(kept, rest)));
        };
    }

    /** Whether a command waits until the node has caught up. Throws its refusal if that takes too long. */
    @SuppressWarnings("ByteBufferBackingArray") // Each watched key wraps a whole array.
    boolean mustCatchUp(Client client, Command command, Request request) throws CommandException {
        if (!(command.isExec() || dependsOnValues(command, request))
                || client.isAtLeader()
                || !changes.isCatchingUp()) {
            return false;
        }
        // An earlier command of the pipeline may create the key.
        client.connection().executeWrites();
        Transaction transaction = client.transaction();
        List<QueuedCommand> parts =
                transaction == null ? List.of(new QueuedCommand(command, request)) : transaction.queue();
        boolean mayUndoWrite = transaction != null && client.watchedCount() > 0;
        boolean usesUnknownKey =
                mayUndoWrite && client.watched().keySet().stream().anyMatch(key -> changes.isUnknown(key.array()));
        for (QueuedCommand part : parts) {
            if (dependsOnValues(part.command(), part.request())) {
                mayUndoWrite |= !merges(part.command());
                usesUnknownKey |= hasUnknownKey(part.command(), part.request());
            }
        }
        if (!changes.isFarBehind()) {
            return mayUndoWrite || usesUnknownKey;
        } else if (usesUnknownKey || mayUndoWrite && changes.isStopping()) {
            if (transaction != null) {
                client.endTransaction();
            }
            throw new CommandException("TRYAGAIN " + StaleChanges.REFUSAL);
        }
        return false;
    }

    private boolean hasUnknownKey(Command command, Request request) {
        Keys keys = KeyPositions.keys(command);
        try {
            for (int key = keys.next(request, 0); key > 0; key = keys.next(request, key)) {
                if (changes.isUnknown(request.key(key))) {
                    return true;
                }
            }
            return false;
        } catch (CommandException invalidKey) {
            // The command reports that when it runs.
            return false;
        }
    }

    /** Whether what it stores depends on what it finds. Plain writes, touches, removals and pops do not count. */
    private static boolean dependsOnValues(Command command, Request request) {
        if (!command.mayWrite() || command.has(CommandFlag.POPS) || KeyPositions.keys(command) == Keys.NONE) {
            return false;
        } else if (command.keys() == Keys.FIRST_TWO || command.runsScript()) {
            return true;
        }
        return !command.has(CommandFlag.ALLOW_OOM)
                && switch (command.group()) {
                    case "generic" -> false;
                    case "string" ->
                        command.has(CommandFlag.EDITS_VALUE)
                                || command.orderNeed().kindOf(request) != null
                                || command.keys() == Keys.COUNTED_PAIRS;
                    default -> true;
                };
    }

    /** Whether it is a change, which cannot replace a newer value. */
    private static boolean merges(Command command) {
        boolean storesString =
                command.group().equals("string") || command.group().equals("bitmap");
        return command.isSingleWrite() && (!storesString || command.has(CommandFlag.COUNTER));
    }
}
