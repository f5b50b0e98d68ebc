package io.grapevine.net.tls;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.OptionalSslHandler;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks at the first bytes of a connection: TLS is decrypted for the handlers behind this one. A plain connection is passed on where TLS is
 * optional, and refused elsewhere. For one connection.
 */
public final class TlsDetector extends OptionalSslHandler {

    private final ServerTls tls;
    private final Supplier<ChannelHandler> refusal;

    /** @param refusal makes a handler that tells the client what is wrong and closes the connection */
    public TlsDetector(ServerTls tls, Supplier<ChannelHandler> refusal) {
        super(tls.context());
        this.tls = tls;
        this.refusal = refusal;
    }

    @Override
    protected @Nullable ChannelHandler newNonSslHandler(ChannelHandlerContext context) {
        tls.onPlainConnection();
        return tls.isOptional() ? null : refusal.get();
    }
}
