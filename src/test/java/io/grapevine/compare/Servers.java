package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Processes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts the servers that are compared, each in its own process. All JVMs get the same options. */
final class Servers {

    /** The options of the image, for a container of about 1.9 GiB. {@code -Dgrapevine.jvmOptions} replaces them. */
    static final String JVM_OPTIONS = System.getProperty("grapevine.jvmOptions", "@k8s/java.options -Xmx1g");

    private static final String TOKEN = "a-token-of-32-characters-or-more";

    private final Path directory;
    private final Wrk wrk;

    /** @param directory for configs, scripts and output */
    Servers(Path directory) {
        this.directory = directory;
        this.wrk = new Wrk(directory);
        settleJvmOptions();
    }

    /** Makes nodes start with these JVM options, unless others were given. */
    static void settleJvmOptions() {
        System.setProperty("grapevine.jvmOptions", JVM_OPTIONS);
    }

    /** The load generator. */
    Wrk wrk() {
        return wrk;
    }

    JavaContender bare() {
        int port = Ports.free(1).get(0);
        Output process = java(BareServer.class, Integer.toString(port), Integer.toString(Runtime.getRuntime().availableProcessors()));
        NodeClient client = new NodeClient("http://127.0.0.1:" + port);
        Waiting.until("the bare server answers", () -> client.ready() != 0);
        return new JavaContender("bare Vert.x", port, process.pid(), wrk, process::close);
    }

    /** Starts a program with the same JVM options as the nodes. */
    Output java(Class<?> program, String... arguments) {
        return java(List.of(), program, arguments);
    }

    /** The same as {@link #java(Class, String...)}, with another heap size. */
    Output java(long heapMegabytes, Class<?> program, String... arguments) {
        return java(List.of(heap(heapMegabytes)), program, arguments);
    }

    private static Output java(List<String> options, Class<?> program, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(JVM_OPTIONS.split(" ")));
        command.addAll(options);
        command.addAll(List.of("-cp", Path.of("target", "grapevine.jar") + ":" + Path.of("target", "test-classes"), program.getName()));
        command.addAll(List.of(arguments));
        return new Output(command);
    }

    /** Starts a cluster. The load goes to its first node. */
    JavaContender grapevine(int nodes) {
        Processes processes = new Processes(directory, nodes);
        processes.startAll(nodes);
        String name = nodes == 1 ? "Grapevine" : "Grapevine, one of " + nodes;
        return new JavaContender(name, processes.httpPort(0), processes.process(0).pid(), wrk, processes::close);
    }

    /** Starts a node that also serves Redis clients, on this port. */
    JavaContender servingRedis(int port) {
        return servingRedis(List.of(port));
    }

    /** Starts a cluster whose nodes also serve Redis clients, each on one of these ports. */
    JavaContender servingRedis(List<Integer> ports) {
        return servingRedis(ports, NodeProcess.THIS_VERSION, "Grapevine");
    }

    /** Starts a cluster of another build, whose nodes also serve Redis clients. */
    JavaContender servingRedis(List<Integer> ports, Path jar, String name) {
        return servingRedis(ports, List.of("-jar", jar.toString()), name);
    }

    private JavaContender servingRedis(List<Integer> ports, List<String> version, String name) {
        Processes processes = new Processes(directory, ports.size());
        for (int i = 0; i < ports.size(); i++) {
            int port = ports.get(i);
            processes.start(i, version, config -> {
                config.redis().put("port", port);
                return config;
            });
        }
        processes.awaitReady(ports.size());
        return new JavaContender(name, processes.httpPort(0), processes.process(0).pid(), wrk, processes::close);
    }

    /** Starts a cluster of another build. */
    JavaContender grapevine(int nodes, Path jar, String name) {
        Processes processes = new Processes(directory, nodes);
        for (int i = 0; i < nodes; i++) {
            processes.start(i, List.of("-jar", jar.toString()));
        }
        processes.awaitReady(nodes);
        return new JavaContender(name, processes.httpPort(0), processes.process(0).pid(), wrk, processes::close);
    }

    /** Starts a node that logs its writes. */
    JavaContender logging() {
        Processes processes = new Processes(directory, 1);
        processes.start(0, config -> config.log(directory));
        processes.awaitReady(1);
        return new JavaContender("Grapevine with a log", processes.httpPort(0), processes.process(0).pid(), wrk, processes::close);
    }

    /** Starts a node that answers reads to callers with a token only, as the load is. */
    JavaContender checkingTokens() {
        Processes processes = new Processes(directory, 1);
        processes.start(0, config -> {
            ObjectNode access = config.access();
            // The keys are stored without a token.
            access.putArray("anonymous").add("write").add("metrics");
            ObjectNode reader = access.putArray("tokens").addObject().put("name", "load").put("secret", TOKEN);
            reader.putArray("may").add("read").add("write");
            return config;
        });
        processes.awaitReady(1);
        return withToken("checks a token", processes);
    }

    /** Starts a node that checks nothing, while the load sends a token all the same. */
    JavaContender ignoringTokens() {
        Processes processes = new Processes(directory, 1);
        processes.startAll(1);
        return withToken("ignores a token", processes);
    }

    private JavaContender withToken(String name, Processes processes) {
        Wrk load = Wrk.withHeader(directory, "Authorization: Bearer " + TOKEN);
        return new JavaContender(name, processes.httpPort(0), processes.process(0).pid(), load, processes::close);
    }

    /** Starts a node with another heap size. */
    JavaContender withHeap(long heapMegabytes) {
        Processes processes = started(heap(heapMegabytes));
        return new JavaContender("Grapevine", processes.httpPort(0), processes.process(0).pid(), wrk, processes::close);
    }

    /**
     * Starts a node whose JVM does a full, stop-the-world collection when asked for one. A concurrent collection would leave
     * dead objects in regions that are mostly live.
     *
     * @param redisPort a port for Redis clients
     */
    JavaContender collectingWholly(int redisPort) {
        Processes processes = new Processes(directory, 1);
        processes.start(0, options("-XX:-ExplicitGCInvokesConcurrent"), config -> {
            config.redis().put("port", redisPort);
            return config;
        });
        processes.awaitReady(1);
        return new JavaContender("Grapevine", processes.httpPort(0), processes.process(0).pid(), wrk, processes::close);
    }

    /** The heap option. It overrides an earlier one, because the last one counts. */
    private static String heap(long megabytes) {
        return "-Xmx" + megabytes + "m";
    }

    /** Starts a node with one more JVM option, and waits until it is ready. */
    private Processes started(String option) {
        Processes processes = new Processes(directory, 1);
        processes.start(0, options(option));
        processes.awaitReady(1);
        return processes;
    }

    private static List<String> options(String one) {
        return List.of(one, "-jar", Path.of("target", "grapevine.jar").toString());
    }

    /**
     * Starts a node with so many event loops, on as many cores. The load gets the other cores, or all of them if none is
     * left.
     */
    JavaContender onCores(int loops) {
        List<Integer> cores = Cores.allowed();
        Processes processes = started("-XX:ActiveProcessorCount=" + loops);
        long pid = processes.process(0).pid();
        Cores.pin(pid, cores.subList(0, loops));
        Wrk load = new Wrk(directory, Cores.command(loops < cores.size() ? cores.subList(loops, cores.size()) : cores));
        return new JavaContender("Grapevine, loops: " + loops, processes.httpPort(0), pid, load, processes::close);
    }

    Contender redis() {
        return new RedisContender(Ports.free(1).get(0));
    }
}
