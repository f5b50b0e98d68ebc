package io.grapevine.net.tls;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import javax.net.ssl.SSLException;

/**
 * The implementation of TLS that serves a certificate. BoringSSL needs about a third of the JDK's CPU time for a
 * handshake, so it is used unless it would refuse a key that the JDK accepts.
 *
 * @param description its name for the log, with the reason if it is the JDK
 * @param isWorking whether a trial handshake has succeeded
 */
record TlsProvider(SslContext context, String description, boolean isWorking) {

    /** Only TLS 1.2 clients without session tickets need the cache, which is outside the heap. */
    private static final int MAX_NATIVE_SESSIONS = 1_024;

    /** Builds the context with the fastest provider that can serve it. Blocks. */
    static TlsProvider choose(SslContextBuilder server, boolean asksForCertificates) throws SSLException {
        if (asksForCertificates) {
            // Nothing tells which keys the clients have.
            return jdk(server, "BoringSSL refuses client certificates with some key types");
        }
        if (!OpenSsl.isAvailable() || !"BoringSSL".equals(OpenSsl.versionString())) {
            return jdk(server, "BoringSSL cannot be loaded");
        }
        if (!HalfClosingSslHandler.isAvailable()) {
            return jdk(server, "this Netty cannot half-close a connection with BoringSSL");
        }
        try {
            SslContext context = server.sslProvider(SslProvider.OPENSSL).build();
            OpenSslSessionContext sessions = (OpenSslSessionContext) context.sessionContext();
            sessions.setSessionCacheSize(MAX_NATIVE_SESSIONS);
            // Without arguments, BoringSSL generates and rotates the keys.
            sessions.setTicketKeys();
            if (tryHandshake(context, SslProvider.OPENSSL)) {
                return new TlsProvider(context, "BoringSSL", true);
            }
        } catch (SSLException e) {
            // The JDK reports the error if it cannot use the certificate either.
        }
        return jdk(server, "BoringSSL does not support this certificate or its key");
    }

    private static TlsProvider jdk(SslContextBuilder server, String reason) throws SSLException {
        SslContext context = server.sslProvider(SslProvider.JDK).build();
        // The first handshake loads hundreds of classes, which must not stall an event loop.
        boolean isWorking = tryHandshake(context, SslProvider.JDK);
        return new TlsProvider(context, "the JDK, because " + reason, isWorking);
    }

    /** Runs a handshake in memory, and returns whether it succeeded. BoringSSL does not parse a key before that. */
    private static boolean tryHandshake(SslContext context, SslProvider provider) throws SSLException {
        SslContext trusting = SslContextBuilder.forClient()
                .sslProvider(provider)
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .build();
        EmbeddedChannel server = new EmbeddedChannel();
        EmbeddedChannel client = new EmbeddedChannel();
        SslHandler handler = context.newHandler(server.alloc());
        server.pipeline().addLast(handler);
        client.pipeline().addLast(trusting.newHandler(client.alloc()));
        while (!client.outboundMessages().isEmpty()) {
            deliver(client, server);
            deliver(server, client);
        }
        boolean succeeded = handler.handshakeFuture().isSuccess();
        discard(client);
        discard(server);
        return succeeded;
    }

    /** Uses the pipeline, because the methods of the channel would throw the error of a failed handshake. */
    private static void deliver(EmbeddedChannel from, EmbeddedChannel to) {
        for (Object bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
            to.pipeline().fireChannelRead(bytes).fireChannelReadComplete();
        }
    }

    private static void discard(EmbeddedChannel channel) {
        channel.pipeline().close();
        channel.runPendingTasks();
        channel.releaseInbound();
        channel.releaseOutbound();
    }
}
