package io.grapevine.redis.places;

import io.grapevine.primary.Prefixes;
import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Command.When;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.KeyPositions;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.command.Transaction;
import io.grapevine.redis.command.Transaction.QueuedCommand;
import io.grapevine.resp.CommandException;
import io.grapevine.resp.Request;

/** Finds out to which prefix of {@code redis.oneWriter} a command or a transaction belongs. */
final class CommandPrefixes {

    private final Prefixes prefixes;
    private final CommandTable table;

    CommandPrefixes(Prefixes prefixes, CommandTable table) {
        this.prefixes = prefixes;
        this.table = table;
    }

    /** The prefix of a command that a client has sent, or of the transaction that its EXEC runs; {@link Prefixes#NONE} if there is none. Throws the error if there are several. */
    int find(Client client, Request request, Command named) throws CommandException {
        if (named.keys() == Keys.FIRST && named.access() != Access.COPY && client.transaction() == null && request.count() > 1 && !isMove(named)
                && request.prefix(1, prefixes) == Prefixes.NONE) {
            // Most commands, and those on other keys should cost no more.
            return Prefixes.NONE;
        }
        Command command = table.subcommand(named, request);
        if (command == null || !command.isSupported() || !command.takes(request.count()) || client.transaction() != null && command.when() != When.AT_ONCE) {
            return Prefixes.NONE;
        }
        Transaction transaction = client.transaction();
        if (transaction != null) {
            return command.name().equals("exec") && !transaction.isBroken() ? of(transaction, client.watchedPrefix()) : Prefixes.NONE;
        }
        int prefix = of(command, request, Prefixes.NONE);
        return prefix != Prefixes.NONE && command.name().equals("watch") ? same(client.watchedPrefix(), prefix) : prefix;
    }

    /**
     * The only prefix of a command; {@link Prefixes#NONE} if it has none. Throws the error if it has several.
     *
     * @param before that of the commands that it belongs to
     */
    int of(Command command, Request request, int before) throws CommandException {
        Keys keys = KeyPositions.keys(command);
        int position = keys.next(request, 0);
        if (position == 0) {
            return before == Prefixes.NONE && usesDatabase(command) ? prefixes.find(request.database()) : before;
        }
        int found = before;
        for (int i = position; i > 0; i = keys.next(request, i)) {
            found = same(found, request.prefix(i, prefixes, databaseOf(command, request, i)));
        }
        int stored = KeyPositions.stored(command, request);
        found = stored > 0 ? same(found, request.prefix(stored, prefixes)) : found;
        return isMove(command) ? same(found, request.prefix(1, prefixes, database(request, 2))) : found;
    }

    /** As {@link #of(Command, Request, int)}. */
    private int of(Transaction transaction, int before) throws CommandException {
        int found = before;
        Request select = null;
        for (QueuedCommand queued : transaction.queue()) {
            Request request = queued.request();
            select = queued.command().name().equals("select") ? request : select;
            found = of(queued.command(), select == null ? request : request.detached().in(database(select, 1)), found);
        }
        return found;
    }

    /** Whether all keys that a command names have this prefix. If it names none, its whole database has to have it. */
    boolean hasOnly(Command command, Request request, int prefix) {
        Keys keys = KeyPositions.keys(command);
        int position = keys.next(request, 0);
        for (int i = position; i > 0; i = keys.next(request, i)) {
            if (request.prefix(i, prefixes, databaseOf(command, request, i)) != prefix) {
                return false;
            }
        }
        int stored = KeyPositions.stored(command, request);
        return (position > 0 || prefixes.find(request.database()) == prefix) && (stored == 0 || request.prefix(stored, prefixes) == prefix) && !isMove(command)
                && !command.name().equals("select");
    }

    private static boolean usesDatabase(Command command) {
        return command.usesEntries() && !command.group().equals("transactions") && !command.group().equals("connection") && !PrimaryFlushes.isFlush(command);
    }

    private static boolean isMove(Command command) {
        return command.access() == Access.READ_WRITE && command.name().equals("move");
    }

    /** The database of a key. Only COPY has keys of two. */
    private static int databaseOf(Command command, Request request, int key) {
        if (key == 2 && command.name().equals("copy")) {
            for (int i = request.count() - 2; i > key; i--) {
                if (request.is(i, "db")) {
                    return database(request, i + 1);
                }
            }
        }
        return request.database();
    }

    /** The database that an argument names. If it names none, the command fails when it runs. */
    private static int database(Request request, int index) {
        try {
            return (int) request.integer(index);
        } catch (CommandException e) {
            return request.database();
        }
    }

    /** The prefix of both. Throws the error if they have different ones. */
    int same(int one, int other) throws CommandException {
        if (one != Prefixes.NONE && other != Prefixes.NONE && one != other) {
            throw new CommandException("CROSSSLOT the keys of one command, script or transaction can have one prefix of redis.oneWriter; these have '"
                    + prefixes.text(one) + "' and '" + prefixes.text(other) + "'");
        }
        return one == Prefixes.NONE ? other : one;
    }
}
