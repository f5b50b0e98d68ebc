package io.grapevine.ops.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.Cache;
import io.grapevine.cache.CacheSettings;
import io.grapevine.cache.WriteOptions;
import io.grapevine.driver.NodeDriver;
import io.grapevine.testkit.LoneNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Logs for tests. */
final class LogFixture {

    private LogFixture() {}

    static LogSettings settings(Path directory) {
        return new LogSettings(directory, LogSettings.name("test", "node-1"), Long.MAX_VALUE / 4, false);
    }

    /** Writes a log with two records for the node and {@code count} for its clients. */
    static void write(Path directory, int count) throws IOException {
        WriteLog log = WriteLog.open(settings(directory));
        NodeDriver driver = new LoneNode().driver();
        log.start(driver);
        Cache cache = new Cache(driver, new CacheSettings(100_000, WriteOptions.FOREVER));
        for (int i = 0; i < count; i++) {
            cache.put("key/" + i % 97, ("value " + i).getBytes(StandardCharsets.US_ASCII));
        }
        log.close();
    }

    static @Nullable Damage damage(Path directory) throws IOException {
        LogAudit.Opening opened;
        try {
            opened = LogAudit.open(directory, null);
        } catch (IOException e) {
            // Another digit there could be that of a later release.
            assertThat(e).hasMessageContaining("has a log in the format");
            return new Damage("format", 0, String.valueOf(e.getMessage()));
        }
        LogAudit audit = opened.audit();
        return audit == null ? opened.damage() : audit.check().damage();
    }

    /** All files that an audit looks at. */
    static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> Files.isRegularFile(file) && !file.endsWith("lock")).sorted().toList();
        }
    }
}
