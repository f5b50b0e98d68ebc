package io.grapevine.redis.places;

import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.CommandFlag;
import io.grapevine.redis.command.Transaction;
import io.grapevine.redis.command.Transaction.QueuedCommand;
import io.grapevine.redis.messages.ClientTracking;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.scripts.ScriptCache;
import io.grapevine.source.ClientCommands;
import io.grapevine.source.Sources;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Transactions on keys that another server has. It gets them as a whole when the client sends EXEC. For one event loop. */
final class SourceTransactions {

    private static final Request MULTI = Request.of(List.of("MULTI".getBytes(StandardCharsets.US_ASCII)));

    private final SourceCommands commands;
    private final ScriptCache scripts;
    private final Sources sources;

    SourceTransactions(SourceCommands commands, ScriptCache scripts, Sources sources) {
        this.scripts = scripts;
        this.commands = commands;
        this.sources = sources;
    }

    /** Whether EXEC has to run a transaction at another server. */
    boolean concerns(Transaction transaction) {
        return transaction.queue().stream().anyMatch(queued -> commands.concerns(queued.request(), queued.command()));
    }

    void exec(Client client, Transaction transaction, Request request) throws CommandException {
        boolean isWatching = client.watchedCount() > 0;
        client.endTransaction();
        if (isWatching) {
            throw refused("after WATCH");
        }
        int source = Sources.NONE;
        boolean isRead = true;
        List<byte[]> keys = new ArrayList<>();
        ByteBuf buffer = Unpooled.buffer(256);
        MULTI.writeTo(buffer);
        for (QueuedCommand queued : transaction.queue()) {
            if (!queued.command().has(CommandFlag.STATELESS)) {
                List<byte[]> own = commands.concerns(queued.request(), queued.command()) ? commands.keys(queued.request(), queued.command()) : List.of();
                int found = own.isEmpty() ? Sources.NONE : sources.find(own.get(0));
                if (found == Sources.NONE || source != Sources.NONE && source != found) {
                    throw refused("in one transaction with '" + queued.command().name() + "' on something else");
                }
                source = found;
                keys.addAll(own);
            }
            isRead &= !queued.command().mayWrite();
            scripts.withText(queued.command(), queued.request()).writeTo(buffer);
            client.onCommand(queued.command(), queued.request());
        }
        int of = source;
        if (keys.stream().mapToInt(key -> SplitCommand.slot(sources, of, key)).distinct().count() > 1) {
            throw refused("with keys in several slots of its cluster");
        }
        request.writeTo(buffer);
        ByteBuffer message = ByteBuffer.wrap(buffer.array(), 0, buffer.readableBytes());
        ClientCommands all = new ClientCommands(message, transaction.queue().size() + 2, isRead, client.isResp3());
        commands.whenDone(client, request, sources.run(source, keys, all), (sameClient, sameRequest, into, answer) -> {
            into.replies(answer);
            for (byte[] key : keys) {
                ClientTracking.forget(sameClient, key);
            }
        });
    }

    private static CommandException refused(String why) {
        return new CommandException("EXECABORT nothing was done: another server has the values of some keys (sources), so this is not possible " + why);
    }
}
