package io.grapevine.http.fast;

import io.grapevine.access.AccessControl;
import io.grapevine.access.Caller;
import io.grapevine.access.ClientCount;
import io.grapevine.access.Permission;
import io.grapevine.http.exchange.ConnectionCaller;
import io.grapevine.http.exchange.ConnectionCount;
import io.grapevine.http.exchange.HttpService;
import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

/** Decides for {@link FastPath} who may read and write. For one connection, on its event loop. */
final class FastPathAccess {

    /** Null until a request needs it, and on nodes where everybody may do everything. */
    private @Nullable ConnectionCaller caller;
    /** Null until a request was answered. */
    private @Nullable ConnectionCount count;

    /**
     * Whether the caller is known and may send this request. If so, it counts as sent.
     *
     * @param access null if everybody may do everything
     */
    boolean permits(Channel channel, @Nullable AccessControl access, boolean isGet, @Nullable CharSequence authorization, byte[] key) {
        if (access == null) {
            caller = null;
            return true;
        }
        if (caller == null || !caller.belongsTo(access)) {
            caller = ConnectionCaller.of(channel, access);
        }
        return caller.isPermitted(authorization, isGet ? Permission.READ : Permission.WRITE, key);
    }

    /** Vert.x will handle the request that was permitted last. It must not count again. */
    void onLeftToVertx() {
        if (caller != null) {
            caller.onLeftToVertx();
        }
    }

    /** Counts a request that was answered for the caller that was permitted last. */
    void onAnswered(Channel channel, HttpService service, boolean isGet, byte[] key) {
        if (count == null) {
            count = ConnectionCount.of(channel, service.clients());
        }
        ClientCount client = count.of(caller == null ? null : caller.latest());
        if (isGet) {
            client.onRead();
        } else {
            client.onWrite();
        }
        service.cache().sampling().onRequest(key, !isGet, client.label());
    }

    /** The name of the caller with this {@code Authorization} header; null if there is none. */
    @Nullable String callerName(@Nullable CharSequence authorization) {
        Caller by = caller == null ? null : caller.caller(authorization);
        return by == null ? null : by.name();
    }
}
