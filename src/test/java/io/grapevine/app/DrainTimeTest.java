package io.grapevine.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** The values of {@code GRAPEVINE_DRAIN}. */
final class DrainTimeTest {

    @Test
    void onlyADurationOfUpToAnHourDelaysAStop() {
        assertThat(DrainTime.nanos(Map.of())).hasValue(0);
        assertThat(DrainTime.nanos(Map.of(DrainTime.VARIABLE, "off"))).hasValue(0);
        assertThat(DrainTime.nanos(Map.of(DrainTime.VARIABLE, "5s"))).hasValue(5_000_000_000L);
        assertThat(DrainTime.nanos(Map.of(DrainTime.VARIABLE, "61m"))).isEmpty();
        assertThat(DrainTime.nanos(Map.of(DrainTime.VARIABLE, "soon"))).isEmpty();
    }
}
