package io.grapevine.ops.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.base.merkle.HashTree;
import io.grapevine.base.merkle.TreeHasher;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.NodeEvent;
import io.grapevine.ops.history.AuditReport.Comparison;
import io.grapevine.testkit.LoneNode;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that no change of a log's files goes unseen, and that nothing else is reported. */
@Slow
final class LogAuditTest {

    private static final int FAULTS = 200;

    @TempDir
    private Path directory = Path.of("");

    private LogAudit open() throws IOException {
        return Objects.requireNonNull(LogAudit.open(directory, null).audit());
    }

    @Test
    void findsEveryChangeOfAnyFile() throws IOException {
        LogFixture.write(directory, 600);
        assertThat(LogFixture.damage(directory)).isNull();
        List<Path> files = LogFixture.files(directory);
        assertThat(files).hasSizeGreaterThan(5);
        SplittableRandom random = new SplittableRandom(37);
        for (int i = 0; i < FAULTS; i++) {
            Path file = files.get(random.nextInt(files.size()));
            byte[] sound = Files.readAllBytes(file);
            byte[] changed = change(sound, random);
            if (Arrays.equals(sound, changed)) {
                continue;
            }
            Files.write(file, changed);
            String name = directory.relativize(file).toString();
            int first = Arrays.mismatch(sound, changed);
            Damage damage = Objects.requireNonNull(LogFixture.damage(directory), "change " + i + ", at byte " + first + " of " + name);
            assertThat(damage.file()).as("change %d, at byte %d of %s: %s", i, first, name, damage).isEqualTo(name);
            assertThat(damage.offset()).as("change %d of %s", i, name).isLessThanOrEqualTo(first);
            if (name.startsWith("hashes/0")) {
                assertThat(damage.offset()).isEqualTo(first);
            } else if (name.startsWith("records")) {
                assertThat(first - damage.offset()).as("no record is longer").isLessThan(300);
            }
            Files.write(file, sound);
        }
        assertThat(LogFixture.damage(directory)).isNull();
    }

    /** Flips a bit, cuts bytes out, swaps two, repeats some, or adds some. */
    private static byte[] change(byte[] sound, SplittableRandom random) {
        int at = random.nextInt(sound.length);
        int to = Math.min(sound.length, at + 1 + random.nextInt(40));
        byte[] changed = sound.clone();
        switch (random.nextInt(5)) {
            case 0 -> changed[at] ^= (byte) (1 << random.nextInt(8));
            case 1 -> changed = join(Arrays.copyOf(sound, at), Arrays.copyOfRange(sound, to, sound.length));
            case 2 -> {
                int other = random.nextInt(sound.length);
                changed[at] = sound[other];
                changed[other] = sound[at];
            }
            case 3 -> changed = join(Arrays.copyOf(sound, to), Arrays.copyOfRange(sound, at, sound.length));
            default -> changed = join(sound, Arrays.copyOfRange(sound, at, to));
        }
        return changed;
    }

    private static byte[] join(byte[] one, byte[] other) {
        byte[] both = Arrays.copyOf(one, one.length + other.length);
        System.arraycopy(other, 0, both, one.length, other.length);
        return both;
    }

    @Test
    void findsMissingAndAddedFiles() throws IOException {
        LogFixture.write(directory, 300);
        for (Path file : LogFixture.files(directory)) {
            byte[] sound = Files.readAllBytes(file);
            Files.delete(file);
            boolean isNeeded = !file.endsWith("key");
            assertThat(LogFixture.damage(directory) != null).as(file.toString()).isEqualTo(isNeeded);
            Files.write(file, sound);
        }
        Path added = directory.resolve("records/000000001");
        Files.write(added, new byte[1]);
        assertThat(LogFixture.damage(directory)).isEqualTo(new Damage("records/000000001", 0, "was added"));
    }

    @Test
    void tellsWhetherTheLogStillBeginsWithAnEarlierCheckpoint() throws IOException {
        LogFixture.write(directory, 270);
        Checkpoint earlier = open().checkpoint();
        LogFixture.write(directory, 400);
        LogAudit audit = open();
        assertThat(audit.check().damage()).isNull();
        assertThat(audit.check().kills()).isZero();
        assertThat(audit.compare(earlier)).isEqualTo(Comparison.CONTAINED);
        SigningKey key = SigningKey.parse(Files.readString(directory.resolve("key")).strip(), audit.publicKey());
        assertThat(audit.compare(key.checkpoint(earlier.size() - 1, earlier.root()))).isEqualTo(Comparison.DIFFERENT);
        assertThat(audit.compare(key.checkpoint(audit.checkpoint().size() + 1, earlier.root()))).isEqualTo(Comparison.DIFFERENT);
    }

    @Test
    void provesEachRecordAndNoOther() throws IOException {
        LogFixture.write(directory, 300);
        LogAudit audit = open();
        TreeHasher hasher = new TreeHasher();
        long size = audit.checkpoint().size();
        for (long index : new long[] {0, 1, 255, 256, 257, size - 1}) {
            List<String> lines = audit.prove(index).lines().toList();
            assertThat(lines.get(0)).isEqualTo("c2sp.org/tlog-proof@v1");
            assertThat(lines.get(2)).isEqualTo("index " + index);
            byte[] record = Base64.getDecoder().decode(lines.get(1).substring("extra ".length()));
            List<byte[]> proof = lines.subList(3, lines.indexOf("")).stream().map(Base64.getDecoder()::decode).toList();
            byte[] leaf = hasher.leaf(record, 0, record.length);
            assertThat(HashTree.isProven(index, size, leaf, proof, audit.checkpoint().root(), hasher)).isTrue();
            assertThat(HashTree.isProven(index == 0 ? 1 : index - 1, size, leaf, proof, audit.checkpoint().root(), hasher)).isFalse();
        }
    }

    @Test
    void checksCompleteFilesAndWhatTheyLeaveWhenTheyAreDeleted() throws Exception {
        LogFiles files = new LogFiles(directory);
        SigningKey key = LogDirectory.create(files, "grapevine/test/node-1");
        try (LogWriter writer = LogWriter.open(files, key)) {
            for (int i = 0; i < LogFiles.PER_FILE + 300; i++) {
                byte[] record = ("  {\"op\":\"put\",\"clock\":\"" + (i + 1) + "\",\"key\":\"" + i % 1_000 + "\"}").getBytes(StandardCharsets.US_ASCII);
                byte[] text = Integer.toString(i % 1_000).getBytes(StandardCharsets.US_ASCII);
                writer.append(record, 0, record.length, RecordIndex.hash(text, 0, text.length));
            }
            LogState state = writer.sign();
            assertThat(new LogReader(files).history(state, "7", Long.MAX_VALUE, 1_000)).hasSize(66).first()
                    .satisfies(newest -> assertThat(newest.index()).isEqualTo(65_007));
            assertThat(new LogReader(files).history(state, "7", 60_008, 1_000)).hasSize(60).first()
                    .satisfies(newest -> assertThat(newest.index()).isEqualTo(59_007));
            assertThat(new LogReader(files).history(state, "0", 1, 1_000)).isEmpty();
        }
        for (String name : List.of("records/000000000", "records/000000001", "index/000000000", "hashes/0/000000000", "hashes/1/000000000", "hashes/2/000000000")) {
            Path file = directory.resolve(name);
            byte[] sound = Files.readAllBytes(file);
            byte[] changed = sound.clone();
            changed[sound.length / 2] ^= 4;
            Files.write(file, changed);
            assertThat(LogFixture.damage(directory)).as(name).satisfies(damage -> {
                assertThat(damage.file()).isEqualTo(name);
                assertThat(sound.length / 2 - damage.offset()).isBetween(0L, 50L);
            });
            Files.write(file, sound);
        }
        Checkpoint earlier = open().checkpoint();
        LogAudit running = open();
        Retention.delete(files, LogFiles.PER_FILE);
        assertThat(LogFixture.damage(directory)).as("nothing says that the records may be missing").isNotNull();
        byte[] prune = ("  {\"op\":\"prune\",\"before\":" + LogFiles.PER_FILE + "}").getBytes(StandardCharsets.US_ASCII);
        try (LogWriter writer = LogWriter.open(files, key)) {
            writer.append(prune, 0, prune.length, 0);
            writer.sign();
        }
        assertThat(running.check().damage()).as("the node has deleted the records since this audit was begun").isNull();
        AuditReport report = open().check();
        assertThat(report.damage()).isNull();
        assertThat(report.firstIndex()).isEqualTo(LogFiles.PER_FILE);
        assertThat(open().compare(earlier)).isEqualTo(Comparison.CONTAINED);
        assertThat(open().compare(key.checkpoint(1_000, earlier.root()))).isEqualTo(Comparison.TOO_OLD);
        assertThat(open().prove(LogFiles.PER_FILE + 17L)).contains("\nindex 65553\n");
    }

    /** Its first record may stay in the files for long, because the disk is full. */
    @Test
    void whatANodeCannotSignSinceItsStartIsNoDamage() throws IOException {
        LogFixture.write(directory, 300);
        Path obstacle = Files.createDirectory(directory.resolve("checkpoint.tmp"));
        WriteLog log = WriteLog.open(LogFixture.settings(directory));
        log.start(new LoneNode().driver());
        await().atMost(Patience.TIME).until(log.counters()::isFailing);
        AuditReport report = open().check();
        assertThat(report.damage()).isNull();
        assertThat(report.unsignedBytes()).isPositive();
        log.close();
        assertThat(LogFixture.damage(directory)).isNull();
        Files.delete(obstacle);
    }

    /** The start that finds the damage may fail afterwards, for instance because a port is in use. */
    @Test
    void theNextStartTellsOfDamageIfNobodyHas() throws IOException {
        LogFixture.write(directory, 3);
        Files.writeString(directory.resolve("format"), "one\n");
        WriteLog.open(LogFixture.settings(directory)).close();
        NodeDriver driver = new LoneNode().driver();
        List<NodeEvent> events = Collections.synchronizedList(new ArrayList<>());
        driver.addEventListener(events::add);
        WriteLog log = WriteLog.open(LogFixture.settings(directory));
        log.start(driver);
        log.close();
        driver.endLoop();
        assertThat(events).filteredOn(event -> event.level() == NodeEvent.Level.ALARM).singleElement()
                .satisfies(event -> assertThat(event.text()).contains("damaged", directory.resolve("damaged-").toString()));
    }

    /** A log that begins after damage must not lose its own first file for that. */
    @Test
    void deletesOldRecordsOnlyFromTheLogThatHasThem() throws Exception {
        LogSettings settings = new LogSettings(directory, LogFixture.settings(directory).name(), Duration.ofHours(1).toMillis(), false);
        LogFiles files = new LogFiles(directory);
        try (LogWriter writer = LogWriter.open(files, LogDirectory.create(files, settings.name()))) {
            byte[] record = "  {\"op\":\"put\",\"key\":\"a\"}".getBytes(StandardCharsets.US_ASCII);
            for (int i = 0; i <= LogFiles.PER_FILE; i++) {
                writer.append(record, 0, record.length, 0);
            }
            writer.sign();
        }
        Files.setLastModifiedTime(directory.resolve("records/000000000"), FileTime.fromMillis(0));
        Path obstacle = Files.createDirectory(directory.resolve("checkpoint.tmp"));
        WriteLog log = WriteLog.open(settings);
        log.start(new LoneNode().driver());
        await().atMost(Patience.TIME).until(log.counters()::isFailing);
        Files.writeString(files.checkpoint(), "damaged");
        Files.delete(obstacle);
        await().atMost(Patience.TIME).until(() -> !log.counters().isFailing());
        log.close();
        assertThat(LogFixture.damage(directory)).isNull();
    }

    /** Half a second of writes may be in the files and not signed when a process is killed. */
    @Test
    void bytesOfAKilledProcessAreNoDamageAndAreCutOff() throws Exception {
        LogFiles files = new LogFiles(directory);
        SigningKey key = LogDirectory.create(files, "grapevine/test/node-1");
        byte[] record = "  {\"op\":\"put\",\"key\":\"a\"}".getBytes(StandardCharsets.US_ASCII);
        SplittableRandom random = new SplittableRandom(5);
        long size = 0;
        for (int run = 0; run < 20; run++) {
            try (LogWriter writer = LogWriter.open(files, key)) {
                assertThat(writer.size()).isEqualTo(size);
                for (int i = random.nextInt(600); i > 0; i--) {
                    writer.append(record, 0, record.length, 0);
                }
                size = writer.sign().size();
                for (int i = random.nextInt(600); i > 0; i--) {
                    writer.append(record, 0, record.length, 0);
                }
            }
            Path records = directory.resolve("records/000000000");
            if (Files.exists(records)) {
                Files.write(records, new byte[random.nextInt(50)], StandardOpenOption.APPEND);
            }
            assertThat(LogFixture.damage(directory)).isNull();
        }
    }
}
