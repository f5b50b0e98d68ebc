package io.grapevine.redis.places;

import io.grapevine.cache.strong.StrongKeys;
import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.command.Command.When;
import io.grapevine.redis.command.CommandFlag;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Gate;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.command.LoopContext;
import io.grapevine.redis.command.SentCommand;
import io.grapevine.redis.command.Transaction;
import io.grapevine.redis.command.Transaction.QueuedCommand;
import io.grapevine.redis.messages.ClientTracking;
import io.grapevine.redis.messages.TrackingReport;
import io.grapevine.redis.places.RequestHeader.Kind;
import io.grapevine.redis.resp.ByteName;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.scripts.ScriptCache;
import io.grapevine.strong.StrongService;
import io.grapevine.strong.wire.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands on strong keys to the leader, which may be this node, and gives the client the replies. Commands that have arrived together travel as one request.
 * If they only read, a follower runs them itself. For one event loop.
 */
final class Forwarding {

    private static final String UNKNOWN = "UNKNOWN the leader of strong keys has not answered, so the command may have been done or not";
    private static final String MALFORMED = "ERR the leader of strong keys cannot decode this command and has not run it; check that the nodes run compatible releases";
    private static final int MAX_TOGETHER_BYTES = 65_536;
    private static final Request MULTI = Request.of(List.of("MULTI".getBytes(StandardCharsets.US_ASCII)));
    private static final Request EXEC = Request.of(List.of("EXEC".getBytes(StandardCharsets.US_ASCII)));

    private final LoopContext loop;
    private final KeyKinds kinds;
    private final CommandTable table;
    private final ScriptCache scripts;
    private final Gate gate;
    private final RequestLimit limit;

    Forwarding(LoopContext loop, KeyKinds kinds, CommandTable table, ScriptCache scripts, Gate gate) {
        this.loop = loop;
        this.kinds = kinds;
        this.table = table;
        this.scripts = scripts;
        this.gate = gate;
        this.limit = new RequestLimit(loop.cache());
    }

    /** The error for a command that has not run. */
    static CommandException refusal(StrongService service) {
        return new CommandException("TRYAGAIN nothing was done: " + service.problem());
    }

    /**
     * Suspends the client until the replies are there.
     *
     * @param used the {@link KeyKinds} of the command, or of the transaction that it ends
     */
    void send(Client client, Command command, Request request, int used) throws CommandException {
        client.onCommand(command, request);
        sendMoved(client, command, request, used);
    }

    /** As {@link #send}, for a command that was counted before. */
    void sendMoved(Client client, Command command, Request request, int used) throws CommandException {
        Transaction transaction = client.transaction();
        Kind kind = transaction != null ? Kind.TRANSACTION : command.has(CommandFlag.WATCHES) ? Kind.WATCH : Kind.COMMANDS;
        boolean canBlock = command.canBlock(request);
        for (int i = 1; kind == Kind.WATCH && i < request.count(); i++) {
            request.checkKey(i);
        }
        if (transaction != null) {
            limit.check(client, transaction);
        }
        Sent sent = new Sent(client, request.detached(), kind, canBlock);
        if (transaction != null) {
            sent.isRead = false;
            sent.add(command, transaction);
            client.endTransaction();
        } else {
            sent.add(command, request);
            sent.isRead &= kind == Kind.COMMANDS && used == KeyKinds.STRONG && !canBlock;
            while (kind == Kind.COMMANDS && !canBlock && sent.hasRoom() && takeAhead(client, sent)) {
                client.connection().takeAhead();
            }
        }
        if (canBlock) {
            client.connection().suspendUntilChange();
        } else {
            client.connection().suspend();
        }
        sent.submit();
    }

    /** Whether a follower may run a command that does not block. */
    private static boolean isPlainRead(Command command) {
        return command.access() == Access.READ && command.when() == When.QUEUED && command.keys() != Keys.NONE && !command.runsScript()
                && !command.has(CommandFlag.LEADER_CLOCK) && !command.has(CommandFlag.LEADER_ONLY);
    }

    /** Adds the next command of the client if it can travel with the ones before. */
    private boolean takeAhead(Client client, Sent sent) {
        Command named = client.connection().lookAhead();
        if (named == null) {
            return false;
        }
        Request request = client.connection().ahead().in(client.database());
        Command command = table.subcommand(named, request);
        try {
            if (command == null || RequestLimit.argumentBytes(request) > MAX_TOGETHER_BYTES || !command.isSupported() || !command.takes(request.count())
                    || command.when() != When.QUEUED || command.canBlock(request)
                    || command.keys() == Keys.NONE && !command.runsScript() || kinds.of(command, request) != KeyKinds.STRONG
                    || command.runsScript() && !scripts.remember(command, request) || gate.admitAhead(client, request, named) == null) {
                return false;
            }
            client.onCommand(command, request);
        } catch (CommandException e) {
            // It gets its error when it runs by itself.
            return false;
        }
        sent.add(command, request);
        return true;
    }

    /** The commands of one client, until all have their replies. */
    private final class Sent implements SentCommand {

        private final Client client;
        private final Request first;
        private final Kind kind;
        private final boolean canBlock;
        private final @Nullable ClientTracking tracking;
        private final ForwardedCommands message;
        private final List<Command> sentCommands = new ArrayList<>(1);
        /** Where each command ends in the message. */
        private final List<Integer> ends = new ArrayList<>(1);
        private int answeredCount;
        private boolean mayWrite;
        /** Whether all commands are reads that a follower may run. */
        private boolean isRead = true;
        /** Whether scripts travel with their texts. */
        private boolean withTexts;
        /** The database that a transaction selects; -1 if it selects none. */
        private int selected = -1;
        private volatile StrongService.@Nullable Cancellation cancellation;
        private volatile boolean isCancelled;
        private volatile @Nullable Handler instead;

        Sent(Client client, Request first, Kind kind, boolean canBlock) {
            this.client = client;
            this.first = first;
            this.kind = kind;
            this.canBlock = canBlock;
            this.tracking = ClientTracking.of(client);
            this.message = new ForwardedCommands(RequestHeader.of(client, kind), scripts);
        }

        boolean hasRoom() {
            return ends.size() < LeaderReplies.MAX_COUNT && message.size() < MAX_TOGETHER_BYTES;
        }

        void add(Command command, Request request) {
            mayWrite |= command.mayWrite();
            isRead = isRead && isPlainRead(command);
            message.add(command, request);
            sentCommands.add(command);
            ends.add(message.size());
        }

        void add(Command exec, Transaction transaction) throws CommandException {
            message.add(MULTI);
            for (QueuedCommand queued : transaction.queue()) {
                Request request = queued.request();
                client.onQueuedCommand(queued.command(), request);
                mayWrite |= queued.command().mayWrite();
                message.add(queued.command(), request);
                if (queued.command().has(CommandFlag.SELECTS) && request.isInteger(1) && request.integer(1) >= 0
                        && request.integer(1) < loop.settings().databases()) {
                    selected = (int) request.integer(1);
                }
            }
            message.add(EXEC);
            sentCommands.add(exec);
            ends.add(message.size());
        }

        /** Sends the commands that have no reply yet. */
        void submit() {
            // No leader can stop inside a transaction, to ask for a script that it lacks.
            withTexts |= message.namesScripts() && kind == Kind.TRANSACTION;
            byte[] commands = message.encode(answeredCount == 0 ? 0 : ends.get(answeredCount - 1), withTexts);
            StrongService.Callback callback = (outcome, replies) -> loop.loop().execute(() -> onOutcome(outcome, replies));
            cancellation = canBlock ? service().submitBlocking(commands, callback)
                    : isRead ? service().submitReads(commands, callback) : service().submit(commands, callback);
            client.setSent(this);
            client.pushes().holdForReply(this::mayHaveRun);
        }

        @Override
        public boolean canBlock() {
            return canBlock;
        }

        private boolean mayHaveRun() {
            return !canBlock || Objects.requireNonNull(cancellation).hasEnded();
        }

        @Override
        public List<ByteName> awaitedKeys() {
            Command command = sentCommands.get(0);
            List<ByteName> keys = new ArrayList<>();
            // A move waits only for its source.
            for (int i = canBlock ? command.keys().next(first, 0) : 0; i > 0; i = command.keys() == Keys.FIRST_TWO ? 0 : command.keys().next(first, i)) {
                try {
                    keys.add(new ByteName(first.key(i)));
                } catch (CommandException e) {
                    // The leader is about to refuse the command.
                    return List.of();
                }
            }
            return keys;
        }

        @Override
        public boolean needsKeys() {
            return sentCommands.get(0).has(CommandFlag.NEEDS_KEYS);
        }

        @Override
        public void cancel(@Nullable Handler answer) {
            instead = answer;
            isCancelled = true;
            Objects.requireNonNull(cancellation).cancel();
        }

        private void onOutcome(Outcome outcome, byte[] replies) {
            client.setSent(null);
            Handler answer = outcome == Outcome.DONE ? (sameClient, sameRequest, into) -> write(replies, into)
                    : isCancelled && outcome == Outcome.NOT_RUN ? instead
                    : (sameClient, sameRequest, into) -> fail(outcome, into);
            if (answer == null) {
                client.connection().end();
            } else {
                client.connection().resume(first, answer);
            }
        }

        private void write(byte[] answer, Reply into) throws CommandException {
            if (kind == Kind.WATCH) {
                watch(new String(answer, StandardCharsets.UTF_8).split("\n", -1));
                into.ok();
                return;
            }
            LeaderReplies replies = new LeaderReplies(tracking == null ? answer : TrackingReport.apply(answer, tracking));
            if (!withTexts && replies.endsWithMissingScript()) {
                replies = replies.withoutLastError();
                withTexts = true;
            }
            if (mayWrite) {
                client.onWrite(StrongKeys.ANY_WRITE);
                if (service().unapplied().isLagging()) {
                    message.addKeysTo(service().unapplied());
                }
            }
            into.replies(replies.toBuffer());
            if (selected >= 0 && replies.beginsWithArray()) {
                client.select(selected);
            }
            replies.forEachError((line, index) -> gate.onErrorAtLeader(sentCommands.get(answeredCount + index), line));
            answeredCount += replies.count();
            if (answeredCount < ends.size()) {
                client.connection().suspend();
                submit();
            } else if (tracking != null) {
                tracking.onRequestEnded();
            }
        }

        private void watch(String[] versions) throws CommandException {
            for (int i = 1; i < first.count(); i++) {
                client.checkWatchLimits();
                client.watch(first.key(i), versions[i - 1]);
            }
            client.setWatchesStrongKeys();
        }

        private void fail(Outcome outcome, Reply into) throws CommandException {
            CommandException error = outcome == Outcome.UNKNOWN ? new CommandException(UNKNOWN)
                    : outcome == Outcome.MALFORMED ? new CommandException(MALFORMED) : refusal(service());
            for (int i = answeredCount + 1; i < ends.size(); i++) {
                into.error(error.line());
            }
            // An exception takes back what was written since the reply began.
            into.begin(client.isResp3());
            throw error;
        }
    }

    private StrongService service() {
        return Objects.requireNonNull(StrongKeys.of(loop.cache()).service());
    }
}
