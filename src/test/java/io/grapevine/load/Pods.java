package io.grapevine.load;

import io.grapevine.config.MemoryPlan;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts nodes with the heap and the buffers that the image gives them in a container. */
final class Pods {

    private Pods() {}

    /** @param ports for HTTP, Redis and gossip */
    static ConfigText config(String name, long limitBytes, List<Integer> ports, List<Integer> seeds) {
        ConfigText config = new ConfigText(name)
                .httpPort(ports.get(0))
                .gossipPort(ports.get(2))
                .seeds(seeds)
                .maxBytes(MemoryPlan.entryBytes(limitBytes, MemoryPlan.heapBytes(limitBytes), 0, Long.MAX_VALUE));
        config.redis().put("port", ports.get(1));
        return config;
    }

    static NodeProcess start(long limitBytes, Path directory, ConfigText config, int httpPort) {
        return start(limitBytes, directory, config, httpPort, List.of());
    }

    static NodeProcess start(long limitBytes, Path directory, ConfigText config, int httpPort, List<String> options) {
        long heapBytes = MemoryPlan.heapBytes(limitBytes);
        List<String> jvm = new ArrayList<>(List.of(
                "-Xms" + heapBytes,
                "-Xmx" + heapBytes,
                MemoryPlan.isSmall(limitBytes) ? "-Xmn16m" : "-Xmn32m",
                "-XX:MaxDirectMemorySize=" + MemoryPlan.bufferBytes(limitBytes),
                "-XX:ActiveProcessorCount=2",
                "-XX:MarkSweepDeadRatio=0",
                "-XX:+ExitOnOutOfMemoryError"));
        jvm.addAll(options);
        jvm.addAll(NodeProcess.THIS_VERSION);
        NodeClient client = new NodeClient("http://127.0.0.1:" + httpPort);
        return NodeProcess.start(
                directory,
                List.of(),
                jvm,
                client,
                Map.of(),
                "run",
                config.in(directory).toString());
    }
}
