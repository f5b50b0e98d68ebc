package io.grapevine.redis.places;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.primary.ClientAddress;
import io.grapevine.primary.CommandForwarder;
import io.grapevine.primary.CommandRunner;
import io.grapevine.primary.Prefixes;
import io.grapevine.primary.Primaries;
import io.grapevine.primary.RecordedRequest;
import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Gate;
import io.grapevine.redis.command.KeyPositions;
import io.grapevine.redis.command.Loading;
import io.grapevine.redis.command.LoopContext;
import io.grapevine.redis.scripts.ScriptCache;
import io.grapevine.redis.scripts.ScriptMoves;
import io.grapevine.resp.CommandException;
import io.grapevine.resp.HashSlot;
import io.grapevine.resp.Reply;
import io.grapevine.resp.Request;
import io.grapevine.resp.UncheckedCommandException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs commands on keys with a prefix from {@code redis.oneWriter} on the prefix's primary: here, or by {@link Forwarding}. For one event loop. */
public final class OneWriter {

    /** What a client of another node gets if this one has just handed over. The other node sees it, and asks the next primary. */
    public static final String LEFT = "TRYAGAIN another node runs the commands on these keys now";

    /** They can wait for a change, so that nothing travels with them. */
    private static final Set<String> WAITING = Set.of("blpop", "brpop", "blmpop", "blmove", "brpoplpush", "bzpopmin", "bzpopmax", "bzmpop", "xread", "xreadgroup");

    private final Primaries primaries;
    private final CommandPrefixes prefixes;
    private final Forwarding forwarding;
    private final PrimaryFlushes flushes;
    private final ByteKeyCache cache;
    private final CommandTable table;
    private final boolean isCluster;
    private final Loading loading;
    private final Gate gate;

    /** @param here runs commands here after all that were on their way to another node */
    OneWriter(Primaries primaries, LoopContext loop, CommandTable table, ScriptCache scripts, Loading loading, CommandRunner here, Gate gate) {
        CommandForwarder forwarder = primaries.forwarder(loop.loop());
        this.primaries = primaries;
        this.prefixes = new CommandPrefixes(primaries.prefixes(), table);
        this.forwarding = new Forwarding(prefixes, forwarder, table, scripts, here, gate);
        this.flushes = new PrimaryFlushes(primaries, forwarder);
        this.cache = loop.cache();
        this.table = table;
        this.isCluster = loop.settings().cluster();
        this.loading = loading;
        this.gate = gate;
    }

    static boolean canWait(Command command) {
        return WAITING.contains(command.name());
    }

    /** What runs a command; null if it has nothing to do with these keys. */
    @Nullable Handler handler(Client client, Command command, Request request) throws CommandException {
        if (flushes.concern(client, command) && !loading.isOn()) {
            return (sameClient, sameRequest, reply) -> flushes.run(sameClient, command, sameRequest);
        }
        int prefix = prefixes.find(client, request, command);
        return prefix == Prefixes.NONE ? null : (sameClient, sameRequest, reply) -> run(sameClient, command, sameRequest, reply, prefix);
    }

    /**
     * Throws the error for a command of a script that uses keys of another writer.
     *
     * @param canMove whether the script can begin again at that writer
     */
    void checkInScript(Client client, Command command, Request request, boolean canMove) throws CommandException {
        int prefix = prefixes.of(command, request, Prefixes.NONE);
        if (prefix != Prefixes.NONE && client.prefix() == Prefixes.NONE) {
            if (canMove) {
                throw new ScriptMoves(prefix);
            }
            throw new CommandException("ERR the key begins with '" + primaries.prefixes().text(prefix)
                    + "' (redis.oneWriter); allowed: scripts that have such a key in KEYS, or use one before they write");
        }
        prefixes.same(client.prefix(), prefix);
    }

    /** Runs a script from its beginning that uses keys with this prefix, although KEYS has none. */
    void runMoved(Client client, Request request, Reply reply, int prefix) throws CommandException {
        run(client, Objects.requireNonNull(table.find(request)), request, reply, prefix);
    }

    private void run(Client client, Command command, Request request, Reply reply, int prefix) throws CommandException {
        if (!client.hasMoved() && mayBegin(client, command, prefix) && runHere(client, command, request, reply, prefix)) {
            return;
        }
        RecordedRequest recorded = client.recorded();
        if (client.isForwarded() && (recorded == null ? !client.hasRun() : !recorded.hasWritten())) {
            client.setMoved();
            throw new CommandException(LEFT);
        }
        if (!client.isForwarded()) {
            sendOn(client, request, prefix);
        }
        if (loading.isOn() && !primaries.isKnown(prefix)) {
            // It may not know the others yet. Clients wait for a node that starts.
            throw new CommandException(Loading.ERROR);
        }
        forwarding.send(client, command, request, prefix);
    }

    /** What other nodes have sent may run as long as this one has the lease; the next primary waits for it. */
    private boolean mayBegin(Client client, Command command, int prefix) {
        return client.isForwarded() && !canWait(command) ? primaries.mayFinish(prefix) : primaries.isHere(prefix);
    }

    /** In cluster mode, clients go to the primary themselves: throws the answer that tells them where it is. */
    private void sendOn(Client client, Request request, int prefix) throws CommandException {
        ClientAddress primary = isCluster && client.transaction() == null && !client.isOverHttp() ? primaries.clientAddress(prefix) : null;
        Command command = primary == null ? null : table.find(request);
        Command found = command == null ? null : table.subcommand(command, request);
        int key = found == null ? 0 : KeyPositions.keys(found).next(request, 0);
        if (primary != null && key > 0) {
            byte[] bytes = request.copy(key);
            throw new CommandException("MOVED " + HashSlot.of(bytes, 0, bytes.length) + " " + primary.host() + ":" + primary.port());
        }
    }

    /** Nobody else is the primary while the command runs. Returns false if it has not begun, because another one may be. */
    private boolean runHere(Client client, Command command, Request request, Reply reply, int prefix) throws CommandException {
        boolean hasRun = true;
        long lease = primaries.lease(prefix);
        RecordedRequest recorded = client.recorded();
        boolean completesRecord = recorded != null && recorded.onCommand();
        client.setPrefix(prefix);
        try {
            if (command.access() == Access.READ && !canWait(command) && !completesRecord) {
                begin(client, command, prefix);
                gate.runHere(client, command, request, reply);
            } else {
                hasRun = runLocked(client, command, request, reply, prefix);
            }
        } finally {
            client.setPrefix(Prefixes.NONE);
        }
        if (hasRun && !client.connection().isWaiting()) {
            client.connection().onRun(primaries, prefix, lease);
        }
        return hasRun;
    }

    private static void begin(Client client, Command command, int prefix) {
        if (!canWait(command)) {
            client.setRun();
        }
        if (command.name().equals("watch")) {
            client.setWatchedPrefix(prefix);
        }
    }

    private boolean runLocked(Client client, Command command, Request request, Reply reply, int prefix) {
        return cache.atomically(() -> cache.oneWriterKeys().run(new LeaseCheck(primaries, prefix), () -> {
            RecordedRequest recorded = client.recorded();
            if (!primaries.mayFinish(prefix) || recorded != null && !recorded.begin()) {
                return false;
            }
            boolean isAnswered = false;
            try {
                begin(client, command, prefix);
                gate.runHere(client, command, request, reply);
                isAnswered = true;
                return true;
            } catch (CommandException e) {
                throw new UncheckedCommandException(e);
            } finally {
                // A command that waits can begin again, whatever it has written so far.
                if (recorded != null && !client.connection().isWaiting()) {
                    recorded.end(isAnswered ? client.connection()::allReplies : mostBytes -> null);
                }
                primaries.onWritten(prefix);
            }
        }));
    }
}
