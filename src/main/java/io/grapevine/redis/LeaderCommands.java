package io.grapevine.redis;

import io.grapevine.access.Caller;
import io.grapevine.access.ClientCounts;
import io.grapevine.cache.WriteAdmission;
import io.grapevine.cache.strong.StrongKeys;
import io.grapevine.cache.threads.CallerName;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.ClientAccess;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.command.Gate;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.command.LeaderConnection;
import io.grapevine.redis.command.LoopContext;
import io.grapevine.redis.command.RedisService;
import io.grapevine.redis.command.RedisSettings;
import io.grapevine.redis.messages.TrackingReport;
import io.grapevine.redis.places.LeaderReplies;
import io.grapevine.redis.places.RequestHeader;
import io.grapevine.redis.places.RequestHeader.Kind;
import io.grapevine.redis.places.RequestLimit;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.CommandReader;
import io.grapevine.redis.resp.ProtocolException;
import io.grapevine.redis.resp.ReadAhead;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.resp.TypedErrors;
import io.grapevine.redis.server.SharedState;
import io.grapevine.strong.StrongService;
import io.grapevine.strong.leader.CommandRunner;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the requests that clients of any node have sent to this one, as the leader of strong keys, and the reads of its own clients as a follower. It has
 * a table of commands of its own, and no event loop: all runs under the node's lock.
 */
final class LeaderCommands implements CommandRunner {

    /** Past it, the further commands of a request are left to the next one. */
    private static final int MAX_REPLY_BYTES = 1 << 20;
    /** The same after this time, so that a pipeline of slow commands lets the requests of other clients in. */
    private static final long MAX_RUN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The node of a client has verified its token, so nothing waits for that here. */
    private static final Executor NO_LOGINS = verified -> {};

    private final RedisService service;
    private final RedisSettings settings;
    private final SharedState shared;
    private final StrongService strong;
    /** Made for the first request, because most nodes have no strong keys. */
    private @Nullable Parts parts;

    private final class Parts {
        final Reply reply = new Reply();
        /** For a blocked command, which is answered in the middle of another one. */
        final Reply lateReply = new Reply();
        final LoopContext loop = LoopContext.ofLeader(service, settings, shared.counters());
        final Gate gate = AllCommands.forLeader(loop, shared, reply);
        final WriteAdmission admission = new WriteAdmission(service.cache(), true);
        final RequestLimit limit = new RequestLimit(service.cache());
        /** The nodes of the clients count what these do. */
        final ClientCounts counts = new ClientCounts();
        final ReadAhead readAhead = new ReadAhead(service.cache());
        /** Where each reply of the running request begins. The first is always 0. */
        final int[] offsets = new int[LeaderReplies.MAX_COUNT];
    }

    LeaderCommands(RedisService service, RedisSettings settings, SharedState shared, StrongService strong) {
        this.service = service;
        this.settings = settings;
        this.shared = shared;
        this.strong = strong;
    }

    @Override
    public void run(byte[] commands, Execution execution) {
        if (parts == null) {
            parts = new Parts();
            shared.activity().add(parts.loop.counts());
        }
        ByteBuf request = Unpooled.wrappedBuffer(commands);
        RequestHeader header;
        try {
            header = RequestHeader.read(request);
            header.checkBody(request);
        } catch (ProtocolException | RuntimeException e) {
            execution.refuse(e);
            return;
        }
        if (header.kind() == Kind.FLUSH) {
            Caller caller = header.caller();
            byte[] cursor = CallerName.as(caller == null ? null : caller.name(), () -> RequestHeader.cursorBytes(
                    StrongKeys.of(service.cache()).flush(header.database(), RequestHeader.readCursor(request))));
            execution.complete(cursor, false);
            return;
        }
        CommandReader reader = CommandReader.of(commands, request.readerIndex());
        try {
            if (header.kind() == Kind.WATCH) {
                execution.complete(versions(reader, header.database()), false);
            } else {
                new Session(parts, header, execution).run(reader, header.kind() == Kind.TRANSACTION);
            }
        } catch (CommandException e) {
            // A key of WATCH is invalid.
            execution.refuse(e);
        } catch (ProtocolException e) {
            throw new IllegalStateException("the commands of a request passed the framing check, but cannot be read", e);
        } finally {
            parts.reply.discard();
        }
    }

    @Override
    public byte @Nullable [] readAsFollower(byte[] commands) {
        LocalExecution execution = new LocalExecution();
        return StrongKeys.of(service.cache()).readAsFollower(() -> run(commands, execution)) ? execution.replies : null;
    }

    /** Takes the replies of commands that neither write nor block. */
    private static final class LocalExecution implements Execution {

        byte @Nullable [] replies;

        @Override
        public void complete(byte[] bytes, boolean hasWritten) {
            replies = bytes;
        }

        @Override
        public void refuse(Exception cause) {
            // The leader refuses it too, and counts that.
        }

        @Override
        public boolean runCommand(Runnable command, long maxBytes) {
            command.run();
            return true;
        }

        @Override
        public Runnable setSavepoint() {
            throw new IllegalStateException("a follower has run a script");
        }

        @Override
        public void block(long millis, Runnable onTimeout, Runnable onCancel) {
            throw new IllegalStateException("a read on a follower has blocked");
        }
    }

    @Override
    public void serveBlocked() {
        shared.waiting().serve();
    }

    private byte[] versions(CommandReader reader, int database) throws CommandException, ProtocolException {
        reader.next();
        Request watch = reader.request().in(database);
        StringBuilder lines = new StringBuilder();
        for (int i = 1; i < watch.count(); i++) {
            lines.append(Client.version(service.cache(), watch.key(i))).append('\n');
        }
        return lines.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** One request, as a client with a connection of its own. */
    private final class Session implements LeaderConnection {

        private final Parts parts;
        private final Execution execution;
        private final Client client;
        /** Null unless the client has turned tracking on. */
        private final @Nullable TrackingReport report;
        private boolean hasWritten;
        private boolean isBlocked;

        Session(Parts parts, RequestHeader header, Execution execution) {
            this.parts = parts;
            this.execution = execution;
            this.client = new Client(0, this, new ClientAccess(service.currentAccess(), null, NO_LOGINS), parts.counts);
            this.report = header.tracking() == TrackingReport.Scope.NOTHING ? null : new TrackingReport(service.cache(), header.tracking());
            client.setTracking(report);
            client.setResp3(header.resp3());
            client.select(header.database());
            client.access().signInForwarded(header.caller());
            client.watchAll(header.watched());
            if (header.isOverHttp()) {
                client.setOverHttp(null);
            }
        }

        void run(CommandReader reader, boolean isTransaction) throws ProtocolException {
            int count = 0;
            int loadedCount = 0;
            // Commands that were sent together, such as a job and its place in the queue, are admitted together while there is room.
            boolean wasFull = parts.admission.isFull();
            long startNanos = service.cache().nanos();
            while (!isBlocked && (isTransaction || count == 0 || reader.hasMore() && mayGoOn(startNanos)) && reader.next()) {
                if (isTransaction) {
                    // The node of the client has answered MULTI and the queued commands.
                    parts.reply.discard();
                } else {
                    parts.offsets[count] = (int) parts.reply.size();
                }
                if (count == 0 || wasFull) {
                    parts.admission.onCommand();
                }
                Command command = parts.gate.find(reader.request());
                if (count >= loadedCount && reader.hasMore() && command != null && command.keys() == Keys.FIRST && reader.request().count() > 1) {
                    loadedCount = count + reader.load(parts.readAhead, client.database());
                }
                count++;
                if (!isTransaction && command != null && shared.scripts().lacks(command, reader.request())) {
                    parts.reply.begin(client.isResp3());
                    parts.reply.error(LeaderReplies.MISSING_SCRIPT);
                    break;
                }
                runWithinLimit(reader.request(), command);
                serveBlocked();
            }
            if (isTransaction) {
                // It may have subscribed to something.
                shared.forget(client);
            }
            if (!isBlocked) {
                complete(isTransaction ? 1 : count, parts.reply);
            }
        }

        /** A short command can write much, as a script or {@code COPY} does. If that is too much to replicate, it is undone before anybody has seen it. */
        private void runWithinLimit(Request request, @Nullable Command command) {
            long replyStart = parts.reply.size();
            long maxBytes = parts.limit.maxBytes();
            if (!execution.runCommand(() -> parts.gate.run(client, request, command), maxBytes)) {
                parts.reply.truncate(replyStart);
                parts.gate.refuse(client, RequestLimit.writesError(maxBytes));
            }
        }

        private boolean mayGoOn(long startNanos) {
            return parts.reply.size() < MAX_REPLY_BYTES && service.cache().nanos() - startNanos < MAX_RUN_NANOS;
        }

        private void complete(int count, Reply reply) {
            byte[] answer = LeaderReplies.encode(reply.take(), parts.offsets, count);
            execution.complete(report == null ? answer : report.appendTo(answer), hasWritten);
        }

        @Override
        public void block(long millis, Runnable onTimeout, Runnable onCancel) {
            isBlocked = true;
            // Other clients write its keys before it does, so no change is its own alone.
            client.setTracking(null);
            execution.block(millis, onTimeout, onCancel);
        }

        @Override
        public @Nullable Handler retry(Supplier<@Nullable Handler> attempt) {
            AtomicReference<@Nullable Handler> answer = new AtomicReference<>();
            strong.writeAsLeader(() -> execution.runCommand(() -> answer.set(attempt.get()), Long.MAX_VALUE));
            hasWritten |= answer.get() != null;
            return answer.get();
        }

        @Override
        public Runnable setSavepoint() {
            return execution.setSavepoint();
        }

        @Override
        public void wakeLeader() {
            strong.writeAsLeader(() -> null);
        }

        @Override
        public void resume(Request request, Handler handler) {
            Reply reply = isBlocked ? parts.lateReply : parts.reply;
            reply.begin(client.isResp3());
            try {
                handler.run(client, request, reply);
            } catch (CommandException | RuntimeException e) {
                CommandException error = e instanceof CommandException refusal ? refusal : TypedErrors.of(e);
                if (error == null) {
                    parts.loop.reportFailure(request.text(0).toUpperCase(Locale.ROOT), e);
                }
                reply.undo();
                (error == null ? new CommandException(CommandException.FAILED) : error).writeTo(reply);
            }
            if (isBlocked) {
                complete(1, reply);
            }
        }

        @Override
        public void onWrite() {
            hasWritten = true;
        }

        @Override
        public boolean isWaiting() {
            return isBlocked;
        }
    }
}
