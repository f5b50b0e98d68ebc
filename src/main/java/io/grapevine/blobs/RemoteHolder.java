package io.grapevine.blobs;

import io.grapevine.base.Origin;
import io.grapevine.blobs.HolderException.Problem;
import io.grapevine.net.secure.RequestSocket;
import io.grapevine.net.secure.SealedSocket;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.net.NetClient;
import java.nio.ByteBuffer;
import java.util.List;

/** Another node, over a connection that this transfer opens. */
final class RemoteHolder extends Holder {

    private final RequestSocket socket;

    RemoteHolder(Vertx vertx, Origin asker, Keeper keeper, NetClient client, WorkerExecutor workers, SealedSocket.Secrets secrets) {
        super(keeper.name(), asker);
        this.socket = new RequestSocket(ColumnServer.PROTOCOL, vertx, client, keeper.address(), workers, secrets);
    }

    @Override
    Future<ByteBuffer> ask(List<ByteBuffer> request, long millis) {
        return socket.ask(request, millis)
                .recover(e -> Future.failedFuture(new HolderException(Problem.UNREACHABLE, name() + " cannot be reached: " + e.getMessage())));
    }

    @Override
    void close() {
        socket.close("the transfer has ended");
    }
}
