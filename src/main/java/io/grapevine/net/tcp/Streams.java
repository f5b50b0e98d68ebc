package io.grapevine.net.tcp;

import io.grapevine.base.Address;
import io.grapevine.driver.NumericAddress;
import io.grapevine.driver.StreamHandler;
import io.grapevine.driver.StreamTransport;
import io.grapevine.node.Frame;
import io.grapevine.node.FrameCodec;
import io.grapevine.node.FramePool;
import io.grapevine.node.StreamCommand;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.ConnectException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's TCP connections, those that it opens and those that it accepts, on one event loop.
 *
 * <p>Complete frames go to the node, and the node's commands are executed in their order. The node gives odd numbers to
 * the connections that it opens; accepted ones get even numbers. The node hears of the end of a stream exactly once,
 * unless it has closed the stream itself.
 *
 * <p>No peer can delay another one. A peer that is slow, silent or sends invalid data uses at most what {@link
 * StreamLimits} allows, and is then closed.
 */
public final class Streams implements StreamTransport {

    private static final Logger LOG = LoggerFactory.getLogger(Streams.class);

    /** How often the node hears that a frame is still being decoded. */
    private static final long PROGRESS_MILLIS = 1_000;

    private final Vertx vertx;
    private final Context context;
    private final StreamLimits limits;
    private final NetServer server;
    private final NetClient client;
    private final StreamCounters counters = new StreamCounters();
    private final ConcurrentLinkedQueue<Runnable> commands = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final FramePool pool = new FramePool();
    private final OpenStreams streams;
    private final LongFrames longFrames;
    private @Nullable StreamHandler input;
    private @Nullable BiConsumer<NetSocket, Buffer> otherProtocol;
    private long lastAccepted;

    /**
     * @param context the event loop for all connections; the caller must be on it
     * @param maxFrameBytes the longest frame body that is accepted
     */
    public Streams(Vertx vertx, Context context, int maxFrameBytes) {
        this(vertx, context, StreamLimits.of(maxFrameBytes));
    }

    Streams(Vertx vertx, Context context, StreamLimits limits) {
        this.vertx = vertx;
        this.context = context;
        this.limits = limits;
        this.streams = new OpenStreams(limits);
        this.longFrames = new LongFrames(context, limits.maxCodingBytes());
        int idleMillis = (int) limits.idle().toMillis();
        this.server = vertx.createNetServer(
                new NetServerOptions().setIdleTimeout(idleMillis).setIdleTimeoutUnit(TimeUnit.MILLISECONDS));
        NetClientOptions clientOptions = new NetClientOptions().setConnectTimeout((int) limits.connect().toMillis());
        clientOptions.setIdleTimeout(idleMillis).setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
        this.client = vertx.createNetClient(clientOptions);
        server.connectHandler(this::onAccepted);
        server.exceptionHandler(e -> LOG.debug("a connection failed while it was being accepted", e));
    }

    /**
     * Starts to listen.
     *
     * @return the port. Connections that come before {@link #start} are closed at once.
     */
    public Future<Integer> listen(String host, int port) {
        return server.listen(port, host).map(NetServer::actualPort);
    }

    /** Sets the handler that gets the frames. */
    public void start(StreamHandler input) {
        this.input = input;
    }

    /**
     * Sets who takes over accepted connections that begin with the four bytes {@code ff ff ff ff} instead of a frame. It gets the socket, without
     * handlers and timeouts, and what has arrived behind these bytes. The limits of this class do not hold for such connections.
     */
    public void onOtherProtocol(BiConsumer<NetSocket, Buffer> handler) {
        this.otherProtocol = handler;
    }

    /** Stops accepting, and closes all connections. */
    public Future<Void> close() {
        return server.close().eventually(client::close);
    }

    public StreamCounters counters() {
        return counters;
    }

    // ---- for the driver, on any thread

    @Override
    public void execute(StreamCommand command) {
        enqueue(() -> executeNow(command));
    }

    @Override
    public void closeOlderThan(long epoch) {
        enqueue(() -> {
            for (Stream stream : streams.all()) {
                if (stream.epoch() < epoch) {
                    end(stream);
                }
            }
        });
    }

    private void enqueue(Runnable command) {
        commands.add(command);
        if (scheduled.compareAndSet(false, true)) {
            context.runOnContext(ignored -> {
                scheduled.set(false);
                for (Runnable next = commands.poll(); next != null; next = commands.poll()) {
                    next.run();
                }
            });
        }
    }

    // ---- on the event loop

    private void executeNow(StreamCommand command) {
        if (command instanceof StreamCommand.Open open) {
            open(open.stream(), open.to());
            return;
        }
        Stream stream = streams.get(command.stream());
        if (stream != null) {
            stream.commands().add(command);
            executeNext(stream);
        }
    }

    /** Executes the commands for a stream in their order. While a long frame is on its way, the others wait. */
    private void executeNext(Stream stream) {
        while (!stream.isClosed() && !stream.isSendingLong() && !stream.commands().isEmpty()) {
            StreamCommand command = stream.commands().remove();
            if (command instanceof StreamCommand.Send send && send.isSlow()) {
                stream.setSendingLong(true);
                longFrames.send(stream, send).onComplete(sent -> {
                    stream.setSendingLong(false);
                    if (sent.succeeded()) {
                        onSent(stream, send.frame().length());
                        executeNext(stream);
                    } else if (!stream.isPaused()) {
                        end(stream);
                    } else {
                        // The node still gets the frames that have arrived.
                        stream.setEnded();
                    }
                });
            } else if (command instanceof StreamCommand.Send send) {
                int length = send.frame().length();
                stream.send(send.frame());
                onSent(stream, length);
            } else {
                forget(stream);
                stream.close();
            }
        }
    }

    private void onSent(Stream stream, int length) {
        counters.framesSent.increment();
        counters.bytesSent.add(length);
        notifyWhenWritable(stream);
    }

    private void open(long number, Address to) {
        StreamHandler node = input;
        if (node == null) {
            return;
        }
        if (number % 2 == 0 || !streams.mayOpen(number) || !NumericAddress.isNumeric(to.host())) {
            LOG.debug("stream {} to {} cannot be opened", number, to);
            counters.openFailures.increment();
            node.onStreamClosed(number);
            return;
        }
        Stream stream = new Stream(number, node.epoch(), null,
                new FrameReader(pool, node::isValidStart, limits.maxFrameBytes(), limits.maxFrameBytes()));
        streams.add(stream);
        client.connect(SocketAddress.inetSocketAddress(to.port(), to.host())).onComplete(connected -> {
            if (stream.isClosed()) {
                if (connected.succeeded()) {
                    connected.result().close();
                }
            } else if (connected.failed() && isRefusal(connected.cause())) {
                counters.openFailures.increment();
                forget(stream);
                stream.abort();
                node.onStreamRefused(number);
            } else if (connected.failed()) {
                counters.openFailures.increment();
                end(stream);
            } else {
                counters.opened.increment();
                begin(stream, connected.result(), node);
                node.onStreamWritable(number);
            }
        });
    }

    /** Only the message tells a refusal from a timeout or a missing route. A translated one counts as those do. */
    private static boolean isRefusal(Throwable failure) {
        return failure instanceof ConnectException && String.valueOf(failure.getMessage()).contains("refused");
    }

    private void onAccepted(NetSocket socket) {
        StreamHandler node = input;
        Address from = remote(socket);
        if (node == null || from == null || !isRoomFor(from.host())) {
            counters.refused.increment();
            socket.close();
            return;
        }
        counters.accepted.increment();
        lastAccepted += 2;
        Stream stream = new Stream(lastAccepted, node.epoch(), from.host(),
                new FrameReader(pool, node::isValidStart, limits.maxFirstFrameBytes(), limits.maxFrameBytes()));
        streams.add(stream);
        stream.setFirstFrameTimer(vertx.setTimer(limits.firstFrame().toMillis(), timer -> {
            counters.tooSlow.increment();
            end(stream);
        }));
        node.onStreamAccepted(stream.number(), from);
        begin(stream, socket, node);
    }

    /**
     * Whether there is room for another connection from this host. If not, the oldest connection that has sent no
     * complete frame is closed to make room. Otherwise a sender without the secret could occupy all connections and
     * keep members out.
     */
    private boolean isRoomFor(String host) {
        if (streams.mayAccept(host)) {
            return true;
        }
        Stream idle = streams.oldestWithoutFrame(host);
        if (idle != null) {
            counters.refused.increment();
            end(idle);
        }
        return idle != null;
    }

    private void begin(Stream stream, NetSocket socket, StreamHandler node) {
        stream.connected(socket);
        socket.exceptionHandler(e -> LOG.debug("stream {} failed", stream.number(), e));
        socket.closeHandler(ignored -> {
            stream.setEnded();
            endIfDone(stream);
        });
        // For an ordinary handler, Vert.x would first copy each piece to the heap.
        ((NetSocketInternal) socket).messageHandler(message -> {
            ByteBuf piece = (ByteBuf) message;
            try {
                onPiece(stream, socket, BufferInternal.buffer(piece), node);
            } finally {
                piece.release();
            }
        });
    }

    private void onPiece(Stream stream, NetSocket socket, Buffer piece, StreamHandler node) {
        if (stream.isClosed()) {
            return;
        }
        counters.bytesReceived.add(piece.length());
        boolean sound = stream.reader().read(piece, frame -> onFrame(stream, frame, node));
        Buffer rest = stream.reader().rest();
        BiConsumer<NetSocket, Buffer> other = otherProtocol;
        if (rest != null && other != null && stream.acceptedFrom() != null) {
            forget(stream);
            stream.release();
            ((NetSocketInternal) socket).messageHandler(null);
            node.onStreamClosed(stream.number());
            other.accept(socket, rest);
        } else if (!sound) {
            counters.malformed.increment();
            end(stream);
        } else if (!streams.hasRoomForFrameOf(stream)) {
            counters.refused.increment();
            end(stream);
        } else if (stream.reader().heldBytes() > 0) {
            if (stream.isProgress(piece.length())) {
                node.onProgress(stream.number());
            }
            Stream largest = streams.largestAboveLimit();
            if (largest != null) {
                counters.malformed.increment();
                end(largest);
            }
        }
    }

    private void onFrame(Stream stream, Frame frame, StreamHandler node) {
        if (stream.isClosed()) {
            return;
        }
        counters.framesReceived.increment();
        stopFirstFrameTimer(stream);
        stream.keep(frame);
        passOn(stream, node);
    }

    /** Passes the frames that have arrived to the node, in their order. Long ones are decoded on another thread before, and the others wait. */
    private void passOn(Stream stream, StreamHandler node) {
        for (Frame next = stream.nextFrame(); next != null; next = stream.nextFrame()) {
            Frame frame = next;
            int length = frame.length();
            if (!FrameCodec.isLong(frame)) {
                stream.passed(length);
                passOn(stream, node, frame);
                frame.release();
            } else {
                stream.pause();
                node.onProgress(stream.number());
                long timer = vertx.setPeriodic(PROGRESS_MILLIS, id -> node.onProgress(stream.number()));
                longFrames.decode(length, () -> stream.isClosed() ? frame : node.decode(frame)).onComplete(decoded -> {
                    vertx.cancelTimer(timer);
                    stream.passed(length);
                    stream.resume();
                    passOn(stream, node, decoded.succeeded() ? decoded.result() : frame);
                    passOn(stream, node);
                    endIfDone(stream);
                });
            }
        }
    }

    private void passOn(Stream stream, StreamHandler node, Frame frame) {
        if (!stream.isClosed() && !node.onFrame(stream.epoch(), stream.number(), frame)) {
            end(stream);
        }
    }

    /**
     * Tells the node in a later event-loop iteration that there is room for more. At most one such notice is pending.
     */
    private void notifyWhenWritable(Stream stream) {
        if (stream.isNoticeDue() || !stream.isConnected()) {
            return;
        }
        stream.setNoticeDue(true);
        if (stream.isFull()) {
            stream.onDrain(() -> notice(stream));
        } else {
            context.runOnContext(ignored -> notice(stream));
        }
    }

    private void notice(Stream stream) {
        stream.setNoticeDue(false);
        StreamHandler node = input;
        if (stream.isClosed() || node == null) {
            return;
        }
        if (stream.isFull()) {
            notifyWhenWritable(stream);
        } else {
            node.onStreamWritable(stream.number());
        }
    }

    /** Tells the node that the other side has closed a stream, once it has all frames from there. */
    private void endIfDone(Stream stream) {
        if (stream.isEnded() && !stream.isPaused()) {
            end(stream);
        }
    }

    /** Closes a stream for a reason other than the node's command, and tells the node once. */
    private void end(Stream stream) {
        if (stream.isClosed()) {
            return;
        }
        forget(stream);
        stream.abort();
        StreamHandler node = input;
        if (node != null) {
            node.onStreamClosed(stream.number());
        }
    }

    private void forget(Stream stream) {
        stopFirstFrameTimer(stream);
        streams.remove(stream);
        longFrames.stopSending(stream);
    }

    private void stopFirstFrameTimer(Stream stream) {
        if (stream.firstFrameTimer() >= 0) {
            vertx.cancelTimer(stream.firstFrameTimer());
            stream.setFirstFrameTimer(-1);
        }
    }

    private static @Nullable Address remote(NetSocket socket) {
        String host = socket.remoteAddress() == null ? null : socket.remoteAddress().hostAddress();
        int port = host == null ? 0 : socket.remoteAddress().port();
        return host == null || port < 1 ? null : NumericAddress.of(host, port);
    }
}
