package io.grapevine.http.exchange;

import io.grapevine.access.Caller;
import io.grapevine.access.Permission;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.KeyOwner;
import io.grapevine.cache.admission.KeyUse;
import io.grapevine.cache.admission.Work;
import io.grapevine.http.exchange.Operation.Trait;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.ConditionalHeaders;
import io.grapevine.http.syntax.KeyPath;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Derives the {@link KeyUse} and the {@link Work} of a request from what its {@link Route} and its body declare. */
final class RouteUses {
    private static final byte[] MEMBERS_KEY = "members".getBytes(StandardCharsets.US_ASCII);
    /** The limit of a batch. */
    private static final int MAX_ITEMS = 1_000;

    /** Which missing keys count. */
    enum Missing {
        /** None, because the request is incomplete, or its session may still fetch them. */
        NONE,
        MERGED,
        /** Strong keys too, because no leader answers for them. */
        ALL
    }

    private RouteUses() {}

    /** What is known without a lookup. */
    static KeyUse declared(HttpExchange exchange) {
        Route route = exchange.route();
        if (!route.usesLocalCopy() || route.operation(exchange.method()) == null) {
            return KeyUse.NONE;
        }
        return route.changes(exchange.method()) ? KeyUse.WRITE : KeyUse.READ;
    }

    /** The use of a request whose path names a key or a prefix. */
    static KeyUse ofPath(HttpExchange exchange, Routes routes, Missing missing) {
        Route route = exchange.route();
        KeyUse declared = declared(exchange);
        if (route.need() != Need.KEY) {
            return missing == Missing.NONE ? declared : useIfMissing(exchange, declared);
        }
        byte[] key = KeyPath.decode(exchange.path(), route.keyFrom());
        if (key == null) {
            return declared;
        } else if (!route.namesEntry()) {
            boolean reports = missing != Missing.NONE && route.has(exchange.method(), Trait.REPORTS_MISSING);
            return reports && routes.lacks(route, key) ? useIfMissing(exchange, declared) : declared;
        } else if (route == Route.CACHE && Arrays.equals(key, MEMBERS_KEY)) {
            return KeyUse.NONE;
        }
        return ofKey(exchange, key, declared, useIfMissing(exchange, declared), missing);
    }

    static KeyUse ofBody(HttpExchange exchange, BodyKeys keys, Missing missing) {
        KeyUse declared = declared(exchange);
        KeyUse use = KeyUse.NONE;
        for (int i = 0; i < keys.count(); i++) {
            byte[] key = keys.key(i);
            // The answer must not tell whether a key exists that the caller may not use.
            Missing counted = mayUse(exchange, key, declared) ? missing : Missing.NONE;
            use = use.and(ofKey(exchange, key, declared, keys.useIfMissing(i), counted));
        }
        return use;
    }

    /** Whether the leader answers for all of these keys. */
    static boolean areStrong(HttpExchange exchange, BodyKeys keys) {
        for (int i = 0; i < keys.count(); i++) {
            if (exchange.loop().cache().owners().of(keys.key(i)) != KeyOwner.STRONG) {
                return false;
            }
        }
        return true;
    }

    private static boolean mayUse(HttpExchange exchange, byte[] key, KeyUse declared) {
        Caller caller = exchange.permittedCaller();
        Permission permission = declared.writes() ? Permission.WRITE : Permission.READ;
        return caller == null || caller.rights().allow(permission, ByteKeyCache.keyOf(key));
    }

    private static KeyUse ofKey(HttpExchange exchange, byte[] key, KeyUse declared, KeyUse ifMissing, Missing missing) {
        ByteKeyCache cache = exchange.loop().cache();
        KeyOwner owner = cache.owners().of(key);
        if (owner == KeyOwner.STRONG && missing != Missing.ALL) {
            return KeyUse.NONE;
        } else if (owner == KeyOwner.SOURCE
                || missing == Missing.NONE
                || ifMissing == declared
                || cache.peek(key, cache.nanos()) != null) {
            return declared;
        }
        // A session fetches what its client has written, so it need not wait until the node has caught up.
        return ifMissing == KeyUse.CREATE && hasSession(exchange) ? KeyUse.CHANGE_MISSING : ifMissing;
    }

    static boolean asksMajority(HttpExchange exchange) {
        return exchange.request().headers().contains(ConsistencyHeaders.READ);
    }

    static boolean hasSession(HttpExchange exchange) {
        return exchange.request().headers().contains(ConsistencyHeaders.SESSION);
    }

    private static KeyUse useIfMissing(HttpExchange exchange, KeyUse declared) {
        Route route = exchange.route();
        HttpMethod method = exchange.method();
        if (route.has(method, Trait.CREATES_MISSING)) {
            return KeyUse.CREATE;
        } else if (route.has(method, Trait.REPORTS_MISSING)) {
            return declared.writes() ? KeyUse.CHANGE_MISSING : KeyUse.READ_MISSING;
        } else if (method != HttpMethod.PUT || !route.has(method, Trait.CONDITIONAL)) {
            return declared;
        }
        try {
            MultiMap headers = exchange.request().headers();
            return BodyKeys.useOfPut(
                    ConditionalHeaders.of(headers).precondition(),
                    "keep".equals(exchange.query().value("ttl")));
        } catch (BadRequestException reportedByHandler) {
            return declared;
        }
    }

    /** @param body null if the request has none */
    static Work workOf(HttpExchange exchange, @Nullable BodyBuffer body) {
        Route route = exchange.route();
        int bodyBytes = body == null ? 0 : body.length();
        if (body != null && (route == Route.BATCH_PUT || route == Route.BATCH_DELETE)) {
            // Each item is an object. To parse them here would keep them in memory while the batch waits.
            return new Work(Math.max(1, body.count('{', MAX_ITEMS + 1) - 1), bodyBytes, 0);
        } else if (route.has(exchange.method(), Trait.REWRITES_VALUE)) {
            ByteKeyCache cache = exchange.loop().cache();
            byte[] key = KeyPath.decode(exchange.path(), route.keyFrom());
            CacheEntry stored = key == null ? null : cache.peek(key, cache.nanos());
            return new Work(1, bodyBytes, stored == null || !stored.isReadable() ? 0 : stored.listedLength());
        }
        return Work.ofEntry(bodyBytes);
    }
}
