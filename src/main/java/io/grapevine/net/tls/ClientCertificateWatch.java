package io.grapevine.net.tls;

import com.google.common.base.Throwables;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Closes a connection whose client certificate has expired, or whose authority was removed. TLS itself verifies a
 * certificate only in a full handshake, and not when a session is resumed. This handler checks before it passes on any
 * bytes, and once a second for clients that only receive. For one connection, right behind its {@link SslHandler}.
 */
final class ClientCertificateWatch extends ChannelInboundHandlerAdapter {

    private final ServerTls tls;
    private final SslHandler handler;
    /** Null until the handshake is complete. Empty without a certificate: the port decides about such a client. */
    private @Nullable List<X509Certificate> chain;

    private @Nullable ClientAuthorities verifiedBy;
    private long validUntilMillis;
    private @Nullable Future<?> timer;
    private boolean isRefused;

    ClientCertificateWatch(ServerTls tls, SslHandler handler) {
        this.tls = tls;
        this.handler = handler;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                onHandshake(context);
            } else if (Throwables.getCausalChain(handshake.cause()).stream()
                    .anyMatch(CertificateException.class::isInstance)) {
                report(context, "its handshake failed", handshake.cause());
            }
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        if (chain == null) {
            onHandshake(context);
        }
        check(context);
        if (isRefused) {
            ReferenceCountUtil.release(bytes);
        } else {
            context.fireChannelRead(bytes);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private void onHandshake(ChannelHandlerContext context) {
        try {
            chain = Arrays.stream(handler.engine().getSession().getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException e) {
            chain = List.of();
            return;
        }
        verifiedBy = null;
        if (timer == null) {
            timer = context.executor().scheduleWithFixedDelay(() -> check(context), 1, 1, TimeUnit.SECONDS);
        }
    }

    private void check(ChannelHandlerContext context) {
        ClientAuthorities authorities = tls.clientAuthorities();
        long nowMillis = System.currentTimeMillis();
        if (isRefused || chain == null || chain.isEmpty() || authorities == null) {
            return;
        } else if (authorities == verifiedBy && nowMillis <= validUntilMillis) {
            return;
        }
        try {
            validUntilMillis = authorities.verify(chain, nowMillis);
            verifiedBy = authorities;
        } catch (CertificateException e) {
            isRefused = true;
            report(context, "the connection with " + Certificates.name(chain.get(0)) + " was closed", e);
            context.channel().close();
        }
    }

    private void report(ChannelHandlerContext context, String outcome, Throwable failure) {
        Throwable cause = Throwables.getRootCause(failure);
        String reason = cause instanceof CertificateExpiredException
                ? "it has expired"
                : cause instanceof CertificateNotYetValidException
                        ? "it is not valid yet"
                        : "no authority in " + TlsFiles.CLIENT_CA + " has issued it for clients";
        tls.onClientRefused("the certificate of " + context.channel().remoteAddress() + " was refused, because "
                + reason + ", and " + outcome);
    }
}
