package io.grapevine.http.exchange;

import io.netty.util.AsciiString;
import io.vertx.core.http.HttpMethod;
import java.util.EnumSet;
import java.util.Set;

/**
 * All routes of the HTTP port. They are indexed by the second character of the path.
 *
 * <p>Routes match the raw path: nothing is decoded or normalised before the route is known.
 */
public enum Route {
    ENTRY(Api.NATIVE, "/v1/entries/{key}", "GET, HEAD, PUT, PATCH, POST, DELETE, OPTIONS", Need.KEY),
    TOUCH(Api.NATIVE, "/v1/touch/{key}", "POST, OPTIONS", Need.KEY),
    REFRESH(Api.NATIVE, "/v1/refresh/{key}", "POST, OPTIONS", Need.KEY),
    REFRESH_ALL(Api.NATIVE, "/v1/refresh", "POST, OPTIONS", Need.PREFIX),
    ENTRIES(Api.NATIVE, "/v1/entries", "GET, HEAD, DELETE, OPTIONS", Need.PREFIX),
    CHANGES(Api.NATIVE, "/v1/changes", "GET, HEAD, OPTIONS", Need.PREFIX),
    CLUSTER(Api.NATIVE, "/v1/cluster", "GET, HEAD, OPTIONS", Need.METRICS),
    MEMBERS(Api.NATIVE, "/v1/members", "GET, HEAD, OPTIONS", Need.METRICS),
    CLUSTER_CONNECT(Api.NATIVE, "/v1/cluster/connect", "POST, OPTIONS", Need.ADMIN),
    CLUSTER_DISCONNECT(Api.NATIVE, "/v1/cluster/disconnect", "POST, OPTIONS", Need.ADMIN),
    CLUSTER_FORGET(Api.NATIVE, "/v1/cluster/forget", "POST, OPTIONS", Need.ADMIN),
    RELOAD(Api.NATIVE, "/v1/reload", "POST, OPTIONS", Need.ADMIN),
    BACKUP(Api.NATIVE, "/v1/backup", "GET, OPTIONS", Need.EVERYTHING),
    RESTORE(Api.NATIVE, "/v1/restore", "POST, OPTIONS", Need.ADMIN),
    DOCTOR(Api.NATIVE, "/v1/doctor", "GET, HEAD, OPTIONS", Need.EVERYTHING),
    VOTERS_RECOVER(Api.NATIVE, "/v1/voters/recover", "POST, OPTIONS", Need.ADMIN),
    VOTERS_CHOOSE(Api.NATIVE, "/v1/voters/choose", "POST, OPTIONS", Need.ADMIN),
    VOTERS_REMOVE(Api.NATIVE, "/v1/voters/remove", "POST, OPTIONS", Need.ADMIN),
    VOTERS_ABANDONED(Api.NATIVE, "/v1/voters/abandoned", "GET, HEAD, OPTIONS", Need.EVERYTHING),
    VERIFY(Api.NATIVE, "/v1/verify", "POST, OPTIONS", Need.EVERYTHING),
    EXPLAIN(Api.NATIVE, "/v1/explain/{key}", "GET, HEAD, OPTIONS", Need.KEY),
    HISTORY(Api.NATIVE, "/v1/history/{key}", "GET, HEAD, OPTIONS", Need.KEY),
    LOG_CHECKPOINT(Api.NATIVE, "/v1/log/checkpoint", "GET, HEAD, OPTIONS", Need.METRICS),
    LOG_KEY(Api.NATIVE, "/v1/log/key", "GET, HEAD, OPTIONS", Need.METRICS),
    LOG_TILE(Api.NATIVE, "/v1/log/tile/{tile}", "GET, HEAD, OPTIONS", Need.EVERYTHING),
    ATOMIC(Api.NATIVE, "/v1/atomic/{key}", "GET, HEAD, PUT, POST, DELETE, OPTIONS", Need.KEY),
    ATOMIC_KEYS(Api.NATIVE, "/v1/atomic", "GET, HEAD, OPTIONS", Need.PREFIX),
    LOCK(Api.NATIVE, "/v1/locks/{name}", "GET, HEAD, POST, PUT, DELETE, OPTIONS", Need.KEY),
    LOCKS(Api.NATIVE, "/v1/locks", "GET, HEAD, OPTIONS", Need.PREFIX),
    BLOB_AVAILABILITY(Api.NATIVE, "/v1/blobs/{key}/availability", "GET, HEAD, OPTIONS", Need.KEY),
    BLOB(Api.NATIVE, "/v1/blobs/{key}", "GET, HEAD, PUT, DELETE, OPTIONS", Need.KEY),
    BLOBS(Api.NATIVE, "/v1/blobs", "GET, HEAD, OPTIONS", Need.PREFIX),
    CONTRIBUTIONS(Api.NATIVE, "/v1/contributions", "GET, HEAD, OPTIONS", Need.METRICS),
    ACCESS(Api.NATIVE, "/v1/access", "GET, HEAD, OPTIONS", Need.ANY_RIGHT),
    CLIENTS(Api.NATIVE, "/v1/clients", "GET, HEAD, OPTIONS", Need.METRICS),
    LOAD(Api.NATIVE, "/v1/load", "GET, HEAD, OPTIONS", Need.METRICS),
    USAGE(Api.NATIVE, "/v1/usage", "GET, HEAD, OPTIONS", Need.PREFIX),
    PREFIXES(Api.NATIVE, "/v1/traffic/prefixes", "GET, HEAD, OPTIONS", Need.PREFIX),
    HOT_KEYS(Api.NATIVE, "/v1/traffic/keys", "GET, HEAD, OPTIONS", Need.PREFIX),
    CLIENT_RATES(Api.NATIVE, "/v1/traffic/clients", "GET, HEAD, OPTIONS", Need.METRICS),
    COMMAND_RATES(Api.NATIVE, "/v1/traffic/commands", "GET, HEAD, OPTIONS", Need.METRICS),
    SLOW_LOG(Api.NATIVE, "/v1/traffic/slowlog", "GET, HEAD, OPTIONS", Need.EVERYTHING),
    MONITOR(Api.NATIVE, "/v1/traffic/monitor", "GET, HEAD, OPTIONS", Need.EVERYTHING),
    REDIS(Api.REDIS, "/v1/redis", "POST, OPTIONS", Need.ANY_RIGHT),
    REDIS_COMMAND(Api.REDIS, "/v1/redis/{command}", "GET, POST, OPTIONS", Need.ANY_RIGHT),
    CONSOLE(Api.NATIVE, "/console", "GET, HEAD, OPTIONS", Need.NOTHING),
    CONSOLE_FILE(Api.NATIVE, "/console/{file}", "GET, HEAD, OPTIONS", Need.NOTHING),
    LIVE(Api.NATIVE, "/health/live", "GET, HEAD, OPTIONS", Need.NOTHING),
    READY(Api.NATIVE, "/health/ready", "GET, HEAD, OPTIONS", Need.NOTHING),
    METRICS(Api.NATIVE, "/metrics", "GET, HEAD, OPTIONS", Need.METRICS),
    CACHE(Api.DISPERSE, "/cache/{key}", "GET, HEAD, PUT, DELETE, OPTIONS", Need.KEY),
    CACHE_MEMBERS(Api.DISPERSE, "/cache/members", "GET, HEAD, PUT, DELETE, OPTIONS", Need.METRICS),
    SET(Api.GOSSIP_CACHE, "/set", "POST, OPTIONS", Need.KEY_IN_BODY),
    GET(Api.GOSSIP_CACHE, "/get/{key}", "GET, HEAD, OPTIONS", Need.KEY),
    DELETE(Api.GOSSIP_CACHE, "/delete/{key}", "GET, DELETE, OPTIONS", Need.KEY),
    ROOT(Api.GOSSIP_CACHE, "/", "GET, HEAD, OPTIONS", Need.ADMIN),
    LOCAL_CACHE(Api.GOSSIP_CACHE, "/localcache", "GET, OPTIONS", Need.ADMIN),
    DISCONNECT(Api.GOSSIP_CACHE, "/disconnect", "GET, OPTIONS", Need.ADMIN),
    /** All other paths. They are always answered with 404. */
    UNLISTED(Api.NATIVE, "unlisted", "", Need.NOTHING);

    private static final Set<Route> CHANGED_BY_GET = EnumSet.of(DELETE, ROOT, LOCAL_CACHE, DISCONNECT, REDIS_COMMAND);
    private static final Set<Route> ABOUT_KEYS = EnumSet.of(EXPLAIN, HISTORY, BLOB_AVAILABILITY, REFRESH);
    private static final Route[][] BY_SECOND_CHARACTER = new Route[128][0];

    static {
        for (Route route : values()) {
            if (route != UNLISTED && route != ROOT && route != CACHE_MEMBERS) {
                char second = route.template.charAt(1);
                Route[] old = BY_SECOND_CHARACTER[second];
                Route[] longer = new Route[old.length + 1];
                System.arraycopy(old, 0, longer, 0, old.length);
                longer[old.length] = route;
                BY_SECOND_CHARACTER[second] = longer;
            }
        }
    }

    private final Api api;
    private final String template;
    private final String prefix;
    private final boolean keyed;
    /** What follows the key. */
    private final String suffix;
    private final AsciiString allow;
    private final Need need;

    Route(Api api, String template, String allow, Need need) {
        this.api = api;
        this.template = template;
        this.keyed = template.indexOf('{') >= 0;
        this.prefix = keyed ? template.substring(0, template.indexOf('{')) : template;
        this.suffix = keyed ? template.substring(template.indexOf('}') + 1) : "";
        this.allow = AsciiString.cached(allow);
        this.need = need;
    }

    /**
     * Finds the route of a raw path. It never returns {@link #CACHE_MEMBERS}: that is {@link #CACHE} with the key {@code members}, which
     * can be percent-encoded in several ways.
     */
    public static Route of(String path) {
        if (path.length() < 2) {
            return path.equals("/") ? ROOT : UNLISTED;
        }
        char second = path.charAt(1);
        if (second < BY_SECOND_CHARACTER.length) {
            for (Route route : BY_SECOND_CHARACTER[second]) {
                if (route.keyed ? path.startsWith(route.prefix) && route.hasSuffix(path) : path.equals(route.prefix)) {
                    return route;
                }
            }
        }
        return UNLISTED;
    }

    private boolean hasSuffix(String path) {
        return suffix.isEmpty() || path.endsWith(suffix) && path.length() > prefix.length() + suffix.length();
    }

    public Api api() {
        return api;
    }

    /** The template of the path, such as {@code /cache/{key}}, as in the docs and the metrics. */
    public String template() {
        return template;
    }

    /** Where the key begins in the raw path. */
    public int keyFrom() {
        return prefix.length();
    }

    /** The raw path up to the end of the key. */
    public String untilKey(String path) {
        return path.substring(0, path.length() - suffix.length());
    }

    /** Whether a request with this method may change something. Some GET requests do, because clients of other caches send them. */
    public boolean changes(HttpMethod method) {
        return this != UNLISTED
                && method != HttpMethod.HEAD
                && method != HttpMethod.OPTIONS
                && (method != HttpMethod.GET || CHANGED_BY_GET.contains(this));
    }

    /** Whether it reads and writes what clients keep here, one key at a time. */
    boolean isForData() {
        return (need == Need.KEY || need == Need.KEY_IN_BODY) && !ABOUT_KEYS.contains(this);
    }

    /** Whether its path names an entry that the request reads or writes. */
    boolean namesEntry() {
        return this == ENTRY || this == TOUCH || this == CACHE || this == GET || this == DELETE;
    }

    /** The right that callers need. */
    public Need need() {
        return need;
    }

    /** The methods of the route, as the {@code Allow} header lists them. */
    public AsciiString allow() {
        return allow;
    }
}
