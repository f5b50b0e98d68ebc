package io.grapevine.app;

import io.grapevine.access.ClientCounts;
import io.grapevine.access.CurrentAccess;
import io.grapevine.base.Keyring;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.driver.NodeDriver;
import io.grapevine.http.exchange.HttpPart;
import io.grapevine.net.link.PeerServices;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;

/**
 * The core of a node, on which a {@link NodePart} builds.
 *
 * @param gossipLoop the event loop of the gossip port, which also accepts the connections of other nodes
 * @param keyring the secrets of the cluster
 * @param clients counts what each client does, on all ports
 * @param routes a part adds its HTTP handlers here
 */
public record NodeCore(
        Vertx vertx,
        Context gossipLoop,
        NodeDriver driver,
        ByteKeyCache keys,
        PeerServices peers,
        Keyring keyring,
        CurrentAccess access,
        ClientCounts clients,
        List<HttpPart> routes,
        Deployment deployment) {

    /** Whether a program has started the node, and not a config file. */
    public boolean isEmbedded() {
        return deployment.kind() == Deployment.Kind.NO_FILE;
    }
}
