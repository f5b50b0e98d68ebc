package io.grapevine.strong.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.ChunkedBytes;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** How an {@link Output} divides its content into parts has no effect on the bytes. */
final class OutputLaws {

    @Test
    void framesOfCopiedAndSharedValuesEqualThoseOfOneBuffer() {
        SplittableRandom random = new SplittableRandom(1);
        ByteBuffer expected = ByteBuffer.allocate(32 * Output.PART_BYTES);
        for (int round = 0; round < 100; round++) {
            Output out = new Output(random.nextInt(1 << random.nextInt(19)));
            expected.clear();
            for (int frame = 0; frame < 4; frame++) {
                out.beginFrame();
                int start = expected.putInt(0).position();
                for (int count = random.nextInt(4); count > 0; count--) {
                    byte[] value = new byte[random.nextInt(random.nextBoolean() ? 300 : 2 * Output.PART_BYTES)];
                    random.nextBytes(value);
                    expected.putInt(value.length).put(value);
                    switch (random.nextInt(3)) {
                        case 0 -> out.bytes(value);
                        case 1 -> out.sharedBytes(value);
                        default -> out.sharedBytes(ChunkedBytes.store(value));
                    }
                }
                out.endFrame();
                expected.putInt(start - Integer.BYTES, expected.position() - start);
            }

            assertThat(out.toBuffer()).isEqualTo(expected.flip());
            assertThat(ByteBuffer.wrap(out.toBytes())).isEqualTo(expected);
        }
    }
}
