package io.grapevine.redis.command;

import io.grapevine.access.ClientCount;
import io.grapevine.access.ClientCounts;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** Counts how often a client reads and writes. For one connection, on its event loop. */
final class ClientUse {

    private final ClientCounts all;
    private final ClientAccess access;
    private final String address;
    private String name = "";
    private String clientName = "";
    private @Nullable ClientCount count;

    ClientUse(ClientCounts all, ClientAccess access, @Nullable SocketAddress remote) {
        this.all = all;
        this.access = access;
        this.address = ClientCounts.address(remote);
    }

    void onCommand(Access needed) {
        if (needed.changes()) {
            count().onWrite();
        } else if (needed == Access.READ) {
            count().onRead();
        } else if (needed != Access.FREE) {
            count().onOtherRequest();
        }
    }

    void setClientName(String text) {
        clientName = text;
        count = null;
    }

    String label() {
        return count().label();
    }

    /** The client may send another token at any time. */
    private ClientCount count() {
        String now = access.tokenName();
        ClientCount known = count;
        if (known == null || !now.equals(name) || known.needsRenewal()) {
            known = all.of(now, clientName, address);
            count = known;
            name = now;
        }
        return known;
    }
}
