package io.grapevine.tools.commands;

import com.fasterxml.jackson.databind.node.TextNode;
import io.grapevine.app.StandaloneNode;
import io.grapevine.app.StartException;
import io.grapevine.base.Reason;
import io.grapevine.config.ConfigException;
import io.grapevine.config.ConfigReader;
import io.grapevine.config.NodeConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Nodes in this process that can be killed and started one by one. Nodes are counted from 1. */
final class DemoCluster implements AutoCloseable {

    static final int SIZE = 3;
    static final int MAX_PORT = 65_535;

    private static final int HTTP_PORT = 8001;
    private static final int REDIS_PORT = 6401;
    private static final int GOSSIP_PORT = 7946;
    private static final int SENTINEL_PORT = 26_401;
    /** For HTTP, Redis clients, gossip and the sentinel. */
    static final int PORTS_PER_NODE = 4;
    /** How often other ports are tried, and how far they are from the last ones. */
    private static final int TRIES = 50;
    private static final int STEP = 10;
    private static final int LOOK_MILLIS = 20;
    private static final int MAX_LOOKS = 1_000;

    private final List<NodeConfig> configs = new ArrayList<>();
    private final List<@Nullable StandaloneNode> nodes = new ArrayList<>();
    /** Has the disks of the nodes, until the cluster is closed. */
    private final Path directory;

    /** @param ports {@link #PORTS_PER_NODE} for each node */
    DemoCluster(ConfigReader reader, List<Integer> ports) {
        try {
            directory = Files.createTempDirectory("grapevine-demo-");
        } catch (IOException e) {
            throw new StartException("cannot create a temporary directory in " + System.getProperty("java.io.tmpdir") + ": " + Reason.of(e));
        }
        StringBuilder seeds = new StringBuilder();
        for (int i = 0; i < SIZE; i++) {
            seeds.append(i == 0 ? "" : ",").append("\"127.0.0.1:").append(ports.get(PORTS_PER_NODE * i + 2)).append('"');
        }
        for (int i = 0; i < SIZE; i++) {
            List<Integer> own = ports.subList(PORTS_PER_NODE * i, PORTS_PER_NODE * (i + 1));
            String config = """
                    {"name": "node-%d", "cluster": "demo", "http": {"host": "127.0.0.1", "port": %d}, "redis": {"port": %d, "sentinelPort": %d, "moveClients": true},
                     "gossip": {"host": "127.0.0.1", "port": %d, "seeds": [%s]}, "cache": {"maxBytes": "64MiB"},
                     "strong": {"keys": ["jobs:", "lock:"], "voters": ["node-1", "node-2", "node-3"]}, "disk": {"directory": %s}}
                    """.formatted(i + 1, own.get(0), own.get(1), own.get(3), own.get(2), seeds, TextNode.valueOf(directory.resolve("node-" + (i + 1)).toString()));
            try {
                configs.add(reader.parse("demo", config));
            } catch (ConfigException e) {
                throw new AssertionError(e);
            }
            nodes.add(null);
        }
    }

    /** The usual ports, or the next ones that are free. */
    static List<Integer> freePorts() {
        for (int shift = 0; shift < TRIES * STEP; shift += STEP) {
            List<Integer> ports = new ArrayList<>();
            for (int i = 0; i < SIZE; i++) {
                ports.addAll(List.of(HTTP_PORT + shift + i, REDIS_PORT + shift + i, GOSSIP_PORT + shift + i, SENTINEL_PORT + shift + i));
            }
            if (ports.stream().allMatch(DemoCluster::isFree)) {
                return ports;
            }
        }
        throw new StartException("found no free ports from " + HTTP_PORT + ", " + REDIS_PORT + ", " + GOSSIP_PORT + " and " + SENTINEL_PORT + " on");
    }

    /** Nine ports in a row. The sentinels take the next three if those are free, and else any. */
    static List<Integer> portsFrom(int first) {
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < SIZE; i++) {
            ports.addAll(List.of(first + i, first + SIZE + i, first + 2 * SIZE + i, ifFree(first + 3 * SIZE + i)));
        }
        return ports;
    }

    private static int ifFree(int port) {
        return port <= MAX_PORT && isFree(port) ? port : 0;
    }

    private static boolean isFree(int port) {
        InetAddress here = InetAddress.getLoopbackAddress();
        try (ServerSocket tcp = new ServerSocket(port, 1, here); DatagramSocket udp = new DatagramSocket(port, here)) {
            return tcp.isBound() && udp.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    /** @throws StartException if the node cannot start */
    synchronized void start(int number) {
        nodes.set(number - 1, StandaloneNode.start(configs.get(number - 1)));
    }

    /** Waits until all running nodes have all entries, or too long. */
    void awaitReady() throws InterruptedException {
        for (int i = 0; i < MAX_LOOKS && !nodes.stream().allMatch(node -> node == null || node.node().isReady()); i++) {
            Thread.sleep(LOOK_MILLIS);
        }
    }

    /** Ends a node as a crash would: it tells nobody. */
    synchronized void kill(int number) {
        StandaloneNode node = nodes.set(number - 1, null);
        if (node != null) {
            node.kill().toCompletableFuture().join();
        }
    }

    boolean isRunning(int number) {
        return nodes.get(number - 1) != null;
    }

    String url(int number) {
        return "http://127.0.0.1:" + configs.get(number - 1).http().port();
    }

    int redisPort(int number) {
        return configs.get(number - 1).redis().portOrZero();
    }

    /** 0 if the node does not run. */
    int sentinelPort(int number) {
        StandaloneNode node = nodes.get(number - 1);
        return node == null ? 0 : node.node().sentinel().port();
    }

    /** Kills all nodes, and deletes their files. */
    @Override
    public synchronized void close() {
        for (int number = 1; number <= SIZE; number++) {
            kill(number);
        }
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        } catch (IOException | UncheckedIOException e) {
            // The system clears its temporary directory sooner or later.
        }
    }
}
