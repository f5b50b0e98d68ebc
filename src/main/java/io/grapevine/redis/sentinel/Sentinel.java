package io.grapevine.redis.sentinel;

import io.grapevine.redis.failover.RedisNode;
import io.grapevine.redis.failover.Topology;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What the sentinel of one node knows, and its clients. All of them use one event loop, so a client that gets an event finds the new answer. */
public final class Sentinel {

    /** The name that stands for the node which is asked. */
    public static final String LOCAL = "local";
    private static final long REPEATED_NANOS = 5_000_000_000L;
    /** Netty reads no more at once. */
    private static final int INPUT_BYTES = 65_536;

    private final EventLoop loop;
    private final String nodeName;
    private final List<Master> masters;
    private final Set<SentinelConnection> connections = new LinkedHashSet<>();
    private final ClientHosts hosts = new ClientHosts();
    private final byte[] input = new byte[INPUT_BYTES];
    private final Reply reply = new Reply();
    private final long startedNanos = System.nanoTime();
    private List<RedisNode> others = List.of();
    private List<Event> lastEvents = List.of();
    private long lastEventsNanos;
    private long lastClientId;
    private boolean isSwitching;
    private boolean isReady;

    public Sentinel(EventLoop loop, String nodeName, String masterName) {
        this.loop = loop;
        this.nodeName = nodeName;
        this.masters = List.of(new Master(masterName, Topology::master, Topology::replicas), new Master(LOCAL, Topology::nearest, topology -> List.of()));
    }

    /** Whether it has named a node since it started. For its event loop. */
    public boolean hasAnswer() {
        return masters.get(0).epoch() > 0;
    }

    /** Returns the handler for an accepted connection, which has to be on the event loop of this sentinel. */
    public ChannelHandler connect(Channel channel) {
        SentinelConnection connection = new SentinelConnection(this, channel, ++lastClientId);
        connections.add(connection);
        channel.closeFuture().addListener(closed -> connections.remove(connection));
        return connection;
    }

    /** Changes the answers, and then tells the subscribers. Called on any thread. */
    public void onTopology(Topology topology) {
        loop.execute(() -> {
            others = topology.others().stream().filter(node -> node.sentinelPort() != 0).toList();
            List<Event> events = masters.stream().flatMap(master -> master.update(topology).stream()).toList();
            List<Event> ofMasters = events.stream().filter(Event::isOfMaster).toList();
            if (!ofMasters.isEmpty()) {
                lastEvents = ofMasters;
                lastEventsNanos = System.nanoTime();
            }
            if (!events.isEmpty()) {
                List.copyOf(connections).forEach(connection -> connection.publish(events));
            }
            boolean wasSwitching = isSwitching;
            isSwitching = topology.isSwitching();
            isReady = topology.self().isReady();
            if (wasSwitching && !isSwitching) {
                List.copyOf(connections).forEach(SentinelConnection::resume);
            }
        });
    }

    /** Called on any thread. */
    public void closeConnections() {
        loop.execute(() -> List.copyOf(connections).forEach(SentinelConnection::end));
    }

    /** @param message gets the address at which a subscriber has reached this machine */
    record Event(String channel, boolean isOfMaster, Function<SocketAddress, String> message) {}

    /**
     * The events of the last change of a master, if that was a moment ago. A new subscriber gets them too: clients ask for the master first and subscribe then, and one whose own
     * sentinel has just crashed does that in the middle of the switch.
     */
    List<Event> recentEvents() {
        return System.nanoTime() - lastEventsNanos < REPEATED_NANOS ? lastEvents : List.of();
    }

    /**
     * Whether a command has to wait for the end of an election. The address of the old leader would only give clients
     * errors, and that of another node would make them move twice, the second time with commands in flight. A question
     * for {@link #LOCAL} does not wait if this node is ready, because the node then names itself.
     */
    boolean delays(Request command) {
        return isSwitching && command.is(0, "sentinel") && !(isReady && command.count() == 3 && command.is(2, LOCAL));
    }

    /** Whether it can name the master that all sentinels share. */
    boolean hasMaster() {
        return masters.get(0).isUp();
    }

    ClientHosts hosts() {
        return hosts;
    }

    String nodeName() {
        return nodeName;
    }

    List<Master> masters() {
        return masters;
    }

    @Nullable Master master(String name) {
        return masters.stream().filter(master -> master.name().equals(name)).findFirst().orElse(null);
    }

    /** The other sentinels of the region that this one reaches. */
    List<RedisNode> others() {
        return others;
    }

    int connectionCount() {
        return connections.size();
    }

    long uptimeNanos() {
        return System.nanoTime() - startedNanos;
    }

    /** Shared by all connections, like {@link #reply}. */
    byte[] input() {
        return input;
    }

    Reply reply() {
        return reply;
    }
}
