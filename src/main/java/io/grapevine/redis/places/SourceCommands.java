package io.grapevine.redis.places;

import io.grapevine.access.Rights;
import io.grapevine.cache.CacheEntry;
import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.command.CommandFlag;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Gate;
import io.grapevine.redis.command.KeyPositions;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.command.LoopContext;
import io.grapevine.redis.command.Transaction;
import io.grapevine.redis.messages.ClientTracking;
import io.grapevine.redis.places.SentTogether.Answer;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.scripts.ScriptCache;
import io.grapevine.redis.values.Entries;
import io.grapevine.redis.values.KeyspaceCommands;
import io.grapevine.source.ClientCommands;
import io.grapevine.source.Copy;
import io.grapevine.source.ReadResult;
import io.grapevine.source.Sources;
import io.grapevine.source.UpstreamException;
import io.grapevine.store.block.KeyPrefixes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands on keys whose values other servers have ({@code sources}). GET and MGET show copies, and all others are passed on if one server can run them. For
 * one event loop.
 */
final class SourceCommands {

    /** As many commands as one that has to wait takes along. */
    private static final int MAX_TOGETHER = 256;
    private static final int MAX_TOGETHER_BYTES = 1 << 20;

    private final LoopContext loop;
    private final Entries entries;
    private final CommandTable table;
    private final ScriptCache scripts;
    private final Sources sources;
    private final Gate gate;
    private final KeyPrefixes prefixes;
    private final Command get;
    private final Command mget;
    private final SourceKeyspace keyspace;
    private final SplitCommand split;
    private final SourceTransactions transactions;
    /** Made once, because most commands are this one. */
    private final Handler getter = this::get;

    /** @param ofNodes runs commands for all keys that the nodes have */
    SourceCommands(LoopContext loop, Entries entries, CommandTable table, KeyspaceCommands ofNodes, ScriptCache scripts, Sources sources, Gate gate) {
        this.gate = gate;
        this.loop = loop;
        this.entries = entries;
        this.table = table;
        this.scripts = scripts;
        this.sources = sources;
        this.prefixes = sources.prefixes();
        this.get = table.get("get");
        this.mget = table.get("mget");
        this.keyspace = new SourceKeyspace(this, ofNodes, sources, gate);
        this.split = new SplitCommand(this, sources, gate);
        this.transactions = new SourceTransactions(this, scripts, sources);
    }

    // ---- which commands

    /** As {@link #concerns(Request, Command)}, also for the end of a transaction with such commands. */
    boolean concerns(Client client, Request request, Command named) {
        Transaction transaction = client.transaction();
        return transaction != null && named.isExec() ? transactions.concerns(transaction) : concerns(request, named);
    }

    /** Whether one of the keys of a command belongs to a source, or some of those that it is about if it names none. */
    boolean concerns(Request request, Command named) {
        if (named.keys() == Keys.FIRST) {
            return request.count() > 1 && request.prefix(1, prefixes) != KeyPrefixes.NONE || named.access() == Access.COPY && isStored(request, named);
        }
        Command command = table.subcommand(named, request);
        if (command == null || !command.takes(request.count())) {
            return false;
        }
        Keys keys = KeyPositions.keys(command);
        if (keys == Keys.NONE) {
            return keyspace.concerns(request, command);
        }
        for (int i = keys.next(request, 0); i > 0; i = keys.next(request, i)) {
            if (request.prefix(i, prefixes) != KeyPrefixes.NONE) {
                return true;
            }
        }
        return isStored(request, command);
    }

    /** Whether a command {@link #concerns} a source, and also keys that belong to none. */
    boolean concernsPartly(Request request, Command command) {
        Keys keys = KeyPositions.keys(command);
        if (keys == Keys.NONE) {
            return keyspace.listsBothKinds(request, command);
        }
        for (int i = keys.next(request, 0); i > 0; i = keys.next(request, i)) {
            if (request.prefix(i, prefixes) == KeyPrefixes.NONE) {
                return concerns(request, command);
            }
        }
        return false;
    }

    /** Throws the error for a command of a script. */
    void checkInScript(Request request, Command command) throws CommandException {
        if (concerns(request, command)) {
            throw refused("in a script that has other keys, or none, in KEYS");
        }
    }

    private boolean isStored(Request request, Command command) {
        int stored = KeyPositions.stored(command, request);
        return stored > 0 && request.prefix(stored, prefixes) != KeyPrefixes.NONE;
    }

    static CommandException refused(String why) {
        return new CommandException("ERR another server has the values of such keys (sources), so this is not possible " + why);
    }

    // ---- runs

    /** What runs a command that {@link #concerns} this. Its rights were checked. */
    Handler handler(Client client, Request request, Command command) throws CommandException {
        Transaction transaction = client.transaction();
        if (transaction != null && command.isExec()) {
            return (sameClient, sameRequest, reply) -> transactions.exec(sameClient, transaction, sameRequest);
        }
        if (KeyPositions.keys(command) == Keys.NONE) {
            return (sameClient, sameRequest, reply) -> keyspace.run(sameClient, sameRequest, reply, command);
        }
        if (command == get) {
            return getter;
        } else if (command == mget) {
            return this::mget;
        } else if (split.concerns(request, command)) {
            return (sameClient, sameRequest, reply) -> split.run(sameClient, sameRequest, command);
        }
        check(client, request, command);
        return (sameClient, sameRequest, reply) -> passOn(sameClient, sameRequest, command);
    }

    /** Throws the error for a command that cannot be part of a transaction. */
    void checkInTransaction(Client client, Request request, Command command) throws CommandException {
        if (KeyPositions.keys(command) == Keys.NONE) {
            throw refused("with '" + command.name() + "' in a transaction");
        }
        check(client, request, command);
    }

    /** Throws the error if one server cannot run a command. */
    private void check(Client client, Request request, Command command) throws CommandException {
        if (command.has(CommandFlag.BLOCKS) || command.has(CommandFlag.WATCHES) || command.has(CommandFlag.DB_ARGUMENT)) {
            throw refused("with '" + command.name() + "'");
        }
        List<Integer> positions = KeyPositions.of(command, request);
        int key = positions == null ? 0 : positions.get(0);
        int source = request.prefix(key, prefixes);
        for (int position : positions == null ? List.<Integer>of() : positions) {
            int other = request.prefix(position, prefixes);
            if (other != source) {
                throw refused("with keys that are elsewhere, too; allowed: keys that all begin with '" + sources.settings(Math.max(source, other)).prefix() + "'");
            }
        }
        if (command.runsScript()) {
            // The server does not know which keys the client may use.
            client.access().checkRead(request.database(), Rights.ALL_KEYS, command.name());
            client.access().checkWrite(request.database(), Rights.ALL_KEYS, command.name());
        }
        int stored = KeyPositions.stored(command, request);
        if (stored > 0) {
            client.access().checkWrite(request.database(), request.keyBytes(stored), command.name());
        }
        for (int i = key + 1; i < request.count(); i++) {
            if (command.has(CommandFlag.PATTERN_OPTIONS) && (request.is(i, "by") || request.is(i, "get"))) {
                throw refused("with BY and GET, which read other keys");
            }
            if (i > 2 && command.has(CommandFlag.DB_OPTION) && request.is(i, "db")) {
                throw refused("with DB");
            }
        }
        checkOptions(client, request, command, key);
    }

    private static void checkOptions(Client client, Request request, Command command, int key) throws CommandException {
        if (command.canBlock(request)) {
            throw refused("with BLOCK");
        }
        // These words can also stand for values, which costs their sender a right at most.
        for (int i = key + 1; i < request.count(); i++) {
            if (command.has(CommandFlag.GET_OPTION) && i > 2 && request.is(i, "get") || command.has(CommandFlag.INCR_OPTION) && request.is(i, "incr")) {
                client.access().checkRead(request.database(), request.keyBytes(key), command.name());
            }
        }
    }

    private void get(Client client, Request request, Reply reply) throws CommandException {
        byte[] key = request.keyBytes(1);
        int source = request.prefix(1, prefixes);
        Copy copy = sources.copy(source, key);
        if (copy != null) {
            answer(client, key, copy, reply);
            return;
        }
        Request first = request.detached();
        SentTogether sent = new SentTogether(loop.loop(), SourceCommands::error);
        sent.add(() -> read(client, source, key));
        addFollowing(client, sent, true);
        sent.send(client, first);
    }

    private Future<Answer> read(Client client, int source, byte[] key) {
        return sources.get(source, key).map(found -> reply -> answer(client, key, found.copy(), reply));
    }

    /**
     * Clients that share a connection send many commands without waiting for replies. Those of one kind travel together, so that no read is quicker than a write before it.
     *
     * @param reads whether the first one is a GET. If not, it is passed on.
     */
    private void addFollowing(Client client, SentTogether sent, boolean reads) throws CommandException {
        int bytes = 0;
        while (sent.size() < MAX_TOGETHER && bytes < MAX_TOGETHER_BYTES) {
            Command named = client.connection().lookAhead();
            if (named == null) {
                return;
            }
            Request next = client.connection().ahead().in(client.database());
            Command command = table.subcommand(named, next);
            if (command == null || !command.takes(next.count()) || command == get != reads || command == mget || !concerns(next, named)
                    || KeyPositions.keys(command) == Keys.NONE || split.concerns(next, command)) {
                return;
            }
            try {
                if (!reads) {
                    check(client, next, command);
                }
                if (gate.admitAhead(client, next, named) == null) {
                    return;
                }
                client.onCommand(command, next);
            } catch (CommandException e) {
                // It gets its error when it runs by itself.
                return;
            }
            bytes += next.totalLength();
            if (reads) {
                byte[] key = next.keyBytes(1);
                int source = next.prefix(1, prefixes);
                sent.add(() -> read(client, source, key));
            } else {
                addPassedOn(client, next, command, sent);
            }
            client.connection().takeAhead();
        }
    }

    private void answer(Client client, byte[] key, Copy copy, Reply reply) {
        loop.counts().onRead(copy.isPresent());
        write(copy, reply);
        ClientTracking.forget(client, key);
    }

    private static void write(Copy copy, Reply reply) {
        if (copy.isPresent()) {
            reply.value(copy.length(), copy::copyTo);
        } else {
            reply.none();
        }
    }

    private void passOn(Client client, Request request, Command command) throws CommandException {
        Request first = request.detached();
        SentTogether sent = new SentTogether(loop.loop(), SourceCommands::error);
        addPassedOn(client, request, command, sent);
        addFollowing(client, sent, false);
        sent.send(client, first);
    }

    private void addPassedOn(Client client, Request request, Command command, SentTogether sent) throws CommandException {
        List<byte[]> keys = keys(request, command);
        int source = sources.find(keys.get(0));
        ClientCommands one = new ClientCommands(bytes(scripts.withText(command, request)), 1, !command.mayWrite(), client.isResp3());
        sent.add(() -> sources.run(source, keys, one).map(answer -> reply -> {
            reply.replies(answer);
            keys.forEach(key -> ClientTracking.forget(client, key));
        }));
    }

    /** The keys of a command. */
    List<byte[]> keys(Request request, Command command) throws CommandException {
        List<byte[]> keys = new ArrayList<>();
        List<Integer> positions = KeyPositions.of(command, request);
        for (int position : positions == null ? List.<Integer>of() : positions) {
            keys.add(request.keyBytes(position));
        }
        return keys;
    }

    /** A command as clients send it. */
    static ByteBuffer bytes(Request request) {
        ByteBuf buffer = Unpooled.buffer(request.totalLength() + 16 * request.count() + 16);
        request.writeTo(buffer);
        return ByteBuffer.wrap(buffer.array(), 0, buffer.readableBytes());
    }

    /** Writes the reply to a command when a server has answered. */
    @FunctionalInterface
    interface Then<T> {
        void run(Client client, Request request, Reply reply, T answer) throws CommandException;
    }

    /** Lets a client wait until servers have answered. */
    <T> void whenDone(Client client, Request request, Future<T> answer, Then<T> then) {
        Request own = request.detached();
        client.connection().suspend();
        answer.onComplete(done -> loop.loop().execute(() -> client.connection().resume(own, (sameClient, sameRequest, into) -> {
            if (done.failed()) {
                throw error(done.cause());
            }
            then.run(sameClient, sameRequest, into, done.result());
        })));
    }

    // ---- several values

    /** The values of one MGET, as they come. */
    private final class Several {

        private final Client client;
        private final Request request;
        /** The addresses of the keys that are entries. */
        private final List<byte[]> keys;
        private final @Nullable Copy[] copies;
        private @Nullable Throwable failure;
        private int missing = 1;

        Several(Client client, Request request, List<byte[]> keys) {
            this.client = client;
            this.request = request;
            this.keys = keys;
            this.copies = new @Nullable Copy[keys.size()];
        }

        /** Returns whether all are there. */
        boolean read() {
            for (int i = 0; i < keys.size(); i++) {
                int source = request.prefix(i + 1, prefixes);
                if (source == KeyPrefixes.NONE) {
                    continue;
                }
                int at = i;
                byte[] key = request.copy(i + 1);
                copies[i] = sources.copy(source, key);
                if (copies[i] == null) {
                    missing++;
                    sources.get(source, key).onComplete(read -> loop.loop().execute(() -> onRead(at, read.result(), read.cause())));
                }
            }
            return --missing == 0;
        }

        private void onRead(int at, @Nullable ReadResult found, @Nullable Throwable reason) {
            copies[at] = found == null ? null : found.copy();
            // As Redis does for keys that have no string.
            if (reason != null && !error(reason).line().startsWith("WRONGTYPE")) {
                failure = reason;
            }
            if (--missing == 0) {
                client.connection().resume(request, (sameClient, sameRequest, into) -> answer(into));
            }
        }

        void answer(Reply reply) throws CommandException {
            if (failure != null) {
                throw error(failure);
            }
            List<@Nullable CacheEntry> others = entries.steps().read(this::entries);
            long bytes = 0;
            for (int i = 0; i < copies.length; i++) {
                Copy copy = copies[i];
                CacheEntry entry = others.get(i);
                bytes += copy != null ? copy.length() : entry == null ? 0 : entry.valueLength();
            }
            if (bytes > Reply.MAX_BYTES && copies.length > 1) {
                throw new CommandException("ERR the values have " + bytes + " bytes together; allowed: " + Reply.MAX_BYTES + ". Read fewer keys at once");
            }
            reply.array(copies.length);
            for (int i = 0; i < copies.length; i++) {
                Copy copy = copies[i];
                if (copy != null) {
                    SourceCommands.this.answer(client, request.copy(i + 1), copy, reply);
                } else {
                    reply.value(others.get(i));
                }
            }
        }

        /** What this node itself has for the keys that belong to no source. */
        private List<@Nullable CacheEntry> entries() {
            List<@Nullable CacheEntry> found = new ArrayList<>(keys.size());
            for (int i = 0; i < keys.size(); i++) {
                CacheEntry one = request.prefix(i + 1, prefixes) == KeyPrefixes.NONE ? entries.get(keys.get(i)) : null;
                found.add(one == null || Entries.isString(one) ? one : null);
            }
            return found;
        }
    }

    private void mget(Client client, Request request, Reply reply) throws CommandException {
        Request own = request.detached();
        Several several = new Several(client, own, Entries.keys(own, 1));
        if (several.read()) {
            several.answer(reply);
        } else {
            client.connection().suspend();
        }
    }

    // ---- errors

    /** The server's own errors begin with a word in capitals, as those of Redis do. */
    private static CommandException error(Throwable reason) {
        if (reason instanceof CommandException refusal) {
            return refusal;
        }
        if (!(reason instanceof UpstreamException known)) {
            return new CommandException("ERR the value could not be read");
        }
        String text = known.reason();
        int end = text.indexOf(' ');
        boolean hasCode = end > 0 && text.substring(0, end).chars().allMatch(letter -> letter >= 'A' && letter <= 'Z');
        return new CommandException(hasCode ? text : switch (known.kind()) {
            case OUTAGE -> "TRYAGAIN nothing was done: " + text;
            case UNKNOWN -> "UNKNOWN the command may have been done or not: " + text;
            case REFUSED -> "ERR " + text;
        });
    }
}
