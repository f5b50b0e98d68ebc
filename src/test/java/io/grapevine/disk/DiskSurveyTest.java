package io.grapevine.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.protocol.SnapshotBlock.Entries;
import io.grapevine.protocol.SnapshotBlock.Head;
import io.grapevine.protocol.SnapshotBlock.Strong;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskSurveyTest {

    @TempDir
    private Path directory = Path.of("");

    private Path snapshot(String name, String cluster, int strongVersion) throws IOException {
        Path file = directory.resolve(name);
        try (SnapshotFileWriter out = new SnapshotFileWriter(file)) {
            out.write(new Head(cluster, 1, 0, 0));
            for (int i = 0; i < 3; i++) {
                out.write(new Entries(List.of()));
            }
            out.write(new Strong(strongVersion, 1, false, ByteBuffer.allocate(20)));
            out.write(new Strong(strongVersion, 1, true, ByteBuffer.allocate(100)));
            out.finish(0, 0);
        }
        return file;
    }

    @Test
    void findsLaterContentInAKnownFormat() throws IOException {
        snapshot("a.1.snapshot", "shop", 99);
        assertThat(DiskSurvey.identify(directory, "a")).extracting(FileIdentity::laterFormat).containsExactly("its strong keys have version 99");

        byte[] body = {99};
        Files.write(snapshot("a.2.snapshot", "shop", Strong.VERSION),
                ByteBuffer.allocate(9).putInt(1).putInt(SnapshotFileWriter.checksum(body)).put(body).array(), StandardOpenOption.APPEND);
        assertThat(DiskSurvey.identify(directory, "a").get(0).laterFormat()).contains("unknown kind 99");
    }

    /** The format in the preamble has no checksum, so damage there looks like a later release. */
    @Test
    void damageAfterThePreambleNeverLooksForeign() throws IOException {
        snapshot("a.1.snapshot", "shop", Strong.VERSION);
        Path file = snapshot("a.2.snapshot", "shop", Strong.VERSION);
        byte[] intact = Files.readAllBytes(file);
        for (int at = SnapshotFileWriter.preamble().length; at < intact.length; at++) {
            byte[] flipped = intact.clone();
            flipped[at] = (byte) ~flipped[at];
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(intact, at))) {
                Files.write(file, damaged);
                assertThat(DiskSurvey.identify(directory, "a")).as("byte %d", at).extracting(FileIdentity::cluster).containsExactly("shop");
            }
        }
    }

    @Test
    void anOlderSnapshotOfAnotherClusterIsKeptAndDoesNotStopTheNode() throws IOException {
        snapshot("a.1.snapshot", "former", Strong.VERSION);
        snapshot("a.2.snapshot", "shop", Strong.VERSION);
        SnapshotFiles files = new SnapshotFiles(directory, "a");
        files.onLoaded(snapshot("a.3.snapshot", "shop", Strong.VERSION));
        assertThat(DiskSurvey.identify(directory, "a")).extracting(FileIdentity::cluster).containsExactly("shop");
        files.setAsideForeign("shop");
        files.makeRoom();
        assertThat(Directories.list(directory)).containsExactlyInAnyOrder("a.1.snapshot.foreign", "a.2.snapshot", "a.3.snapshot");
    }

    @Test
    void aNodeIsAbsentUnlessItHoldsItsLock() throws IOException {
        snapshot("a.1.snapshot", "shop", Strong.VERSION);
        snapshot("b.2.7.snapshot", "shop", Strong.VERSION);
        Files.createDirectory(directory.resolve("c.strong"));
        ProcessLock lock = Objects.requireNonNull(ProcessLock.take(new SnapshotFiles(directory, "c").lock()));
        assertThat(DiskSurvey.absentNodes(directory, "a")).containsExactly("b.2");
        lock.close();
        assertThat(DiskSurvey.absentNodes(directory, "a")).containsExactly("b.2", "c");
    }
}
