package io.grapevine.net.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.grapevine.base.ClusterKey;
import io.grapevine.node.FramePool;
import io.grapevine.protocol.EnvelopeCodec;
import io.grapevine.protocol.MalformedDatagramException;
import io.grapevine.protocol.PlainEnvelope;
import io.grapevine.protocol.RandomMessages;
import io.grapevine.testkit.Fuzz;
import io.grapevine.testkit.Mutator;
import io.grapevine.testkit.TestSize;
import io.vertx.core.buffer.Buffer;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Sends damaged streams: invalid lengths and bodies, and invalid frames with a valid MAC. */
final class FrameMutationLaws {

    private static final long CI_COUNT = TestSize.of(8_000, 60_000, 200_000);
    private static final int MAX_FIRST_BYTES = 4_096;
    private static final int MAX_BYTES = 1 << 16;
    private static final int LENGTH_BYTES = 4;
    private static final int SENDER = 6;
    /** The memory for the reader and a length alone. */
    private static final int MAX_ALLOCATED_AT_ALL = 5 << 10;
    /** Decoding a frame may allocate this much, and in addition a multiple of its length. */
    private static final int MAX_DECODED_AT_ALL = 128 << 10;
    private static final int MAX_ALLOCATED_PER_BYTE = 5;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final EnvelopeCodec CODEC = new EnvelopeCodec("frames", new ClusterKey("a secret"));

    private final byte[][] bodies = bodies();

    @Test
    void damagedStreamsStayWithinTheirMemoryBounds() {
        Fuzz fuzz = new Fuzz("FrameMutationLaws#damagedStreamsStayWithinTheirMemoryBounds", CI_COUNT);
        long[] counts = new long[2];
        fuzz.run(1, (index, random) -> {
            Buffer stream = Buffer.buffer(fuzz.recordInput(stream(random)));
            Reading whole = new Reading();
            whole.read(stream, stream.length());
            Reading cut = new Reading();
            int most = 1 + random.nextInt(200);
            for (int at = 0; at < stream.length() && cut.sound; ) {
                int end = Math.min(stream.length(), at + 1 + random.nextInt(most));
                cut.read(stream.getBuffer(at, end), end);
                at = end;
            }
            assertThat(cut.sound).isEqualTo(whole.sound);
            assertThat(cut.frames).hasSameSizeAs(whole.frames);
            for (int i = 0; i < cut.frames.size(); i++) {
                assertThat(cut.frames.get(i)).isEqualTo(whole.frames.get(i));
            }
            expectBounded(stream, most);
            counts[0] += whole.envelopes;
            counts[1] += whole.sound ? 0 : 1;
        });
        if (fuzz.count() >= CI_COUNT) {
            assertThat(counts[0]).as("frames that could be decoded").isGreaterThan(fuzz.count() / 3);
            assertThat(counts[1]).as("streams that were refused").isBetween(fuzz.count() / 20, fuzz.count() / 2);
        }
    }

    /** The longest frame is far longer than the buffer that is allocated when its length arrives. */
    @Test
    void longFrameAllocatesAtMostFourTimesItsBytes() {
        for (int length : new int[] {4_000, 20_000, MAX_BYTES}) {
            byte[] body = Arrays.copyOf(bodies[0], length);
            Buffer stream = Buffer.buffer().appendInt(bodies[0].length).appendBytes(bodies[0]).appendInt(length).appendBytes(body);
            expectBounded(stream, 1_460);
            expectBounded(stream, stream.length());
        }
    }

    private static void expectBounded(Buffer stream, int pieceBytes) {
        List<Buffer> pieces = new ArrayList<>();
        for (int at = 0; at < stream.length(); at += pieceBytes) {
            pieces.add(stream.getBuffer(at, Math.min(stream.length(), at + pieceBytes)));
        }
        long least = Math.min(allocated(pieces), Math.min(allocated(pieces), allocated(pieces)));
        assertThat(least).as("the least of three runs, so that class loading and new thread buffers do not count")
                .isLessThan(MAX_ALLOCATED_AT_ALL + (long) MAX_ALLOCATED_PER_BYTE * stream.length());
    }

    private static long allocated(List<Buffer> pieces) {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        FrameReader reader = new FrameReader(new FramePool(), CODEC.header()::matches, MAX_FIRST_BYTES, MAX_BYTES);
        boolean sound = true;
        for (int i = 0; i < pieces.size() && sound; i++) {
            sound = reader.read(pieces.get(i), body -> {});
        }
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    /** Reads and decodes a connection's bytes, without a node. */
    private static final class Reading {
        final FrameReader reader = new FrameReader(new FramePool(), CODEC.header()::matches, MAX_FIRST_BYTES, MAX_BYTES);
        final List<byte[]> frames = new ArrayList<>();
        boolean sound = true;
        int envelopes;
        /** The number of messages in the last frame. */
        private int messages;

        void read(Buffer piece, int arrived) {
            sound = reader.read(piece, frame -> frame(frame.body()));
            assertThat(reader.heldBytes()).isLessThanOrEqualTo(Math.max(4_096, 2 * arrived));
            if (!sound) {
                assertThat(reader.heldBytes()).isZero();
            }
        }

        private void frame(byte[] body) {
            assertThat(body.length).isBetween(1, frames.isEmpty() ? MAX_FIRST_BYTES : MAX_BYTES);
            frames.add(body);
            long most = MAX_DECODED_AT_ALL + (long) MAX_ALLOCATED_PER_BYTE * body.length;
            // The first run also loads classes, so it may allocate more.
            boolean within = false;
            for (int run = 0; run < 3 && !within; run++) {
                within = decoding(body) < most;
            }
            assertThat(within).as("allocated at most " + most).isTrue();
            envelopes += messages == 0 ? 0 : 1;
        }

        /** The bytes that decoding allocates. */
        private long decoding(byte[] body) {
            long before = THREADS.getCurrentThreadAllocatedBytes();
            try {
                messages = CODEC.decode(body).messages().size();
            } catch (MalformedDatagramException refused) {
                messages = 0;
            }
            return THREADS.getCurrentThreadAllocatedBytes() - before;
        }
    }

    /** A few frames, some with an invalid body and a valid MAC. Most streams are damaged or cut off as well. */
    private byte[] stream(RandomGenerator random) {
        Buffer stream = Buffer.buffer();
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            byte[] body = any(random);
            if (random.nextInt(3) == 0) {
                body = PlainEnvelope.sealed(CODEC, Mutator.mutate(random, opened(body), SENDER, PlainEnvelope.trailerBytes(body), any(random)));
            }
            stream.appendInt(body.length).appendBytes(body);
        }
        byte[] bytes = stream.getBytes();
        return switch (random.nextInt(4)) {
            case 0 -> Mutator.mutate(random, bytes, 0, 0, any(random));
            case 1 -> Mutator.mutate(random, bytes, 0, bytes.length - LENGTH_BYTES, any(random));
            case 2 -> Arrays.copyOf(bytes, random.nextInt(bytes.length + 1));
            default -> bytes;
        };
    }

    private static byte[] opened(byte[] envelope) {
        try {
            return PlainEnvelope.of(CODEC, envelope);
        } catch (MalformedDatagramException e) {
            throw new AssertionError(e);
        }
    }

    private byte[] any(RandomGenerator random) {
        return bodies[random.nextInt(bodies.length)];
    }

    private static byte[][] bodies() {
        RandomMessages messages = new RandomMessages(new SplittableRandom(8));
        byte[][] bodies = new byte[400][];
        for (int i = 0; i < bodies.length; i++) {
            bodies[i] = CODEC.encode(messages.envelope());
        }
        return bodies;
    }
}
