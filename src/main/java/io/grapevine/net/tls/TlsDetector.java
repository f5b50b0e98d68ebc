package io.grapevine.net.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks at the first bytes of a connection. A TLS connection waits in the {@link HandshakeQueue}, and is then decrypted
 * for the handlers behind this one. A plain connection is passed on where TLS is optional, and refused elsewhere. For
 * one connection.
 */
public final class TlsDetector extends ByteToMessageDecoder {

    private static final int RECORD_HEADER_BYTES = 5;
    private static final int RECORD_LENGTH_OFFSET = 3;
    /** With Netty's 10 s, a program that opens many connections on a busy machine would have to begin some again. */
    private static final long HANDSHAKE_TIMEOUT_MILLIS = 60_000;

    private final ServerTls tls;
    private final Supplier<ChannelHandler> refusal;
    private @Nullable Runnable queued;

    /** @param refusal makes a handler that tells the client what is wrong and closes the connection */
    public TlsDetector(ServerTls tls, Supplier<ChannelHandler> refusal) {
        this.tls = tls;
        this.refusal = refusal;
        setCumulator(TlsDetector::appendOnHeap);
    }

    /** Whether the client has begun a handshake that waits for its turn. */
    public boolean isQueued() {
        return queued != null;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> out) {
        int bodyBytes = bytes.readableBytes() - RECORD_HEADER_BYTES;
        if (bodyBytes < 0) {
            return;
        }
        if (!SslHandler.isEncrypted(bytes, false)) {
            onPlain(context);
        } else if (bytes.readableBytes() > BufferBudget.FREE_BYTES) {
            // Too much to keep for each waiting connection. A ClientHello with post-quantum keys has half of that.
            startHandshake(context);
        } else if (queued == null && bodyBytes >= bytes.getUnsignedShort(bytes.readerIndex() + RECORD_LENGTH_OFFSET)) {
            queued = () -> startHandshake(context);
            HandshakeQueue.of(context.executor()).add(queued);
        }
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext context) {
        if (queued != null) {
            HandshakeQueue.of(context.executor()).remove(queued);
        }
    }

    private void onPlain(ChannelHandlerContext context) {
        tls.onPlainConnection();
        if (tls.isOptional()) {
            context.pipeline().remove(this);
        } else {
            context.pipeline().replace(this, null, refusal.get());
        }
    }

    private void startHandshake(ChannelHandlerContext context) {
        if (context.channel().isActive()) {
            SslHandler handler = HalfClosingSslHandler.replace(tls.context().newHandler(context.alloc()));
            handler.setHandshakeTimeoutMillis(HANDSHAKE_TIMEOUT_MILLIS);
            if (tls.needsClientCertificate()) {
                context.pipeline().addAfter(context.name(), null, new ClientCertificateWatch(tls, handler));
            }
            context.pipeline().replace(this, null, handler);
        }
    }

    /** The read buffers of a waiting crowd are mostly empty, and would fill the direct memory of a small pod. */
    private static ByteBuf appendOnHeap(ByteBufAllocator allocator, ByteBuf held, ByteBuf read) {
        try {
            return Unpooled.copiedBuffer(held, read);
        } finally {
            held.release();
            read.release();
        }
    }
}
