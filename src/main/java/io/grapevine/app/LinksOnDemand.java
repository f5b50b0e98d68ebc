package io.grapevine.app;

import io.grapevine.base.Keyring;
import io.grapevine.driver.NodeDriver;
import io.grapevine.http.exchange.MemberReport;
import io.grapevine.http.exchange.MemberReports;
import io.grapevine.link.NodeLinks;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The links of a node to others. They are made when a part of the node, its console or another node needs them: a cache that only gossips never does. Thread-safe. */
final class LinksOnDemand implements MemberReports {

    private final Vertx vertx;
    private final NodeDriver driver;
    private final String cluster;
    private final Keyring keyring;
    private final Consumer<NodeLinks> onMade;
    private @Nullable Made made;

    private record Made(NodeLinks links, MemberQuestions questions) {}

    /** @param onMade gets the links before any connection uses them */
    LinksOnDemand(Vertx vertx, NodeDriver driver, String cluster, Keyring keyring, Consumer<NodeLinks> onMade) {
        this.onMade = onMade;
        this.vertx = vertx;
        this.driver = driver;
        this.cluster = cluster;
        this.keyring = keyring;
    }

    private synchronized Made made() {
        Made present = made;
        if (present == null) {
            NodeLinks links = new NodeLinks(vertx, driver.name(), cluster, keyring);
            onMade.accept(links);
            present = new Made(links, new MemberQuestions(vertx, driver, links));
            made = present;
        }
        return present;
    }

    NodeLinks get() {
        return made().links;
    }

    @Override
    public Future<List<MemberReport>> of(List<String> names) {
        return made().questions.of(names);
    }

    synchronized Future<Void> close() {
        return made == null ? Future.succeededFuture() : made.links.close();
    }
}
