package io.grapevine.redis.scripts;

import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Command.When;
import io.grapevine.redis.command.Gate;
import io.grapevine.redis.command.LoopContext;
import io.grapevine.redis.command.Refusals;
import io.grapevine.redis.lua.LuaSandbox;
import io.grapevine.redis.lua.ScriptLimits;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.resp.TypedErrors;
import java.util.List;
import java.util.Locale;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;

/** Runs the commands that scripts call. For one event loop. */
public final class ScriptCalls {

    /** A command costs about as much as so many instructions. */
    private static final int STEPS = 20;
    /** What a command costs for each entry if it looks at all of them. */
    private static final int STEPS_PER_ENTRY = 4;

    private final LoopContext loop;
    private final Gate gate;
    private final Refusals refusals;
    private final ScriptLimits limits;
    /** Holds the reply to one command, until the script has it. */
    private final Reply reply = new Reply();
    private boolean canMove;
    private boolean hasRead;

    ScriptCalls(LoopContext loop, Gate gate, Refusals refusals, ScriptLimits limits) {
        this.loop = loop;
        this.gate = gate;
        this.refusals = refusals;
        this.limits = limits;
        reply.setMeter(limits::checkString, Integer.MAX_VALUE);
    }

    /** @param isMovable whether the script can begin again at another node, as long as it has written nothing */
    void beginScript(boolean isMovable) {
        canMove = isMovable;
        hasRead = false;
    }

    /**
     * Runs a command with the rights of the client.
     *
     * @return the value for the script; a table with {@code err} if the command has failed
     */
    public LuaValue run(Client client, List<byte[]> words, boolean readOnly, boolean resp3) {
        Request request = Request.of(words).in(client.database());
        limits.use(STEPS + request.totalLength() / 64);
        limits.onCommand();
        LuaSandbox.reserveStack();
        reply.begin(resp3);
        try {
            Command command = gate.admitInScript(client, request, readOnly, canMove);
            if (command.when() == When.NOT_QUEUED) {
                limits.use(STEPS_PER_ENTRY * loop.cache().scannedEntries());
            }
            run(command, client, request);
            if (command.access().changes()) {
                limits.onWrite();
                canMove = false;
            }
            if (hasRead && command.access().changes()) {
                loop.orderedUses().onWriteAfterRead(client, command, request);
            }
            hasRead |= command.access() == Access.READ;
            limits.useString(reply.size());
            return reply.size() == 0 ? LuaValue.NIL : ReplyReader.read(reply.take());
        } catch (CommandException e) {
            refusals.onErrorInScript(request, e.line());
            return error(e.line());
        } catch (RuntimeException e) {
            CommandException refusal = TypedErrors.of(e);
            if (refusal != null) {
                return error(refusal.line());
            }
            loop.reportFailure(request.text(0).toUpperCase(Locale.ROOT) + " in a script", e);
            return error(CommandException.FAILED);
        } finally {
            reply.discard();
        }
    }

    /** The script waits for the reply, so no command may give it later. */
    private void run(Command command, Client client, Request request) throws CommandException {
        boolean before = client.isExecuting();
        client.setExecuting(true);
        try {
            gate.runNested(client, command, request, reply);
        } finally {
            client.setExecuting(before);
        }
    }

    public static LuaValue error(String line) {
        return ReplyReader.table(LuaReplies.ERROR, LuaString.valueOf(line));
    }
}
