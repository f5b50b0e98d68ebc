package io.grapevine.disk;

import static io.grapevine.disk.Machine.SECOND;
import static io.grapevine.disk.Machine.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whatever changes, also while files are written, and however the changes are torn or damaged: a start finds the map
 * exactly as it was at the last whole increment.
 */
final class IncrementLaws {

    private static final long MILLI = 1_000_000;
    private static final Origin PEER = new Origin(7, 7);

    @TempDir
    private Path directory;

    /** The entries with their time left, the dead dots, and the number of retained removals. */
    private record State(Map<Dot, VersionedEntry> entries, Map<Origin, LongRangeSet> dead, int removalCount) {

        static State of(Machine machine) {
            return machine.driver.call((node, now) -> {
                OrMap map = node.map();
                State state = new State(
                        new TreeMap<>(),
                        new TreeMap<>(),
                        node.retainedRemovals().size());
                map.scans()
                        .byDot()
                        .next(Integer.MAX_VALUE, entry -> state.entries.put(entry.dot(), entry.version(now)));
                map.dots()
                        .origins()
                        .forEach(origin -> state.dead.put(origin, map.dots().dead(origin, 1, 1L << 50)));
                state.dead.values().removeIf(LongRangeSet::isEmpty);
                return state;
            });
        }

        /** One line for each entry that clients see after this time. */
        List<String> shownAfter(long nanos) {
            List<String> lines = new ArrayList<>();
            entries.forEach((dot, version) -> {
                long left = VersionedEntry.leftAfter(version.leftNanos(), nanos);
                if (left > 0) {
                    lines.add(version + " touch " + version.touch() + " left " + left + " content "
                            + Arrays.hashCode(version.wholeBlock()));
                }
            });
            return lines;
        }
    }

    /** The state that a file holds if it is valid up to this length. */
    private record Sync(Path file, long bytes, long wallMillis, State state) {}

    private final class History {
        final SplittableRandom random;
        final AppendingNode node;
        final Machine machine;
        final List<Sync> syncs = new ArrayList<>();
        /** Entries that a peer may send again. */
        final List<VersionedEntry> shed = new ArrayList<>();

        final LongRangeSet usedByPeer = new LongRangeSet();
        int checkCount;

        History(long seed) throws IOException {
            random = new SplittableRandom(seed);
            node = new AppendingNode(new Machine(Files.createTempDirectory(directory, "node"), seed));
            machine = node.machine;
        }

        void run(int seconds) throws IOException {
            for (int second = 0; second < seconds; second++) {
                change(random.nextInt(12));
                int dice = random.nextInt(40);
                machine.pass(dice == 0 ? 20 * SECOND : SECOND);
                machine.wallMillis += dice == 1 ? random.nextLong(-3_600_000, 3_600_000) / 1_000 * 1_000 : 0;
                node.keeper.writeIfDue(this::betweenSteps);
                noteSync();
                if (dice == 2 || dice == 3) {
                    assertThat(node.keeper.writeOnRequest(this::betweenSteps)).isNull();
                    noteSync();
                } else if (dice == 4 || dice == 5) {
                    restart();
                }
            }
        }

        /** Clients go on while the files are written, and the power may fail there. */
        boolean betweenSteps() {
            try {
                noteSync();
                if (random.nextInt(6) == 0 && !syncs.isEmpty()) {
                    checkCopy(null);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            change(random.nextInt(3));
            machine.pass(random.nextInt(400) * MILLI);
            return false;
        }

        void noteSync() throws IOException {
            if (machine.generations.newestFirst().isEmpty() || Files.notExists(node.changes())) {
                return;
            }
            long bytes = validBytes();
            Sync last = syncs.isEmpty() ? null : syncs.get(syncs.size() - 1);
            if (bytes > 0 && (last == null || !last.file.equals(node.changes()) || last.bytes != bytes)) {
                syncs.add(new Sync(node.changes(), bytes, machine.wallMillis, State.of(machine)));
            }
        }

        long validBytes() throws IOException {
            Path snapshot = machine.generations.newestFirst().get(0);
            try {
                var outline = Objects.requireNonNull(SnapshotReader.verify(snapshot, "sim", () -> false));
                ChangeFileReader reader =
                        new ChangeFileReader(snapshot, outline.end().checksum());
                reader.verify(() -> false);
                return reader.validBytes();
            } catch (InvalidSnapshotException e) {
                throw new AssertionError(e);
            }
        }

        /** Crashes, loses or damages the last increments, and goes on with what is left. */
        void restart() throws IOException {
            byte[] whole = Files.readAllBytes(node.changes());
            List<Sync> ofFile = syncsOfFile();
            int synced = (int) ofFile.get(random.nextInt(ofFile.size())).bytes;
            Files.write(node.changes(), checkCopy(BlockingChanges.damageTail(whole, synced, random)));
            long valid = validBytes();
            syncs.removeAll(ofFile.stream().filter(sync -> sync.bytes > valid).toList());
            machine.pass(random.nextInt(10) * SECOND);
            node.start();
        }

        List<Sync> syncsOfFile() throws IOException {
            Path file = node.changes();
            return syncs.stream().filter(sync -> sync.file.equals(file)).toList();
        }

        /** Starts another node from a copy of the files, in which the changes may be replaced. Returns those. */
        byte[] checkCopy(byte @Nullable [] replacement) throws IOException {
            byte[] whole = Files.readAllBytes(node.changes());
            byte[] changes = replacement == null ? whole : replacement;
            int mismatch = Arrays.mismatch(whole, changes);
            Sync expected = syncsOfFile().stream()
                    .filter(sync -> mismatch < 0 || sync.bytes <= mismatch)
                    .reduce((first, second) -> second)
                    .orElseThrow();
            Path copy = Files.createDirectories(directory.resolve("copy"));
            Path snapshot = copy.resolve("node.1.snapshot");
            Files.write(
                    snapshot,
                    Files.readAllBytes(machine.generations.newestFirst().get(0)));
            Files.write(SnapshotFiles.changesOf(snapshot), changes);

            long downNanos = random.nextInt(3) * (4 * SECOND);
            Machine next = new Machine(copy, random.nextLong());
            next.wallMillis = expected.wallMillis + downNanos / MILLI;
            next.load();
            State loaded = State.of(next);
            assertThat(loaded.shownAfter(0)).isEqualTo(expected.state.shownAfter(downNanos));
            assertThat(loaded.dead).isEqualTo(expected.state.dead);
            assertThat(loaded.removalCount).isGreaterThanOrEqualTo(expected.state.removalCount);
            checkCount++;
            return changes;
        }

        void change(int count) {
            for (int i = 0; i < count; i++) {
                String key = "key-" + random.nextInt(12);
                String large = "large-" + random.nextInt(2);
                switch (random.nextInt(14)) {
                    case 0, 1, 2 -> machine.put(key, "v".repeat(random.nextInt(3) == 0 ? 20_000 : 5), ttl());
                    case 3 -> machine.remove(random.nextInt(8) == 0 ? large : key);
                    case 4, 5 -> node.touch(key, ttl());
                    case 6 -> node.touch(large, ttl());
                    case 7 -> node.addToSet("large-0", random.nextInt(2_000), random.nextInt(4) == 0 ? 700 : 1);
                    case 8 -> node.setField("large-1", "field-" + random.nextInt(9), randomBytes(3_000));
                    case 9 -> shedOrFetch(key);
                    case 10 -> receive(key);
                    case 11 ->
                        machine.driver.run((core, now) -> core.retainedRemovals()
                                .merge(random.nextLong(), core.map().hlc().last()));
                    default -> expire();
                }
            }
        }

        long ttl() {
            return random.nextInt(4) == 0 ? VersionedEntry.FOREVER : random.nextInt(1, 30_000) * MILLI;
        }

        byte[] randomBytes(int length) {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            return bytes;
        }

        void shedOrFetch(String key) {
            machine.driver.run((core, now) -> {
                OrMap map = core.map();
                Entry entry = map.live(map.key(utf8(key)));
                if (entry != null && random.nextBoolean()) {
                    shed.add(entry.version(now));
                    map.eviction().shed(entry);
                } else if (!shed.isEmpty()) {
                    VersionedEntry version = shed.remove(random.nextInt(shed.size()));
                    map.merge(now, version.withTouch(map.hlc().touch(now), ttl()), List.of());
                }
            });
        }

        /** A peer's writes and dead dots arrive in any order. */
        void receive(String key) {
            machine.driver.run((core, now) -> {
                OrMap map = core.map();
                Dot dot = new Dot(PEER, random.nextInt(1, 2_000));
                if (random.nextBoolean()) {
                    map.mergeDead(now, PEER, LongRangeSet.of(dot.number(), dot.number() + 2), RemovalCause.UNKNOWN);
                } else if (usedByPeer.add(dot.number())) {
                    byte[] block = map.key(utf8(key)).pack("text/plain", utf8("peer"));
                    map.merge(now, new VersionedEntry(dot, map.hlc().tick(now), ttl(), block), List.of());
                }
            });
        }

        void expire() {
            machine.driver.run((core, now) -> {
                core.map().lapsed().setEnabled(true);
                core.map().expiry().advance(now, 100);
            });
        }
    }

    @Test
    void aStartFindsTheMapOfTheLastWholeIncrement() throws IOException {
        int checkCount = 0;
        int[] seeds = TestSize.seeds(1, Integer.getInteger("grapevine.increments.seeds", TestSize.of(4, 20, 2_000)));
        for (int seed : seeds) {
            History history = new History(seed);
            try {
                history.run(100);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
            assertThat(history.machine.reported())
                    .as("seed %s", seed)
                    .doesNotContain("WARN changes-failed", "ALARM changes-skipped", "ALARM snapshot-failed");
            checkCount += history.checkCount;
        }
        assertThat(checkCount).isGreaterThan(20 * seeds.length);
    }

    @Test
    void eachTruncationAndEachFlippedBitLosesOnlyTheIncrementsFromThere() throws IOException {
        History history = new History(1);
        AppendingNode node = history.node;
        node.addToSet("set", 0, 900);
        List<Runnable> changes = List.of(
                () -> node.machine.put("a", "1", 60 * SECOND),
                () -> node.machine.shed(node.machine.put("b", "2")),
                () -> node.touch("a", 120 * SECOND),
                () -> node.addToSet("set", 900, 1),
                () -> node.machine.remove("a"));
        for (Runnable change : changes) {
            change.run();
            node.tick();
            history.noteSync();
        }
        assertThat(history.syncs).hasSameSizeAs(changes);
        byte[] whole = Files.readAllBytes(node.changes());
        assertThat(whole).as("the set is written as an edit").hasSizeLessThan(1_000);
        for (int at = (int) history.syncs.get(0).bytes; at < whole.length; at++) {
            history.checkCopy(Arrays.copyOf(whole, at));
            byte[] flipped = whole.clone();
            flipped[at] ^= (byte) (1 << at % Byte.SIZE);
            history.checkCopy(flipped);
        }

        // An increment that is missing or repeated ends the file too.
        int second = (int) history.syncs.get(1).bytes;
        int third = (int) history.syncs.get(2).bytes;
        byte[] head = Arrays.copyOf(whole, second);
        history.checkCopy(Bytes.concat(head, Arrays.copyOfRange(whole, third, whole.length)));
        history.checkCopy(Bytes.concat(head, whole));
    }
}
