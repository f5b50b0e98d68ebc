package io.grapevine.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.common.hash.Hashing;
import io.grapevine.disk.FailingDisk.Step;
import io.grapevine.roster.Rosters;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which roster a start finds after crashes, downgrades, restores and disk failures. */
final class RosterStoreTest {

    private static final byte[] FIRST = {1, 2, 3};
    private static final byte[] SECOND = {4, 5};

    private final List<String> events = new ArrayList<>();
    private final Path directory;
    private final Path disk;
    private final Path file;
    private final Machine machine;
    private final RosterStore store;

    RosterStoreTest(@TempDir Path directory) {
        this.directory = directory;
        disk = FailingDisk.at(directory);
        file = directory.resolve("node.roster");
        machine = new Machine(directory, 1);
        store = open(disk);
        machine.generations.beforePublish(store::announce);
        store.save(FIRST);
    }

    private RosterStore open(Path at) {
        return new RosterStore(new SnapshotSettings(at, "node", "sim", 1, false), event -> events.add(event.kind()));
    }

    /** The wall clock goes backwards, which must not matter. */
    private void writeSnapshot() throws IOException {
        machine.wallMillis--;
        machine.write();
    }

    @Test
    void keepsFormatOne() throws IOException {
        new RosterFile("sim", "node", List.of(7), FIRST).write(file);
        assertThat(HexFormat.of().formatHex(Files.readAllBytes(file)))
                .isEqualTo("4756524f0001000373696d00046e6f6465000100000007010203558f3435");
    }

    @Test
    void survivesACrashBeforeAndAfterEachSnapshotIsPublished() throws IOException {
        machine.generations.beforePublish(unfinished -> {
            assertThat(open(directory).load()).isNotNull();
            store.announce(unfinished);
            assertThat(open(directory).load()).isNotNull();
            store.save(SECOND);
        });
        for (int i = 0; i < 4; i++) {
            writeSnapshot();
            assertThat(open(directory).load()).isEqualTo(SECOND);
        }
        Files.write(directory.resolve("node.4.snapshot"), new byte[9]);
        assertThat(open(directory).load()).as("beside a damaged snapshot").isEqualTo(SECOND);
        assertThat(events).isEmpty();
    }

    @Test
    void survivesARunThatWritesSnapshotsButDoesNotChangeTheRoster() throws IOException {
        RosterStore next = open(directory);
        assertThat(next.load()).isEqualTo(FIRST);
        machine.generations.beforePublish(next::announce);
        writeSnapshot();
        assertThat(open(directory).load()).isEqualTo(FIRST);
    }

    @Test
    void isOutdatedAfterARunWithoutARoster() throws IOException {
        writeSnapshot();
        machine.restart();
        writeSnapshot();
        assertThat(open(directory).load()).isNull();
        assertThat(events).containsExactly("roster-outdated");
        assertThat(directory.resolve("node.roster.outdated")).exists();
        assertThat(open(directory).hasLostRoster()).isTrue();
    }

    @Test
    void isOutdatedBesideARestoredBackup(@TempDir Path elsewhere) throws IOException {
        writeSnapshot();
        new Machine(elsewhere, 2).write();
        Files.copy(
                elsewhere.resolve("node.1.snapshot"),
                directory.resolve("node.1.snapshot"),
                StandardCopyOption.REPLACE_EXISTING);
        assertThat(open(directory).load()).isNull();
    }

    @Test
    void findsEveryTruncationAndEveryFlippedByteAndKeepsTheFile() throws IOException {
        byte[] intact = Files.readAllBytes(file);
        for (int i = 0; i < intact.length; i++) {
            Files.write(file, Arrays.copyOf(intact, i));
            assertThatIOException().isThrownBy(() -> RosterFile.read(file));
            byte[] flipped = intact.clone();
            flipped[i] ^= 0x10;
            Files.write(file, flipped);
            assertThat(DiskSurvey.identify(directory, "node"))
                    .as("reasons to refuse the start")
                    .isEmpty();
            assertThat(open(directory).load()).isNull();
            assertThat(directory.resolve("node.roster.damaged")).hasBinaryContent(flipped);
        }
        assertThat(events).hasSize(intact.length).containsOnly("roster-damaged");
    }

    @Test
    void theSurveyIdentifiesTheFileButDoesNotCountItAsData() throws IOException {
        assertThat(DiskSurvey.identify(directory, "node")).containsExactly(FileIdentity.of(file, "sim", "node"));
        assertThat(DiskSurvey.nodes(directory)).isEmpty();
        byte[] bytes = Files.readAllBytes(file);
        int end = bytes.length - Integer.BYTES;
        bytes[5] = 2;
        ByteBuffer.wrap(bytes)
                .putInt(end, Hashing.crc32c().hashBytes(bytes, 0, end).asInt());
        Files.write(file, bytes);
        assertThat(DiskSurvey.identify(directory, "node"))
                .containsExactly(FileIdentity.ofLaterRelease(file, "it has format 2, not 1"));
    }

    @Test
    void aRenamedFileKeepsOnlyANodeWithPeersFromFoundingACluster() {
        store.save(Rosters.ofSeats("node").encode());
        FailingDisk.failing(disk).add(Step.WRITE);
        assertThat(store.rewrite()).isTrue();
        assertThat(open(directory).hasLostRoster()).as("it was alone").isFalse();

        assertThat(store.save(Rosters.ofSeats("node", "peer").encode())).isTrue();
        assertThat(open(directory).hasLostRoster())
                .as("a peer has joined since")
                .isTrue();
    }

    @Test
    void aFailedSaveCountsOnlyOnceTheOutdatedFileIsOutOfTheWay() {
        FailingDisk.failing(disk).addAll(List.of(Step.WRITE, Step.RENAME));
        assertThat(store.save(SECOND)).isFalse();
        assertThat(open(directory).load()).isEqualTo(FIRST);

        FailingDisk.failing(disk).remove(Step.RENAME);
        assertThat(store.rewrite()).isTrue();
        assertThat(open(directory).load()).isNull();

        FailingDisk.failing(disk).clear();
        assertThat(store.rewrite()).isTrue();
        assertThat(open(directory).load()).isEqualTo(SECOND);
        assertThat(events).containsExactly("roster-failed", "roster-again");
    }
}
