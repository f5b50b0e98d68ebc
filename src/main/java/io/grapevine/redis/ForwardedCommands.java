package io.grapevine.redis;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.primary.CommandRunner;
import io.grapevine.primary.Primaries;
import io.grapevine.primary.RecordedRequest;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.places.ForwardedHeader;
import io.grapevine.redis.places.ForwardedHeader.Kind;
import io.grapevine.redis.places.OneWriter;
import io.grapevine.resp.CommandException;
import io.grapevine.resp.CommandReader;
import io.grapevine.resp.ProtocolException;
import io.grapevine.resp.Reply;
import io.grapevine.resp.Request;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Runs commands that clients have sent to other nodes, each time as a client of its own. Thread-safe. */
final class ForwardedCommands implements CommandRunner {

    private static final byte[] LEFT = ("-" + OneWriter.LEFT + "\r\n").getBytes(StandardCharsets.US_ASCII);
    /** Nobody knows what the commands have done. */
    private static final ByteBuffer NO_REPLIES = ByteBuffer.allocate(0);
    /** What came together is answered together, however much that is: a reply has at most {@link Reply#MAX_BYTES}. */
    private static final int MAX_REPLY_BYTES = Integer.MAX_VALUE / 2;

    private final Function<EventLoop, @Nullable RedisLoop> loops;
    private volatile @Nullable Primaries primaries;
    private volatile IntConsumer onLeft = prefix -> {};

    ForwardedCommands(Function<EventLoop, @Nullable RedisLoop> loops) {
        this.loops = loops;
    }

    /** @param whenLeft called when this node is not the primary of a prefix any more */
    void use(Primaries all, IntConsumer whenLeft) {
        onLeft = whenLeft;
        primaries = all;
    }

    @Override
    public Runnable run(Channel connection, int prefix, ByteBuffer request, @Nullable RecordedRequest recorded, Consumer<@Nullable ByteBuffer> onReplies) {
        RedisLoop loop = loops.apply(connection.eventLoop());
        Primaries all = primaries;
        if (loop == null || all == null) {
            onReplies.accept(null);
            return () -> {};
        }
        ByteBuf commands = Unpooled.wrappedBuffer(request);
        ForwardedHeader header = ForwardedHeader.read(commands);
        if (header.kind() == Kind.WATCH) {
            onReplies.accept(versions(loop.cache(), header.database(), commands));
            return () -> {};
        }
        RequestChannel channel = new RequestChannel(connection, commands, MAX_REPLY_BYTES);
        RedisConnection serving = loop.connect(channel);
        Client client = serving.client();
        client.setForwarded(recorded);
        client.setResp3(header.resp3());
        client.select(header.database());
        client.access().signInForwarded(header.caller());
        header.watched().forEach((key, version) -> client.watch(ForwardedHeader.bytes(key), version));
        if (header.isOverHttp()) {
            client.setOverHttp(null);
        }
        channel.closeFuture().addListener(closed -> {
            ByteBuf replies = channel.replies();
            byte[] bytes = new byte[replies.readableBytes()];
            replies.readBytes(bytes);
            replies.release();
            if (client.hasMoved() || startsWithLeft(bytes)) {
                onReplies.accept(null);
                return;
            }
            // If some are missing, the node is stopping, or it is not certain that the writes will stay.
            onReplies.accept(channel.isComplete() ? ByteBuffer.wrap(bytes) : NO_REPLIES);
        });
        channel.serve(serving);
        return () -> loop.endWaiting(client, (sameClient, sameRequest, into) -> {
            throw new CommandException(OneWriter.LEFT);
        });
    }

    /** Commands that follow each other are refused for this reason all together. */
    private static boolean startsWithLeft(byte[] replies) {
        return replies.length >= LEFT.length && Arrays.equals(replies, 0, LEFT.length, LEFT, 0, LEFT.length);
    }

    private static ByteBuffer versions(ByteKeyCache cache, int database, ByteBuf command) {
        CommandReader reader = new CommandReader(new byte[0]);
        reader.add(command);
        StringBuilder lines = new StringBuilder();
        try {
            reader.next();
            Request watch = reader.request().in(database);
            for (int i = 1; i < watch.count(); i++) {
                lines.append(Client.version(cache, watch.key(i))).append('\n');
            }
        } catch (CommandException | ProtocolException e) {
            throw new IllegalArgumentException("another node has sent a wrong command", e);
        }
        return ByteBuffer.wrap(lines.toString().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void onLeft(int prefix) {
        onLeft.accept(prefix);
    }
}
