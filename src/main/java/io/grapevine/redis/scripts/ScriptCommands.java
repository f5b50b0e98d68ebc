package io.grapevine.redis.scripts;

import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.AtomicSteps;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Gate;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.command.LoopContext;
import io.grapevine.redis.command.Refusals;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.scripts.ScriptCache.Script;
import io.grapevine.redis.scripts.ScriptRunner.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** EVAL and its relatives. A script is one step for all other commands of this port, on this node. For one event loop. */
public final class ScriptCommands {

    private static final String NO_SCRIPT = "NOSCRIPT No matching script. Please use EVAL.";
    private static final int FIRST_KEY = 3;

    private final LoopContext loop;
    private final AtomicSteps steps;
    private final ScriptCache cache;
    private final Gate gate;
    private final Refusals refusals;
    /** Made for the first script, because most clients send none. */
    private @Nullable ScriptRunner runner;
    private @Nullable ScriptCalls calls;

    public ScriptCommands(LoopContext loop, AtomicSteps steps, ScriptCache cache, Gate gate, Refusals refusals) {
        this.loop = loop;
        this.steps = steps;
        this.cache = cache;
        this.gate = gate;
        this.refusals = refusals;
    }

    public void addTo(CommandTable table) {
        table.group(Command.SCRIPTING)
                .add("eval", -3, Keys.NONE, Access.SOME, "Runs a script.", (client, request, reply) -> run(client, request, reply, sent(request), false))
                .add("eval_ro", -3, Keys.NONE, Access.SOME, "Runs a script that only reads.", (client, request, reply) ->
                        run(client, request, reply, sent(request), true))
                .add("evalsha", -3, Keys.NONE, Access.SOME, "Runs a script that this node knows.", (client, request, reply) ->
                        run(client, request, reply, known(request), false))
                .add("evalsha_ro", -3, Keys.NONE, Access.SOME, "Runs a script that this node knows, and that only reads.", (client, request, reply) ->
                        run(client, request, reply, known(request), true))
                .add("script", -2, Keys.NONE, Access.SOME, "Manages scripts.", Command.SUBCOMMANDS)
                .add("script|load", 3, Keys.NONE, Access.SOME, "Makes a script known to all nodes, and returns its hash.", this::load)
                .add("script|exists", -3, Keys.NONE, Access.SOME, "Tells which scripts this node knows.", this::exists)
                .add("script|flush", -2, Keys.NONE, Access.WRITE_SHARED, "Forgets all scripts.", this::flush)
                .add("script|kill", 2, Keys.NONE, Access.SOME, "Refused: scripts end by themselves.", refuse("NOTBUSY No scripts in execution right now."))
                .add("script|debug", 3, Keys.NONE, Access.SOME, "Accepts NO.", (client, request, reply) -> {
                    if (!request.is(2, "no")) {
                        throw new CommandException("ERR scripts cannot be debugged here; allowed: SCRIPT DEBUG NO");
                    }
                    reply.ok();
                })
                .add("script|help", 2, Keys.NONE, Access.SOME, "Lists the subcommands.", (client, request, reply) -> reply.texts(table.help("script")));
    }

    private static Handler refuse(String error) {
        return (client, request, reply) -> {
            throw new CommandException(error);
        };
    }

    // ---- scripts that are known

    private Script sent(Request request) throws CommandException {
        return cache.compile(request.copy(1));
    }

    private Script known(Request request) throws CommandException {
        Script script = request.length(1) == Sha1.HEX_LENGTH ? cache.find(hash(request, 1)) : null;
        if (script == null) {
            throw new CommandException(NO_SCRIPT);
        }
        return script;
    }

    private static String hash(Request request, int index) {
        return request.text(index, Sha1.HEX_LENGTH + 1).toLowerCase(Locale.ROOT);
    }

    private void load(Client client, Request request, Reply reply) throws CommandException {
        String hash = cache.load(request.copy(2), client.access().mayWriteSomeKey());
        client.connection().onWrite();
        reply.text(hash);
    }

    private void exists(Client client, Request request, Reply reply) {
        reply.array(request.count() - 2L);
        for (int i = 2; i < request.count(); i++) {
            reply.flag(cache.source(hash(request, i)) != null);
        }
    }

    private void flush(Client client, Request request, Reply reply) throws CommandException {
        if (request.count() > 3 || request.count() == 3 && !request.is(2, "sync") && !request.is(2, "async")) {
            throw new CommandException("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        }
        cache.clear();
        client.connection().onWrite();
        reply.ok();
    }

    // ---- runs

    private void run(Client client, Request request, Reply reply, Script script, boolean readOnly) throws CommandException {
        int keyCount = keyCount(request);
        List<byte[]> keys = copy(request, FIRST_KEY, FIRST_KEY + keyCount);
        List<byte[]> arguments = copy(request, FIRST_KEY + keyCount, request.count());
        ScriptRunner running = runner();
        ScriptCalls commandsOf = calls();
        boolean onlyReads = readOnly || script.readOnly();
        Command.Handler answer = steps.write(() -> {
            boolean inTransaction = client.isExecuting();
            int database = client.database();
            client.setExecuting(true);
            commandsOf.beginScript(!inTransaction);
            try {
                Result result = running.run(script, keys, arguments, (words, resp3) -> commandsOf.run(client, words, onlyReads, resp3));
                return (sameClient, sameRequest, into) -> result.write(into);
            } catch (CommandException e) {
                return (sameClient, sameRequest, into) -> {
                    throw e;
                };
            } catch (ScriptMoves e) {
                return (sameClient, sameRequest, into) -> gate.places().runMoved(sameClient, sameRequest);
            } finally {
                client.setExecuting(inTransaction);
                client.select(database);
            }
        });
        answer.run(client, request, reply);
    }

    private static int keyCount(Request request) throws CommandException {
        long count = request.integer(2);
        if (count > request.count() - FIRST_KEY) {
            throw new CommandException("ERR Number of keys can't be greater than number of args");
        }
        if (count < 0) {
            throw new CommandException("ERR Number of keys can't be negative");
        }
        return (int) count;
    }

    private static List<byte[]> copy(Request request, int from, int to) {
        List<byte[]> copies = new ArrayList<>(to - from);
        for (int i = from; i < to; i++) {
            copies.add(request.copy(i));
        }
        return copies;
    }

    private ScriptRunner runner() {
        ScriptRunner present = runner;
        if (present == null) {
            present = new ScriptRunner(loop);
            runner = present;
        }
        return present;
    }

    /** Runs the commands of scripts. */
    public ScriptCalls calls() {
        ScriptCalls present = calls;
        if (present == null) {
            present = new ScriptCalls(loop, gate, refusals, runner().limits());
            calls = present;
        }
        return present;
    }
}
