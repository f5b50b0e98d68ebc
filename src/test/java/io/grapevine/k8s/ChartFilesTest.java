package io.grapevine.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart's directory has to work on its own, so it has copies of the files that it shares. */
final class ChartFilesTest {

    @Test
    void theChartHasNoSymbolicLinks() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(Chart.DIRECTORY))) {
            assertThat(files.filter(Files::isSymbolicLink)).isEmpty();
        }
    }

    /** {@link MonitoringTest} checks the alerts and the dashboard. */
    @ParameterizedTest
    @CsvSource({"k8s/base/node.json, node.json", "charts/grapevine/values.yaml, defaults.yaml"})
    void theCopiesAreCurrent(Path source, String name) {
        Path copy = Path.of(Chart.DIRECTORY, "files", name);
        assertThat(copy).as("run: cp %s %s", source, copy).hasSameTextualContentAs(source);
    }
}
