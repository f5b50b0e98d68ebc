package io.grapevine.net.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.base.Address;
import io.grapevine.driver.StreamHandler;
import io.grapevine.node.Frame;
import io.grapevine.node.Outputs;
import io.grapevine.node.StreamCommand;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Slow;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@Slow
class StreamsTest {

    private static final int MAX_FRAME_BYTES = 1 << 20;
    private static final StreamLimits SHORT = new StreamLimits(
            MAX_FRAME_BYTES, MAX_FRAME_BYTES, MAX_FRAME_BYTES, MAX_FRAME_BYTES, MAX_FRAME_BYTES, 6, 4, 3,
            Duration.ofMillis(600), Duration.ofMillis(300), Duration.ofMillis(500));

    private final Vertx vertx = Vertx.vertx();
    private final List<AutoCloseable> toClose = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : toClose) {
            each.close();
        }
        vertx.close().toCompletionStage().toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS);
    }

    /** One node's side: records everything, and answers as the test wants. */
    private final class Side implements StreamHandler {
        final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
        final BlockingQueue<byte[]> frames = new LinkedBlockingQueue<>();
        final ConcurrentHashMap<Long, Boolean> once = new ConcurrentHashMap<>();
        final Streams streams;
        final int port;
        final AtomicInteger decoded = new AtomicInteger();
        final AtomicInteger progress = new AtomicInteger();
        volatile Runnable onDecode = () -> {};
        volatile long epoch;
        volatile BiConsumer<Long, byte[]> onFrame = (stream, body) -> {};
        volatile BiConsumer<Long, Streams> onWritable = (stream, streams) -> {};

        Side(StreamLimits limits) throws Exception {
            this(limits, 0);
        }

        Side(StreamLimits limits, int wanted) throws Exception {
            Context context = vertx.getOrCreateContext();
            streams = new Streams(vertx, context, limits);
            streams.start(this);
            port = streams.listen("127.0.0.1", wanted).toCompletionStage().toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS);
        }

        Address address() {
            return new Address("127.0.0.1", port);
        }

        @Override
        public boolean isValidStart(byte[] body, int from, int to) {
            return true;
        }

        @Override
        public long epoch() {
            return epoch;
        }

        @Override
        public void onStreamAccepted(long stream, Address from) {
            assertThat(from.host()).isEqualTo("127.0.0.1");
            assertThat(once.put(stream, true)).isNull();
            heard.add("accepted " + stream);
        }

        @Override
        public Frame decode(Frame frame) {
            assertThat(Context.isOnEventLoopThread()).isFalse();
            decoded.incrementAndGet();
            onDecode.run();
            return frame;
        }

        @Override
        public boolean onFrame(long epoch, long stream, Frame frame) {
            byte[] body = frame.body();
            if (epoch != this.epoch) {
                heard.add("stale " + stream);
                return false;
            }
            frames.add(body);
            onFrame.accept(stream, body);
            return true;
        }

        @Override
        public void onProgress(long stream) {
            progress.incrementAndGet();
        }

        @Override
        public void onStreamWritable(long stream) {
            heard.add("writable " + stream);
            onWritable.accept(stream, streams);
        }

        @Override
        public void onStreamClosed(long stream) {
            heard.add("closed " + stream);
        }

        void expect(String what) throws InterruptedException {
            assertThat(heard.poll(5, TimeUnit.SECONDS)).isEqualTo(what);
        }
    }

    private Socket connect(Side side) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), side.port);
        socket.setSoTimeout(Patience.MILLIS);
        toClose.add(socket);
        return socket;
    }

    private static void expectEnd(Socket socket) throws IOException {
        try {
            while (socket.getInputStream().read() >= 0) {
                // Skip what the node sent before it closed the stream.
            }
        } catch (SocketException e) {
            assertThat(e).hasMessageContaining("reset");
        }
    }

    /** The node may close the stream before it has read all bytes. */
    private static void writeAndExpectEnd(Socket socket, int length) throws IOException {
        try {
            socket.getOutputStream().write(new byte[length]);
        } catch (SocketException e) {
            assertThat(e.getMessage()).containsAnyOf("reset", "Broken pipe");
        }
        expectEnd(socket);
    }

    private static byte[] filled(int length, int with) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) with);
        return bytes;
    }

    @Test
    void carriesFramesBothWaysInOrder() throws Exception {
        Side one = new Side(StreamLimits.of(MAX_FRAME_BYTES));
        Side other = new Side(StreamLimits.of(MAX_FRAME_BYTES));
        other.onFrame = (stream, body) -> other.streams.execute(Outputs.send(stream, body));
        one.streams.execute(new StreamCommand.Open(1, other.address()));
        one.expect("writable 1");
        other.expect("accepted 2");
        for (int length : new int[] {1, 65_535, 65_536, 65_537, 200_000, MAX_FRAME_BYTES, 5}) {
            one.streams.execute(Outputs.send(1, filled(length, length)));
        }
        for (int length : new int[] {1, 65_535, 65_536, 65_537, 200_000, MAX_FRAME_BYTES, 5}) {
            assertThat(one.frames.poll(Patience.SECONDS, TimeUnit.SECONDS)).isEqualTo(filled(length, length));
        }
        assertThat(one.streams.counters().framesSent()).isEqualTo(7);
        assertThat(one.decoded).as("long frames, which were decoded ahead").hasValue(1);
        assertThat(one.progress).hasPositiveValue();
        one.streams.execute(new StreamCommand.Close(1));
        await().until(() -> other.heard.contains("closed 2"));
        assertThat(one.heard).doesNotContain("closed 1");
    }

    @Test
    void reportsOnceThatAStreamIsWritableAgain() throws Exception {
        Side one = new Side(StreamLimits.of(MAX_FRAME_BYTES));
        try (ServerSocket slow = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            one.streams.execute(new StreamCommand.Open(1, new Address("127.0.0.1", slow.getLocalPort())));
            Socket socket = slow.accept();
            toClose.add(socket);
            one.expect("writable 1");
            int sent = 0;
            do {
                one.streams.execute(Outputs.send(1, new byte[MAX_FRAME_BYTES]));
                sent++;
            } while ("writable 1".equals(one.heard.poll(300, TimeUnit.MILLISECONDS)));
            assertThat(sent).as("frames that the system accepted").isBetween(2, 64);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            for (int i = 0; i < sent; i++) {
                assertThat(in.readInt()).isEqualTo(MAX_FRAME_BYTES);
                in.skipNBytes(MAX_FRAME_BYTES);
            }
            one.expect("writable 1");
            assertThat(one.heard.poll(100, TimeUnit.MILLISECONDS)).isNull();
        }
    }

    @Test
    void sendsQueuedFramesBeforeClosing() throws Exception {
        Side one = new Side(holding(MAX_FRAME_BYTES));
        Side other = new Side(holding(MAX_FRAME_BYTES));
        one.onWritable = (stream, streams) -> {
            streams.execute(Outputs.send(stream, filled(MAX_FRAME_BYTES, 7)));
            streams.execute(new StreamCommand.Close(stream));
        };
        one.streams.execute(new StreamCommand.Open(3, other.address()));
        assertThat(other.frames.poll(Patience.SECONDS, TimeUnit.SECONDS)).isEqualTo(filled(MAX_FRAME_BYTES, 7));
        await().until(() -> other.heard.contains("closed 2"));
        assertThat(one.heard).containsExactly("writable 3");
    }

    @Test
    void aLongFrameWaitsForMemoryUntilAStalledPeerHasGone() throws Exception {
        Side one = new Side(holding(MAX_FRAME_BYTES));
        Side other = new Side(holding(MAX_FRAME_BYTES));
        AtomicInteger encoded = new AtomicInteger();
        try (Socket stalled = connect(one)) {
            sendFrame(stalled, one);
            // More than the buffers of both sockets hold.
            one.streams.execute(Outputs.sendLong(2, 32 << 20, () -> new byte[32 << 20]));
            assertThat(stalled.getInputStream().read()).isEqualTo(2);

            one.streams.execute(new StreamCommand.Open(1, other.address()));
            await().until(() -> one.heard.contains("writable 1"));
            one.streams.execute(Outputs.sendLong(1, MAX_FRAME_BYTES, () -> {
                encoded.incrementAndGet();
                return filled(MAX_FRAME_BYTES, 7);
            }));
            one.streams.execute(Outputs.send(1, filled(10, 8)));
            sendFrame(connect(one), one);
            assertThat(encoded).hasValue(0);
        }
        assertThat(other.frames.poll(Patience.SECONDS, TimeUnit.SECONDS)).isEqualTo(filled(MAX_FRAME_BYTES, 7));
        assertThat(other.frames.poll(Patience.SECONDS, TimeUnit.SECONDS)).isEqualTo(filled(10, 8));
    }

    @Test
    void closesConnectionsWithoutACompleteFrame() throws Exception {
        Side side = new Side(SHORT);
        Socket silent = connect(side);
        Socket trickling = connect(side);
        trickling.getOutputStream().write(new byte[] {0, 0, 0});
        expectEnd(silent);
        expectEnd(trickling);
        assertThat(side.streams.counters().tooSlow()).isEqualTo(2);
        await().until(() -> side.heard.contains("closed 2") && side.heard.contains("closed 4"));
    }

    @Test
    void closesIdleConnections() throws Exception {
        Side side = new Side(SHORT);
        side.onFrame = (stream, body) -> {
            for (int i = 0; i < 16; i++) {
                side.streams.execute(Outputs.send(stream, new byte[MAX_FRAME_BYTES]));
            }
        };
        Socket deaf = connect(side);
        new DataOutputStream(deaf.getOutputStream()).write(new byte[] {0, 0, 0, 1, 9});
        await().until(() -> side.heard.contains("closed 2"));
    }

    @Test
    void closesConnectionsWithInvalidLengths() throws Exception {
        Side side = new Side(SHORT);
        Socket browser = connect(side);
        browser.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
        expectEnd(browser);
        assertThat(side.streams.counters().malformed()).isEqualTo(1);
        assertThat(side.frames).isEmpty();
        side.expect("accepted 2");
        side.expect("closed 2");
        assertThat(side.heard).isEmpty();
    }

    @Test
    void closesTheConnectionThatHoldsMostMemory() throws Exception {
        Side side = new Side(holding(100_000));
        Socket greedy = connect(side);
        DataOutputStream out = new DataOutputStream(greedy.getOutputStream());
        Socket modest = connect(side);
        DataOutputStream small = new DataOutputStream(modest.getOutputStream());
        small.writeInt(8_000);
        small.write(new byte[7_999]);
        out.writeInt(MAX_FRAME_BYTES);
        writeAndExpectEnd(greedy, 110_000);
        small.write(1);
        assertThat(side.frames.poll(5, TimeUnit.SECONDS)).hasSize(8_000);
        assertThat(side.streams.counters().malformed()).isEqualTo(1);
    }

    @Test
    void countsTheMemoryOfFramesThatWaitToBeDecoded() throws Exception {
        Side side = new Side(holding(500_000));
        CountDownLatch free = new CountDownLatch(1);
        side.onDecode = () -> {
            try {
                assertThat(free.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        };
        DataOutputStream first = new DataOutputStream(connect(side).getOutputStream());
        first.writeInt(400_000);
        first.write(new byte[400_000]);
        await().until(() -> side.decoded.get() == 1);
        Socket greedy = connect(side);
        DataOutputStream second = new DataOutputStream(greedy.getOutputStream());
        second.writeInt(400_000);
        writeAndExpectEnd(greedy, 200_000);
        free.countDown();
        assertThat(side.frames.poll(Patience.SECONDS, TimeUnit.SECONDS)).hasSize(400_000);
        assertThat(side.heard).contains("closed 4").doesNotContain("closed 2");
    }

    @Test
    void refusesASecondLargeFrameByItsLengthAndFinishesTheFirst() throws Exception {
        int length = 4 << 20;
        Side side = new Side(new StreamLimits(length, 1_000, 4L * length, length / 2, length, 6, 4, 3,
                Patience.TIME.multipliedBy(2), Patience.TIME, Patience.TIME));
        Socket first = connect(side);
        sendFrame(first, side);
        Socket second = connect(side);
        sendFrame(second, side);
        new DataOutputStream(first.getOutputStream()).writeInt(length);
        first.getOutputStream().write(new byte[length - 1]);
        Patience.soon().until(() -> side.progress.get() > 0);

        new DataOutputStream(second.getOutputStream()).writeInt(length);
        writeAndExpectEnd(second, 1);

        first.getOutputStream().write(0);
        assertThat(side.frames.poll(Patience.SECONDS, TimeUnit.SECONDS)).hasSize(length);
    }

    @Test
    void decodingWaitsForTheMemoryOfAFrameThatIsBeingSent() throws Exception {
        Side side = new Side(holding(MAX_FRAME_BYTES));
        try (Socket stalled = connect(side)) {
            sendFrame(stalled, side);
            side.streams.execute(Outputs.sendLong(2, 32 << 20, () -> new byte[32 << 20]));
            assertThat(stalled.getInputStream().read()).isEqualTo(2);

            DataOutputStream out = new DataOutputStream(connect(side).getOutputStream());
            out.writeInt(400_000);
            out.write(new byte[400_000]);
            // The second notice says that the frame is still waiting.
            Patience.soon().until(() -> side.progress.get() > 1 || side.decoded.get() > 0);
            assertThat(side.decoded).hasValue(0);
        }
        assertThat(side.frames.poll(Patience.SECONDS, TimeUnit.SECONDS)).hasSize(400_000);
    }

    @Test
    void firstFrameOfAnAcceptedConnectionMustBeShort() throws Exception {
        Side side = new Side(new StreamLimits(MAX_FRAME_BYTES, 1_000, MAX_FRAME_BYTES, MAX_FRAME_BYTES,
                MAX_FRAME_BYTES, 6, 4, 3, Duration.ofSeconds(10), Duration.ofSeconds(10), Duration.ofMillis(500)));
        Socket stranger = connect(side);
        new DataOutputStream(stranger.getOutputStream()).writeInt(1_001);
        expectEnd(stranger);
        assertThat(side.streams.counters().malformed()).isEqualTo(1);
        Socket member = connect(side);
        DataOutputStream out = new DataOutputStream(member.getOutputStream());
        out.writeInt(1_000);
        out.write(new byte[1_000]);
        assertThat(side.frames.poll(5, TimeUnit.SECONDS)).hasSize(1_000);
        out.writeInt(MAX_FRAME_BYTES);
        out.write(new byte[MAX_FRAME_BYTES]);
        assertThat(side.frames.poll(5, TimeUnit.SECONDS)).hasSize(MAX_FRAME_BYTES);

        Side asker = new Side(SHORT);
        side.onFrame = (stream, body) -> side.streams.execute(Outputs.send(stream, filled(5_000, 1)));
        asker.streams.execute(new StreamCommand.Open(1, side.address()));
        asker.expect("writable 1");
        asker.streams.execute(Outputs.send(1, new byte[10]));
        assertThat(asker.frames.poll(5, TimeUnit.SECONDS)).as("opened connections have no lower first limit").hasSize(5_000);
    }

    private static StreamLimits holding(long maxHeldBytes) {
        return new StreamLimits(
                MAX_FRAME_BYTES, MAX_FRAME_BYTES, maxHeldBytes, maxHeldBytes, MAX_FRAME_BYTES, 6, 4, 3,
                Duration.ofSeconds(10), Duration.ofSeconds(10), Duration.ofMillis(500));
    }

    @Test
    void limitsTheConnectionsPerAddress() throws Exception {
        Side side = new Side(holding(MAX_FRAME_BYTES));
        List<Socket> taken = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            taken.add(connect(side));
            sendFrame(taken.get(i), side);
        }
        expectEnd(connect(side));
        assertThat(side.streams.counters().refused()).isEqualTo(1);
        taken.get(0).close();
        await().until(() -> side.heard.contains("closed 2"));
        sendFrame(connect(side), side);
    }

    @Test
    void connectionsWithoutAFrameMakeRoomForNewOnes() throws Exception {
        Side side = new Side(holding(MAX_FRAME_BYTES));
        Socket member = connect(side);
        sendFrame(member, side);
        List<Socket> silent = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            silent.add(connect(side));
            silent.get(i).getOutputStream().write(new byte[] {0, 0, 0});
        }
        await().until(() -> side.once.size() == 4);
        sendFrame(connect(side), side);
        expectEnd(silent.get(0));
        sendFrame(member, side);
        assertThat(side.heard).contains("closed 4").doesNotContain("closed 2", "closed 6", "closed 8");
    }

    private static void sendFrame(Socket socket, Side side) throws Exception {
        new DataOutputStream(socket.getOutputStream()).write(new byte[] {0, 0, 0, 1, 9});
        assertThat(side.frames.poll(5, TimeUnit.SECONDS)).isEqualTo(new byte[] {9});
    }

    @Test
    void slowPeerDoesNotDelayOthers() throws Exception {
        Side side = new Side(holding(MAX_FRAME_BYTES));
        Socket stalled = connect(side);
        DataOutputStream half = new DataOutputStream(stalled.getOutputStream());
        half.writeInt(MAX_FRAME_BYTES);
        half.write(new byte[1_000]);
        connect(side);
        Side good = new Side(SHORT);
        good.onWritable = (stream, streams) -> streams.execute(Outputs.send(stream, new byte[] {1, 2, 3}));
        good.streams.execute(new StreamCommand.Open(1, side.address()));
        assertThat(side.frames.poll(5, TimeUnit.SECONDS)).isEqualTo(new byte[] {1, 2, 3});
    }

    @Test
    void reportsAStreamThatCouldNotBeOpened() throws Exception {
        Side side = new Side(SHORT);
        int closedPort = Ports.free(1).get(0);
        side.streams.execute(new StreamCommand.Open(1, new Address("127.0.0.1", closedPort)));
        side.expect("closed 1");
        side.streams.execute(new StreamCommand.Open(3, new Address("not-a-number", 80)));
        side.expect("closed 3");
        side.streams.execute(new StreamCommand.Open(4, new Address("127.0.0.1", closedPort)));
        side.expect("closed 4");
        assertThat(side.streams.counters().openFailures()).isEqualTo(3);
    }

    @Test
    void limitsTheConnectionsThatItOpens() throws Exception {
        Side side = new Side(SHORT);
        Side other = new Side(holding(MAX_FRAME_BYTES));
        for (long stream = 1; stream <= 7; stream += 2) {
            side.streams.execute(new StreamCommand.Open(stream, other.address()));
        }
        await().until(() -> side.heard.contains("closed 7"));
        side.streams.execute(new StreamCommand.Close(1));
        side.streams.execute(new StreamCommand.Open(9, other.address()));
        await().until(() -> side.heard.contains("writable 9"));
    }

    @Test
    void closesStreamsThatWereOpenedBeforeAPause() throws Exception {
        Side one = new Side(holding(MAX_FRAME_BYTES));
        Side other = new Side(holding(MAX_FRAME_BYTES));
        one.streams.execute(new StreamCommand.Open(1, other.address()));
        one.expect("writable 1");
        other.expect("accepted 2");
        other.epoch = 1;
        one.streams.execute(Outputs.send(1, new byte[] {1}));
        other.expect("stale 2");
        other.expect("closed 2");
        await().until(() -> one.heard.contains("closed 1"));

        one.heard.clear();
        one.streams.execute(new StreamCommand.Open(3, other.address()));
        other.expect("accepted 4");
        one.epoch = 1;
        one.streams.closeOlderThan(1);
        await().until(() -> one.heard.contains("closed 3"));
        other.expect("closed 4");
    }

    @Test
    void closeEndsAllConnections() throws Exception {
        Side side = new Side(SHORT, Ports.free(1).get(0));
        Socket socket = connect(side);
        await().until(() -> side.once.size() == 1);
        side.streams.close().toCompletionStage().toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS);
        expectEnd(socket);
        // With io_uring, the kernel closes the port a moment after the future completes.
        await().ignoreExceptionsInstanceOf(BindException.class).until(() -> {
            try (ServerSocket again = new ServerSocket(side.port, 1, InetAddress.getLoopbackAddress())) {
                return again.isBound();
            }
        });
    }

    /** Blobs have a protocol of their own on the same port. */
    @Test
    void passesOnConnectionsThatBeginWithNoFrame() throws Exception {
        Side side = new Side(SHORT);
        BlockingQueue<String> taken = new LinkedBlockingQueue<>();
        side.streams.onOtherProtocol((socket, rest) -> {
            taken.add("taken with " + rest.length());
            socket.handler(socket::write);
            socket.write(rest);
        });
        try (Socket socket = new Socket("127.0.0.1", side.port)) {
            socket.getOutputStream().write(new byte[] {-1, -1, -1, -1, 'a'});
            assertThat(socket.getInputStream().read()).isEqualTo('a');
            assertThat(taken.poll(5, TimeUnit.SECONDS)).isEqualTo("taken with 1");
            assertThat(side.heard.poll(5, TimeUnit.SECONDS)).isEqualTo("accepted 2");
            assertThat(side.heard.poll(5, TimeUnit.SECONDS)).isEqualTo("closed 2");
            socket.getOutputStream().write('b');
            assertThat(socket.getInputStream().read()).isEqualTo('b');
        }
    }

    @Test
    void closesSuchConnectionsIfNobodyTakesThem() throws Exception {
        Side side = new Side(SHORT);
        try (Socket socket = new Socket("127.0.0.1", side.port)) {
            socket.getOutputStream().write(new byte[] {-1, -1, -1, -1});
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }
}
