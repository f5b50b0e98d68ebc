package io.grapevine.http.exchange;

import io.grapevine.access.Caller;
import io.grapevine.access.ClientCount;
import io.grapevine.access.ClientCounts;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import org.jspecify.annotations.Nullable;

/** Finds the count of the client that calls on a connection. It remembers the last one. For one connection, on its event loop. */
public final class ConnectionCount {

    private static final AttributeKey<ConnectionCount> KEY = AttributeKey.valueOf(ConnectionCount.class, "count");

    private final ClientCounts all;
    private final String address;
    private @Nullable Caller caller;
    private @Nullable ClientCount count;

    private ConnectionCount(Channel channel, ClientCounts all) {
        this.all = all;
        this.address = ClientCounts.address(channel.remoteAddress());
    }

    public static ConnectionCount of(Channel channel, ClientCounts all) {
        ConnectionCount known = channel.attr(KEY).get();
        if (known == null) {
            known = new ConnectionCount(channel, all);
            channel.attr(KEY).set(known);
        }
        return known;
    }

    /** @param by null on nodes where everybody may do everything */
    public ClientCount of(@Nullable Caller by) {
        ClientCount known = count;
        if (known == null || by != caller || known.needsRenewal()) {
            known = all.of(by == null || by.isAnonymous() ? "" : by.name(), address);
            count = known;
            caller = by;
        }
        return known;
    }
}
