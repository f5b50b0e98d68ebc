package io.grapevine.redis.values;

import io.grapevine.cache.PrefixRemoval;
import io.grapevine.cache.Scan;
import io.grapevine.cache.eventloop.ScanQueue;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Connection;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import io.netty.channel.EventLoop;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Commands that read or remove all keys, or copy a large collection. The client gets its reply at the end; its next commands wait until then. For one
 * event loop.
 */
public final class LongCommands {

    /** Null if commands run to their end at once. */
    private final @Nullable ScanQueue scans;

    public LongCommands(EventLoop loop) {
        this.scans = new ScanQueue((task, delayNanos) -> loop.schedule(task, delayNanos, TimeUnit.NANOSECONDS));
    }

    private LongCommands() {
        this.scans = null;
    }

    /** For the leader of strong keys, where a command is one record of the log and cannot pause. */
    public static LongCommands inOneStep() {
        return new LongCommands();
    }

    /**
     * Runs a scan.
     *
     * @param step does one slice; returns false when there is nothing left to do
     * @param onDone writes the reply
     */
    public void start(Client client, BooleanSupplier step, Request request, Command.Handler onDone) throws CommandException {
        start(client, step, () -> Scan.PAUSE_NANOS, request, onDone);
    }

    /** Whether {@link #start} would not refuse. */
    boolean hasRoom() {
        return scans != null && scans.hasRoom();
    }

    /** The same for a removal. */
    void start(Client client, PrefixRemoval removal, Request request, Command.Handler onDone) throws CommandException {
        start(client, removal::step, removal::pauseNanos, request, onDone);
    }

    private void start(Client client, BooleanSupplier step, LongSupplier pauseNanos, Request request, Command.Handler onDone) throws CommandException {
        Connection connection = client.connection();
        if (scans == null) {
            while (step.getAsBoolean()) {
                continue;
            }
            connection.resume(request, onDone);
            return;
        }
        Request kept = request.detached();
        BooleanSupplier next = () -> connection.isOpen() && connection.replies().requestWait().call(step::getAsBoolean);
        boolean added = scans.add(next, pauseNanos, result -> connection.resume(kept, (same, sameRequest, reply) -> {
            result.run();
            onDone.run(same, sameRequest, reply);
        }));
        if (!added) {
            throw new CommandException("ERR too many clients are reading all keys already; retry later");
        }
        connection.suspend();
    }
}
