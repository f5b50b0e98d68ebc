package io.grapevine.compare;

import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/** Three servers that each hold all entries, in processes of their own: nodes with the default config, or a Redis primary with two replicas. */
final class ThreeCopies implements AutoCloseable {

    private static final int SERVERS = 3;

    private final String name;
    private final boolean hasPrimary;
    private final Path directory;
    private final List<Integer> ports = Ports.free(SERVERS);
    private final List<Integer> http = Ports.free(SERVERS);
    private final List<ProcessBuilder> builders = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();

    private ThreeCopies(String name, boolean hasPrimary, Path parent) throws IOException {
        this.name = name;
        this.hasPrimary = hasPrimary;
        this.directory = Files.createTempDirectory(parent, "servers");
    }

    /** Starts nodes with {@code bin/grapevine run}, as the package for servers does. */
    static ThreeCopies ofScript(String name, Path directory, Path javaHome, Path jar, String heap) throws IOException {
        return new ThreeCopies(name, false, directory).startNodes(List.of("sh", "bin/grapevine"), scriptEnvironment(javaHome, jar, heap));
    }

    /** The variables for {@code bin/grapevine}. */
    static Map<String, String> scriptEnvironment(Path javaHome, Path jar, String heap) {
        return Map.of("JAVA_HOME", javaHome.toString(), "GRAPEVINE_JAR", jar.toString(), "GRAPEVINE_CACHE", "", "JDK_JAVA_OPTIONS", "-Xmx" + heap);
    }

    /** Starts nodes with the options of the image. Its AOT cache is left out, which only shortens the warm-up. */
    static ThreeCopies ofImage(String name, Path directory, Path javaHome, Path jar, String heap) throws IOException {
        List<String> program = List.of(javaHome.resolve("bin").resolve("java").toString(), "@k8s/java.options", "-Xmx" + heap, "-jar", jar.toString());
        return new ThreeCopies(name, false, directory).startNodes(program, Map.of("MALLOC_ARENA_MAX", "2"));
    }

    static ThreeCopies ofRedis(Path directory) throws IOException {
        return new ThreeCopies("Redis", true, directory).startRedis();
    }

    private ThreeCopies startNodes(List<String> program, Map<String, String> environment) throws IOException {
        List<Integer> gossip = Ports.free(SERVERS);
        for (int i = 0; i < SERVERS; i++) {
            ConfigText config = new ConfigText("node-" + (i + 1)).httpPort(http.get(i)).gossipPort(gossip.get(i)).seeds(gossip);
            config.redis().put("port", ports.get(i));
            start(program, List.of("run", config.in(directory).toString()), environment);
        }
        await("the nodes are ready", () -> http.stream().allMatch(port -> new NodeClient("http://127.0.0.1:" + port).ready() == 200));
        return this;
    }

    private ThreeCopies startRedis() throws IOException {
        for (int i = 0; i < SERVERS; i++) {
            start(List.of("redis-server", "--bind", "127.0.0.1", "--port", ports.get(i).toString(), "--save", "", "--dir", directory.toString(), "--dbfilename", i + ".rdb",
                    "--repl-diskless-sync-delay", "0"), i == 0 ? List.of() : List.of("--replicaof", "127.0.0.1", ports.get(0).toString()), Map.of());
        }
        await("the replicas are online", () -> ask(0, "info").lines().filter(line -> line.contains("state=online")).count() == SERVERS - 1);
        return this;
    }

    private void start(List<String> program, List<String> arguments, Map<String, String> environment) throws IOException {
        List<String> command = new ArrayList<>(program);
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log(processes.size()).toFile());
        builder.environment().putAll(environment);
        builders.add(builder);
        processes.add(builder.start());
    }

    /** Stops a node with SIGTERM, and starts it with further variables. Returns the time from its start until it is ready. */
    Duration restart(int node, Map<String, String> environment) {
        processes.get(node).destroy();
        processes.get(node).onExit().join();
        builders.get(node).environment().putAll(environment);
        NodeClient client = new NodeClient("http://127.0.0.1:" + http.get(node));
        long beganNanos = System.nanoTime();
        try {
            processes.set(node, builders.get(node).start());
            await("the node is ready again", () -> client.ready() == 200);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Duration.ofNanos(System.nanoTime() - beganNanos);
    }

    private Path log(int server) {
        return directory.resolve(server + ".log");
    }

    /** Waits for a condition. If a server ends meanwhile, this ends the others, and fails with its output. */
    private void await(String what, Callable<Boolean> condition) throws IOException {
        Waiting.until(name + ": " + what, () -> !processes.stream().allMatch(Process::isAlive) || condition.call());
        for (int i = 0; i < SERVERS; i++) {
            if (!processes.get(i).isAlive()) {
                close();
                throw new IOException(name + ": a server has ended:\n" + Files.readString(log(i)));
            }
        }
    }

    private String ask(int server, String command) {
        return Shell.attempt("", "redis-cli", "-p", ports.get(server).toString(), command).output().strip();
    }

    String name() {
        return name;
    }

    /** Writes all keys of a {@link PacedLoad}. */
    void fill(int keys) throws IOException {
        Pipeline.sendToRedis(writePort(), keys, number -> String.format(Locale.ROOT, "SET key:%012d %s\r\n", number, HttpLoad.VALUE).getBytes(StandardCharsets.US_ASCII));
        requireKeys(keys);
    }

    /** Waits until each server has so many keys, so that no figure comes from a server that has evicted or lost some. */
    void requireKeys(int keys) throws IOException {
        String count = Integer.toString(keys);
        await("all servers have " + keys + " keys", () -> ask(0, "dbsize").equals(count) && ask(1, "dbsize").equals(count) && ask(2, "dbsize").equals(count));
    }

    /** Where floods of writes go. */
    int writePort() {
        return ports.get(0);
    }

    /** A load whose writes are answered when all three servers have them. Clients of nodes use all nodes, and those of Redis the primary. */
    PacedLoad paced(int keys, int perSecond, int writePercent) {
        return new PacedLoad(hasPrimary ? List.of(writePort()) : ports, hasPrimary ? SERVERS - 1 : 0, keys, perSecond, writePercent);
    }

    /** The processor time of all three, with garbage collectors and compilers. */
    long cpuNanos() {
        return processes.stream().mapToLong(process -> ProcessTimes.wholeCpuNanos(process.pid())).sum();
    }

    /** The part of {@link #cpuNanos} that JIT compilers have taken. */
    long compilerNanos() {
        return hasPrimary ? 0 : processes.stream().mapToLong(process -> ProcessTimes.compilerNanos(process.pid())).sum();
    }

    /** The resident memory of the largest one. */
    long residentBytes() {
        return processes.stream().mapToLong(process -> ProcessTimes.residentBytes(process.pid())).max().orElseThrow();
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }
}
