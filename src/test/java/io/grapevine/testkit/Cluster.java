package io.grapevine.testkit;

import static org.awaitility.Awaitility.await;

import io.grapevine.app.GrapevineNode;
import io.grapevine.config.ConfigException;
import io.grapevine.config.ConfigReader;
import io.grapevine.config.NodeConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Real nodes in this process, on loopback. They know each other's gossip ports from the start. */
public final class Cluster implements AutoCloseable {

    /** One for all nodes, or one for each. */
    private final List<Vertx> instances;
    private final boolean ownsVertx;
    private final List<Integer> ports;
    private final List<GrapevineNode> nodes = new ArrayList<>();
    private final Path directory;

    private Cluster(List<Vertx> instances, boolean ownsVertx, int most) {
        this.instances = instances;
        this.ownsVertx = ownsVertx;
        this.ports = Ports.free(most);
        try {
            this.directory = Files.createTempDirectory("grapevine-test");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts {@code count} nodes, and waits until they are ready and see each other. */
    public static Cluster of(Vertx vertx, int count) {
        return empty(vertx, count).startAll(UnaryOperator.identity());
    }

    /** The same with a changed config, and with a Vert.x that ends with the cluster. */
    public static Cluster of(int count, UnaryOperator<ConfigText> change) {
        return empty(count).startAll(change);
    }

    /** The same with a Vert.x for each node, for tests that block event loops. On a shared one, a node's long command would also stop the others. */
    public static Cluster withOwnEventLoops(int count, UnaryOperator<ConfigText> change) {
        return new Cluster(Stream.generate(Vertx::vertx).limit(count).toList(), true, count).startAll(change);
    }

    /** Creates a cluster without nodes, for up to {@code most} of them. */
    public static Cluster empty(Vertx vertx, int most) {
        return new Cluster(List.of(vertx), false, most);
    }

    /** The same with a Vert.x that ends with the cluster. */
    public static Cluster empty(int most) {
        return new Cluster(List.of(Vertx.vertx()), true, most);
    }

    private Cluster startAll(UnaryOperator<ConfigText> change) {
        ports.forEach(port -> start(change));
        awaitReady();
        return this;
    }

    /** Starts the next node, named {@code node-1} and so on, with a changed config. */
    public GrapevineNode start(UnaryOperator<ConfigText> change) {
        GrapevineNode node = start(nodes.size(), change);
        nodes.add(node);
        return node;
    }

    /** Stops a node as SIGTERM does, and starts it again with another config. */
    public void restart(int index, UnaryOperator<ConfigText> change) {
        result(nodes.get(index).stop());
        startAgain(index, change);
    }

    /** Starts a node that has been stopped or closed. */
    public void startAgain(int index, UnaryOperator<ConfigText> change) {
        nodes.set(index, start(index, change));
    }

    private GrapevineNode start(int index, UnaryOperator<ConfigText> change) {
        ConfigText text = new ConfigText("node-" + (index + 1)).gossipPort(ports.get(index)).seeds(ports);
        // Nodes that start later do not answer yet as seeds, and a test should not wait 10 s for them.
        text.gossip().put("joinTimeout", "1s");
        text = change.apply(text);
        Path file = text.in(directory);
        NodeConfig config = read(file);
        delete(file);
        return result(GrapevineNode.start(instances.get(index % instances.size()), config));
    }

    private static NodeConfig read(Path file) {
        try {
            return ConfigReader.ofProcess().readAll(List.of(file)).get(0);
        } catch (ConfigException e) {
            throw new AssertionError(e);
        }
    }

    public List<GrapevineNode> nodes() {
        return List.copyOf(nodes);
    }

    public GrapevineNode node(int index) {
        return nodes.get(index);
    }

    public NodeClient client(int index) {
        return client(nodes.get(index));
    }

    public static NodeClient client(GrapevineNode node) {
        return new NodeClient("http://" + node.http());
    }

    public List<NodeClient> clients() {
        return nodes.stream().map(Cluster::client).toList();
    }

    /** Waits until all nodes are ready and see each other alive. */
    public void awaitReady() {
        await().atMost(Patience.TIME).until(() -> clients().stream()
                .allMatch(client -> client.ready() == 200 && client.aliveCount() == nodes.size()));
    }

    /** Waits until all nodes hold the same entries. */
    public void awaitEqual() {
        await().atMost(Patience.TIME).pollInterval(Duration.ofMillis(10)).until(() ->
                nodes.stream().map(node -> node.driver().map().digest()).distinct().count() == 1);
    }

    /** Waits some seconds for the result of a future. */
    public static <T> T result(Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new AssertionError(e.getCause());
        } catch (InterruptedException | TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    /** Stops all nodes at once, without leaving the cluster. */
    @Override
    public void close() {
        List<Future<Void>> closing = nodes.stream().map(GrapevineNode::close).toList();
        result(Future.join(closing).otherwiseEmpty());
        delete(directory);
        if (ownsVertx) {
            instances.forEach(vertx -> result(vertx.close()));
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
