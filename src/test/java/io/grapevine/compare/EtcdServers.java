package io.grapevine.compare;

import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of etcd on loopback, with its default settings. */
final class EtcdServers implements AutoCloseable {

    private static final Path MEMORY = Path.of("/dev/shm");

    private final List<Integer> ports;
    private final List<Process> processes = new ArrayList<>();
    private final Path directory;

    /** Starts the program on the {@code PATH}. Its files are in memory where that is possible, so that no disk is measured. */
    EtcdServers(int count) {
        this(count, "etcd", Files.isWritable(MEMORY) ? MEMORY : Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** @param parent gets a directory for the files of all members */
    EtcdServers(int count, String program, Path parent) {
        ports = Ports.free(count);
        List<Integer> peers = Ports.free(count);
        String cluster = IntStream.range(0, count).mapToObj(i -> "etcd-" + i + "=" + url(peers.get(i))).collect(Collectors.joining(","));
        try {
            directory = Files.createTempDirectory(parent, "etcd");
            for (int i = 0; i < count; i++) {
                String client = url(ports.get(i));
                String peer = url(peers.get(i));
                processes.add(new ProcessBuilder(program, "--name", "etcd-" + i, "--data-dir", directory.resolve("etcd-" + i).toString(),
                                "--listen-client-urls", client, "--advertise-client-urls", client, "--listen-peer-urls", peer,
                                "--initial-advertise-peer-urls", peer, "--initial-cluster", cluster, "--log-level", "error")
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start());
            }
        } catch (IOException e) {
            close();
            throw new UncheckedIOException("etcd cannot be started; is the package etcd-server installed?", e);
        }
        for (int port : ports) {
            Waiting.until("etcd answers", () -> isHealthy(new NodeClient("http://127.0.0.1:" + port)));
        }
    }

    /** Whether the program is there. */
    static boolean areInstalled() {
        return Stream.of(System.getenv("PATH").split(":")).anyMatch(folder -> Files.isExecutable(Path.of(folder, "etcd")));
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    private static boolean isHealthy(NodeClient client) {
        try {
            return client.call("GET", "/health", new byte[0]).statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    List<Integer> ports() {
        return ports;
    }

    int leaderPort() {
        return ports.stream().filter(port -> new NodeClient(url(port)).metric("etcd_server_is_leader") == 1).findFirst().orElseThrow();
    }

    String version() {
        return new NodeClient(url(ports.get(0))).json("/version").path("etcdserver").asText();
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Process process : processes) {
                process.waitFor();
            }
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
