package io.grapevine.tools.trial;

import java.io.IOException;

/** How a client can reach a node: a protocol and an address. */
interface Way {

    TestedNode node();

    Form form();

    Connection connect() throws IOException;

    /** A port of a node, for HTTP or Redis. */
    record Port(TestedNode node, Form form, Credentials credentials, String plain) implements Way {

        @Override
        public Connection connect() throws IOException {
            TestedNode.Address redis = node.redis();
            return form == Form.REDIS && redis != null ? SocketConnection.redis(redis, credentials) : SocketConnection.http(node.http(), credentials, plain);
        }
    }
}
