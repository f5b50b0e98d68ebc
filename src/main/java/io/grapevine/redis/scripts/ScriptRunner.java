package io.grapevine.redis.scripts;

import io.grapevine.redis.command.LoopContext;
import io.grapevine.redis.lua.LuaSandbox;
import io.grapevine.redis.lua.ScriptException;
import io.grapevine.redis.lua.ScriptLimits;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.scripts.ScriptCache.Script;
import java.util.List;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;

/** Runs scripts of clients, and writes their results. For one event loop. */
public final class ScriptRunner {

    /**
     * What a script has returned.
     *
     * @param resp3 whether it has chosen the third version of the protocol
     */
    public record Result(LuaValue value, boolean resp3) {
        /** An error that the script has returned is thrown, so that it counts like that of any command. */
        public void write(Reply reply) throws CommandException {
            String error = LuaReplies.error(value);
            if (error != null) {
                throw new CommandException(error);
            }
            LuaReplies.write(value, reply, resp3);
        }
    }

    private final LuaSandbox sandbox = new LuaSandbox();
    private final ScriptLibrary library;

    ScriptRunner(LoopContext loop) {
        library = new ScriptLibrary(sandbox.limits(), new ScriptLog(loop.service().cluster().nodeName()));
        sandbox.addLibrary("redis", library::addTo);
        // Its name in Valkey.
        sandbox.addLibrary("server", library::addTo);
    }

    /** What the running script uses. */
    ScriptLimits limits() {
        return sandbox.limits();
    }

    /**
     * Runs a script. What it has written until it fails stands.
     *
     * @param caller runs its commands
     */
    Result run(Script script, List<byte[]> keys, List<byte[]> arguments, ScriptLibrary.Caller caller) throws CommandException {
        library.begin(caller);
        try {
            LuaValue value = sandbox.run(script.code(), keys, arguments, result -> LuaReplies.count(result, sandbox.limits()));
            return new Result(value, library.isResp3());
        } catch (ScriptException e) {
            throw new CommandException(error(e) + " script: " + script.hash() + ", on @" + LuaSandbox.SCRIPT_NAME + ":" + e.line() + ".");
        }
    }

    /** Errors of commands have a code of their own in front. */
    private static String error(ScriptException failure) {
        LuaValue value = failure.value();
        if (value instanceof LuaTable table) {
            return table.rawget(LuaValue.valueOf(LuaReplies.ERROR)) instanceof LuaString line ? line.tojstring()
                    : "ERR the script has thrown a table without a field err";
        }
        return "ERR " + value.tojstring();
    }
}
