package io.grapevine.compare;

import io.grapevine.testkit.Links;
import io.grapevine.testkit.Namespaces;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Three servers of one product that load {@link Sessions} from their disks, each in a network namespace. */
abstract class SessionServers implements AutoCloseable {

    static final int COUNT = 3;
    /** The server that is restarted or cut off. */
    static final int LAST = COUNT - 1;

    private static final Duration PATIENCE = Duration.ofMinutes(10);
    /** The answers take CPU time of the servers. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Namespaces namespaces;
    private final int port;
    private final Scratch scratch;
    private final Map<Integer, NodeProcess> processes = new TreeMap<>();

    SessionServers(Namespaces namespaces, int port) throws IOException {
        this.namespaces = namespaces;
        this.port = port;
        this.scratch = Scratch.below(Path.of("target"));
    }

    /** Writes the snapshots and the config. */
    abstract void prepare(Sessions sessions) throws IOException;

    /** Starts a server with {@link #startProcess}. */
    abstract void start(int server);

    /** Whether a server answers, and has caught up with the others. */
    abstract boolean isFresh(int server);

    /** Whether the others have stopped waiting for the {@link #LAST} server. */
    abstract boolean hasLostLast();

    /** So many servers, from the first one, take the calls of clients. */
    abstract int writableCount();

    abstract long entryCount(int server);

    /** The bytes that a server has received from the others since its start. */
    abstract long receivedBytes(int server);

    /** The size of the last snapshot of a server that has stopped. */
    abstract long snapshotBytes(int server) throws IOException;

    /** The time that a session has left at a server; not positive if it is missing there. */
    abstract long ttlSeconds(int server, String key);

    /** Sets the memory limit, if the product's config has none. */
    abstract void limitMemory();

    abstract long evictedCount();

    abstract String read(String key);

    /** Returns the value too. */
    abstract String renew(String key, Duration ttl);

    abstract String put(String key, Duration ttl);

    abstract String remove(String key);

    final void startAll(Sessions sessions) throws IOException {
        prepare(sessions);
        IntStream.range(0, COUNT).forEach(this::start);
        awaitFresh();
    }

    final void startProcess(int server, List<String> command, Map<String, String> environment) {
        List<String> whole = Stream.concat(namespaces.enter(server).stream(), command.stream())
                .toList();
        processes.put(server, NodeProcess.start(directory(), whole, client(server), environment));
    }

    /** Sends SIGTERM, and waits until the process has ended. */
    final void stop(int server) {
        NodeProcess process = Objects.requireNonNull(processes.remove(server));
        try (process) {
            process.signal("TERM");
            process.awaitExit();
        }
    }

    /** Drops all packets between the {@link #LAST} server and the others. */
    final void cutOffLast() {
        Links links = new Links();
        for (int other = 0; other < LAST; other++) {
            links.add(List.of(new Links.Fault(other, LAST, Links.ALL), new Links.Fault(LAST, other, Links.ALL)));
        }
        namespaces.apply(links);
    }

    final void reconnect() {
        namespaces.apply(new Links());
    }

    final void awaitFresh() {
        await("all servers are fresh", () -> IntStream.range(0, COUNT).allMatch(this::isFresh));
    }

    /** Fails with the output of a server that ends meanwhile. */
    final void await(String what, BooleanSupplier condition) {
        Awaitility.await(what)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .until(() -> {
                    for (NodeProcess process : processes.values()) {
                        if (!process.isAlive()) {
                            throw new IllegalStateException("a server has ended:\n" + process.output());
                        }
                    }
                    return condition.getAsBoolean();
                });
    }

    /** The CPU time of all servers, without that of JIT compilers. */
    final long cpuNanos() {
        return processes.values().stream()
                .mapToLong(process -> ProcessTimes.cpuNanos(process.pid()))
                .sum();
    }

    final long compilerNanos() {
        return processes.values().stream()
                .mapToLong(process -> ProcessTimes.compilerNanos(process.pid()))
                .sum();
    }

    final Path directory() {
        return scratch.path();
    }

    final Path disk(int server) {
        return directory().resolve("disk-" + server);
    }

    final Path createDisk(int server) throws IOException {
        return Files.createDirectories(disk(server));
    }

    final String host(int server) {
        return namespaces.address(server);
    }

    final InetSocketAddress address(int server) {
        return new InetSocketAddress(host(server), port);
    }

    final NodeClient client(int server) {
        return new NodeClient("http://" + host(server) + ":" + port);
    }

    @Override
    public final void close() throws IOException {
        processes.values().forEach(NodeProcess::close);
        scratch.close();
    }
}
