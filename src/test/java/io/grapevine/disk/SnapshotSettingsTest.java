package io.grapevine.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time between two snapshots. */
final class SnapshotSettingsTest {

    @ParameterizedTest
    @CsvSource({"0, 1000", "900000, 1000", "5000000, 5000", "30000000, 30000", "8000000000, 30000"})
    void onlyTheDefaultIntervalFollowsTheSize(long bytes, long millis) {
        Path directory = Path.of("disk");
        assertThat(new SnapshotSettings(directory, "n", "c", 30_000, false, true).pauseMillis(bytes))
                .isEqualTo(millis);
        assertThat(new SnapshotSettings(directory, "n", "c", 30_000, false).pauseMillis(bytes))
                .isEqualTo(30_000);
    }
}
