package io.grapevine.app;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.config.HostPort;
import io.grapevine.config.NodeConfig;
import io.grapevine.driver.NodeDriver;
import io.grapevine.driver.NumericAddress;
import io.grapevine.net.discovery.AdvertisedAddress;
import io.grapevine.node.Node;
import io.grapevine.node.NodeEvent;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Follows changes of a running node's address. Thread-safe.
 *
 * <ul>
 * <li>A node that has chosen its address chooses again when the machine loses it.
 * <li>A node that listens on one address cannot move, and is not ready while the machine lacks that address.
 * <li>A name in {@code gossip.advertise} is resolved again while no member confirms the address. A node that is reached
 *     keeps its address, because the name may have moved on to its replacement.
 * </ul>
 */
final class AddressWatch {

    private static final long INTERVAL_MILLIS = 2_000;

    private final Vertx vertx;
    private final NodeConfig config;
    private final NodeDriver driver;
    private final int gossipPort;
    private final int httpPort;
    private volatile NodeAddresses addresses;
    private volatile boolean isLost;

    AddressWatch(Vertx vertx, NodeConfig config, NodeDriver driver, NodeAddresses addresses, int gossipPort,
            int httpPort) {
        this.vertx = vertx;
        this.config = config;
        this.driver = driver;
        this.addresses = addresses;
        this.gossipPort = gossipPort;
        this.httpPort = httpPort;
    }

    /** Watches until the node ends. */
    void watch() {
        boolean canChange = advertisedName() != null || !addresses.gossip().isLoopbackAddress();
        if (canChange && !driver.hasEnded()) {
            vertx.setTimer(INTERVAL_MILLIS, timer -> onTimer());
        }
    }

    private void onTimer() {
        // Once the node has ended, Vert.x may be closing, and then rejects blocking tasks.
        if (!driver.hasEnded()) {
            vertx.executeBlocking(Executors.callable(this::check), false).onComplete(done -> watch());
        }
    }

    private @Nullable String advertisedName() {
        HostPort advertise = config.gossip().advertise();
        return advertise == null || NumericAddress.isNumeric(advertise.host()) ? null : advertise.host();
    }

    private void check() {
        InetAddress bound = addresses.gossip();
        if (!bound.isAnyLocalAddress()) {
            setLost(!AdvertisedAddress.isLocal(bound));
        } else if (config.gossip().advertise() == null && !AdvertisedAddress.isLocal(addresses.advertised())) {
            InetAddress chosen = AdvertisedAddress.towards(NodeAddresses.seeds(config), bound);
            // Between two networks, the machine has only loopback.
            if (!chosen.isLoopbackAddress()) {
                String cause = "this machine no longer has the address " + addresses.advertised().getHostAddress();
                driver.run((node, now) -> move(node, now, chosen, cause));
            }
        }
        String name = advertisedName();
        if (name != null) {
            resolve(name);
        }
    }

    private void setLost(boolean lost) {
        if (lost != isLost) {
            isLost = lost;
            driver.run((node, now) -> node.setAddressLost(now, lost));
        }
    }

    private void resolve(String name) {
        if (!driver.<Boolean>call((node, now) -> node.membership().doubtsAddress())) {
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
        driver.run((node, now) -> {
            if (node.membership().doubtsAddress()) {
                move(node, now, found.get(0), "gossip.advertise: " + name + " has a new address");
            }
        });
    }

    private void move(Node node, Now now, InetAddress advertised, String cause) {
        addresses = new NodeAddresses(addresses.gossip(), advertised);
        Address gossip = addresses.advertised(config, gossipPort);
        node.advertise(now, gossip, addresses.advertisedHttp(config, httpPort));
        driver.report(new NodeEvent(NodeEvent.Level.INFO, "address-changed",
                cause + ", so this node now advertises " + gossip));
    }
}
