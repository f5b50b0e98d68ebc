package io.grapevine.http.exchange;

import static io.grapevine.http.exchange.HttpSettings.MAX_HTTP2_STREAMS;

import io.grapevine.net.tls.BufferBudget;
import io.grapevine.net.tls.ReadSize;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Lowers the advertised limits of an HTTP/2 connection while memory is short, so that requests wait in the client. A
 * throttled connection gets an equal share of the {@link RequestQuota} as its number of streams, and each stream may
 * send only as much of its body as needs no lease. For one connection, on its event loop.
 *
 * <p>The limits are not always low, because a small window costs each upload a round trip, and some clients fail
 * instead of waiting for a stream.
 */
final class Http2Throttle {

    private enum State {
        /** The connection has the usual limits. */
        OFF,
        /** Lower limits were sent, and are not acknowledged yet. */
        ANNOUNCED,
        /** As before, and the connection waits in the {@link BurstQueue}. */
        QUEUED,
        /** As before, and it has had its turn. */
        READING_BURST,
        /** The client has acknowledged the limits. */
        ON
    }

    private static final long TICK_MILLIS = 250;
    /** How often the usual limits may return. An unanswered stream that outlives such a period is long-lived. */
    private static final int TICKS_PER_PERIOD = 8;

    private static final BurstQueue QUEUE = BurstQueue.OF_PROCESS;
    private static final BufferBudget BUDGET = BufferBudget.ofProcess();
    private static final AtomicInteger THROTTLED_COUNT = new AtomicInteger();

    private final Channel channel;
    private final Http2Streams streams;
    private State state = State.OFF;
    private @Nullable Future<?> timer;
    private int tickCount;
    private int maxStreams = MAX_HTTP2_STREAMS;
    private boolean hasReachedLimit;
    /** Feeds and blocking commands come on top of the share. Otherwise, they could block their connection forever. */
    private int longLivedCount;
    /** The newest stream at the start of this period, and of the previous one. */
    private int periodStreamId;

    private int oldStreamId;

    Http2Throttle(Channel channel, Http2Streams streams) {
        this.channel = channel;
        this.streams = streams;
        ReadSize.keepSmallWhile(channel, this::needsTurn);
        channel.closeFuture().addListener(closed -> end());
    }

    boolean isOn() {
        return state != State.OFF;
    }

    boolean isQueued() {
        return state == State.QUEUED;
    }

    /** Lowers the limits, unless they are low. */
    void begin() {
        if (state == State.OFF && channel.isActive()) {
            state = State.ANNOUNCED;
            THROTTLED_COUNT.incrementAndGet();
            timer = channel.eventLoop()
                    .scheduleWithFixedDelay(this::onTick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
            longLivedCount = 0;
            advertise(fairStreams());
        }
    }

    /** Whether the next HEADERS or DATA frame may be decoded. If not, the {@link Http2Gate} is resumed later. */
    boolean admits(byte frameType) {
        if (needsTurn()) {
            begin();
            // The first request may be a probe, and fits into what each connection may hold.
            if (frameType == Http2FrameTypes.HEADERS && streams.newestId() == 0) {
                return true;
            }
            if (frameType == Http2FrameTypes.DATA && RequestQuota.hasRoomForUploads() && streams.hasLeasedTransfer()) {
                return true;
            }
            if (state == State.ANNOUNCED) {
                state = State.QUEUED;
                QUEUE.add(this);
            }
            return false;
        }
        if (isOn() && frameType == Http2FrameTypes.HEADERS) {
            int fair = fairStreams();
            if (4 * fair <= 3 * maxStreams) {
                advertise(fair);
            }
            hasReachedLimit |= maxStreams < MAX_HTTP2_STREAMS && streams.openCount() + 1 >= maxStreams;
        }
        return true;
    }

    /** The client has acknowledged all settings. */
    void onAcknowledged() {
        if (state != State.OFF && state != State.ON) {
            state = State.ON;
            QUEUE.remove(this);
        }
    }

    /** An upload has got its lease. Its DATA frames need no turn. */
    void onLeased() {
        if (isQueued()) {
            channel.eventLoop().execute(this::resumeGate);
        }
    }

    /** Called on any thread. */
    void onTurn() {
        try {
            channel.eventLoop().execute(this::readBurst);
        } catch (RejectedExecutionException e) {
            // The connection's node has stopped. Other nodes of this process still use the queue.
        }
    }

    void readBurst() {
        if (state == State.QUEUED) {
            state = State.READING_BURST;
            resumeGate();
        }
    }

    private void resumeGate() {
        ChannelHandlerContext gate = channel.pipeline().context(Http2Gate.class);
        if (gate != null) {
            ((Http2Gate) gate.handler()).resume(gate);
        }
    }

    private boolean needsTurn() {
        return switch (state) {
            case OFF, ANNOUNCED -> isCrowded();
            case QUEUED -> true;
            case READING_BURST, ON -> false;
        };
    }

    private static boolean isCrowded() {
        return RequestQuota.isTight() || !QUEUE.isEmpty();
    }

    private void onTick() {
        if (state == State.QUEUED) {
            QUEUE.advance();
            if (streams.hasLeasedTransfer()) {
                resumeGate();
                QUEUE.prefer(this);
            }
        } else if (state == State.ON && !streams.awaitsAcknowledgement()) {
            reviewLimits();
        }
    }

    private void reviewLimits() {
        boolean isBudgetShort = BUDGET.waitingCount() > 0;
        boolean endsPeriod = ++tickCount % TICKS_PER_PERIOD == 0;
        if (endsPeriod) {
            if (!hasReachedLimit && !isBudgetShort && !isCrowded()) {
                end();
                streams.advertise(MAX_HTTP2_STREAMS, Http2CodecUtil.DEFAULT_WINDOW_SIZE);
                return;
            }
            hasReachedLimit = false;
            oldStreamId = periodStreamId;
            periodStreamId = streams.newestId();
        }
        // A stream that waits for a lease grows old too, but must not make room for more of its kind.
        longLivedCount = streams.longLivedCount(isBudgetShort ? 0 : oldStreamId);
        int fair = fairStreams();
        if (fair > maxStreams && (endsPeriod || longLivedCount >= maxStreams)) {
            advertise(fair);
        }
    }

    private int fairStreams() {
        long share = RequestQuota.of(channel).fairRequestCount(THROTTLED_COUNT.get());
        return (int) Math.min(MAX_HTTP2_STREAMS, share + longLivedCount);
    }

    private void advertise(int count) {
        maxStreams = count;
        streams.advertise(count, BufferBudget.FREE_BYTES);
    }

    private void end() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
            state = State.OFF;
            THROTTLED_COUNT.decrementAndGet();
            QUEUE.remove(this);
        }
    }
}
