package io.grapevine.net.discovery;

/**
 * A seed: a host and port at which to look for members.
 *
 * @param host a numeric address, or a name, which may resolve to many addresses
 */
public record Seed(String host, int port) {

    /** The notation of the config file. */
    @Override
    public String toString() {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }
}
