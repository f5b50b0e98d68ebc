package io.grapevine.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemoryPlanTest {

    private static final long MIB = 1 << 20;
    private static final long NONE = Long.MAX_VALUE;

    private static long maxBytes(ConfigReader reader, String fields) throws ConfigException {
        String json = "{\"name\": \"a\", \"gossip\": {\"port\": 1}" + fields + "}";
        return reader.parse("test", json).cache().maxBytes();
    }

    @ParameterizedTest
    @CsvSource({"256, 104, 41, 16", "640, 351, 140, 128", "1024, 704, 422, 128", "4096, 3584, 2150, 128"})
    void dividesALimitAsTheManualSays(long limit, long heap, long entries, long buffers) throws ConfigException {
        long heapBytes = MemoryPlan.heapBytes(limit * MIB);

        assertThat(heapBytes / MIB).isEqualTo(heap);
        assertThat(maxBytes(new ConfigReader(Map.of(), heapBytes).withWholeHeap(limit * MIB), "") / MIB)
                .isEqualTo(entries);
        assertThat(MemoryPlan.bufferBytes(limit * MIB) / MIB).isEqualTo(buffers);
    }

    @Test
    void noSupportedContainerHoldsLessThanWithThePreviousRelease() {
        for (long limit = 450 * MIB; limit < 70_000 * MIB; limit += 37 * MIB) {
            long before = limit / 100 * 55 / 100 * 40;
            long heapBytes = MemoryPlan.heapBytes(limit);

            assertThat(MemoryPlan.entryBytes(limit, heapBytes, 0, 1)).isGreaterThanOrEqualTo(before);
            assertThat(MemoryPlan.bufferBytes(limit)).isEqualTo(128 * MIB);
        }
    }

    @Test
    void aSmallVolumeLowersTheDefaultUnlessTheUserHasSetTheHeap() {
        assertThat(MemoryPlan.entryBytes(1_024 * MIB, 704 * MIB, 0, 960 * MIB)).isEqualTo(240 * MIB);
        assertThat(MemoryPlan.entryBytes(1_024 * MIB, 800 * MIB, 0, 960 * MIB)).isEqualTo(320 * MIB);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aVolumeThatReportsNoSizeDoesNotLowerTheDefault() throws ConfigException {
        ConfigReader reader = new ConfigReader(Map.of(), 1_000 * MIB).withWholeHeap(NONE);

        assertThat(new File("/proc").getTotalSpace()).isZero();
        assertThat(maxBytes(reader, ", \"disk\": {\"directory\": \"/proc/data\"}"))
                .isEqualTo(600 * MIB);
    }

    @Test
    void namesTheLimitThatEntriesNeed() {
        assertThat(MemoryPlan.limitBytesFor(0)).isEqualTo(256 * MIB);
        assertThat(MemoryPlan.limitBytesFor(422 * MIB)).isEqualTo(1_024 * MIB);
        assertThat(MemoryPlan.limitBytesFor(423 * MIB)).isEqualTo(1_088 * MIB);
    }

    @Test
    void aSettingWins() throws ConfigException {
        ConfigReader reader = new ConfigReader(Map.of(), 1_000 * MIB).withWholeHeap(NONE);

        assertThat(maxBytes(reader, ", \"cache\": {\"maxBytes\": \"40%\"}")).isEqualTo(400 * MIB);
        assertThat(maxBytes(reader, ", \"cache\": {\"maxBytes\": \"7MiB\"}")).isEqualTo(7 * MIB);
        assertThat(maxBytes(reader, "")).isEqualTo(600 * MIB);
    }

    @Test
    void aNodeThatSharesItsHeapKeepsFortyPercent() throws ConfigException {
        assertThat(maxBytes(new ConfigReader(Map.of(), 1_000 * MIB), "")).isEqualTo(400 * MIB);
    }

    @Test
    void sourcesAndASmallDiskLowerTheDefault() throws ConfigException {
        ConfigReader reader = new ConfigReader(Map.of(), 1_000 * MIB).withWholeHeap(NONE);
        String source = ", \"sources\": [{\"prefix\": \"s:\", \"http\": \"http://127.0.0.1:1/{key}\"}]";

        assertThat(maxBytes(reader, source)).isEqualTo(500 * MIB);
        assertThat(MemoryPlan.entryBytes(NONE, 1_000 * MIB, 0, 1_800 * MIB)).isEqualTo(450 * MIB);
        assertThat(MemoryPlan.entryBytes(NONE, 1_000 * MIB, 0, 100 * MIB)).isEqualTo(400 * MIB);
    }
}
