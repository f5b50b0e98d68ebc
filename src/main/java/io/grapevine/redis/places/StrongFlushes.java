package io.grapevine.redis.places;

import io.grapevine.cache.strong.StrongKeys;
import io.grapevine.cache.strong.StrongKeys.FlushCursor;
import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.LoopContext;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.values.KeyspaceCommands;
import io.grapevine.store.block.KeyPrefixes;
import io.grapevine.strong.StrongService;
import io.grapevine.strong.wire.Outcome;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** FLUSHDB and FLUSHALL where there are strong keys: the leader removes those in steps, and then this node removes the merged ones. For one event loop. */
final class StrongFlushes {

    private static final int ALL_DATABASES = -1;

    private final LoopContext loop;
    private final KeyspaceCommands keyspace;
    private final StrongKeys keys;

    StrongFlushes(LoopContext loop, KeyspaceCommands keyspace) {
        this.loop = loop;
        this.keyspace = keyspace;
        this.keys = StrongKeys.of(loop.cache());
    }

    void run(Client client, Command command, Request request) throws CommandException {
        KeyspaceCommands.checkFlush(request);
        client.onCommand(command, request);
        client.connection().suspend();
        new Flush(client, request.detached(), command.access() == Access.WRITE_DATABASES ? ALL_DATABASES : request.database()).begin();
    }

    private final class Flush {

        private final Client client;
        private final Request request;
        private final int database;
        private final StrongService service = Objects.requireNonNull(keys.service());

        Flush(Client client, Request request, int database) {
            this.client = client;
            this.request = request;
            this.database = database;
        }

        void begin() {
            KeyPrefixes reserved = keys.reserved();
            KeyPrefixes active = keys.active();
            List<String> concerned = IntStream.range(0, reserved.count()).filter(prefix -> database == ALL_DATABASES || reserved.isIn(prefix, database))
                    .mapToObj(reserved::text).toList();
            if (concerned.isEmpty()) {
                loop.loop().execute(() -> flushMerged(true));
            } else if (concerned.stream().allMatch(prefix -> active.number(prefix) != KeyPrefixes.NONE)) {
                flushFrom(FlushCursor.START);
            } else {
                service.awaitPrefixes(() -> keys.active() == active, hasChanged -> loop.loop().execute(hasChanged ? this::begin : () -> flushMerged(false)));
            }
        }

        private void flushFrom(FlushCursor cursor) {
            byte[] step = RequestHeader.flush(database, cursor, client.access().caller());
            service.submit(step, (outcome, replies) -> loop.loop().execute(() -> {
                service.unapplied().addAllKeys();
                FlushCursor next = outcome == Outcome.DONE ? RequestHeader.readCursor(Unpooled.wrappedBuffer(replies)) : null;
                if (next == null || next.after() == 0) {
                    flushMerged(next != null);
                } else {
                    flushFrom(next);
                }
            }));
        }

        private void flushMerged(boolean areStrongKeysGone) {
            client.connection().resume(request, (resumed, flush, _) -> keyspace.flush(resumed, flush, database == ALL_DATABASES, (same, done, reply) -> {
                if (!areStrongKeysGone) {
                    throw new CommandException("TRYAGAIN all entries are removed, but not all strong keys (strong.keys): " + service.problem());
                }
                reply.ok();
            }));
        }
    }
}
