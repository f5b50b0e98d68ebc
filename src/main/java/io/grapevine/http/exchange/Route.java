package io.grapevine.http.exchange;

import static io.grapevine.http.exchange.Operation.changingGet;
import static io.grapevine.http.exchange.Operation.delete;
import static io.grapevine.http.exchange.Operation.get;
import static io.grapevine.http.exchange.Operation.page;
import static io.grapevine.http.exchange.Operation.patch;
import static io.grapevine.http.exchange.Operation.post;
import static io.grapevine.http.exchange.Operation.put;
import static io.grapevine.http.exchange.Parameter.ADD;
import static io.grapevine.http.exchange.Parameter.AFTER;
import static io.grapevine.http.exchange.Parameter.ALL;
import static io.grapevine.http.exchange.Parameter.BEFORE;
import static io.grapevine.http.exchange.Parameter.CONFIRM;
import static io.grapevine.http.exchange.Parameter.CONTAINS;
import static io.grapevine.http.exchange.Parameter.DATABASE;
import static io.grapevine.http.exchange.Parameter.DELIMITER;
import static io.grapevine.http.exchange.Parameter.DRY_RUN;
import static io.grapevine.http.exchange.Parameter.FORCE;
import static io.grapevine.http.exchange.Parameter.HOLDER;
import static io.grapevine.http.exchange.Parameter.IGNORE;
import static io.grapevine.http.exchange.Parameter.LIMIT;
import static io.grapevine.http.exchange.Parameter.LIST;
import static io.grapevine.http.exchange.Parameter.MAX;
import static io.grapevine.http.exchange.Parameter.MIN;
import static io.grapevine.http.exchange.Parameter.NAME;
import static io.grapevine.http.exchange.Parameter.OVERWRITE;
import static io.grapevine.http.exchange.Parameter.PATH;
import static io.grapevine.http.exchange.Parameter.PREFIX;
import static io.grapevine.http.exchange.Parameter.SAMPLES;
import static io.grapevine.http.exchange.Parameter.STALE;
import static io.grapevine.http.exchange.Parameter.STRONG;
import static io.grapevine.http.exchange.Parameter.TOKEN;
import static io.grapevine.http.exchange.Parameter.TTL;
import static io.grapevine.http.exchange.Parameter.VALUES;
import static io.grapevine.http.exchange.Parameter.WAIT_SECONDS;

import io.netty.util.AsciiString;
import io.vertx.core.http.HttpMethod;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All routes of the HTTP port, with their methods and parameters. {@code InputGuard} refuses input that a route does
 * not declare here. Routes are indexed by the second character of the path.
 *
 * <p>Routes match the raw path: nothing is decoded or normalised before the route is known.
 */
public enum Route {
    ENTRY(Api.NATIVE, "/v1/entries/{key}", Need.KEY,
            get(PATH).conditional(),
            put(TTL).withBody().conditional(),
            patch(TTL).withBody().conditional(),
            post(TTL).withBody().conditional(),
            delete().tolerating(TTL).conditional()),
    TOUCH(Api.NATIVE, "/v1/touch/{key}", Need.KEY, post(TTL).conditional()),
    REFRESH(Api.NATIVE, "/v1/refresh/{key}", Need.KEY, post()),
    REFRESH_ALL(Api.NATIVE, "/v1/refresh", Need.PREFIX, post(PREFIX).tolerating(ALL)),
    ENTRIES(Api.NATIVE, "/v1/entries", Need.PREFIX,
            get(PREFIX, AFTER, LIMIT, CONTAINS, DELIMITER, DATABASE, Parameter.CHANGES).tolerating(ALL, DRY_RUN, TOKEN),
            delete(PREFIX, ALL, DATABASE)),
    CHANGES(Api.NATIVE, "/v1/changes", Need.PREFIX, get(PREFIX, AFTER, LIST, VALUES)),
    CLUSTER(Api.NATIVE, "/v1/cluster", Need.METRICS, get()),
    MEMBERS(Api.NATIVE, "/v1/members", Need.METRICS, get(NAME)),
    CLUSTER_CONNECT(Api.NATIVE, "/v1/cluster/connect", Need.ADMIN, post(NAME)),
    CLUSTER_DISCONNECT(Api.NATIVE, "/v1/cluster/disconnect", Need.ADMIN, post(NAME)),
    CLUSTER_FORGET(Api.NATIVE, "/v1/cluster/forget", Need.ADMIN, post(NAME, FORCE)),
    RELOAD(Api.NATIVE, "/v1/reload", Need.ADMIN, post(ALL, DRY_RUN, NAME)),
    BACKUP(Api.NATIVE, "/v1/backup", Need.EVERYTHING, get(STALE).withoutHead()),
    RESTORE(Api.NATIVE, "/v1/restore", Need.ADMIN, post(OVERWRITE, DRY_RUN).withBody()),
    DOCTOR(Api.NATIVE, "/v1/doctor", Need.EVERYTHING, get(IGNORE)),
    VOTERS_RECOVER(Api.NATIVE, "/v1/voters/recover", Need.ADMIN, post(CONFIRM, WAIT_SECONDS)),
    VOTERS_CHOOSE(Api.NATIVE, "/v1/voters/choose", Need.ADMIN, post(NAME, CONFIRM, WAIT_SECONDS)),
    /** Released command lines send {@code confirm=false} with each removal. */
    VOTERS_REMOVE(Api.NATIVE, "/v1/voters/remove", Need.ADMIN, post(NAME, WAIT_SECONDS).tolerating(CONFIRM)),
    VOTERS_ABANDONED(Api.NATIVE, "/v1/voters/abandoned", Need.EVERYTHING, get()),
    VERIFY(Api.NATIVE, "/v1/verify", Need.EVERYTHING, post()),
    EXPLAIN(Api.NATIVE, "/v1/explain/{key}", Need.KEY, get()),
    HISTORY(Api.NATIVE, "/v1/history/{key}", Need.KEY, get(BEFORE, LIMIT)),
    LOG_CHECKPOINT(Api.NATIVE, "/v1/log/checkpoint", Need.METRICS, get()),
    LOG_KEY(Api.NATIVE, "/v1/log/key", Need.METRICS, get()),
    LOG_TILE(Api.NATIVE, "/v1/log/tile/{tile}", Need.EVERYTHING, get()),
    ATOMIC(Api.NATIVE, "/v1/atomic/{key}", Need.KEY,
            get().conditional(),
            put().withBody().conditional(),
            post(ADD, MIN, MAX).conditional(),
            delete().conditional()),
    ATOMIC_KEYS(Api.NATIVE, "/v1/atomic", Need.PREFIX, get(PREFIX, AFTER, LIMIT)),
    LOCK(Api.NATIVE, "/v1/locks/{name}", Need.KEY,
            get().tolerating(TTL),
            post(TTL, HOLDER),
            put(TOKEN, TTL).tolerating(HOLDER),
            delete(TOKEN).tolerating(TTL, HOLDER)),
    LOCKS(Api.NATIVE, "/v1/locks", Need.PREFIX, get(PREFIX, AFTER, LIMIT)),
    BLOB_AVAILABILITY(Api.NATIVE, "/v1/blobs/{key}/availability", Need.KEY, get(SAMPLES)),
    BLOB(Api.NATIVE, "/v1/blobs/{key}", Need.KEY,
            get().conditional(),
            put(TTL).withBody().conditional(),
            delete().tolerating(TTL).conditional()),
    BLOBS(Api.NATIVE, "/v1/blobs", Need.PREFIX, get(PREFIX, AFTER, LIMIT)),
    CONTRIBUTIONS(Api.NATIVE, "/v1/contributions", Need.METRICS, get()),
    ACCESS(Api.NATIVE, "/v1/access", Need.ANY_RIGHT, get()),
    CLIENTS(Api.NATIVE, "/v1/clients", Need.METRICS, get()),
    LOAD(Api.NATIVE, "/v1/load", Need.METRICS, get(AFTER)),
    USAGE(Api.NATIVE, "/v1/usage", Need.PREFIX, get(PREFIX, LIMIT)),
    PREFIXES(Api.NATIVE, "/v1/traffic/prefixes", Need.PREFIX, get(PREFIX, DATABASE, LIMIT)),
    HOT_KEYS(Api.NATIVE, "/v1/traffic/keys", Need.PREFIX, get(PREFIX, DATABASE, LIMIT)),
    CLIENT_RATES(Api.NATIVE, "/v1/traffic/clients", Need.METRICS, get(LIMIT)),
    COMMAND_RATES(Api.NATIVE, "/v1/traffic/commands", Need.METRICS, get(LIMIT)),
    SLOW_LOG(Api.NATIVE, "/v1/traffic/slowlog", Need.EVERYTHING, get(LIMIT)),
    MONITOR(Api.NATIVE, "/v1/traffic/monitor", Need.EVERYTHING, get(AFTER)),
    REDIS(Api.REDIS, "/v1/redis", Need.ANY_RIGHT, post().withBody()),
    REDIS_COMMAND(Api.REDIS, "/v1/redis/{command}", Need.ANY_RIGHT, changingGet().withBody(), post().withBody()),
    CONSOLE(Api.NATIVE, "/console", Need.NOTHING, page().conditional()),
    CONSOLE_FILE(Api.NATIVE, "/console/{file}", Need.NOTHING, page().conditional()),
    LIVE(Api.NATIVE, "/health/live", Need.NOTHING, page()),
    READY(Api.NATIVE, "/health/ready", Need.NOTHING, page(STRONG)),
    METRICS(Api.NATIVE, "/metrics", Need.METRICS, page()),
    CACHE(Api.DISPERSE, "/cache/{key}", Need.KEY, get(), put().withBody(), delete()),
    CACHE_MEMBERS(Api.DISPERSE, "/cache/members", Need.METRICS, get(), put().withBody(), delete()),
    SET(Api.GOSSIP_CACHE, "/set", Need.KEY_IN_BODY, post().withBody()),
    GET(Api.GOSSIP_CACHE, "/get/{key}", Need.KEY, get()),
    DELETE(Api.GOSSIP_CACHE, "/delete/{key}", Need.KEY, changingGet(), delete()),
    ROOT(Api.GOSSIP_CACHE, "/", Need.ADMIN, page()),
    LOCAL_CACHE(Api.GOSSIP_CACHE, "/localcache", Need.ADMIN, changingGet()),
    DISCONNECT(Api.GOSSIP_CACHE, "/disconnect", Need.ADMIN, changingGet()),
    /** All other paths. They are always answered with 404. */
    UNLISTED(Api.NATIVE, "unlisted", Need.NOTHING);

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
    private final List<Operation> operations;
    private final AsciiString allow;
    private final Need need;

    Route(Api api, String template, Need need, Operation... operations) {
        this.api = api;
        this.template = template;
        this.keyed = template.indexOf('{') >= 0;
        this.prefix = keyed ? template.substring(0, template.indexOf('{')) : template;
        this.suffix = keyed ? template.substring(template.indexOf('}') + 1) : "";
        this.operations = List.of(operations);
        this.allow = AsciiString.cached(allow(this.operations));
        this.need = need;
    }

    private static String allow(List<Operation> operations) {
        StringBuilder allow = new StringBuilder();
        for (Operation operation : operations) {
            allow.append(operation.method().name()).append(operation.answersHead() ? ", HEAD, " : ", ");
        }
        return operations.isEmpty() ? "" : allow + "OPTIONS";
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

    /** The methods of the route, without {@code HEAD} and {@code OPTIONS}. */
    public List<Operation> operations() {
        return operations;
    }

    /** The operation that answers a method; null for {@code OPTIONS}, and for a method that the route lacks. */
    public @Nullable Operation operation(HttpMethod method) {
        for (int i = 0; i < operations.size(); i++) {
            Operation operation = operations.get(i);
            if (operation.method() == method || method == HttpMethod.HEAD && operation.answersHead()) {
                return operation;
            }
        }
        return null;
    }

    /** The methods of the route, as the {@code Allow} header lists them. */
    public AsciiString allow() {
        return allow;
    }
}
