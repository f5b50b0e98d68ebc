package io.grapevine.strong.sim;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.DefaultChannelId;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/** The node's end of a client's connection, in place of a socket. Like a socket, it delivers nothing while the node has stopped reading. */
final class AcceptedChannel extends AbstractChannel {

    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);
    private static final SocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 6379);

    private final ChannelConfig config = new DefaultChannelConfig(this).setAllocator(HEAP);
    private final Consumer<byte[]> onWritten;
    private final Runnable onClosed;
    /** What the client has sent and the node has not read. An empty array is the end of the input. */
    private final Queue<byte[]> unread = new ArrayDeque<>();
    private boolean isClosed;

    AcceptedChannel(Consumer<byte[]> onWritten, Runnable onClosed) {
        super(null, DefaultChannelId.newInstance());
        this.onWritten = onWritten;
        this.onClosed = onClosed;
    }

    /** Bytes of the client have arrived; none if it has closed the connection. */
    void onArrived(byte[] bytes) {
        unread.add(bytes);
        doBeginRead();
    }

    @Override
    protected void doBeginRead() {
        if (!unread.isEmpty()) {
            eventLoop().execute(this::readOnce);
        }
    }

    private void readOnce() {
        if (isClosed || unread.isEmpty() || !config.isAutoRead()) {
            return;
        }
        byte[] bytes = unread.remove();
        if (bytes.length == 0) {
            pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        } else {
            pipeline().fireChannelRead(Unpooled.wrappedBuffer(bytes));
            pipeline().fireChannelReadComplete();
        }
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer written) {
        for (Object part = written.current(); part != null; part = written.current()) {
            onWritten.accept(ByteBufUtil.getBytes((ByteBuf) part));
            written.remove();
        }
    }

    @Override
    protected void doClose() {
        isClosed = true;
        onClosed.run();
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return !isClosed;
    }

    @Override
    public boolean isActive() {
        return !isClosed;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }

    @Override
    protected SocketAddress localAddress0() {
        return ADDRESS;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return ADDRESS;
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return loop instanceof SimulatedEventLoop;
    }

    @Override
    protected void doBind(SocketAddress address) {
        throw new UnsupportedOperationException();
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
                promise.setFailure(new UnsupportedOperationException());
            }
        };
    }
}
