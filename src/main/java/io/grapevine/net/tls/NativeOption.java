package io.grapevine.net.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import java.util.List;

/**
 * A socket option that epoll and io_uring have, and NIO lacks. It is looked up by name, because a program that embeds a
 * node may lack the classes of these transports.
 *
 * @param <T> the type of its value
 */
public final class NativeOption<T> {

    private final List<ChannelOption<T>> options;

    /** @param name as in {@code tcp(7)} */
    public NativeOption(String name) {
        this.options = List.of(
                ChannelOption.valueOf("io.netty.channel.epoll.EpollChannelOption#" + name),
                ChannelOption.valueOf("io.netty.channel.uring.IoUringChannelOption#" + name));
    }

    /** Does nothing if the transport or the kernel lacks the option, or if the connection has ended. */
    public void set(Channel connection, T value) {
        try {
            // A channel ignores the option of another transport.
            options.forEach(option -> connection.config().setOption(option, value));
        } catch (ChannelException e) {
            // The connection works without the option, or is closed already.
        }
    }
}
