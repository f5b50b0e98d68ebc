package io.grapevine.app;

import io.grapevine.base.Address;
import io.grapevine.config.HostPort;
import io.grapevine.config.NodeConfig;
import io.grapevine.driver.NodeDriver;
import io.grapevine.driver.NumericAddress;
import io.grapevine.node.NodeEvent;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.Executors;

/**
 * Resolves the name in {@code gossip.advertise} again while no member confirms the node's address, because DNS may have lagged
 * behind at the start. A node that is reached keeps its address: the name may have moved on to its replacement. Thread-safe.
 */
final class AdvertisedName {

    private static final long INTERVAL_MILLIS = 2_000;

    private final Vertx vertx;
    private final NodeConfig config;
    private final NodeDriver driver;
    private final int gossipPort;
    private final int httpPort;
    private volatile NodeAddresses addresses;

    AdvertisedName(Vertx vertx, NodeConfig config, NodeDriver driver, NodeAddresses addresses, int gossipPort, int httpPort) {
        this.vertx = vertx;
        this.config = config;
        this.driver = driver;
        this.addresses = addresses;
        this.gossipPort = gossipPort;
        this.httpPort = httpPort;
    }

    /** Watches the name, if the config has one, until the node ends. */
    void watch() {
        HostPort advertise = config.gossip().advertise();
        if (advertise != null && !NumericAddress.isNumeric(advertise.host()) && !driver.hasEnded()) {
            vertx.setTimer(INTERVAL_MILLIS, timer ->
                    vertx.executeBlocking(Executors.callable(() -> resolve(advertise.host())), false).onComplete(done -> watch()));
        }
    }

    private void resolve(String name) {
        if (driver.hasEnded() || !driver.<Boolean>call((node, now) -> node.doubtsAddress())) {
            return;
        }
        List<InetAddress> found;
        try {
            found = List.of(InetAddress.getAllByName(name));
        } catch (UnknownHostException e) {
            // The present address stays in use while the name does not resolve.
            return;
        }
        if (found.contains(addresses.advertised())) {
            return;
        }
        NodeAddresses moved = new NodeAddresses(addresses.gossip(), found.get(0));
        Address gossip = moved.advertised(config, gossipPort);
        driver.run((node, now) -> {
            if (node.doubtsAddress()) {
                node.advertise(now, gossip, moved.advertisedHttp(config, httpPort));
                addresses = moved;
                driver.report(new NodeEvent(NodeEvent.Level.INFO, "address-changed",
                        "gossip.advertise: " + name + " has a new address, so this node now advertises " + gossip));
            }
        });
    }
}
