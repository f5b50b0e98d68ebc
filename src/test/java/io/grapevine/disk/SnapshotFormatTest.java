package io.grapevine.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.base.BytePatch;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.MalformedDatagramException;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.SnapshotBlock;
import io.grapevine.protocol.SnapshotBlock.Dead;
import io.grapevine.protocol.SnapshotBlock.Edit;
import io.grapevine.protocol.SnapshotBlock.End;
import io.grapevine.protocol.SnapshotBlock.Entries;
import io.grapevine.protocol.SnapshotBlock.EntryTtl;
import io.grapevine.protocol.SnapshotBlock.Head;
import io.grapevine.protocol.SnapshotBlock.Increment;
import io.grapevine.protocol.SnapshotBlock.TouchedEntry;
import io.grapevine.protocol.SnapshotBlock.Touches;
import io.grapevine.protocol.SnapshotBlock.Ttls;
import io.grapevine.protocol.SnapshotBlock.Unknown;
import io.grapevine.protocol.SnapshotCodec;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.LargeDifference;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bytes of format 1. They must never change, so that files of earlier versions can be read. */
final class SnapshotFormatTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden/snapshot-1.hex");
    private static final Origin ORIGIN = new Origin(0x0011223344556677L, 0x8899aabbccddeeffL);
    private static final long CLOCK = 1_800_000_000_000L << 16;

    @TempDir
    private Path directory;

    private static VersionedEntry version(long number, String key, String value, long leftNanos) {
        byte[] block = EntryBlock.pack(key.getBytes(StandardCharsets.UTF_8), "text/plain".getBytes(StandardCharsets.ISO_8859_1),
                value.getBytes(StandardCharsets.UTF_8));
        return new VersionedEntry(new Dot(ORIGIN, number), CLOCK + number, leftNanos, block);
    }

    @Test
    void writesTheGoldenFile() throws IOException {
        Path file = directory.resolve("file");
        try (SnapshotFileWriter out = new SnapshotFileWriter(file)) {
            out.write(new Head("golden", 1_800_000_000_000L, 2, 278));
            out.write(new Entries(List.of(version(1, "a", "one", VersionedEntry.FOREVER), version(5, "b", "two", 30_000_000_000L))));
            out.write(new Dead(List.of(new Dots(ORIGIN, LongRangeSet.of(2, 4)))));
            out.finish(2, CLOCK + 9);
            assertThat(out.bytes()).isEqualTo(Files.size(file));
        }
        assertThat(HexFormat.of().formatHex(Files.readAllBytes(file))).isEqualTo(golden());
    }

    @Test
    void readsTheGoldenFile() throws IOException, InvalidSnapshotException {
        Path file = Files.write(directory.resolve("file"), HexFormat.of().parseHex(golden()));
        assertThat(Objects.requireNonNull(SnapshotReader.verify(file, "golden", () -> false)).end().entries()).isEqualTo(2);
        List<SnapshotBlock> blocks = new ArrayList<>();
        try (SnapshotReader input = new SnapshotReader(file)) {
            for (SnapshotBlock block = input.next(); block != null; block = input.next()) {
                blocks.add(block);
            }
        }
        assertThat(blocks).hasSize(4);
        assertThat(blocks.get(0)).isEqualTo(new Head("golden", 1_800_000_000_000L, 2, 278));
        List<VersionedEntry> versions = ((Entries) blocks.get(1)).versions();
        assertThat(versions).map(VersionedEntry::dot).containsExactly(new Dot(ORIGIN, 1), new Dot(ORIGIN, 5));
        assertThat(versions).map(VersionedEntry::leftNanos).containsExactly(VersionedEntry.FOREVER, 30_000_000_000L);
        assertThat(new String(versions.get(1).value(), StandardCharsets.UTF_8)).isEqualTo("two");
        assertThat(blocks.get(2)).isEqualTo(new Dead(List.of(new Dots(ORIGIN, LongRangeSet.of(2, 4)))));
        assertThat(((End) blocks.get(3)).clock()).isEqualTo(CLOCK + 9);
    }

    @Test
    void writesTouchesAsEver() throws MalformedDatagramException {
        Touches touches = new Touches(List.of(new TouchedEntry(new Dot(ORIGIN, 5), CLOCK + 7, 30_000_000_000L)));
        byte[] block = SnapshotCodec.encode(touches);
        assertThat(HexFormat.of().formatHex(block)).isEqualTo("050100112233445566778899aabbccddeeff0501a3185c5000000781d88ee16f00");
        assertThat(SnapshotCodec.decode(block)).isEqualTo(touches);
    }

    @Test
    void writesTheBlocksOfIncrementsAsEver() throws MalformedDatagramException {
        LargeDifference difference = new LargeDifference(9, new BytePatch(new byte[] {1, 2}), new byte[] {3}, 4);
        List<SnapshotBlock> blocks = List.of(
                new Increment(0x01020304, 1_800_000_000_000L, 5_000_000_000L, true),
                new Edit(new Dot(ORIGIN, 6), CLOCK + 6, 0, VersionedEntry.FOREVER, new Dot(ORIGIN, 5), difference),
                new Ttls(List.of(new EntryTtl(new Dot(ORIGIN, 5), CLOCK + 7, CLOCK + 1, 30_000_000_000L))),
                new Unknown(List.of(new Dots(ORIGIN, LongRangeSet.of(2, 4)))));
        assertThat(blocks).map(block -> HexFormat.of().formatHex(SnapshotCodec.encode(block))).containsExactly(
                "100102030480a0f1c2b13480e497d01201",
                "110100112233445566778899aabbccddeeff0601a3185c50000006000000000000000000"
                        + "03050900000000000000040201020103",
                "120100112233445566778899aabbccddeeff0501a3185c5000000701a3185c5000000181d88ee16f00",
                "130100112233445566778899aabbccddeeff02010200");
        for (SnapshotBlock block : blocks) {
            byte[] bytes = SnapshotCodec.encode(block);
            assertThat(SnapshotCodec.decode(bytes)).isEqualTo(block);
            for (int length = 0; length < bytes.length; length++) {
                byte[] cut = Arrays.copyOf(bytes, length);
                assertThatThrownBy(() -> SnapshotCodec.decode(cut)).isInstanceOf(MalformedDatagramException.class);
            }
        }
    }

    private static String golden() throws IOException {
        return Files.readString(GOLDEN).replaceAll("\\s", "");
    }
}
