package io.grapevine.types;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.BytePatch;
import io.grapevine.base.Origin;
import io.grapevine.testkit.TestSize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Stable patches reproduce values byte for byte, and damaged ones cause no exception. */
final class StablePatchLaws {

    @Test
    void aPatchTurnsAnyValueIntoAnyOther() {
        for (int seed : TestSize.seeds(0, TestSize.of(300, 20_000))) {
            List<TypedValue> values = new RandomValues(seed).draw(60);
            byte[] earlier = values.get(0).encodeAfter(new byte[] {1, 2, 3});
            byte[] later = values.get(1).join(values.get(2)).encodeAfter(new byte[] {1, 9, 3});
            BytePatch patch = requireNonNull(StablePatch.between(earlier, later, 3, 1 << 16));
            assertThat(StablePatch.apply(patch, earlier, 3)).as("seed %d", seed).isEqualTo(later);
            damaged(patch.steps(), seed).forEach(steps -> StablePatch.apply(new BytePatch(steps), earlier, 3));
        }
    }

    @Test
    void patchedChangesReproduceAdditionsRemovalsAndConcurrentCells() {
        for (int seed : TestSize.seeds(0, TestSize.of(50, 5_000))) {
            SplittableRandom random = new SplittableRandom(seed);
            HashValue earlier = HashValue.EMPTY;
            for (int i = 0; i < 200; i++) {
                earlier = earlier.add(ofNewRun(earlier, random), name(i % 4), random.nextInt());
            }
            HashValue one = earlier.add(ofNewRun(earlier, random), name(0), "0.5");
            HashValue other = earlier.add(ofNewRun(earlier, random), name(random.nextInt(6)), 1);
            TypedValue later = one.join(other.remove(ofNewRun(other, random), name(random.nextInt(6))));
            byte[] changes = requireNonNull(later.patchSince(earlier, 250), "seed " + seed);
            TypedValue applied = requireNonNull(earlier.changed(changes));
            assertThat(applied.encode()).as("seed %d", seed).isEqualTo(later.encode());
            assertThat(applied.contentHash()).isEqualTo(later.contentHash());
            assertThat(earlier.patchSince(later, 10_000))
                    .as("back to an earlier version")
                    .isNull();
            damaged(changes, seed).forEach(earlier::changed);
        }
    }

    private static List<byte[]> damaged(byte[] bytes, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<byte[]> all = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            byte[] flipped = bytes.clone();
            flipped[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            all.add(flipped);
            all.add(Arrays.copyOf(bytes, random.nextInt(bytes.length)));
        }
        return all;
    }

    private static Write ofNewRun(TypedValue value, SplittableRandom random) {
        return new Write(Origin.random(random), value.timestamp() + random.nextLong(1, EndedRuns.DAY), false);
    }

    private static byte[] name(int number) {
        return new byte[] {(byte) ('a' + number)};
    }
}
