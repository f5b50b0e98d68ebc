package io.grapevine.app;

import io.grapevine.config.HostPort;
import io.grapevine.config.NodeConfig;
import io.grapevine.config.WhenSlow;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node that was started in this process.
 *
 * @param http the address of its HTTP port, with the port that is actually open
 * @param https whether that port takes HTTPS
 * @param redis the address of its Redis port, with the port that is actually open; port 0 if there is none
 * @param sentinel the same for its sentinel port
 * @param gossip the address of its gossip port, with the port that is actually open
 * @param refusal completes with the reason if the node cannot continue, usually because the cluster refuses it for good: its name is taken,
 *     or its clock is wrong. Otherwise it never completes
 * @param reloader null if the node cannot reload its config
 * @param leave makes the node leave its cluster, finish the requests in flight and close; blocks until that is done
 * @param drainNanos for how long {@code leave} first goes on serving, while it lets the clients go
 * @param refusalStatus the exit code that goes with the refusal
 */
public record RunningNode(String name, HostPort http, boolean https, HostPort redis, HostPort sentinel, HostPort gossip, CompletionStage<String> refusal,
        @Nullable Reloader reloader, Runnable leave, long drainNanos, IntSupplier refusalStatus) {

    /** A node without a drain time. */
    public RunningNode(String name, HostPort http, boolean https, HostPort redis, HostPort sentinel, HostPort gossip,
            CompletionStage<String> refusal, @Nullable Reloader reloader, Runnable leave) {
        this(name, http, https, redis, sentinel, gossip, refusal, reloader, leave, 0, () -> ExitCodes.FAILED);
    }

    /** Starts a node that does not warm up. */
    public static RunningNode start(NodeConfig config, @Nullable ConfigFile file) {
        return start(config, file, 0);
    }

    /** As {@link StandaloneNode#start}. */
    public static RunningNode start(NodeConfig config, @Nullable ConfigFile file, long warmUpNanos) {
        return start(config, file, warmUpNanos, 0);
    }

    /** The same with a {@link DrainTime}. */
    public static RunningNode start(NodeConfig config, @Nullable ConfigFile file, long warmUpNanos, long drainNanos) {
        StandaloneNode started = StandaloneNode.start(config, file, warmUpNanos);
        HeapHeadroom.install();
        GrapevineNode node = started.node();
        // Redis clients see no stale mark. Nor does a program that embeds a node, which does not start it here.
        if (config.gossip().whenSlow() == WhenSlow.STANDBY && !config.redis().servesStaleAnswers()) {
            node.driver().run((replica, now) -> replica.standby().allow(drainNanos));
        }
        return new RunningNode(config.name(), node.http(), config.http().tls() != null, node.redis(), node.sentinel(), node.gossip(), node.refusal(),
                node.reloader(), () -> {
                    node.drain(drainNanos).otherwiseEmpty().toCompletionStage().toCompletableFuture().join();
                    started.stop().toCompletableFuture().join();
                }, drainNanos, node::refusalStatus);
    }
}
