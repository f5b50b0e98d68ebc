package io.grapevine.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.app.HeapHeadroom.Mode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the heap may grow, and when it shrinks again. */
final class HeapHeadroomTest {

    private final HeapHeadroom headroom = new HeapHeadroom();

    private Mode collect(long millis, long promotedMegabytes, long heapMegabytes) {
        return headroom.onCollection(millis, promotedMegabytes << 20, heapMegabytes << 20);
    }

    @Test
    void growsWithThePromotionsAndShrinksWhenIdle() {
        assertThat(collect(1_000, 2, 64)).isEqualTo(Mode.TIGHT);
        assertThat(collect(1_100, 40, 64)).as("within a window").isEqualTo(Mode.TIGHT);
        assertThat(collect(2_000, -40, 64)).as("a mixed collection").isEqualTo(Mode.GROW);
        assertThat(collect(3_000, 40, 400)).as("large enough").isEqualTo(Mode.HOLD);
        assertThat(collect(13_000, 0, 400)).as("a break in the load").isEqualTo(Mode.HOLD);
        assertThat(collect(73_000, 30, 400)).as("the periodic collection").isEqualTo(Mode.TIGHT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bin/grapevine", "k8s/java.options"})
    void recognizesTheShippedRatios(String file) {
        assertThat(Path.of(file))
                .content()
                .contains("MinHeapFreeRatio=" + Mode.TIGHT.minFree, "MaxHeapFreeRatio=" + Mode.TIGHT.maxFree);
    }
}
