package io.grapevine.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.base.LongRangeSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LongRangeSetCodecTest {

    private static final int RANGE = 1_024;

    @Test
    void anEmptySetTakesOneByte() throws MalformedDatagramException {
        assertThat(bytes(new LongRangeSet(), 1)).isEqualTo(1);
    }

    @Test
    void oneRangeTakesAFewBytesHoweverLong() throws MalformedDatagramException {
        assertThat(bytes(LongRangeSet.of(1, 127), 1)).isEqualTo(3);
        assertThat(bytes(LongRangeSet.of(1, 1_000_000_000L), 1)).isEqualTo(1 + 1 + 5);
        assertThat(bytes(LongRangeSet.of(EnvelopeCodec.MAX_NUMBER), 1)).isEqualTo(1 + 9 + 1);
        assertThat(bytes(LongRangeSet.of(1, EnvelopeCodec.MAX_NUMBER), 1)).isEqualTo(1 + 1 + 9);
    }

    @Test
    void everySecondNumberIsWrittenAsABitmap() throws MalformedDatagramException {
        LongRangeSet everySecond = new LongRangeSet();
        for (int i = 0; i < RANGE; i += 2) {
            everySecond.add(5L * RANGE + i);
        }
        assertThat(bytes(everySecond, 5L * RANGE)).isEqualTo(2 + 1 + RANGE / 8);
    }

    @Test
    void usesTheShorterForm() throws MalformedDatagramException {
        RandomMessages messages = new RandomMessages(new Random(6));
        for (int round = 0; round < 2_000; round++) {
            long base = 1 + RANGE * (long) round;
            LongRangeSet runs = messages.runs(base, RANGE);
            int bytes = bytes(runs, base);
            assertThat(bytes).isLessThanOrEqualTo(2 + 2 + RANGE / 8).isLessThanOrEqualTo(2 + 4 * runs.rangeCount());
        }
    }

    @Test
    void refusesToWriteNumbersOutOfRange() {
        assertThatThrownBy(() -> bytes(LongRangeSet.of(4), 5)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> bytes(LongRangeSet.of(EnvelopeCodec.MAX_NUMBER + 1), 5)).isInstanceOf(IllegalArgumentException.class);
    }

    /** Encodes and decodes the numbers, and returns how many bytes they took. */
    private static int bytes(LongRangeSet runs, long base) throws MalformedDatagramException {
        byte[] bytes = new byte[1_000];
        ByteWriter out = new ByteWriter(bytes, 0, bytes.length);
        LongRangeSetCodec.write(out, runs, base);
        ByteReader in = new ByteReader(bytes, 0, out.position());
        assertThat(LongRangeSetCodec.read(in, base, EnvelopeCodec.MAX_NUMBER)).isEqualTo(runs);
        assertThat(in.remaining()).isZero();
        return out.position();
    }
}
