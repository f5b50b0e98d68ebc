package io.grapevine.redis.places;

import io.grapevine.primary.CommandForwarder;
import io.grapevine.primary.CommandForwarder.Commands;
import io.grapevine.primary.CommandForwarder.OnLoss;
import io.grapevine.primary.Prefixes;
import io.grapevine.primary.Primaries;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Command.When;
import io.grapevine.redis.places.ForwardedHeader.Kind;
import io.grapevine.resp.Request;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends FLUSHDB and FLUSHALL to the primary of each prefix before they run here. Otherwise the primary would restore its keys. For one event loop.
 */
final class PrimaryFlushes {

    private final Primaries primaries;
    private final CommandForwarder forwarder;
    /** The client whose command all primaries have run, while it begins again here. */
    private @Nullable Client returned;

    PrimaryFlushes(Primaries primaries, CommandForwarder forwarder) {
        this.primaries = primaries;
        this.forwarder = forwarder;
    }

    static boolean isFlush(Command command) {
        return command.when() == When.NEVER && (command.name().equals("flushdb") || command.name().equals("flushall"));
    }

    boolean concern(Client client, Command command) {
        return isFlush(command) && !client.isForwarded() && client != returned;
    }

    void run(Client client, Command command, Request request) {
        client.connection().suspend();
        new Flush(client, command, request.detached()).next();
    }

    /** Goes from prefix to prefix. Errors do not stop it: without a primary nobody writes keys again, and other errors come here, too. */
    private final class Flush implements CommandForwarder.Sender {

        private final Client client;
        private final boolean isOfAll;
        private final Request request;
        private final ByteBuffer bytes;
        private int prefix = Prefixes.NONE;

        Flush(Client client, Command command, Request request) {
            this.client = client;
            this.isOfAll = command.name().equals("flushall");
            this.request = request;
            ByteBuf message = Unpooled.buffer();
            ForwardedHeader.of(client, Kind.RUN).writeTo(message);
            request.writeTo(message);
            this.bytes = message.nioBuffer();
        }

        void next() {
            Prefixes prefixes = primaries.prefixes();
            do {
                prefix++;
            } while (prefix < prefixes.count() && !isOfAll && !prefixes.isIn(prefix, request.database()));
            if (prefix < prefixes.count()) {
                client.setSent(forwarder.send(new Commands(prefix, bytes, 1, false, OnLoss.REPEAT), this));
            } else {
                client.setSent(null);
                client.connection().resume(request, (resumed, flush, reply) -> runHere(resumed, flush));
            }
        }

        @Override
        public void onReplies(ByteBuffer replies) {
            next();
        }

        @Override
        public void onHere() {
            next();
        }

        @Override
        public void onRefused(String reason) {
            next();
        }

        @Override
        public void onUnknown() {
            next();
        }

        @Override
        public void onEnded() {
            client.setSent(null);
            client.connection().end();
        }
    }

    private void runHere(Client client, Request request) {
        returned = client;
        try {
            client.connection().runAgain(request);
        } finally {
            returned = null;
        }
    }
}
