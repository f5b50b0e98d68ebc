package io.grapevine.http.feed;

import io.grapevine.net.tls.NativeOption;
import io.netty.channel.Channel;

/**
 * Lets the kernel close a connection whose client does not acknowledge what was sent (RFC 5482). Keep-alive probes
 * cannot find such a client of a feed, because TCP sends none while it retransmits a heartbeat, for 15 minutes.
 */
final class AckTimeout {

    private static final int MAX_MILLIS = 30_000;
    private static final NativeOption<Integer> OPTION = new NativeOption<>("TCP_USER_TIMEOUT");

    private AckTimeout() {}

    static void set(Channel channel, int idleTimeoutMillis) {
        OPTION.set(channel, Math.min(MAX_MILLIS, idleTimeoutMillis));
    }
}
