package io.grapevine.net.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.node.Frame;
import io.grapevine.node.FramePool;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameReaderTest {

    private static final int MAX = 1 << 20;

    private final FrameReader reader = new FrameReader(new FramePool(), (body, from, to) -> true, MAX, MAX);
    private final List<byte[]> frames = new ArrayList<>();

    private void keep(Frame frame) {
        frames.add(frame.body());
    }

    private boolean read(Buffer piece) {
        return reader.read(piece, this::keep);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void framesDoNotDependOnHowTheyAreCut(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<byte[]> sent = new ArrayList<>();
        Buffer bytes = Buffer.buffer();
        for (int i = 0; i < 40; i++) {
            byte[] frame = new byte[random.nextInt(10) == 0 ? 1 + random.nextInt(100_000) : 1 + random.nextInt(50)];
            random.nextBytes(frame);
            sent.add(frame);
            bytes.appendInt(frame.length).appendBytes(frame);
        }
        int most = 1 + random.nextInt(9_000);
        for (int at = 0; at < bytes.length(); ) {
            int end = Math.min(bytes.length(), at + 1 + random.nextInt(most));
            assertThat(read(bytes.getBuffer(at, end))).isTrue();
            at = end;
        }
        assertThat(frames).hasSameSizeAs(sent);
        for (int i = 0; i < sent.size(); i++) {
            assertThat(frames.get(i)).isEqualTo(sent.get(i));
        }
        assertThat(reader.heldBytes()).isZero();
    }

    @Test
    void readsOneByteAtATime() {
        byte[] bytes = {0, 0, 0, 3, 7, 8, 9, 0, 0, 0, 1, 5};
        for (byte each : bytes) {
            assertThat(read(Buffer.buffer(new byte[] {each}))).isTrue();
        }
        assertThat(frames).containsExactly(new byte[] {7, 8, 9}, new byte[] {5});
    }

    @Test
    void memoryIsAtMostTwiceWhatArrived() {
        read(Buffer.buffer().appendInt(MAX));
        assertThat(reader.heldBytes()).isLessThanOrEqualTo(4_096);
        int arrived = 0;
        while (arrived < MAX - 1_000) {
            read(Buffer.buffer(new byte[1_000]));
            arrived += 1_000;
            assertThat(reader.heldBytes()).isLessThanOrEqualTo(Math.max(4_096, 2 * arrived));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {20_000, MAX})
    void aCompleteFrameRaisesTheInitialMemoryOfTheNextWithinALimit(int length) {
        read(Buffer.buffer().appendInt(length).appendBytes(new byte[length]));
        read(Buffer.buffer().appendInt(MAX).appendByte((byte) 1));
        assertThat(reader.heldBytes()).isEqualTo(Math.min(2 * length, 256 << 10));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, Integer.MIN_VALUE, MAX + 1, 0x47455420})
    void refusesInvalidLengths(int length) {
        assertThat(read(Buffer.buffer().appendInt(length).appendBytes(new byte[100]))).isFalse();
        assertThat(frames).isEmpty();
        assertThat(reader.heldBytes()).isZero();
    }

    @Test
    void firstFrameHasALowerLimit() {
        FrameReader wary = new FrameReader(new FramePool(), (body, from, to) -> true, 100, MAX);
        assertThat(wary.read(Buffer.buffer().appendInt(101), this::keep)).isFalse();
        FrameReader met = new FrameReader(new FramePool(), (body, from, to) -> true, 100, MAX);
        assertThat(met.read(Buffer.buffer().appendInt(100).appendBytes(new byte[100]), this::keep)).isTrue();
        assertThat(met.read(Buffer.buffer().appendInt(MAX).appendBytes(new byte[MAX]), this::keep)).isTrue();
        assertThat(frames).hasSize(2);
    }

    /** A foreign frame that claims a gigabyte is refused at its first wrong byte. */
    @Test
    void bodyOfAnotherClusterIsRefusedAtOnce() {
        byte[] preamble = {'G', 1, 7, 7, 7, 7};
        for (int wrong = 0; wrong < preamble.length; wrong++) {
            for (int pieces = 1; pieces <= 2; pieces++) {
                byte[] bytes = preamble.clone();
                bytes[wrong]++;
                FrameReader strict = new FrameReader(new FramePool(), beginsWith(preamble), MAX, MAX);
                Buffer length = Buffer.buffer().appendInt(MAX);
                boolean sound = strict.read(pieces == 1 ? length.appendBytes(bytes) : length, this::keep);
                for (int i = 0; pieces == 2 && i <= wrong; i++) {
                    assertThat(sound).as("before byte %s", i).isTrue();
                    sound = strict.read(Buffer.buffer(new byte[] {bytes[i]}), this::keep);
                }
                assertThat(sound).isFalse();
                assertThat(strict.heldBytes()).isZero();
            }
        }
        assertThat(frames).isEmpty();
        FrameReader strict = new FrameReader(new FramePool(), beginsWith(preamble), MAX, MAX);
        assertThat(strict.read(Buffer.buffer().appendInt(7).appendBytes(preamble).appendByte((byte) 9), this::keep)).isTrue();
        assertThat(strict.read(Buffer.buffer().appendInt(2).appendBytes(new byte[] {'G', 1}), this::keep))
                .as("the decoder refuses frames that are too short").isTrue();
        assertThat(strict.read(Buffer.buffer().appendInt(2).appendBytes(new byte[] {'G', 2}), this::keep)).isFalse();
        assertThat(frames).hasSize(2);
    }

    @Test
    void acceptsTheLongestFrame() {
        assertThat(read(Buffer.buffer().appendInt(MAX).appendBytes(new byte[MAX]))).isTrue();
        assertThat(frames).hasSize(1);
        assertThat(frames.get(0)).hasSize(MAX);
    }

    static FrameReader.Beginning beginsWith(byte[] first) {
        return (body, from, to) -> {
            int end = Math.min(to, first.length);
            return from >= end || Arrays.equals(body, from, end, first, from, end);
        };
    }
}
