package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.NodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** Three nodes that {@code bin/grapevine run} starts on this JDK, with Sentinel ports and otherwise the default config. */
final class ZonedNodes extends ZonedServers {

    static final String STRONG_PREFIX = "strong:";

    final int httpPort = redisPort + 2;

    private final int rolePort = redisPort + 3;
    private final int gossipPort = redisPort + 4;
    private final boolean hasStrongKeys;

    /** @param hasStrongKeys whether the keys with {@link #STRONG_PREFIX} are strong */
    ZonedNodes(List<Zone> zones, Path parent, int firstPort, boolean hasStrongKeys) throws IOException {
        super(zones, parent, firstPort);
        this.hasStrongKeys = hasStrongKeys;
    }

    @Override
    void start() {
        IntStream.range(0, ZONES).forEach(this::restart);
    }

    @Override
    void restart(int zone) {
        ConfigText config = new ConfigText("node-" + (zone + 1)).httpPort(httpPort).gossipPort(gossipPort);
        config.http().put("host", "0.0.0.0");
        config.redis().put("host", "0.0.0.0").put("port", redisPort).put("sentinelPort", sentinelPort).put("rolePort", rolePort);
        if (hasStrongKeys) {
            config.root().withObject("/strong").putArray("keys").add(STRONG_PREFIX);
        }
        ArrayNode seeds = config.gossip().put("host", zones.get(zone).address()).put("zone", "zone-" + (zone + 1)).putArray("seeds");
        zones.forEach(each -> seeds.add(each.address() + ":" + gossipPort));
        startServer(zone, List.of("sh", "bin/grapevine", "run", config.in(directory).toString()),
                new NodeClient("http://" + zones.get(zone).controlAddress() + ":" + httpPort),
                ThreeCopies.scriptEnvironment(Path.of(System.getProperty("java.home")), Path.of("target", "grapevine.jar").toAbsolutePath(), "1g"));
    }

    @Override
    boolean isInSync() {
        List<NodeClient> nodes = IntStream.range(0, ZONES).mapToObj(zone -> server(zone).client()).toList();
        return nodes.stream().allMatch(node -> node.ready() == 200 && node.aliveCount() == ZONES)
                && nodes.stream().map(NodeClient::digest).distinct().count() == 1
                && (!hasStrongKeys || nodes.stream().allMatch(node -> node.cluster().at("/strong/state").asText().equals("healthy")));
    }
}
