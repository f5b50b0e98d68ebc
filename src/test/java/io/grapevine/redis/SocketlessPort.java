package io.grapevine.redis;

import io.grapevine.redis.command.RedisService;
import io.grapevine.redis.command.RedisSettings;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.Objects;

/** A node's Redis port that listens nowhere. It serves the channels that a simulation hands to it. */
public final class SocketlessPort {

    private final RedisEndpoint endpoint;
    private final List<? extends EventLoop> loops;

    public SocketlessPort(RedisService service, List<? extends EventLoop> loops) {
        this.endpoint = new RedisEndpoint(new RedisSettings("127.0.0.1", 0, 1_000, 60_000, 0), null, false);
        this.loops = loops;
        endpoint.serve(service);
    }

    /** Serves a channel as if the port had accepted it. */
    public void accept(Channel channel, EventLoop loop) {
        channel.pipeline().addLast(new RedisAcceptor(endpoint, null));
        loop.register(channel);
    }

    /** Ends each connection when it has answered what it has read, as a stopping node does. */
    public void endConnections() {
        loops.forEach(loop -> Objects.requireNonNull(endpoint.context(loop)).endConnections(client -> true));
    }

    public boolean hasConnections() {
        return endpoint.counters().connections() > 0;
    }

    /** Closes all connections at once. */
    public void stop() {
        endpoint.stop();
    }
}
