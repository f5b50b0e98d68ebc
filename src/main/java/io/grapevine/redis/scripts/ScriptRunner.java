package io.grapevine.redis.scripts;

import io.grapevine.redis.lua.LuaSandbox;
import io.grapevine.redis.lua.LuaString;
import io.grapevine.redis.lua.LuaTable;
import io.grapevine.redis.lua.LuaValue;
import io.grapevine.redis.lua.Prototype;
import io.grapevine.redis.lua.ScriptException;
import io.grapevine.redis.lua.ScriptLimits;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.scripts.FunctionLibrary.Function;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Runs scripts or functions of clients, and writes their results. For one thread at a time. */
public final class ScriptRunner {

    /** The name of the library {@code redis}, and its name in Valkey. */
    private static final List<String> API_NAMES = List.of("redis", "server");
    private static final String FUNCTION_NAME = "user_function";

    /**
     * What a script has returned.
     *
     * @param resp3 whether it has chosen the third version of the protocol
     */
    public record Result(LuaValue value, boolean resp3) {
        /** An error that the script has returned is thrown, so that it counts like that of any command. */
        public void write(Reply reply) throws CommandException {
            LuaString error = LuaReplies.error(value);
            if (error != null) {
                throw new CommandException(error.bytes());
            }
            LuaReplies.write(value, reply, resp3);
        }
    }

    private final LuaSandbox sandbox;
    private final ScriptLibrary library;

    private ScriptRunner(String nodeName, String chunkName) {
        sandbox = new LuaSandbox(chunkName);
        library = new ScriptLibrary(sandbox, new ScriptLog(nodeName));
        API_NAMES.forEach(name -> sandbox.addLibrary(name, library::addTo));
    }

    static ScriptRunner forScripts(String nodeName) {
        return new ScriptRunner(nodeName, LuaSandbox.SCRIPT_NAME);
    }

    static ScriptRunner forFunctions(String nodeName) {
        return new ScriptRunner(nodeName, FUNCTION_NAME);
    }

    /** What the running script uses. */
    ScriptLimits limits() {
        return sandbox.limits();
    }

    /**
     * Runs a script.
     *
     * @param caller runs its commands
     * @throws ScriptAbortedException if it has passed a limit
     */
    Result run(Script script, List<byte[]> keys, List<byte[]> arguments, ScriptLibrary.Caller caller) throws CommandException {
        library.begin(caller);
        try {
            return new Result(sandbox.run(script.code(), keys, arguments, this::count), library.isResp3());
        } catch (ScriptException e) {
            throw failure(e, script.hash());
        }
    }

    /** As {@link #run}, for a function that this runner has {@linkplain #register registered}. */
    Result call(Function function, List<byte[]> keys, List<byte[]> arguments, ScriptLibrary.Caller caller) throws CommandException {
        library.begin(caller);
        try {
            return new Result(sandbox.call(function.callback(), keys, arguments, this::count), library.isResp3());
        } catch (ScriptException e) {
            throw failure(e, function.name());
        }
    }

    /**
     * Runs the code of a library. As in Redis, that code can only register functions and write to the log.
     *
     * @param maxBytes limits the memory of its code, and that of its values
     */
    FunctionLibrary register(String name, byte[] source, long maxBytes) throws CommandException {
        Prototype code;
        try {
            code = LuaSandbox.compileWithin(source, FUNCTION_NAME, maxBytes);
        } catch (ScriptException e) {
            throw errorOfBytes("ERR Error compiling function: " + text(e.value()));
        }
        limits().setMaxBytes(Math.min(ScriptLimits.DEFAULT_BYTES, maxBytes));
        FunctionRegistration registration = new FunctionRegistration(limits());
        try {
            sandbox.load(code, API_NAMES, api -> {
                library.addBasicsTo(api);
                api.define("register_function", registration::register);
            });
        } catch (ScriptException e) {
            throw errorOfBytes("ERR Error registering functions: "
                    + (e.isAbort() ? "ERR FUNCTION LOAD timeout: " + e.getMessage() : error(e)));
        }
        List<Function> functions = registration.close();
        if (functions.isEmpty()) {
            throw new CommandException("ERR No functions registered");
        }
        List<LuaValue> kept = functions.stream()
                .flatMap(each -> Stream.of(LuaString.of(each.name()), each.callback(),
                        each.description() == null ? LuaValue.NIL : each.description()))
                .toList();
        return new FunctionLibrary(name, source, functions, code.chunkBytes() + LuaSandbox.reachableBytes(kept));
    }

    private void count(LuaValue result) {
        LuaReplies.count(result, limits());
    }

    private CommandException failure(ScriptException cause, String script) {
        String where = " script: " + script + ", on @" + sandbox.chunkName() + ":" + cause.line() + ".";
        if (cause.isAbort()) {
            throw new ScriptAbortedException(error(cause) + ". Its writes were undone." + where);
        }
        return errorOfBytes(error(cause) + where);
    }

    /** Errors of commands have a code of their own in front. The result has one character for each byte. */
    private static String error(ScriptException failure) {
        LuaValue value = failure.value();
        if (value instanceof LuaTable table) {
            return table.get(LuaReplies.ERROR) instanceof LuaString line ? line.latin1()
                    : "ERR the script has thrown a table without a field err";
        }
        return "ERR " + text(value);
    }

    static String text(LuaValue value) {
        return value instanceof LuaString text ? text.latin1() : value.toString();
    }

    static CommandException errorOfBytes(String latin1) {
        return new CommandException(latin1.getBytes(StandardCharsets.ISO_8859_1));
    }
}
