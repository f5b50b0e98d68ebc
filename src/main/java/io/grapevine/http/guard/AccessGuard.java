package io.grapevine.http.guard;

import io.grapevine.access.AccessControl;
import io.grapevine.access.Caller;
import io.grapevine.access.Login;
import io.grapevine.access.Permission;
import io.grapevine.access.Refusal;
import io.grapevine.access.Rights;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.http.exchange.ConnectionCaller;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.syntax.BadRequestException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.vertx.core.Context;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.impl.HttpServerConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks who sends a request, whether they may, and how often. {@code FastPath} answers only requests that this class would permit, and
 * leaves all others to it. For one event loop.
 *
 * <p>A token comes as {@code Bearer} (RFC 6750), or as the password of {@code Basic} for clients such as {@code curl -u}. The node never
 * asks for {@code Basic}: a browser would then add the token to what pages of other sites request.
 */
public final class AccessGuard {

    public static final String CHALLENGE = "Bearer realm=\"grapevine\"";

    private final HttpLoop loop;
    private final AccessControl access;

    private AccessGuard(HttpLoop loop, AccessControl access) {
        this.loop = loop;
        this.access = access;
    }

    /** The guard for the tokens and limits that are in force now; null if everybody may do everything, as often as they like. */
    public static @Nullable AccessGuard of(HttpLoop loop) {
        AccessControl access = loop.service().access();
        return access == null ? null : new AccessGuard(loop, access);
    }

    /** Runs the step if the request is permitted, and refuses the request otherwise. */
    public void check(HttpExchange exchange, HttpExchange.Step permitted) throws BadRequestException {
        RequiredRight right = RequiredRight.of(exchange);
        if (right == null) {
            permitted.run();
            return;
        }
        HttpServerRequest request = exchange.request();
        List<String> headers = access.authenticates() ? request.headers().getAll(HttpHeaders.AUTHORIZATION) : List.of();
        if (headers.size() > 1) {
            throw new BadRequestException("Authorization", "found " + headers.size() + " Authorization headers; allowed: one");
        }
        ConnectionCaller connection = connection(request);
        Login login = headers.isEmpty() ? access.anonymous() : connection.caller(headers.get(0));
        if (login == null) {
            Context context = loop.vertx().getOrCreateContext();
            login = access.login(connection.addressBlock(), token(headers.get(0)), later -> context.runOnContext(on -> {
                if (!exchange.isClosed()) {
                    exchange.runGuarded(() -> onLogin(exchange, right, headers.get(0), later, permitted));
                    exchange.resumeRequest();
                }
            }));
        }
        if (login == null) {
            exchange.pauseRequest();
        } else {
            onLogin(exchange, right, headers.isEmpty() ? null : headers.get(0), login, permitted);
        }
    }

    private void onLogin(HttpExchange exchange, RequiredRight right, @Nullable String header, Login login, HttpExchange.Step permitted) {
        if (login instanceof Refusal refusal) {
            refuse(exchange, right, null, refusal, 0);
            return;
        }
        Caller caller = (Caller) login;
        ConnectionCaller connection = connection(exchange.request());
        if (header != null) {
            connection.remember(header, caller);
        }
        long waitNanos = connection.take(caller);
        if (waitNanos > 0) {
            refuse(exchange, right, caller, Refusal.RATE, waitNanos);
        } else if (isPermitted(exchange, right, caller)) {
            exchange.onPermitted(caller);
            exchange.runGuarded(permitted);
        }
    }

    /** Whether the caller of a permitted request may write a key that only its body names. If not, the request is refused. */
    public boolean mayWrite(HttpExchange exchange, byte[] key) {
        return isPermitted(exchange, RequiredRight.toWrite(key), exchange.caller(access.anonymous()));
    }

    /** Whether the caller of a permitted request may also read all keys with a prefix. If not, the request is refused. */
    public boolean mayReadAll(HttpExchange exchange, byte[] prefix) {
        return isPermitted(exchange, RequiredRight.toRead(0, prefix), exchange.caller(access.anonymous()));
    }

    /** As {@link #mayReadAll}, for a key or a prefix in any database, and on any node. */
    public static boolean mayRead(HttpExchange exchange, int database, byte[] keyOrPrefix) {
        AccessGuard guard = of(exchange.loop());
        return guard == null || guard.isPermitted(exchange, RequiredRight.toRead(database, keyOrPrefix),
                exchange.caller(guard.access.anonymous()));
    }

    /** Why the caller of a permitted request may not use a key of its batch, which is reported; null if it may. */
    public @Nullable String refusalOfKey(HttpExchange exchange, Permission permission, byte[] address) {
        Caller caller = exchange.caller(access.anonymous());
        if (caller.rights().allow(permission, ByteKeyCache.keyOf(address))) {
            return null;
        }
        String detail = "the caller does not have the right '" + permission.label() + "' for this key";
        access.report(caller.isAnonymous() ? Refusal.NO_TOKEN : Refusal.MISSING_RIGHT,
                connection(exchange.request()).nameOf(caller),
                "an item of " + exchange.route().template() + " was refused: " + detail);
        return detail;
    }

    /**
     * Finds out whether the caller of a request still has its rights, while a long response is being sent.
     *
     * @param needed whether these rights are enough
     * @param refused runs if the caller has lost them, or if the token cannot be verified now
     */
    public void checkAgain(HttpExchange exchange, Predicate<Rights> needed, Runnable refused) {
        if (exchange.hasCurrentCaller()) {
            return;
        }
        String header = access.authenticates() ? exchange.request().headers().get(HttpHeaders.AUTHORIZATION) : null;
        Consumer<Login> onLogin = found -> {
            if (found instanceof Caller caller && needed.test(caller.rights())) {
                exchange.onPermitted(caller);
            } else {
                refused.run();
            }
        };
        Context context = loop.vertx().getOrCreateContext();
        Login login = header == null ? access.anonymous()
                : access.login(connection(exchange.request()).addressBlock(), token(header), later -> context.runOnContext(on -> onLogin.accept(later)));
        if (login != null) {
            onLogin.accept(login);
        }
    }

    private boolean isPermitted(HttpExchange exchange, RequiredRight right, Caller caller) {
        boolean is = right.isAmong(caller.rights());
        if (!is) {
            refuse(exchange, right, caller, caller.isAnonymous() ? Refusal.NO_TOKEN : Refusal.MISSING_RIGHT, 0);
        }
        return is;
    }

    private ConnectionCaller connection(HttpServerRequest request) {
        return ConnectionCaller.of(((HttpServerConnection) request.connection()).channelHandlerContext().channel(), access);
    }

    /** Returns the token of an {@code Authorization} header; a text that is no token if there is none. */
    public static String token(String header) {
        int space = header.indexOf(' ');
        String scheme = header.substring(0, Math.max(0, space));
        String credentials = header.substring(space + 1).strip();
        if (scheme.equalsIgnoreCase("Bearer")) {
            return credentials;
        }
        if (scheme.equalsIgnoreCase("Basic")) {
            try {
                String pair = new String(Base64.getDecoder().decode(credentials), StandardCharsets.UTF_8);
                return pair.substring(pair.indexOf(':') + 1);
            } catch (IllegalArgumentException e) {
                return "";
            }
        }
        return "";
    }

    // ---- refusals

    /** @param caller null if the token belongs to nobody */
    private void refuse(HttpExchange exchange, RequiredRight missing, @Nullable Caller caller, Refusal refusal, long waitNanos) {
        String right = "the right '" + missing.label() + "'";
        String detail = switch (refusal) {
            case NO_TOKEN -> "this request needs " + right + ": send a token that has it, as 'Authorization: Bearer TOKEN'";
            case INVALID_TOKEN -> "the token is unknown, expired or not valid here; this request needs " + right;
            case MISSING_RIGHT -> "the token does not have " + right + " for what was asked";
            case FAILED_LOGINS -> "too many wrong tokens came from this address; retry later";
            case RATE -> "too many requests; retry later";
            case BUSY -> "too many new tokens are waiting to be verified; retry later";
            case NO_KEYS -> "the keys of the token's issuer cannot be read at present, so the token may be valid; retry later";
        };
        access.report(refusal, connection(exchange.request()).nameOf(caller), exchange.method() + " " + exchange.route().template() + " was refused: " + detail);
        int status = switch (refusal) {
            case NO_TOKEN, INVALID_TOKEN -> 401;
            case MISSING_RIGHT -> 403;
            case FAILED_LOGINS, RATE -> 429;
            case BUSY, NO_KEYS -> 503;
        };
        switch (refusal) {
            case NO_TOKEN -> exchange.header(HttpHeaderNames.WWW_AUTHENTICATE, CHALLENGE);
            case INVALID_TOKEN -> exchange.header(HttpHeaderNames.WWW_AUTHENTICATE, CHALLENGE + ", error=\"invalid_token\"");
            case MISSING_RIGHT -> exchange.header(HttpHeaderNames.WWW_AUTHENTICATE,
                    CHALLENGE + ", error=\"insufficient_scope\", scope=\"" + missing.label() + "\"");
            case FAILED_LOGINS, RATE, BUSY, NO_KEYS ->
                    exchange.header(HttpHeaders.RETRY_AFTER, Long.toString(Math.max(1, (waitNanos + 999_999_999) / 1_000_000_000)));
        }
        exchange.refuseWithReason(status, detail);
    }
}
