package io.grapevine.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import io.grapevine.node.Node;
import io.grapevine.testkit.LoneNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ScanTest {

    private static final int STEPS = 5;
    private static final long STEP_NANOS = 1_000_000;

    /** Each step takes longer than a slice may. */
    private static final class Slow extends Scan {
        private final LoneNode lone;
        private int steps;

        Slow(LoneNode lone) {
            super(lone.driver());
            this.lone = lone;
        }

        @Override
        boolean step(Node node, Now now, int maxEntries) {
            lone.advance(Duration.ofNanos(STEP_NANOS));
            return ++steps < STEPS;
        }
    }

    @Test
    void givesTheLockBackOnceASliceHasTakenItsTime() {
        Slow slow = new Slow(new LoneNode());
        for (int i = 1; i < STEPS; i++) {
            assertThat(slow.step()).isTrue();
            assertThat(slow.steps).isEqualTo(i);
        }
        assertThat(slow.step()).isFalse();
    }
}
