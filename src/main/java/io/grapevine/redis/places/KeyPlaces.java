package io.grapevine.redis.places;

import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.command.CommandFlag;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Gate;
import io.grapevine.redis.command.Loading;
import io.grapevine.redis.command.LoopContext;
import io.grapevine.redis.command.Places;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.scripts.ScriptCache;
import io.grapevine.redis.values.Entries;
import io.grapevine.redis.values.KeyspaceCommands;
import io.grapevine.source.Sources;
import org.jspecify.annotations.Nullable;

/** Where the keys of commands live, and what runs commands on keys that live elsewhere than on each node. For one event loop. */
public final class KeyPlaces implements Places {

    private final StrongCommands strong;
    /** Null if no other server has values. */
    private final @Nullable SourceCommands sources;

    /** @param keyspace runs commands for all keys that the nodes have */
    public KeyPlaces(LoopContext loop, CommandTable table, Entries entries, KeyspaceCommands keyspace, ScriptCache known, Loading loading, Gate gate) {
        this.strong = new StrongCommands(loop, table, keyspace, known, loading, gate);
        Sources all = loop.service().sources();
        this.sources = all == null ? null : new SourceCommands(loop, entries, table, keyspace, known, all, gate);
    }

    @Override
    public @Nullable Handler handler(Client client, Command command, Request request) throws CommandException {
        Handler atLeader = strong.handler(client, command, request);
        return atLeader != null ? atLeader : ofSources(client, command, request);
    }

    @Override
    public boolean alsoUsesMergedKeys(Command command, Request request) {
        return command.has(CommandFlag.FLUSHES) || sources != null && sources.concernsPartly(request, command);
    }

    private @Nullable Handler ofSources(Client client, Command command, Request request) throws CommandException {
        if (sources != null && sources.concerns(client, request, command)) {
            client.onCommand(command, request);
            return sources.handler(client, request, command);
        }
        return null;
    }

    @Override
    public boolean checkInTransaction(Client client, Command command, Request request) throws CommandException {
        if (sources != null && sources.concerns(request, command)) {
            sources.checkInTransaction(client, request, command);
            return false;
        }
        return true;
    }

    @Override
    public void checkAfterSelect(Command command, Request request) throws CommandException {
        if (areOfSource(request, command)) {
            throw SourceCommands.refused("after SELECT in a transaction");
        }
    }

    @Override
    public boolean runsElsewhere(Request request, Command command) {
        return strong.isForwarded(command, request) || areOfSource(request, command);
    }

    private boolean areOfSource(Request request, Command command) {
        return sources != null && sources.concerns(request, command);
    }

    @Override
    public void checkInScript(Client client, Command command, Request request, boolean canMove) throws CommandException {
        strong.checkInScript(command, request, canMove);
        if (sources != null) {
            sources.checkInScript(request, command);
        }
    }

    @Override
    public void runMoved(Client client, Request request) throws CommandException {
        strong.runMoved(client, request);
    }
}
