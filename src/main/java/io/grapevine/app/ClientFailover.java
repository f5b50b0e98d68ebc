package io.grapevine.app;

import io.grapevine.config.HostPort;
import io.grapevine.config.RedisConfig;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.NodeEvent;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.redis.RedisEndpoint;
import io.grapevine.redis.SentinelEndpoint;
import io.grapevine.redis.failover.LocalView;
import io.grapevine.redis.failover.Presence;
import io.grapevine.redis.failover.RedisDirectory;
import io.grapevine.redis.failover.RedisNode;
import io.grapevine.redis.failover.StrongScope;
import io.grapevine.redis.failover.Topology;
import io.grapevine.strong.StrongService;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Connects the {@link RedisDirectory} of a node with its ports, and sends its Redis clients to another node before it stops. Thread-safe. */
final class ClientFailover {

    /** How long a stopping node looks for another primary. */
    private static final long SEARCH_MILLIS = 2_000;
    /** How long it goes on serving when its clients have been told to move. */
    private static final long LINGER_MILLIS = 2_000;
    private static final long LOOK_MILLIS = 10;

    private final Vertx vertx;
    private final RedisConfig config;
    private final NodeDriver driver;
    private final RedisEndpoint redis;
    private final RedisDirectory directory;
    /** Only for the thread of the directory. */
    private @Nullable Topology last;
    private volatile boolean isLeaving;

    ClientFailover(Vertx vertx, RedisConfig config, NodeDriver driver, StrongService strong, ClientPorts ports, LinksOnDemand links) {
        this.vertx = vertx;
        this.config = config;
        this.driver = driver;
        this.redis = ports.redis();
        SentinelEndpoint sentinel = ports.sentinel();
        this.directory = new RedisDirectory(vertx, presence(config, redis.port(), ports.sentinelPort()), StrongScope.of(config.strongPrefixes()),
                () -> view(driver, strong), links);
        links.answerFor(directory);
        if (sentinel != null) {
            directory.addListener(sentinel::onTopology);
        }
        if (namesPrimary()) {
            directory.addListener(this::onTopology);
        }
    }

    private static Presence presence(RedisConfig config, int port, int sentinelPort) {
        HostPort advertised = config.advertise();
        if (advertised != null) {
            return new Presence(advertised.host(), advertised.port() == 0 ? port : advertised.port(), sentinelPort, false, 0);
        }
        return new Presence(HostPort.isWildcard(config.host()) ? "" : config.host(), port, sentinelPort, HostPort.isLoopback(config.host()), 0);
    }

    private static LocalView view(NodeDriver driver, StrongService strong) {
        return driver.call((node, now) -> {
            MemberRecord self = node.members().self();
            List<MemberRecord> others = node.members().living().stream().filter(member -> !member.origin().equals(self.origin())).toList();
            return new LocalView(self, node.readiness(now).ready(), others, strong.hasLeader() ? strong.view().leader() : null);
        });
    }

    private boolean namesPrimary() {
        return config.sentinelPort() != null || config.cluster();
    }

    RedisDirectory directory() {
        return directory;
    }

    void start() {
        if (namesPrimary()) {
            directory.watch();
        }
    }

    private void onTopology(Topology next) {
        Topology before = last;
        last = next;
        RedisNode primary = next.primary();
        if (Objects.equals(nameOfPrimary(before), nameOfPrimary(next))) {
            return;
        }
        driver.report(new NodeEvent(primary != null || isLeaving ? NodeEvent.Level.INFO : NodeEvent.Level.WARN, "redis-primary",
                primary != null ? "Redis clients are sent to " + primary.name() : "this node knows no primary for Redis clients"));
        if (primary == null && before != null && before.isPrimary() && next.self().isReady() && config.sentinelPort() != null) {
            // This node has lost the quorum, and all keys are strong. Many clients ask the sentinels again only when their connection ends.
            redis.endConnections();
        }
    }

    private static @Nullable String nameOfPrimary(@Nullable Topology topology) {
        RedisNode primary = topology == null ? null : topology.primary();
        return primary == null ? null : primary.name();
    }

    /** To be called when the node is no longer ready. The result completes when its clients have had time to move. */
    Future<Void> leave() {
        isLeaving = true;
        if (!namesPrimary() && !redis.hasClientsToMove(config.moveClients())) {
            return Future.succeededFuture();
        }
        directory.watch();
        directory.refresh();
        return moveClients(SEARCH_MILLIS);
    }

    private Future<Void> moveClients(long leftMillis) {
        Topology topology = directory.topology();
        RedisNode target = topology == null || topology.isPrimary() ? null : topology.primary();
        boolean isCurrent = topology != null && !topology.self().isReady();
        if (isCurrent && target != null && target.isReady()) {
            redis.announceMove(config.moveClients() ? target : null, (int) TimeUnit.MILLISECONDS.toSeconds(LINGER_MILLIS));
            return vertx.timer(LINGER_MILLIS, TimeUnit.MILLISECONDS);
        }
        if (leftMillis <= 0 || topology != null && isCurrent && topology.others().stream().noneMatch(RedisNode::isReady)) {
            return Future.succeededFuture();
        }
        return vertx.timer(LOOK_MILLIS, TimeUnit.MILLISECONDS).compose(later -> moveClients(leftMillis - LOOK_MILLIS));
    }

    void close() {
        directory.close();
    }
}
