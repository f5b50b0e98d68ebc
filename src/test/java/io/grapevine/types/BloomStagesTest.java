package io.grapevine.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.testkit.Slow;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A filter that is reserved for far more elements than it has takes memory for those that it has. */
@Slow
final class BloomStagesTest {

    private static final int ELEMENTS = 220_000;

    private static byte[] element(int number) {
        return Integer.toString(number).getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void memoryFollowsTheElements() {
        Write write = new Write(new Origin(1, 1), 1L << 40, false);
        BloomValue growing = BloomValue.EMPTY.reserve(write, new BloomSettings(0.01, 100_000_000, 2));
        for (int i = 0; i < ELEMENTS; i++) {
            growing = growing.add(write, element(i));
        }
        BloomValue filter = growing;
        assertThat(filter.sizeBytes()).isLessThan(6L * ELEMENTS);
        assertThat(filter.layerCount()).isEqualTo(1);
        assertThat(filter.capacity()).isEqualTo(100_000_000);
        assertThat(IntStream.range(0, ELEMENTS / 10).allMatch(i -> filter.contains(element(10 * i)))).isTrue();
        assertThat(IntStream.range(0, 20_000).filter(i -> filter.contains(element(-1 - i))).count()).as("false positives").isZero();
    }

    /** The error rate depends on how many bits of the hash a layer keeps, in the name of the bucket and in it. */
    @Test
    void eachStageKeepsAsManyBitsAsItsLayer() {
        for (double errorRate : new double[] {0.5, 0.01, 1e-9, 1e-15}) {
            BloomLayer layer = BloomLayer.of(new BloomSettings(errorRate, BloomSettings.MAX_CAPACITY, 2), 0);
            for (long elements = 1; elements < BloomSettings.MAX_CAPACITY; elements *= 2) {
                BloomLayer stage = layer.stage(elements);
                assertThat(stage.bucketBits() + stage.hashBits()).isEqualTo(layer.bucketBits() + layer.hashBits());
                assertThat(BloomLayer.read(stage.bucket(BloomHash.of(element(1))))).isEqualTo(stage);
            }
        }
    }
}
