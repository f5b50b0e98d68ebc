package io.grapevine.redis.places;

import io.grapevine.primary.CommandForwarder;
import io.grapevine.primary.CommandForwarder.Commands;
import io.grapevine.primary.CommandForwarder.OnLoss;
import io.grapevine.primary.CommandRunner;
import io.grapevine.primary.Prefixes;
import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.command.Command.When;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Gate;
import io.grapevine.redis.command.Transaction;
import io.grapevine.redis.command.Transaction.QueuedCommand;
import io.grapevine.redis.places.ForwardedHeader.Kind;
import io.grapevine.redis.scripts.ScriptCache;
import io.grapevine.resp.CommandException;
import io.grapevine.resp.Request;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands on keys with one writer to their primary, and gives the client the replies. They run there as if it had connected to that node. Several that have arrived
 * together travel together. For one event loop.
 */
final class Forwarding {

    private static final String UNKNOWN = "UNKNOWN the node that runs the commands on these keys has not answered, so the command may have been done or not";
    private static final int MAX_TOGETHER = 64;
    private static final int MAX_TOGETHER_BYTES = 65_536;

    private final CommandPrefixes prefixes;
    private final CommandForwarder forwarder;
    private final CommandTable table;
    private final ScriptCache scripts;
    private final CommandRunner here;
    private final Gate gate;

    /** @param here runs commands here after all that were on their way to another node */
    Forwarding(CommandPrefixes prefixes, CommandForwarder forwarder, CommandTable table, ScriptCache scripts, CommandRunner here, Gate gate) {
        this.prefixes = prefixes;
        this.forwarder = forwarder;
        this.table = table;
        this.scripts = scripts;
        this.here = here;
        this.gate = gate;
    }

    /** Suspends the client until the replies are there. */
    void send(Client client, Command command, Request request, int prefix) throws CommandException {
        Request first = request.detached();
        ByteBuf message = Unpooled.buffer(256);
        boolean isWatch = command.name().equals("watch");
        boolean waits = OneWriter.canWait(command);
        ForwardedHeader.of(client, isWatch ? Kind.WATCH : Kind.RUN).writeTo(message);
        Transaction transaction = client.transaction();
        int count = 1;
        OnLoss onLoss;
        if (transaction != null) {
            for (QueuedCommand queued : transaction.queue()) {
                client.onKeys(queued.command(), queued.request());
            }
            writeTransaction(transaction, message);
            onLoss = onLoss(transaction, prefix);
            client.endTransaction();
        } else {
            client.onKeys(command, request);
            write(command, request, message);
            onLoss = onLoss(command, request, prefix);
            while (!waits && !isWatch && count < MAX_TOGETHER && message.readableBytes() < MAX_TOGETHER_BYTES) {
                Command next = ahead(client, prefix);
                if (next == null) {
                    break;
                }
                write(next, client.connection().ahead(), message);
                onLoss = onLoss.and(onLoss(next, client.connection().ahead(), prefix));
                client.connection().takeAhead();
                count++;
            }
        }
        if (waits) {
            client.connection().suspendUntilChange();
        } else {
            client.connection().suspend();
        }
        new Answer(client, command, first, transaction, new Commands(prefix, message.nioBuffer(), count, waits, onLoss)).send();
    }

    private OnLoss onLoss(Command command, Request request, int prefix) {
        if (command.access() == Access.READ || command.access() == Access.LIST_ALL) {
            return OnLoss.REPEAT;
        }
        // Long commands write in steps of their own.
        return command.when() != When.NEVER && prefixes.hasOnly(command, request, prefix) ? OnLoss.SETTLE : OnLoss.GIVE_UP;
    }

    private OnLoss onLoss(Transaction transaction, int prefix) {
        OnLoss all = OnLoss.REPEAT;
        for (QueuedCommand queued : transaction.queue()) {
            all = all.and(onLoss(queued.command(), queued.request(), prefix));
        }
        return all;
    }

    /** The next command if it can travel with the one before; null if not. It is counted, and its rights are checked. */
    private @Nullable Command ahead(Client client, int prefix) {
        Command named = client.connection().lookAhead();
        if (named == null) {
            return null;
        }
        Request request = client.connection().ahead().in(client.database());
        Command command = table.subcommand(named, request);
        try {
            if (command == null || command.when() == When.AT_ONCE || OneWriter.canWait(command) || prefixes.find(client, request, named) != prefix) {
                return null;
            }
            if (gate.admitAhead(client, request, named) == null) {
                return null;
            }
            client.onKeys(command, request);
            return command;
        } catch (CommandException e) {
            // It gets its error when it runs by itself.
            return null;
        }
    }

    private void write(Command command, Request request, ByteBuf message) {
        scripts.withText(command, request).writeTo(message);
    }

    private void writeTransaction(Transaction transaction, ByteBuf message) {
        Request.of(List.of("MULTI".getBytes(StandardCharsets.US_ASCII))).writeTo(message);
        transaction.queue().forEach(queued -> write(queued.command(), queued.request(), message));
        Request.of(List.of("EXEC".getBytes(StandardCharsets.US_ASCII))).writeTo(message);
    }

    /** Takes the replies for a client, on its event loop. */
    private final class Answer implements CommandForwarder.Sender {

        private final Client client;
        private final Command command;
        private final Request request;
        private final @Nullable Transaction transaction;
        private final Commands commands;
        /** Whether the commands run here after all, and have no replies yet. */
        private boolean isRunningHere;
        private boolean hasEnded;

        Answer(Client client, Command command, Request request, @Nullable Transaction transaction, Commands commands) {
            this.client = client;
            this.command = command;
            this.request = request;
            this.transaction = transaction;
            this.commands = commands;
        }

        void send() {
            client.setSent(forwarder.send(commands, this));
        }

        private void resume(Handler handler) {
            client.setSent(null);
            client.connection().resume(request, handler);
        }

        @Override
        public void onReplies(ByteBuffer replies) {
            resume((sameClient, sameRequest, into) -> {
                if (command.name().equals("watch")) {
                    watch(replies);
                    into.ok();
                } else {
                    into.replies(transaction == null ? replies : last(replies));
                }
            });
        }

        private void watch(ByteBuffer versions) throws CommandException {
            String[] lines = StandardCharsets.UTF_8.decode(versions).toString().split("\n", -1);
            for (int i = 1; i < request.count() && i <= lines.length; i++) {
                client.watch(request.key(i), lines[i - 1]);
            }
            client.setWatchedPrefix(commands.prefix());
        }

        /** What EXEC has answered: MULTI and each command of the transaction have a line before that. */
        private ByteBuffer last(ByteBuffer replies) throws CommandException {
            int lines = 1 + (transaction == null ? 0 : transaction.queue().size());
            while (lines > 0 && replies.hasRemaining()) {
                lines -= replies.get() == '\n' ? 1 : 0;
            }
            for (QueuedCommand queued : transaction == null ? List.<QueuedCommand>of() : transaction.queue()) {
                if (queued.command().name().equals("select") && queued.request().isInteger(1)) {
                    client.select((int) queued.request().integer(1));
                }
            }
            return replies;
        }

        @Override
        public void onHere() {
            isRunningHere = true;
            Runnable end = here.run(client.connection().channel(), commands.prefix(), commands.bytes().duplicate(), null, this::onRunHere);
            if (isRunningHere) {
                client.setSent(() -> {
                    hasEnded = true;
                    end.run();
                });
            }
        }

        private void onRunHere(@Nullable ByteBuffer replies) {
            isRunningHere = false;
            if (replies == null && hasEnded) {
                onEnded();
            } else if (replies == null) {
                send();
            } else if (replies.hasRemaining()) {
                onReplies(replies);
            } else {
                onUnknown();
            }
        }

        @Override
        public void onRefused(String reason) {
            fail("TRYAGAIN nothing was done: " + reason);
        }

        /** The node is stopping, or the client has left. */
        @Override
        public void onEnded() {
            client.setSent(null);
            client.connection().end();
        }

        @Override
        public void onUnknown() {
            fail(UNKNOWN);
        }

        private void fail(String error) {
            resume((sameClient, sameRequest, into) -> {
                for (int i = 1; i < commands.count(); i++) {
                    into.error(error);
                }
                // What fails takes back all that was written since its reply began.
                into.begin(sameClient.isResp3());
                throw new CommandException(error);
            });
        }
    }
}
