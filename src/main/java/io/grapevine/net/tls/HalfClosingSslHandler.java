package io.grapevine.net.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProtocols;
import io.netty.internal.tcnative.SSL;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Lets BoringSSL answer a client that has sent its request and then {@code close_notify}, as TLS 1.3 and the JDK allow.
 *
 * <p>Netty's engine closes both directions when it first sees that alert, and has no option against it. So this handler
 * sets the engine's private flag for "seen" in advance, and reports the alert itself.
 */
final class HalfClosingSslHandler extends SslHandler {

    private static final @Nullable VarHandle RECEIVED_SHUTDOWN = findFlag();

    private final ReferenceCountedOpenSslEngine engine;
    private boolean isInputClosed;

    private HalfClosingSslHandler(ReferenceCountedOpenSslEngine engine) {
        super(engine);
        this.engine = engine;
        Objects.requireNonNull(RECEIVED_SHUTDOWN).set(engine, true);
    }

    /** False with a Netty that lacks the flag, or hides it. */
    static boolean isAvailable() {
        return RECEIVED_SHUTDOWN != null;
    }

    /** The handler to use in place of a new one. One of the JDK needs no replacement. */
    static SslHandler replace(SslHandler unused) {
        return unused.engine() instanceof ReferenceCountedOpenSslEngine engine
                ? new HalfClosingSslHandler(engine)
                : unused;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws SSLException {
        if (isInputClosed) {
            in.skipBytes(in.readableBytes());
            return;
        }
        super.decode(context, in, out);
        long ssl = engine.sslPointer();
        if (ssl != 0 && (SSL.getShutdown(ssl) & SSL.SSL_RECEIVED_SHUTDOWN) != 0) {
            isInputClosed = true;
            context.fireUserEventTriggered(SslCloseCompletionEvent.SUCCESS);
            if (SslProtocols.TLS_v1_2.equals(engine.getSession().getProtocol())) {
                // TLS 1.2 has no half-close (RFC 5246 §7.2.1). The responses that this read produces still leave first.
                context.executor().execute(this::closeOutbound);
            }
        }
    }

    private static @Nullable VarHandle findFlag() {
        try {
            return MethodHandles.privateLookupIn(ReferenceCountedOpenSslEngine.class, MethodHandles.lookup())
                    .findVarHandle(ReferenceCountedOpenSslEngine.class, "receivedShutdown", boolean.class);
        } catch (ReflectiveOperationException | LinkageError e) {
            return null;
        }
    }
}
