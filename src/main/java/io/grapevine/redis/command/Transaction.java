package io.grapevine.redis.command;

import io.grapevine.resp.CommandException;
import io.grapevine.resp.Request;
import java.util.ArrayList;
import java.util.List;

/** The commands between MULTI and EXEC. */
public final class Transaction {

    /** All run under the node's lock, so that their number decides how long others wait: about 0.1 s. */
    static final int MAX_COMMANDS = 100_000;
    private static final int MAX_BYTES = 64 << 20;

    private final List<QueuedCommand> queue = new ArrayList<>();
    private long bytes;
    private boolean broken;

    public record QueuedCommand(Command command, Request request) {}

    void add(Command command, Request request) throws CommandException {
        bytes += request.totalLength();
        if (queue.size() == MAX_COMMANDS || bytes > MAX_BYTES) {
            queue.clear();
            bytes = 0;
            throw new CommandException("ERR the transaction is too large; allowed: " + MAX_COMMANDS + " commands with " + (MAX_BYTES >> 20) + " MiB");
        }
        if (!broken) {
            queue.add(new QueuedCommand(command, request.detached()));
        }
    }

    /** A command could not be queued, so none of them may run. */
    void onError() {
        broken = true;
        queue.clear();
    }

    public boolean isBroken() {
        return broken;
    }

    public List<QueuedCommand> queue() {
        return queue;
    }
}
