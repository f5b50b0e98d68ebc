package io.grapevine.vertx;

import io.grapevine.Grapevine;
import io.grapevine.app.StartException;
import io.grapevine.config.NodeConfig;
import io.vertx.core.VertxException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts nodes without a config, for programs that are being written: each takes one of a few ports of this machine, and looks for the others there. */
final class LocalNode {

    static final int FIRST_PORT = 7960;
    private static final int PORTS = 10;
    private static final String HOST = "127.0.0.1";

    private static final Logger LOG = LoggerFactory.getLogger(LocalNode.class);

    private LocalNode() {}

    static Grapevine start(int firstPort) {
        int[] ports = IntStream.range(firstPort, firstPort + PORTS).toArray();
        String[] seeds = IntStream.of(ports).mapToObj(port -> HOST + ":" + port).toArray(String[]::new);
        for (int port : ports) {
            Grapevine node = isFree(port) ? start(port, seeds) : null;
            if (node != null) {
                LOG.warn("There is no config for Grapevine, so only nodes on this machine find this one. Others need a NodeConfig, or a file that -D{} names",
                        NodeSource.FILE_PROPERTY);
                return node;
            }
        }
        throw new VertxException("there is no config for Grapevine, and none of the ports " + firstPort + " to " + (firstPort + PORTS - 1) + " is free", true);
    }

    /** Null if another program that starts at the same time has just taken the port. */
    private static @Nullable Grapevine start(int port, String[] seeds) {
        try {
            return Grapevine.start(NodeConfig.builder("vertx-" + port).cluster("vertx").gossip(HOST, port).seeds(seeds)
                    .set("gossip.joinTimeout", "1s").set("gossip.generatedName", true).build());
        } catch (StartException e) {
            if (isFree(port)) {
                throw e;
            }
            return null;
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getByName(HOST), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
