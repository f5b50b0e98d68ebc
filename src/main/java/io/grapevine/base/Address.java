package io.grapevine.base;

/**
 * The address of a gossip port: a numeric IP address and a port.
 *
 * <p>The core sees no host names. The code around it resolves them, repeatedly, and passes in the results.
 *
 * @param host a numeric IPv4 or IPv6 address of 1 to 45 characters; callers check that it is one
 * @param port 1 to 65,535
 */
public record Address(String host, int port) {

    public Address {
        if (host.isEmpty() || host.length() > 45) {
            throw new IllegalArgumentException("host '" + host + "' is not a numeric IP address");
        }
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("port " + port + " is outside 1 to 65535");
        }
    }

    public boolean isIpv6() {
        return host.indexOf(':') >= 0;
    }

    public boolean isLoopback() {
        return host.startsWith("127.") || host.equals("::1");
    }

    /** Written by hand for speed, like {@link Origin#equals}: each datagram's sender is looked up by its address. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Address address && port == address.port && host.equals(address.host);
    }

    @Override
    public int hashCode() {
        return 31 * host.hashCode() + port;
    }

    /** For example {@code 127.0.0.1:7946} or {@code [::1]:7946}. */
    @Override
    public String toString() {
        return isIpv6() ? "[" + host + "]:" + port : host + ":" + port;
    }
}
