package io.grapevine.redis;

import io.grapevine.cache.CommandReply;
import io.grapevine.cache.ProgramCommands;
import io.grapevine.net.replies.ServerReply;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs each command of a Java program as a client without a socket, on one of the node's event loops. Thread-safe. */
final class ProgramEngine implements ProgramCommands.Engine {

    private final RedisEndpoint endpoint;
    private final EventLoopGroup loops;

    ProgramEngine(RedisEndpoint endpoint, EventLoopGroup loops) {
        this.endpoint = endpoint;
        this.loops = loops;
    }

    @Override
    public Runnable run(List<byte[]> words, Consumer<@Nullable CommandReply> onReply) {
        EventLoop loop = loops.next();
        RequestChannel channel = new RequestChannel(loop, encode(words));
        loop.execute(() -> endpoint.serve(loop, channel, null,
                client -> client.access().signInUnrestricted(), (replies, lease) -> {
            byte[] reply = channel.isComplete() ? ByteBufUtil.getBytes(replies) : new byte[0];
            replies.release();
            lease.release();
            onReply.accept(reply.length == 0 ? null : convert(ServerReply.read(reply)));
        }));
        return () -> loop.execute(channel::close);
    }

    private static ByteBuf encode(List<byte[]> words) {
        ByteBuf command = Unpooled.buffer();
        command.writeCharSequence("*" + words.size() + "\r\n", StandardCharsets.US_ASCII);
        for (byte[] word : words) {
            command.writeCharSequence("$" + word.length + "\r\n", StandardCharsets.US_ASCII);
            command.writeBytes(word).writeByte('\r').writeByte('\n');
        }
        return command;
    }

    private static CommandReply convert(ServerReply reply) {
        return switch (reply.kind()) {
            case '_' -> CommandReply.Factory.ofNull();
            case ':' -> CommandReply.Factory.ofInteger(reply.number());
            case '*' -> CommandReply.Factory.ofList(reply.items().stream().map(ProgramEngine::convert).toList());
            case '-' -> CommandReply.Factory.ofError(reply.text());
            default -> CommandReply.Factory.ofString(reply.bytes());
        };
    }
}
