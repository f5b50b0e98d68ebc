package io.grapevine.compare;

import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A server and a sentinel in each of three zones. The servers listen on all addresses of their namespaces. */
abstract class ZonedServers implements AutoCloseable {

    static final int ZONES = 3;
    static final String MASTER_NAME = "mymaster";

    final List<Zone> zones;
    final Path directory;
    /** The same in each zone, like {@link #sentinelPort}. */
    final int redisPort;
    final int sentinelPort;

    private final List<NodeProcess> processes = new ArrayList<>();
    private final NodeProcess[] servers = new NodeProcess[ZONES];

    /** @param firstPort the first of ten ports that are free in the zones */
    ZonedServers(List<Zone> zones, Path parent, int firstPort) throws IOException {
        this.zones = zones;
        this.directory = Files.createTempDirectory(parent, "servers");
        this.redisPort = firstPort;
        this.sentinelPort = firstPort + 1;
    }

    /** Starts all processes, without waiting for them. */
    abstract void start() throws IOException;

    /** Starts a server again that was killed. */
    abstract void restart(int zone) throws IOException;

    /** Whether all servers are in sync, and the next failover can begin. May throw while a server is down. */
    abstract boolean isInSync();

    final void awaitInSync() {
        Waiting.until("the servers are in sync", () -> {
            processes.stream().filter(process -> !process.isAlive()).findAny().ifPresent(ended -> {
                throw new IllegalStateException("a server has ended:\n" + ended.output());
            });
            try {
                return IntStream.range(0, ZONES).map(this::primaryAccordingTo).distinct().count() == 1 && primary() >= 0 && isInSync();
            } catch (JedisException e) {
                return false;
            }
        });
    }

    /** The zone of the primary. */
    final int primary() {
        return primaryAccordingTo(0);
    }

    /** The zone that the sentinel of a zone names; -1 if it names none. */
    final int primaryAccordingTo(int zone) {
        try (Jedis sentinel = connect(zone, sentinelPort)) {
            List<String> named = sentinel.sentinelGetMasterAddrByName(MASTER_NAME);
            return named == null || named.isEmpty() ? -1 : zones.stream().map(Zone::address).toList().indexOf(named.get(0));
        }
    }

    /** A connection from outside the zones. */
    final Jedis connect(int zone, int port) {
        return new Jedis(zones.get(zone).controlAddress(), port, Patience.MILLIS);
    }

    final NodeProcess server(int zone) {
        return servers[zone];
    }

    final void kill(int zone) {
        processes.remove(servers[zone]);
        servers[zone].close();
    }

    final void startServer(int zone, List<String> command, NodeClient client, Map<String, String> environment) {
        servers[zone] = startProcess(zone, command, client, environment);
    }

    final NodeProcess startProcess(int zone, List<String> command, NodeClient client, Map<String, String> environment) {
        Zone place = zones.get(zone);
        NodeProcess process = NodeProcess.start(directory, Stream.concat(place.namespaces().enter(place.slot()).stream(), command.stream()).toList(), client, environment);
        processes.add(process);
        return process;
    }

    @Override
    public final void close() {
        processes.forEach(NodeProcess::close);
    }
}
