package io.grapevine.redis.command;

import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import java.util.ArrayList;
import java.util.List;

/** The commands between MULTI and EXEC. */
public final class Transaction {

    /** All run under the node's lock, so that their number decides how long others wait: about 0.1 s. */
    static final int MAX_COMMANDS = 100_000;
    /** 64 MiB, or an eighth of the heap if that is less: the values take as much again when they are stored. */
    static final int MAX_BYTES = (int) Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 8);
    /** What a queued command takes beside its request. */
    private static final int COMMAND_BYTES = 112;

    private final List<QueuedCommand> queue = new ArrayList<>();
    private long bytes;
    private long heldBytes;
    private boolean broken;

    public record QueuedCommand(Command command, Request request) {}

    void add(Command command, Request request) throws CommandException {
        bytes += request.totalLength();
        if (queue.size() == MAX_COMMANDS || bytes > MAX_BYTES || heldBytes > 2L * MAX_BYTES) {
            onError();
            bytes = 0;
            throw new CommandException("ERR the transaction is too large; allowed: " + MAX_COMMANDS + " commands with " + (MAX_BYTES >> 20) + " MiB");
        }
        if (!broken) {
            Request queued = request.detached();
            queue.add(new QueuedCommand(command, queued));
            heldBytes += COMMAND_BYTES + queued.heldBytes();
        }
    }

    /** A command could not be queued, so none of them may run. */
    public void onError() {
        broken = true;
        queue.clear();
        heldBytes = 0;
    }

    long heldBytes() {
        return heldBytes;
    }

    public boolean isBroken() {
        return broken;
    }

    public List<QueuedCommand> queue() {
        return queue;
    }
}
