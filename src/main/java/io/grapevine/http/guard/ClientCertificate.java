package io.grapevine.http.guard;

import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.Route;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.impl.HttpServerConnection;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Refuses clients without a certificate on a port that asks for one.
 *
 * <p>The TLS handshake accepts them, because health probes of Kubernetes have no certificate. A certificate of an unknown authority ends the
 * handshake.
 */
public final class ClientCertificate {

    private ClientCertificate() {}

    /** Whether the client of this connection sent no certificate. */
    public static boolean isMissing(HttpConnection connection) {
        SslHandler tls = ((HttpServerConnection) connection).channelHandlerContext().pipeline().get(SslHandler.class);
        if (tls == null) {
            return true;
        }
        try {
            return tls.engine().getSession().getPeerCertificates().length == 0;
        } catch (SSLPeerUnverifiedException e) {
            return true;
        }
    }

    /** Refuses a request without a certificate, except for health checks. Returns whether it was refused. */
    public static boolean refuseIfMissing(HttpExchange exchange) {
        Route route = exchange.route();
        if (route == Route.LIVE || route == Route.READY || !isMissing(exchange.request().connection())) {
            return false;
        }
        exchange.refuse(403, "the client sent no certificate; allowed: clients with a certificate from a CA in http.tls.clientCa, and health checks");
        return true;
    }
}
