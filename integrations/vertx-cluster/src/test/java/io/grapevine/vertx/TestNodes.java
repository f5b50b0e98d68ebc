package io.grapevine.vertx;

import io.grapevine.Grapevine;
import io.grapevine.config.NodeConfig;
import io.grapevine.config.NodeConfigBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The nodes of all tests of this process. They run as long as the process, because to start some for each test would take most of the time. The first three of them
 * vote. Public, because {@link MutantsTest} loads all other classes again.
 */
public final class TestNodes {

    static final List<String> VOTERS = List.of("voter-1", "voter-2", "voter-3");
    /** Where the nodes of this process listen. */
    static final String HOST = System.getProperty("test.host", "127.0.0.1");

    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final AtomicInteger COUNT = new AtomicInteger();
    private static final List<Grapevine> NODES = new ArrayList<>();

    private TestNodes() {}

    public static synchronized Grapevine node(int index) {
        int first = NODES.size();
        while (NODES.size() <= index || NODES.size() < VOTERS.size()) {
            int number = NODES.size();
            NODES.add(Grapevine.start(config(number < VOTERS.size() ? VOTERS.get(number) : "node-" + number)));
        }
        for (Grapevine node : NODES.subList(first, NODES.size())) {
            awaitReady(node);
        }
        return NODES.get(index);
    }

    /** A node that is not one of the others, and ends before them. It has a port for HTTP. */
    public static Grapevine passing() {
        node(0);
        Grapevine node = Grapevine.start(builder("passing-" + nextNumber()).http(HOST, 0).build());
        awaitReady(node);
        return node;
    }

    private static void awaitReady(Grapevine node) {
        if (!node.awaitReady(PATIENCE)) {
            throw new IllegalStateException(node.name() + " is not ready");
        }
    }

    /** Another number for each call. */
    public static int nextNumber() {
        return COUNT.incrementAndGet();
    }

    static NodeConfig config(String name) {
        return builder(name).build();
    }

    private static NodeConfigBuilder builder(String name) {
        NodeConfigBuilder builder = NodeConfig.builder(name).cluster("test").gossip(HOST, 0).seeds(seeds()).maxBytes(16 << 20).voters(VOTERS.toArray(String[]::new));
        return Boolean.getBoolean("test.strong") ? builder.strongKeys("*") : builder;
    }

    static synchronized List<String> seeds() {
        return NODES.stream().limit(VOTERS.size()).map(node -> node.gossip().toString()).toList();
    }
}
