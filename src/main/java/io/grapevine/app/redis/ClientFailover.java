package io.grapevine.app.redis;

import io.grapevine.app.NodeCore;
import io.grapevine.app.strong.StrongPart;
import io.grapevine.base.Deadlines;
import io.grapevine.config.HostPort;
import io.grapevine.config.RedisConfig;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.ClusterMembers;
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
import io.grapevine.strong.StrongView;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Connects the {@link RedisDirectory} of a node with its ports, and sends its Redis clients to another node when it is demoted or stops. Thread-safe. */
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
    private final StrongScope scope;
    private final RedisDirectory directory;
    /** Only for the thread of the directory. */
    private @Nullable Topology last;
    /** Whether a sentinel has named this node since it last sent clients away. For the same thread. */
    private boolean hasSentinelClients;
    private volatile boolean isLeaving;

    ClientFailover(NodeCore core, RedisConfig config, StrongPart strong, RedisEndpoint redis,
            @Nullable SentinelEndpoint sentinel) {
        this.vertx = core.vertx();
        this.config = config;
        this.driver = core.driver();
        this.redis = redis;
        this.scope = StrongScope.of(strong.prefixes());
        Presence presence = presence(config, redis.port(), sentinel == null ? 0 : sentinel.port(), redis.rolePort());
        this.directory = new RedisDirectory(vertx, presence, scope, () -> view(strong.service()), core.peers());
        core.peers().onLinks(directory::answerOn);
        if (sentinel != null) {
            directory.addListener(sentinel::onTopology);
        }
        if (namesPrimary()) {
            directory.addListener(this::onTopology);
        }
    }

    private static Presence presence(RedisConfig config, int port, int sentinelPort, int rolePort) {
        HostPort advertised = config.advertise();
        if (advertised != null) {
            return new Presence(advertised.host(), advertised.port() == 0 ? port : advertised.port(), sentinelPort, rolePort, false);
        }
        return new Presence(HostPort.isWildcard(config.host()) ? "" : config.host(), port, sentinelPort, rolePort, HostPort.isLoopback(config.host()));
    }

    private LocalView view(StrongService strong) {
        return driver.call((node, now) -> {
            MemberRecord self = node.members().self();
            List<MemberRecord> others = node.members().living().stream().filter(member -> !member.origin().equals(self.origin())).toList();
            StrongView group = strong.view();
            // Clients must not be sent to a node that refuses them, or is about to go on standby.
            boolean turnsClientsAway = !config.servesStaleAnswers() && driver.status().releasesClients();
            return new LocalView(self, node.readiness(now).ready() && !turnsClientsAway, others, group.leader(),
                    group.leader() == null && hasMajorityLeft(group.voters(), node.members()), group.hearsMajority());
        });
    }

    private static boolean hasMajorityLeft(List<String> voters, ClusterMembers members) {
        long leftCount = members.stopped().stream().map(MemberRecord::name).filter(voters::contains).count();
        return leftCount > 0 && voters.size() - leftCount <= voters.size() / 2;
    }

    private boolean namesPrimary() {
        return config.sentinelPort() != null || config.rolePort() != null || config.cluster();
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
        hasSentinelClients |= next.isNamed();
        if (next.primary() != null || before != null && isCutOff(before, next)) {
            redis.setCutOff(next.primary() == null);
        }
        if (before != null && sendsClientsAway(before, next)) {
            hasSentinelClients = next.isNamed();
            // Without a role port, clients that are about to get MOVING may have chosen this node. The notice moves them without an error.
            redis.endSentinelConnections(notice -> config.rolePort() == null && isLeaving && notice.applies(config.moveClients()));
        }
        RedisNode primary = next.primary();
        if (Objects.equals(nameOfPrimary(before), nameOfPrimary(next))) {
            return;
        }
        driver.report(new NodeEvent(primary != null || isLeaving ? NodeEvent.Level.INFO : NodeEvent.Level.WARN, "redis-primary",
                primary != null ? "Redis clients are sent to " + primary.name() : "this node knows no primary for Redis clients"));
    }

    /** Whether the clients that sentinels have sent to this node have to ask them again. A node that is not ready keeps its clients if they have nowhere to go. */
    private boolean sendsClientsAway(Topology before, Topology next) {
        boolean isDemoted = hasSentinelClients && !next.isNamed() && next.primary() != null;
        boolean isCutOff = isCutOff(before, next);
        if (config.rolePort() != null) {
            return isDemoted || isCutOff;
        }
        // Other clients share the port, so it is left alone where two masters do no harm: the leader runs the commands on strong keys for all nodes.
        return config.sentinelPort() != null && (isDemoted && scope != StrongScope.ALL || isCutOff && before.isPrimary());
    }

    private static boolean isCutOff(Topology before, Topology next) {
        return before.primary() != null && next.primary() == null && next.self().isReady();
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
        return moveClients(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SEARCH_MILLIS));
    }

    private Future<Void> moveClients(long deadlineNanos) {
        Topology topology = directory.topology();
        RedisNode target = topology == null || topology.isPrimary() ? null : topology.primary();
        boolean isCurrent = topology != null && !topology.self().isReady();
        if (isCurrent && target != null && target.isReady()) {
            int lingerSeconds = (int) Duration.ofMillis(LINGER_MILLIS).toSeconds();
            redis.announceMove(config.moveClients() ? target : null, lingerSeconds);
            return vertx.timer(LINGER_MILLIS, TimeUnit.MILLISECONDS);
        }
        if (Deadlines.isDue(System.nanoTime(), deadlineNanos)
                || topology != null && isCurrent && topology.others().stream().noneMatch(RedisNode::isReady)) {
            return Future.succeededFuture();
        }
        return vertx.timer(LOOK_MILLIS, TimeUnit.MILLISECONDS).compose(later -> moveClients(deadlineNanos));
    }
}
