package io.grapevine.http.node;

import io.grapevine.cache.admin.Cluster;
import io.grapevine.http.entries.KeyListApi;
import io.grapevine.http.exchange.GossipCacheAnswer;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.exchange.MetricsSource;
import io.grapevine.http.exchange.Route;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.JsonText;
import io.grapevine.http.syntax.MediaType;
import io.grapevine.http.syntax.Query;
import io.grapevine.http.syntax.Quote;
import io.grapevine.http.syntax.RequestTarget;
import io.grapevine.node.Readiness;
import io.grapevine.source.Sources;
import io.netty.util.AsciiString;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Routes all requests that are not about one key, and answers those about the node: the cluster, health, metrics and the welcome page. For one event loop. */
public final class AdminRoutes {

    /** What Gossip-Cache answers, and a field for people who ask what runs here. */
    private static final String CONNECTED = "{\"data\":null,\"message\":\"Successfully connected to network.\",\"success\":true,"
            + "\"about\":\"This is a node of Grapevine, a cache. Open /console in a browser.\"}";

    /** Answers one method of a path. */
    private interface Step {
        void run(HttpExchange exchange) throws BadRequestException;
    }

    private final HttpLoop loop;
    private final Cluster cluster;
    private final Router router;

    public AdminRoutes(HttpLoop loop) {
        this.loop = loop;
        this.cluster = loop.service().cluster();
        this.router = Router.router(loop.vertx());
        KeyListApi keys = new KeyListApi(loop);
        route(Route.ENTRIES, HttpMethod.GET, keys::list, HttpMethod.DELETE, keys::remove);
        route(Route.CLUSTER, HttpMethod.GET, this::viewCluster);
        route(Route.CLUSTER_CONNECT, HttpMethod.POST, onNamedNode(this::connectByOperator));
        route(Route.CLUSTER_DISCONNECT, HttpMethod.POST, onNamedNode(this::disconnectByOperator));
        OperatorApi operator = new OperatorApi(loop);
        route(Route.CLUSTER_FORGET, HttpMethod.POST, operator::forget);
        route(Route.RELOAD, HttpMethod.POST, onNamedNode(operator::reload));
        route(Route.BACKUP, HttpMethod.GET, operator::backUp);
        route(Route.DOCTOR, HttpMethod.GET, operator::examine);
        VotersApi voters = new VotersApi(loop);
        route(Route.VOTERS_RECOVER, HttpMethod.POST, voters::recover);
        route(Route.VOTERS_CHOOSE, HttpMethod.POST, voters::choose);
        route(Route.VOTERS_REMOVE, HttpMethod.POST, voters::remove);
        route(Route.VOTERS_ABANDONED, HttpMethod.GET, voters::abandoned);
        route(Route.LIVE, HttpMethod.GET, exchange -> exchange.answer(200, MediaType.JSON, "{\"status\":\"live\"}"));
        route(Route.READY, HttpMethod.GET, this::ready);
        route(Route.METRICS, HttpMethod.GET, this::metrics);
        route(Route.ROOT, HttpMethod.GET, this::connect);
        route(Route.LOCAL_CACHE, HttpMethod.GET, this::startLocalCache);
        route(Route.DISCONNECT, HttpMethod.GET, this::disconnect);
        router.errorHandler(404, context -> new HttpExchange(loop, context.request(), Route.UNLISTED)
                .refuse(404, "nothing is at " + context.request().path()));
        router.errorHandler(500, context -> new HttpExchange(loop, context.request(), Route.UNLISTED)
                .fail(context.failure()));
    }

    /** Answers one request. An invalid Host is refused here, because the router would log it as an error of the node. */
    public void handle(HttpExchange exchange) {
        HttpServerRequest request = exchange.request();
        if (request.authority() == null && request.headers().contains(HttpHeaders.HOST)) {
            exchange.refuse(400, "the Host header is not a valid host");
        } else {
            router.handle(request);
        }
    }

    private void route(Route route, HttpMethod method, Step step) {
        route(route, method, step, method, step);
    }

    private void route(Route route, HttpMethod method, Step step, HttpMethod otherMethod, Step otherStep) {
        boolean heads = route.operation(HttpMethod.HEAD) != null;
        router.route(route.template()).handler(context -> {
            HttpExchange exchange = new HttpExchange(loop, context.request(), route);
            if (Route.of(RequestTarget.path(context.request().uri())) != route) {
                // Rights were checked for another route.
                exchange.refuse(404, "nothing is at " + context.request().path());
                return;
            }
            HttpMethod asked = context.request().method();
            exchange.runGuarded(() -> {
                if (asked == method || asked == HttpMethod.HEAD && heads) {
                    step.run(exchange);
                } else if (asked == otherMethod) {
                    otherStep.run(exchange);
                } else if (asked == HttpMethod.OPTIONS) {
                    exchange.answerOptions();
                } else {
                    exchange.refuseMethod();
                }
            });
        });
    }

    /** Lets an action run only on the node that its {@code name} means. A load balancer may have picked another one. */
    private Step onNamedNode(Step action) {
        return exchange -> {
            Query query = new Query(RequestTarget.query(exchange.request().uri()));
            String name = query.value("name");
            if (name != null && exchange.route() == Route.RELOAD && query.isTrue("all")) {
                throw new BadRequestException("name", "found name and all=true; allowed: one of them");
            } else if (name == null || name.equals(cluster.nodeName())) {
                action.run(exchange);
            } else {
                // The next attempt then has a new connection, for which the balancer picks again.
                exchange.endConnection();
                exchange.refuse(409, "the request is for " + Quote.of(name) + " but has reached " + cluster.nodeName()
                        + ", so nothing was done; send it again, or to that node's own address");
            }
        };
    }

    // ---- the node

    private void viewCluster(HttpExchange exchange) {
        Sources sources = loop.service().sources();
        byte[] json = ClusterJson.of(cluster.view(), cluster.roundTripNanos(), cluster.goneNanos(), sources == null ? List.of() : sources.status(),
                loop.cache().strongKeys().view(), loop.cache().strongKeys().health(), cluster.contention(), loop.service().access() == null);
        exchange.header(HttpHeaders.CACHE_CONTROL, "no-store").answer(200, MediaType.JSON, json);
    }

    private void ready(HttpExchange exchange) throws BadRequestException {
        // A parameter and not a path, so that the same probe works on a release that does not know it.
        boolean needsLeader = new Query(RequestTarget.query(exchange.request().uri())).isTrue("strong");
        String failure = needsLeader ? loop.cache().strongKeys().probeFailure() : null;
        Readiness readiness = cluster.readiness();
        exchange.header(HttpHeaders.CACHE_CONTROL, "no-store");
        if (readiness.ready() && failure == null) {
            exchange.answer(200, MediaType.JSON,
                    "{\"status\":\"ready\",\"reason\":\"" + escaped(readiness.reason()) + "\"}");
        } else {
            exchange.refuse(503, readiness.ready() && failure != null ? failure : readiness.reason());
        }
    }

    private void metrics(HttpExchange exchange) {
        MetricsSource scrape = loop.service().scrape();
        String contentType = scrape.contentType(exchange.request().headers().get(HttpHeaders.ACCEPT));
        // Writing all metrics takes milliseconds, too long for the event loop.
        loop.vertx().executeBlocking(() -> scrape.text(contentType), false)
                .onSuccess(text -> exchange.runGuarded(() -> exchange.answer(200, new AsciiString(contentType), text)))
                .onFailure(exchange::fail);
    }

    // ---- connect and disconnect

    private void connectByOperator(HttpExchange exchange) {
        cluster.connectByOperator();
        exchange.answer(200, MediaType.JSON, "{\"connected\":true}");
    }

    private void disconnectByOperator(HttpExchange exchange) {
        cluster.disconnectByOperator();
        exchange.answer(200, MediaType.JSON, "{\"connected\":false}");
    }

    /** Connects the node, as Gossip-Cache does for {@code GET /}. A browser gets a page instead, and a HEAD changes nothing. */
    private void connect(HttpExchange exchange) {
        exchange.header(HttpHeaders.VARY, HttpHeaders.ACCEPT);
        if (exchange.wantsHtml()) {
            exchange.header("Content-Security-Policy", WelcomePage.POLICY);
            exchange.answer(200, MediaType.HTML, WelcomePage.HTML);
        } else if (exchange.isHead() || cluster.connect()) {
            exchange.answer(200, MediaType.JSON, CONNECTED);
        } else {
            GossipCacheAnswer.refuse(exchange, 200,
                    "Node was disconnected by an operator, and works alone until POST /v1/cluster/connect.");
        }
    }

    private void disconnect(HttpExchange exchange) {
        if (cluster.disconnect()) {
            GossipCacheAnswer.answer(exchange, "Node disconnected successfully.", null);
        } else {
            exchange.refuse(404, "Node not found");
        }
    }

    private void startLocalCache(HttpExchange exchange) {
        switch (cluster.startLocalCache()) {
            case STARTED -> GossipCacheAnswer.answer(exchange, "Successfully connected to server.", null);
            case CONNECTED -> exchange.refuse(400, "Already an active node in the network");
            case ALREADY_STARTED -> exchange.refuse(400, "Node already working as a local cache");
        }
    }

    private static String escaped(String text) {
        return new String(JsonText.escaped(text), StandardCharsets.UTF_8);
    }
}
