package io.grapevine.net.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.function.BooleanSupplier;

/**
 * Sizes the reads from one client's socket. They adapt to what the client sends, up to 64 KiB. While the {@link BufferBudget} is tight they are small,
 * unless memory for them was granted, because a connection has to keep what it has read. For one connection, on its event loop.
 */
public final class ReadSize extends AdaptiveRecvByteBufAllocator {

    private static final int SMALL_BYTES = BufferBudget.FREE_BYTES / 2;

    private final BufferBudget budget = BufferBudget.ofProcess();
    private long grantedBytes;
    private BooleanSupplier mayPause = () -> false;

    /**
     * Netty's own minimum is 64 bytes. After some short requests, a longer one would then take several reads, and the
     * fast path of HTTP, which needs a whole request, would leave it to Vert.x.
     */
    private ReadSize() {
        super(SMALL_BYTES, SMALL_BYTES, DEFAULT_MAXIMUM);
    }

    /** Has to be called before the first read. */
    public static void install(Channel channel) {
        ReadSize reads = new ReadSize();
        // One read, then the event loop serves others. Netty's default is 16 reads, which can be thousands of pipelined requests.
        reads.maxMessagesPerRead(1);
        channel.config().setRecvByteBufAllocator(reads);
    }

    /** Sets for how many of the next bytes from this channel there is memory. */
    public static void grant(Channel channel, long bytes) {
        if (channel.config().getRecvByteBufAllocator() instanceof ReadSize reads) {
            reads.grantedBytes = bytes;
        }
    }

    /** Changes that number, for one of several requests that share the channel. */
    public static void addGrant(Channel channel, long bytes) {
        if (channel.config().getRecvByteBufAllocator() instanceof ReadSize reads) {
            reads.grantedBytes += bytes;
        }
    }

    /** Also keeps the reads small while the connection may be paused for another reason than the budget. */
    public static void keepSmallWhile(Channel channel, BooleanSupplier mayPause) {
        if (channel.config().getRecvByteBufAllocator() instanceof ReadSize reads) {
            reads.mayPause = mayPause;
        }
    }

    @Override
    public ExtendedHandle newHandle() {
        return new LimitedHandle((ExtendedHandle) super.newHandle());
    }

    private final class LimitedHandle extends DelegatingHandle implements ExtendedHandle {

        private final ExtendedHandle adaptive;

        LimitedHandle(ExtendedHandle adaptive) {
            super(adaptive);
            this.adaptive = adaptive;
        }

        @Override
        public int guess() {
            return budget.isTight() || mayPause.getAsBoolean()
                    ? (int) Math.min(adaptive.guess(), Math.max(SMALL_BYTES, grantedBytes))
                    : adaptive.guess();
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return allocator.ioBuffer(guess());
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
            return adaptive.continueReading(mayHaveMore);
        }
    }
}
