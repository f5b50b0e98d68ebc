package io.grapevine.ops.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grapevine.base.LogUnavailableException;
import io.grapevine.cache.Cache;
import io.grapevine.cache.CacheSettings;
import io.grapevine.cache.WriteOptions;
import io.grapevine.testkit.LoneNode;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.SmallDisks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log of writes on a full disk: a real file system of 6 MiB. */
@Slow
final class FullLogDiskTest {

    private static final int VALUE_BYTES = 1 << 20;

    private final Cache cache;
    private final LoneNode node = new LoneNode();
    /** When each write was made by which the log has noticed the full disk. */
    private final List<Instant> noticed = new ArrayList<>();
    private SmallDisks disks;
    private Path directory;

    FullLogDiskTest() {
        cache = new Cache(node.driver(), new CacheSettings(VALUE_BYTES, WriteOptions.FOREVER));
    }

    @BeforeEach
    void mount(@TempDir Path below) {
        disks = SmallDisks.orSkip(below, "6m", 1);
        directory = disks.of(1).resolve("log");
    }

    @AfterEach
    void unmount() {
        if (disks != null) {
            disks.close();
        }
    }

    private WriteLog open(boolean refuses) throws IOException {
        LogSettings settings = LogFixture.settings(directory);
        WriteLog log = WriteLog.open(new LogSettings(directory, settings.name(), settings.keepMillis(), refuses));
        log.start(node.driver());
        return log;
    }

    private AuditReport audit() throws IOException {
        AuditReport report = Objects.requireNonNull(LogAudit.open(directory, null).audit()).check();
        assertThat(report.damage()).isNull();
        return report;
    }

    /** Fills the disk, and writes until the log has noticed. */
    private void fill(WriteLog log) {
        disks.fill(1);
        await().atMost(Patience.TIME).until(() -> {
            cache.put("noticed", new byte[1]);
            noticed.add(Instant.now());
            return log.counters().isFailing();
        });
    }

    @Test
    void saysHowManyWritesAreMissingAndWhen() throws IOException {
        WriteLog log = open(false);
        cache.put("before", new byte[1]);
        log.signed().join();
        fill(log);
        assertThat(log.gaps(Long.MAX_VALUE, 10)).singleElement().satisfies(open -> assertThat(Objects.requireNonNull(open.gap()).until()).isNull());
        // Values in memory are what limits how many writes wait. A touch counts like a put of the value, and takes a moment only.
        cache.put("large", new byte[VALUE_BYTES]);
        WriteOptions ttl = WriteOptions.ttl(Duration.ofHours(1));
        for (int i = 0; i < 1_024; i++) {
            cache.touch("large", ttl);
        }
        disks.makeRoom(1);
        await().atMost(Patience.TIME).until(() -> !log.counters().isFailing() && log.counters().missing() > 0);
        cache.put("after", new byte[1]);
        log.signed().join();
        assertThat(log.gaps(Long.MAX_VALUE, 10)).isNotEmpty().allSatisfy(gap -> assertThat(Objects.requireNonNull(gap.gap()).missing()).isPositive());
        log.close();
        AuditReport report = audit();
        assertThat(report.missing()).isEqualTo(log.counters().missing());
        assertThat(report.gaps().stream().mapToLong(gap -> Objects.requireNonNull(gap.missing())).sum()).isEqualTo(report.missing());
        assertThat(report.gaps()).allSatisfy(gap -> assertThat(gap.until()).isNotNull().isGreaterThanOrEqualTo(gap.time()));
        assertThat(report.kills()).isZero();
    }

    /** Nobody could write how many, so the log says only that there may be some. */
    @Test
    void aNodeThatEndsBeforeThereIsRoomLeavesAGap() throws IOException {
        WriteLog log = open(false);
        cache.put("before", new byte[1]);
        log.signed().join();
        fill(log);
        Instant firstMissing = noticed.get(log.history("noticed", Long.MAX_VALUE, 100_000).size());
        log.close();
        assertThat(audit().gaps()).singleElement().satisfies(gap -> assertThat(gap.until()).isNull());
        disks.makeRoom(1);
        for (int starts = 0; starts < 2; starts++) {
            WriteLog next = open(false);
            next.signed().join();
            next.close();
            assertThat(audit().gaps()).singleElement().satisfies(gap -> {
                assertThat(gap.until()).isNotNull();
                assertThat(gap.missing()).isNull();
                assertThat(Instant.parse(gap.time())).isBeforeOrEqualTo(firstMissing);
            });
        }
    }

    /** Otherwise the disk would stay full until somebody comes, although it has files that nobody wants any more. */
    @Test
    void deletesOldRecordsFromAFullDisk() throws IOException, DamagedLogException {
        LogSettings settings = new LogSettings(directory, LogFixture.settings(directory).name(), Duration.ofHours(1).toMillis(), true);
        LogFiles files = new LogFiles(Files.createDirectory(directory));
        try (LogWriter writer = LogWriter.open(files, LogDirectory.create(files, settings.name()))) {
            byte[] record = "  {\"op\":\"put\"}".getBytes(StandardCharsets.US_ASCII);
            for (int i = 0; i <= LogFiles.PER_FILE; i++) {
                writer.append(record, 0, record.length, 0);
            }
            writer.sign();
        }
        Files.setLastModifiedTime(LogFiles.numbered(files.records(), 0), FileTime.fromMillis(0));
        disks.fill(1);
        WriteLog log = WriteLog.open(settings);
        log.start(node.driver());
        await().atMost(Patience.TIME).until(() -> files.firstPart() == 1 && !log.counters().isFailing());
        cache.put("key", new byte[1]);
        log.signed().join();
        assertThat(log.history("key", Long.MAX_VALUE, 10)).hasSize(1);
        log.close();
        assertThat(audit().firstIndex()).isEqualTo(LogFiles.PER_FILE);
    }

    @Test
    void whoMustHaveEverythingTakesNoWriteThatIsNotLogged() throws IOException {
        WriteLog log = open(true);
        int[] taken = {1};
        cache.put("key", new byte[1]);
        log.signed().join();
        disks.fill(1);
        await().atMost(Patience.TIME).pollInSameThread().until(() -> {
            try {
                cache.put("key", new byte[1]);
                taken[0]++;
                return false;
            } catch (LogUnavailableException e) {
                return true;
            }
        });
        assertThatThrownBy(() -> cache.remove("key")).isInstanceOf(LogUnavailableException.class);
        disks.makeRoom(1);
        await().atMost(Patience.TIME).until(() -> !log.counters().isFailing());
        cache.put("key", new byte[1]);
        log.signed().join();
        assertThat(log.history("key", Long.MAX_VALUE, 100_000)).hasSize(taken[0] + 1);
        log.close();
        assertThat(audit().gaps()).isEmpty();
    }
}
