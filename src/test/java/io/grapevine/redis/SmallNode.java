package io.grapevine.redis;

import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A node in a process with a heap of 256 MB, which ends when that is full. */
final class SmallNode implements AutoCloseable {

    final int httpPort;
    final int redisPort;
    final NodeProcess process;

    /**
     * @param prefix a program that runs the rest of the command
     * @param options further ones for the JVM
     */
    SmallNode(Path directory, List<String> prefix, Map<String, String> environment, String... options) {
        this(directory, "2s", prefix, environment, options);
    }

    SmallNode(Path directory, String scriptTimeLimit, List<String> prefix, Map<String, String> environment, String... options) {
        List<Integer> ports = Ports.free(3);
        httpPort = ports.get(0);
        redisPort = ports.get(1);
        ConfigText config = new ConfigText("small").httpPort(httpPort).gossipPort(ports.get(2)).seeds(List.of());
        config.redis().put("port", redisPort).put("scriptTimeLimit", scriptTimeLimit);
        config.disk().put("directory", directory.resolve("snapshots").toString()).put("interval", prefix.isEmpty() ? "1h" : "1s");
        List<String> jvm = new ArrayList<>(List.of("-Xmx256m", "-XX:MaxDirectMemorySize=128m", "-XX:+ExitOnOutOfMemoryError"));
        jvm.addAll(List.of(options));
        jvm.addAll(NodeProcess.THIS_VERSION);
        NodeClient client = new NodeClient("http://127.0.0.1:" + httpPort);
        process = NodeProcess.start(directory, prefix, jvm, client, environment, "run", config.in(directory).toString());
        process.awaitReady();
    }

    RespClient client() throws IOException {
        return new RespClient(redisPort);
    }

    @Override
    public void close() {
        process.close();
    }
}
