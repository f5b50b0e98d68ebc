package io.grapevine.app;

import io.grapevine.base.Address;
import io.grapevine.config.HostPort;
import io.grapevine.config.NodeConfig;
import io.grapevine.driver.NumericAddress;
import io.grapevine.net.discovery.AdvertisedAddress;
import io.grapevine.net.discovery.Seed;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/**
 * The numeric addresses of a node. Creating them looks up names, which blocks.
 *
 * @param gossip the address to listen on for gossip
 * @param advertised the host of the gossip port that other nodes are told
 */
record NodeAddresses(InetAddress gossip, InetAddress advertised) {

    static NodeAddresses of(NodeConfig config) throws StartException {
        InetAddress gossip = lookUp(config, "gossip.host", config.gossip().host());
        HostPort advertise = config.gossip().advertise();
        InetAddress advertised = advertise != null
                ? lookUp(config, "gossip.advertise", advertise.host())
                : gossip.isAnyLocalAddress() ? AdvertisedAddress.towards(seeds(config), gossip) : gossip;
        return new NodeAddresses(gossip, advertised);
    }

    static List<Seed> seeds(NodeConfig config) {
        return config.gossip().seeds().stream().map(seed -> new Seed(seed.host(), seed.port())).toList();
    }

    /** Whether the advertised address is the one that the socket is bound to. Otherwise it was guessed or configured, and may be wrong. */
    boolean advertisesBoundAddress(NodeConfig config, int gossipPort) {
        return advertised(config, gossipPort).equals(NumericAddress.of(gossip, gossipPort));
    }

    /** The gossip address that other nodes are told. It is known once the port is open. */
    Address advertised(NodeConfig config, int gossipPort) {
        HostPort advertise = config.gossip().advertise();
        int port = advertise != null && advertise.port() != 0 ? advertise.port() : gossipPort;
        return NumericAddress.of(advertised, port);
    }

    /** The HTTP address that other nodes are told; empty if there is none. */
    String advertisedHttp(NodeConfig config, int httpPort) {
        if (!config.http().enabled()) {
            return "";
        }
        String host = config.http().host();
        return new HostPort(HostPort.isWildcard(host) ? NumericAddress.of(advertised, 1).host() : host, httpPort).toString();
    }

    private static InetAddress lookUp(NodeConfig config, String field, String host) throws StartException {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new StartException(config.name() + ": " + field + ": \"" + host + "\" has no address", e);
        }
    }
}
