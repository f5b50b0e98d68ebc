package io.grapevine.redis.sentinel;

import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.CommandReader;
import io.grapevine.redis.resp.ProtocolException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.sentinel.Sentinel.Event;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.List;

/** Reads the commands of one client of the sentinel port, and sends replies and events. */
final class SentinelConnection extends ChannelInboundHandlerAdapter {

    /** Enough for a signed token. A longer command gets an error. */
    private static final int MAX_COMMAND_BYTES = 16_384;
    /** A client that leaves so much unread is disconnected. */
    private static final int MAX_UNSENT_BYTES = 131_072;

    private final Sentinel sentinel;
    private final Channel channel;
    private final CommandReader reader;
    private final SentinelSession session;
    /** Whether the reader has a command that has not run. */
    private boolean isWaiting;
    private boolean isEnding;

    SentinelConnection(Sentinel sentinel, Channel channel, long id) {
        this.sentinel = sentinel;
        this.channel = channel;
        this.reader = new CommandReader(sentinel.input());
        this.session = new SentinelSession(sentinel, channel.localAddress(), channel.remoteAddress(), id);
        reader.limit(MAX_COMMAND_BYTES);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf arrived = (ByteBuf) message;
        try {
            if (!isEnding) {
                reader.add(arrived);
            }
        } finally {
            arrived.release();
        }
        serve();
    }

    /** Answers the question that has waited for an election. */
    void resume() {
        if (isWaiting) {
            serve();
        }
    }

    private void serve() {
        Reply reply = sentinel.reply();
        boolean isLast;
        try {
            isLast = !isEnding && !runCommands(reply);
        } finally {
            reader.leaveSharedBuffer();
        }
        send(reply.take());
        channel.config().setAutoRead(!isWaiting);
        if (isLast) {
            end();
        }
    }

    /** Returns whether the connection goes on. */
    private boolean runCommands(Reply reply) {
        try {
            while (isWaiting || reader.next()) {
                isWaiting = reader.refusal() == null && sentinel.delays(reader.request());
                if (isWaiting) {
                    break;
                }
                reply.begin(session.isResp3());
                if (!runCommand(reply) || reply.size() > MAX_UNSENT_BYTES) {
                    return false;
                }
            }
            return true;
        } catch (ProtocolException e) {
            if (!e.line().isEmpty()) {
                reply.error("ERR " + e.line());
            }
            return false;
        }
    }

    private boolean runCommand(Reply reply) {
        String refusal = reader.refusal();
        try {
            if (refusal != null) {
                throw new CommandException(refusal);
            }
            return session.run(reader.request(), reply);
        } catch (CommandException e) {
            reply.error(String.valueOf(e.getMessage()));
            return true;
        }
    }

    void publish(List<Event> events) {
        Reply reply = sentinel.reply();
        reply.begin(session.isResp3());
        events.forEach(event -> session.subscriptions().deliver(event, reply));
        send(reply.take());
    }

    private void send(byte[] bytes) {
        if (channel.isActive() && channel.bytesBeforeWritable() > MAX_UNSENT_BYTES) {
            channel.close();
        } else if (bytes.length > 0 && !isEnding) {
            channel.writeAndFlush(Unpooled.wrappedBuffer(bytes));
        }
    }

    /** Closes the connection when its replies are sent, or at once if the client does not read them. */
    void end() {
        isEnding = true;
        if (channel.isWritable()) {
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        } else {
            channel.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        sentinel.reply().discard();
        channel.close();
    }
}
