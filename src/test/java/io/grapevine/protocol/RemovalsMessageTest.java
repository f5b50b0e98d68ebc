package io.grapevine.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.LongBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RemovalsMessageTest {

    private static final int COUNT = 6_000;
    private static final long NOW_MILLIS = 1_800_000_000_000L;
    private static final long TTL_MILLIS = 30 * 60_000;

    private final LongBuffer records = recordsOfSessions();

    @Test
    void packingKeepsEachIdWithItsStamp() {
        RemovalsMessage packed = RemovalsMessage.packed(RemovalsMessage.Type.PART, records);
        assertThat(pairs(packed.records())).hasSize(COUNT).isEqualTo(pairs(records));
    }

    @Test
    void packingSavesAQuarterOfTheBytesOfSessions() {
        int plainBytes = bytesOf(new RemovalsMessage(RemovalsMessage.Type.PART, records));
        assertThat(bytesOf(RemovalsMessage.packed(RemovalsMessage.Type.PART, records)))
                .isLessThan(plainBytes * 3 / 4);
    }

    private static LongBuffer recordsOfSessions() {
        SplittableRandom random = new SplittableRandom(1);
        LongBuffer records = LongBuffer.allocate(2 * COUNT);
        while (records.hasRemaining()) {
            long timestamp = (NOW_MILLIS - random.nextLong(TTL_MILLIS)) << 16 | random.nextInt(4);
            records.put(random.nextLong()).put(random.nextLong(4) << 61 | timestamp);
        }
        return records.flip();
    }

    private static List<String> pairs(LongBuffer records) {
        return IntStream.range(0, records.limit() / 2)
                .mapToObj(index -> records.get(2 * index) + " " + records.get(2 * index + 1))
                .sorted()
                .toList();
    }

    private static int bytesOf(RemovalsMessage message) {
        ByteWriter out = ByteWriter.measuring();
        message.write(out);
        return out.position();
    }
}
