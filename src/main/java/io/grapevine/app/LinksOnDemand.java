package io.grapevine.app;

import io.grapevine.base.Keyring;
import io.grapevine.cache.traffic.ClusterTraffic;
import io.grapevine.cache.traffic.TrafficQuery;
import io.grapevine.driver.NodeDriver;
import io.grapevine.http.exchange.MemberReport;
import io.grapevine.http.exchange.MemberReports;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.ops.admin.Administration;
import io.grapevine.redis.contention.ContentionReports;
import io.grapevine.redis.failover.RedisDirectory;
import io.grapevine.strong.StrongLinks;
import io.grapevine.strong.StrongService;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The links of a node to others. They are made when a part of the node, its console or another node needs them: a cache that only gossips never does. Thread-safe. */
final class LinksOnDemand implements MemberReports, Supplier<NodeLinks> {

    private final Vertx vertx;
    private final NodeDriver driver;
    private final String cluster;
    private final Keyring keyring;
    private final StrongLinks strong;
    private @Nullable Made made;
    private final ContentionReports contention;
    private @Nullable RedisDirectory directory;
    private volatile @Nullable NodeTraffic traffic;
    private @Nullable Administration administration;

    private record Made(NodeLinks links, MemberQuestions questions, TrafficQuestions traffic) {}

    /** @param context whose event loop runs the strong keys */
    LinksOnDemand(Vertx vertx, NodeDriver driver, String cluster, Keyring keyring, StrongService service, Context context) {
        this.vertx = vertx;
        this.driver = driver;
        this.cluster = cluster;
        this.keyring = keyring;
        this.strong = new StrongLinks(service, driver, context, this);
        this.contention = new ContentionReports(vertx, driver, this);
    }

    /** The transport of strong keys, which asks for the links when it has something to send. */
    StrongLinks strong() {
        return strong;
    }

    ContentionReports contention() {
        return contention;
    }

    /** To be called before the links are made. */
    synchronized void answerFor(RedisDirectory watched) {
        directory = watched;
    }

    /** Answers the requests of operators that other nodes pass on. */
    synchronized void answerFor(Administration operations) {
        administration = operations;
        if (made != null) {
            operations.answerOn(made.links);
        }
    }

    /** To be called before the node serves clients or other nodes. */
    void answerFor(NodeTraffic own) {
        traffic = own;
    }

    private synchronized Made made() {
        Made present = made;
        if (present == null) {
            NodeLinks links = new NodeLinks(vertx, driver.name(), cluster, keyring);
            strong.listen(links);
            contention.answerOn(links);
            if (directory != null) {
                directory.answerOn(links);
            }
            if (administration != null) {
                administration.answerOn(links);
            }
            present = new Made(links, new MemberQuestions(driver, links),
                    new TrafficQuestions(driver, links, query -> Objects.requireNonNull(traffic).report(query)));
            made = present;
        }
        return present;
    }

    @Override
    public NodeLinks get() {
        return made().links;
    }

    @Override
    public Future<List<MemberReport>> of(List<String> names) {
        return made().questions.of(names);
    }

    @Override
    public Future<ClusterTraffic> traffic(TrafficQuery query) {
        return made().traffic.ask(query);
    }

    synchronized Future<Void> close() {
        return made == null ? Future.succeededFuture() : made.links.close();
    }
}
