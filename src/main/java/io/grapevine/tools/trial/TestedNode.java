package io.grapevine.tools.trial;

import org.jspecify.annotations.Nullable;

/**
 * A node of the cluster.
 *
 * @param name as the nodes call it
 * @param http where it answers HTTP
 * @param redis where it answers Redis clients; null for nowhere
 */
record TestedNode(String name, Address http, @Nullable Address redis) {

    record Address(String host, int port, boolean tls) {

        String url() {
            return (tls ? "https://" : "http://") + this;
        }

        @Override
        public String toString() {
            return (host.indexOf(':') < 0 ? host : '[' + host + ']') + ':' + port;
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
