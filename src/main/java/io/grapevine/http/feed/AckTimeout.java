package io.grapevine.http.feed;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import java.util.List;

/**
 * Lets the kernel close a connection whose client does not acknowledge what was sent (RFC 5482). Keep-alive probes
 * cannot find such a client of a feed, because TCP sends none while it retransmits a heartbeat, for 15 minutes.
 */
final class AckTimeout {

    private static final int MAX_MILLIS = 30_000;
    /** By their names, because a program that embeds a node may lack these transports. NIO has no such option. */
    private static final List<ChannelOption<Integer>> OPTIONS = List.of(
            ChannelOption.valueOf("io.netty.channel.epoll.EpollChannelOption#TCP_USER_TIMEOUT"),
            ChannelOption.valueOf("io.netty.channel.uring.IoUringChannelOption#TCP_USER_TIMEOUT"));

    private AckTimeout() {}

    static void set(Channel channel, int idleTimeoutMillis) {
        try {
            // A channel ignores the option of another transport.
            OPTIONS.forEach(option -> channel.config().setOption(option, Math.min(MAX_MILLIS, idleTimeoutMillis)));
        } catch (ChannelException e) {
            // The client has gone already, or the kernel lacks the option. The feed works without it.
        }
    }
}
