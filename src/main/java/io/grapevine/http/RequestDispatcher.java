package io.grapevine.http;

import io.grapevine.http.blobs.BlobApi;
import io.grapevine.http.dialects.DisperseApi;
import io.grapevine.http.dialects.GossipCacheApi;
import io.grapevine.http.dialects.RedisApi;
import io.grapevine.http.entries.AtomicApi;
import io.grapevine.http.entries.LockApi;
import io.grapevine.http.entries.NativeApi;
import io.grapevine.http.exchange.Api;
import io.grapevine.http.exchange.ConsistencyHeaders;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.http.exchange.Need;
import io.grapevine.http.exchange.ResponseMemory;
import io.grapevine.http.exchange.Route;
import io.grapevine.http.fast.FastPathLoop;
import io.grapevine.http.feed.ChangesApi;
import io.grapevine.http.feed.OpenFeeds;
import io.grapevine.http.guard.AccessGuard;
import io.grapevine.http.guard.BrowserGuard;
import io.grapevine.http.guard.ClientCertificate;
import io.grapevine.http.guard.InputGuard;
import io.grapevine.http.node.ActivityApi;
import io.grapevine.http.node.AdminRoutes;
import io.grapevine.http.node.ConsoleApi;
import io.grapevine.http.node.Explainer;
import io.grapevine.http.node.HistoryApi;
import io.grapevine.http.node.MembersApi;
import io.grapevine.http.node.RestoreApi;
import io.grapevine.http.node.TrafficApi;
import io.grapevine.http.node.VerifyApi;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.RequestTarget;
import io.grapevine.net.tls.ConnectionLimit;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/**
 * Passes each request to the class that answers it. Paths with a key go straight to their API, with the raw path; all others go through
 * the router. For one event loop.
 */
final class RequestDispatcher {

    /** Where a GET reads stored values and changes nothing, so that it can wait for memory and be handled again. */
    private static final Set<Route> READS = EnumSet.of(Route.ENTRY, Route.ATOMIC, Route.CACHE, Route.GET);
    /** What is answered even past the limit of connections. */
    private static final Set<Route> PROBES = EnumSet.of(Route.LIVE, Route.READY, Route.METRICS);

    private final HttpLoop loop;
    private final boolean needsClientCertificate;
    private final BrowserGuard browserGuard;
    private final InputGuard inputGuard;
    private final NativeApi nativeApi;
    private final FastPathLoop fastPath;
    private final DisperseApi disperse;
    private final GossipCacheApi gossipCache;
    private final AtomicApi atomicApi;
    private final LockApi lockApi;
    private final BlobApi blobApi;
    private final Explainer explainer;
    private final ChangesApi changesApi;
    private final HistoryApi historyApi;
    private final VerifyApi verifyApi;
    private final ActivityApi activityApi;
    private final MembersApi membersApi;
    private final TrafficApi trafficApi;
    private final ConsoleApi consoleApi;
    private final RedisApi redisApi;
    private final RestoreApi restoreApi;
    private final AdminRoutes admin;

    RequestDispatcher(HttpLoop loop, OpenFeeds feeds, LongAdder ignoredCount, boolean needsClientCertificate) {
        this.loop = loop;
        this.needsClientCertificate = needsClientCertificate;
        this.browserGuard = new BrowserGuard(loop);
        this.inputGuard = new InputGuard(loop, ignoredCount);
        this.nativeApi = new NativeApi(loop);
        this.fastPath = new FastPathLoop(loop, nativeApi);
        this.disperse = new DisperseApi(loop);
        this.gossipCache = new GossipCacheApi(loop);
        this.atomicApi = new AtomicApi(loop);
        this.lockApi = new LockApi(loop);
        this.blobApi = new BlobApi(loop);
        this.explainer = new Explainer(loop);
        this.changesApi = new ChangesApi(loop, feeds);
        this.historyApi = new HistoryApi(loop);
        this.verifyApi = new VerifyApi(loop);
        this.activityApi = new ActivityApi(loop);
        this.trafficApi = new TrafficApi(loop);
        this.membersApi = new MembersApi(loop);
        this.consoleApi = new ConsoleApi();
        this.redisApi = new RedisApi(loop);
        this.restoreApi = new RestoreApi(loop);
        this.admin = new AdminRoutes(loop);
    }

    /** Called once a second. */
    void onSecond() {
        loop.onSecond();
        changesApi.onSecond();
    }

    FastPathLoop fastPath() {
        return fastPath;
    }

    void dispatch(HttpServerRequest request) {
        dispatch(request, new ResponseMemory());
    }

    private void dispatch(HttpServerRequest request, ResponseMemory memory) {
        if (loop.isEnding(request.connection())) {
            memory.release();
            return;
        }
        String path = RequestTarget.path(request.uri());
        Route route = Route.of(path);
        HttpExchange exchange = new HttpExchange(loop, request, route, memory);
        if ((request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD) && READS.contains(route)) {
            memory.retryBy(same -> dispatch(request, same));
        }
        exchange.runGuarded(() -> guard(exchange, route.untilKey(path)));
    }

    private void guard(HttpExchange exchange, String path) throws BadRequestException {
        if (ConnectionLimit.isExcess(exchange.channel())) {
            exchange.endConnection();
            if (!PROBES.contains(exchange.route())) {
                exchange.header(HttpHeaders.RETRY_AFTER, "1").refuseWithReason(503, "the node has as many connections as its file descriptors (ulimit -n) and"
                        + " its memory allow: up to " + HttpSettings.MAX_CONNECTIONS + " on this port; use fewer");
                return;
            }
        }
        if (browserGuard.refuseIfHarmful(exchange) || needsClientCertificate && ClientCertificate.refuseIfMissing(exchange)) {
            return;
        }
        AccessGuard accessGuard = AccessGuard.of(loop);
        HttpExchange.Step permitted = () -> inputGuard.check(exchange, () -> dispatch(exchange, path));
        if (accessGuard == null) {
            permitted.run();
        } else {
            accessGuard.check(exchange, path, permitted);
        }
    }

    private void dispatch(HttpExchange exchange, String path) throws BadRequestException {
        if (exchange.route().api() != Api.NATIVE && exchange.route().need() != Need.ADMIN) {
            ConsistencyHeaders.refuse(exchange, ConsistencyHeaders.ALL);
        }
        switch (exchange.route()) {
            case ENTRY -> nativeApi.onEntry(exchange, path);
            case TOUCH -> nativeApi.onTouch(exchange, path);
            case REFRESH, REFRESH_ALL -> nativeApi.onRefresh(exchange, path);
            case ATOMIC -> atomicApi.onKey(exchange, path);
            case ATOMIC_KEYS -> atomicApi.onList(exchange);
            case LOCK -> lockApi.onLock(exchange, path);
            case LOCKS -> lockApi.onList(exchange);
            case BLOB -> blobApi.onBlob(exchange, path);
            case BLOB_AVAILABILITY -> blobApi.onAvailability(exchange, path);
            case BLOBS -> blobApi.onList(exchange);
            case CONTRIBUTIONS -> blobApi.onContributions(exchange);
            case EXPLAIN -> explainer.onExplain(exchange, path);
            case CHANGES -> changesApi.onChanges(exchange);
            case HISTORY, LOG_CHECKPOINT, LOG_KEY, LOG_TILE -> historyApi.onRequest(exchange, path);
            case VERIFY -> verifyApi.onVerify(exchange);
            case RESTORE -> restoreApi.onRequest(exchange);
            case ACCESS, CLIENTS, LOAD, USAGE -> activityApi.onRequest(exchange);
            case PREFIXES, HOT_KEYS, CLIENT_RATES, COMMAND_RATES, SLOW_LOG, MONITOR -> trafficApi.onRequest(exchange);
            case MEMBERS -> membersApi.onRequest(exchange);
            case CONSOLE, CONSOLE_FILE -> consoleApi.onRequest(exchange, path);
            case REDIS, REDIS_COMMAND -> redisApi.onRequest(exchange, path);
            case CACHE -> disperse.onCache(exchange, path);
            case SET -> gossipCache.onSet(exchange);
            case GET -> gossipCache.onGet(exchange, path);
            case DELETE -> gossipCache.onDelete(exchange, path);
            case UNLISTED -> {
                if (path.equals("*") && exchange.method() == HttpMethod.OPTIONS) {
                    exchange.header(HttpHeaders.ALLOW, "GET, HEAD, PUT, POST, DELETE, OPTIONS").answer(204);
                } else {
                    exchange.refuse(404, "nothing is at " + path + "; open / in a browser for a list of paths");
                }
            }
            case ENTRIES, CLUSTER, CLUSTER_CONNECT, CLUSTER_DISCONNECT, VOTERS_RECOVER, VOTERS_ABANDONED, LIVE, READY, METRICS, CACHE_MEMBERS, ROOT,
                    LOCAL_CACHE, DISCONNECT, CLUSTER_FORGET, RELOAD, BACKUP, DOCTOR, VOTERS_CHOOSE, VOTERS_REMOVE -> admin.handle(exchange);
        }
    }
}
