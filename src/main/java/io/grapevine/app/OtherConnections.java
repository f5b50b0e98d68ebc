package io.grapevine.app;

import io.grapevine.blobs.BlobService;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.ops.history.ClusterHistory;
import io.grapevine.ops.verify.Verifier;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Hands the connections of other nodes that carry no gossip to whoever serves them. Their first byte tells. */
final class OtherConnections implements BiConsumer<NetSocket, Buffer> {

    private static final long FIRST_BYTE_MILLIS = 5_000;
    private static final int MAX_WAITING = 64;

    private final Vertx vertx;
    private final @Nullable BlobService blobs;
    private final @Nullable ClusterHistory history;
    private final Verifier verifier;
    private final LinksOnDemand links;
    /** How many connections have not sent their first byte. */
    private int waiting;

    OtherConnections(Vertx vertx, @Nullable BlobService blobs, @Nullable ClusterHistory history, Verifier verifier, LinksOnDemand links) {
        this.vertx = vertx;
        this.blobs = blobs;
        this.history = history;
        this.verifier = verifier;
        this.links = links;
    }

    /** Called on the event loop for gossip. */
    @Override
    public void accept(NetSocket socket, Buffer arrived) {
        if (arrived.length() == 0 && waiting < MAX_WAITING) {
            waitForFirstByte(socket);
            return;
        }
        byte protocol = arrived.length() == 0 ? 0 : arrived.getByte(0);
        if (protocol == Verifier.PROTOCOL) {
            verifier.accept(socket, arrived);
        } else if (protocol == NodeLinks.PROTOCOL) {
            links.get().accept(socket, arrived);
        } else if (protocol == ClusterHistory.PROTOCOL && history != null) {
            history.accept(socket, arrived);
        } else if (protocol != 0 && protocol != ClusterHistory.PROTOCOL && blobs != null) {
            blobs.accept(socket, arrived);
        } else {
            socket.close();
        }
    }

    private void waitForFirstByte(NetSocket socket) {
        waiting++;
        long timer = vertx.setTimer(FIRST_BYTE_MILLIS, late -> socket.close());
        socket.closeHandler(closed -> {
            waiting--;
            vertx.cancelTimer(timer);
        });
        socket.handler(first -> {
            waiting--;
            vertx.cancelTimer(timer);
            socket.closeHandler(null);
            accept(socket, first);
        });
    }
}
