package io.grapevine.redis.scripts;

import io.grapevine.cache.redis.SharedLibraries;
import io.grapevine.cache.WriteAdmission;
import io.grapevine.cache.threads.RequestWait;
import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.command.CommandFlag;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.command.Loading;
import io.grapevine.redis.command.LoopContext;
import io.grapevine.redis.rdb.FunctionDump;
import io.grapevine.redis.resp.Arguments;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.resp.UncheckedCommandException;
import io.grapevine.redis.resp.UncheckedCommandException.Step;
import io.grapevine.redis.scripts.FunctionLibrary.Function;
import io.grapevine.redis.scripts.FunctionRegistry.Policy;
import io.grapevine.redis.values.Glob;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Executor;

/** FUNCTION, which manages the libraries that {@code FCALL} of {@link ScriptCommands} calls. For one event loop. */
public final class FunctionCommands {

    private static final int MAX_SHOWN = 128;
    private static final Handler OK = (client, request, reply) -> reply.ok();

    private final LoopContext loop;
    private final FunctionRegistry registry;
    private final Loading loading;
    private final WriteAdmission admission;

    public FunctionCommands(LoopContext loop, FunctionRegistry registry, Loading loading, WriteAdmission admission) {
        this.loop = loop;
        this.registry = registry;
        this.loading = loading;
        this.admission = admission;
    }

    public void addTo(CommandTable table) {
        Set<CommandFlag> changes = Set.of(CommandFlag.CHANGES_LIBRARIES);
        table.group(Command.SCRIPTING)
                .add("function", -2, Keys.NONE, Access.SOME, "Manages libraries of functions.", Command.SUBCOMMANDS)
                .add("function|load", -3, Keys.NONE, Access.WRITE_SHARED, changes,
                        "Gives a library to all nodes, and returns its name.", this::load)
                .add("function|delete", 3, Keys.NONE, Access.WRITE_SHARED, changes,
                        "Removes a library from all nodes.", this::delete)
                .add("function|flush", -2, Keys.NONE, Access.WRITE_SHARED, changes,
                        "Removes all libraries from all nodes.", this::flush)
                .add("function|restore", -3, Keys.NONE, Access.WRITE_SHARED, changes,
                        "Loads the libraries of a FUNCTION DUMP.", this::restore)
                .add("function|dump", 2, Keys.NONE, Access.READ_SHARED, "Returns all libraries as a payload for FUNCTION RESTORE.", this::dump)
                .add("function|list", -2, Keys.NONE, Access.SOME, "Describes the libraries and their functions.", this::list)
                .add("function|stats", 2, Keys.NONE, Access.SOME, "Counts the libraries and their functions.", this::stats)
                .add("function|kill", 2, Keys.NONE, Access.SOME, "Refused: functions end by themselves.", ScriptCommands.NOT_BUSY)
                .addHelp("function");
    }

    // ---- changes

    private void load(Client client, Request request, Reply reply) throws CommandException {
        for (int i = 2; i < request.count() - 1; i++) {
            if (!request.is(i, "replace")) {
                throw new CommandException("ERR Unknown option given: " + request.text(i, MAX_SHOWN));
            }
        }
        boolean replaces = request.count() > 3;
        byte[] source = request.copy(request.count() - 1);
        String name = FunctionLibrary.parseName(source);
        run(admission::runIfRoom, () -> {
            if (!replaces && registry.has(name)) {
                throw new CommandException("ERR Library '" + name + "' already exists");
            }
            registry.install(List.of(registry.load(source)), Policy.REPLACE);
        });
        answerChange(client, request, reply, (sameClient, sameRequest, into) -> into.text(name));
    }

    private void delete(Client client, Request request, Reply reply) throws CommandException {
        String name = request.text(2);
        run(admission::runAlways, () -> {
            if (!registry.has(name)) {
                throw new CommandException("ERR Library not found");
            }
            registry.delete(name);
        });
        answerChange(client, request, reply, OK);
    }

    private void flush(Client client, Request request, Reply reply) throws CommandException {
        checkAtMost(3, request);
        if (request.count() == 3 && !request.is(2, "sync") && !request.is(2, "async")) {
            throw new CommandException("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
        }
        run(admission::runAlways, registry::flush);
        answerChange(client, request, reply, OK);
    }

    private void restore(Client client, Request request, Reply reply) throws CommandException {
        checkAtMost(4, request);
        Policy policy = request.count() == 3 ? Policy.APPEND
                : Arguments.oneOf(request, 3, Policy.values(),
                        "ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
        List<byte[]> sources = FunctionDump.decode(request.copy(2), SharedLibraries.MAX_LIBRARIES);
        run(admission::runIfRoom, () -> {
            registry.checkRoom(sources.size(), sources.stream().mapToLong(source -> source.length).sum());
            List<FunctionLibrary> libraries = new ArrayList<>();
            for (byte[] source : sources) {
                libraries.add(registry.load(source));
                FunctionRegistry.checkMemory(libraries);
            }
            registry.install(libraries, policy);
        });
        answerChange(client, request, reply, OK);
    }

    private static void checkAtMost(int count, Request request) throws CommandException {
        if (request.count() > count) {
            throw new CommandException("ERR unknown subcommand or wrong number of arguments for '" + request.text(1) + "'. Try FUNCTION HELP.");
        }
    }

    /** Suspends the client until the other nodes have the change, because its next command may be an {@code FCALL} that runs on the leader. */
    private void answerChange(Client client, Request request, Reply reply, Handler answer) throws CommandException {
        RequestWait wait = client.isExecuting() ? null : client.connection().replies().requestWait();
        if (wait != null && wait.isWaiting()) {
            Request kept = request.detached();
            wait.whenReady(loop.loop(), () -> client.connection().resume(kept, answer));
            client.connection().suspend();
        } else {
            client.connection().onWrite();
            answer.run(client, request, reply);
        }
    }

    // ---- reads

    private void dump(Client client, Request request, Reply reply) throws CommandException {
        reply.bytes(FunctionDump.encode(libraries().stream().map(FunctionLibrary::source).toList()));
    }

    private void list(Client client, Request request, Reply reply) throws CommandException {
        boolean withCode = false;
        Glob pattern = null;
        for (int i = 2; i < request.count(); i++) {
            if (!withCode && request.is(i, "withcode")) {
                withCode = true;
                client.access().checkReadShared(request.database(), "function|list");
            } else if (pattern != null || !request.is(i, "libraryname")) {
                throw new CommandException("ERR Unknown argument " + request.text(i, MAX_SHOWN));
            } else if (++i == request.count()) {
                throw new CommandException("ERR library name argument was not given");
            } else {
                pattern = Glob.of(lowerCase(request.text(i)));
            }
        }
        Glob wanted = pattern;
        List<FunctionLibrary> found = libraries().stream()
                .filter(library -> wanted == null || wanted.accepts(lowerCase(library.name()), 0, library.name().length())).toList();
        reply.array(found.size());
        for (FunctionLibrary library : found) {
            describe(library, withCode, reply);
        }
    }

    private static byte[] lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8);
    }

    private static void describe(FunctionLibrary library, boolean withCode, Reply reply) {
        reply.map(withCode ? 4 : 3);
        List.of("library_name", library.name(), "engine", "LUA", "functions").forEach(reply::text);
        reply.array(library.functions().size());
        for (Function function : library.functions()) {
            reply.map(3);
            List.of("name", function.name(), "description").forEach(reply::text);
            reply.value(function.description() == null ? null : function.description().bytes());
            reply.text("flags");
            reply.set(function.flags().size());
            function.flags().forEach(flag -> reply.simple(flag.label));
        }
        if (withCode) {
            reply.field("library_code", library.source());
        }
    }

    /** No function is running, because this command waits for the node's lock. */
    private void stats(Client client, Request request, Reply reply) throws CommandException {
        List<FunctionLibrary> libraries = libraries();
        reply.map(2);
        reply.text("running_script");
        reply.none();
        reply.text("engines");
        reply.map(1);
        reply.text("LUA");
        reply.map(2);
        reply.field("libraries_count", libraries.size());
        reply.field("functions_count", libraries.stream().mapToLong(library -> library.functions().size()).sum());
    }

    private List<FunctionLibrary> libraries() throws CommandException {
        checkLoaded();
        return loop.cache().atomically(() -> List.copyOf(registry.libraries()));
    }

    private void checkLoaded() throws CommandException {
        if (loading.isOn()) {
            throw new CommandException(Loading.ERROR);
        }
    }

    /** @param admitted takes the node's lock, and decides whether the step runs in a full cache */
    private void run(Executor admitted, Step step) throws CommandException {
        checkLoaded();
        UncheckedCommandException.runOn(admitted, step);
    }
}
