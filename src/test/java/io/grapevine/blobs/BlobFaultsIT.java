package io.grapevine.blobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Processes;
import io.grapevine.testkit.SecondStage;
import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills processes and damages their files, one node at a time, while clients use blobs. The next node follows when all parts of all blobs verify again. No blob may
 * be lost. {@code -Dgrapevine.blobs.seconds=300} makes it a long run.
 */
@SecondStage
class BlobFaultsIT {

    /** Blobs have six parts then, so another node can take that of a missing one. */
    private static final int NODES = 7;
    private static final int SECONDS = Integer.getInteger("grapevine.blobs.seconds", 0);
    private static final long SEED = Long.getLong("grapevine.blobs.seed", TestSize.seed(1));
    private static final JsonMapper JSON = new JsonMapper();

    private enum Fault {
        /** Some files change while the node runs. */
        ROT,
        /** The node is killed, and some files are damaged when it starts again. */
        DAMAGE,
        /** The node is killed, and has no files when it starts again. */
        EMPTY,
        /** The node is killed, and comes back only when other nodes have its parts. */
        REPLACE
    }

    @TempDir
    private Path directory;

    private final SplittableRandom random = new SplittableRandom(SEED);
    private Processes processes;
    private BlobLoad load;

    @BeforeEach
    void start() {
        processes = new Processes(directory, NODES);
        load = new BlobLoad(NODES, processes::client);
        for (int i = 0; i < NODES; i++) {
            start(i);
        }
        processes.awaitReady(NODES);
    }

    @AfterEach
    void close() {
        load.end();
        processes.close();
    }

    private void start(int node) {
        processes.start(node, NodeProcess.with(FastMaintenanceNode.class), text -> {
            text.gossip().put("probeInterval", "500ms").put("probeTimeout", "250ms");
            return text.blobs(directory);
        });
    }

    @Test
    void noBlobIsLostWhileNodesAreKilledAndDisksEmptied() throws IOException {
        System.out.println("blobs and faults: -Dgrapevine.blobs.seed=" + SEED);
        load.begin(SEED);
        awaitWhole(-1);
        long end = System.nanoTime() + SECONDS * 1_000_000_000L;
        int faults = 0;
        do {
            List<Fault> kinds = new ArrayList<>(List.of(random.nextBoolean() ? Fault.ROT : Fault.DAMAGE, random.nextBoolean() ? Fault.EMPTY : Fault.REPLACE));
            Collections.shuffle(kinds, new Random(random.nextLong()));
            for (Fault fault : kinds) {
                long began = System.nanoTime();
                int node = random.nextInt(NODES);
                double repaired = repaired();
                cause(fault, node);
                awaitWhole(-1);
                faults++;
                System.out.printf("%s of node-%d: all parts are there after %.1f s, %.0f were rebuilt%n", fault, node + 1, (System.nanoTime() - began) / 1e9,
                        repaired() - repaired);
            }
            assertThat(load.wrong).isEmpty();
        } while (System.nanoTime() < end);
        load.end();
        processes.awaitEqual(NODES);
        load.checkAll();
        System.out.printf("blobs and faults: %d faults, %d writes and %d reads, and %d calls that failed%n", faults, load.writes.get(), load.reads.get(),
                load.failures.size());
        load.failures.stream().limit(20).forEach(System.out::println);
        assertThat(load.wrong).isEmpty();
        assertThat(load.failures.size()).as(load.failures::toString).isLessThan((int) (load.reads.get() + load.writes.get()) / 50);
        if (SECONDS > 0) {
            awaitNoLeftOvers();
        }
    }

    private void cause(Fault fault, int node) throws IOException {
        if (fault == Fault.ROT) {
            damage(node);
            return;
        }
        load.changed(node);
        processes.process(node).close();
        if (fault == Fault.DAMAGE) {
            damage(node);
        } else if (fault == Fault.EMPTY) {
            for (Path file : files(node)) {
                Files.delete(file);
            }
        } else {
            awaitWhole(node);
        }
        start(node);
        processes.process(node).awaitReady();
        load.changed(node);
    }

    private List<Path> files(int node) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("node-" + (node + 1) + "-blobs"))) {
            return files.filter(file -> file.toString().endsWith(".column")).sorted().toList();
        }
    }

    /** Damages or deletes about a third of the files of a node. */
    private void damage(int node) throws IOException {
        for (Path file : files(node)) {
            int kind = random.nextInt(8);
            try {
                switch (kind) {
                    case 0 -> Files.delete(file);
                    case 1 -> ColumnStoreTest.overwrite(file, random.nextLong(Files.size(file)), (byte) 1);
                    case 2 ->
                        ColumnStoreTest.overwrite(file, Files.size(file) - 1 - random.nextInt(ColumnFormat.END_BYTES),
                                (byte) 1);
                    default -> {}
                }
            } catch (NoSuchFileException e) {
                // The blob has ended meanwhile.
            }
        }
    }

    private double repaired() {
        return sum("grapevine_blobs_repaired_parts_total");
    }

    private double sum(String metric) {
        return processes.sum(NODES, metric);
    }

    /**
     * Waits until all parts of all blobs verify.
     *
     * @param gone a node that is not running; -1 if all are
     */
    private void awaitWhole(int gone) {
        int asked = gone == 0 ? 1 : 0;
        await().atMost(Patience.TIME).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            for (JsonNode blob : blobs(asked)) {
                JsonNode checked = get(asked, "/" + blob.path("key").asText() + "/availability");
                // A blob may have been removed meanwhile.
                boolean whole = checked.path("status").asInt() == 404 || checked.path("verified").asInt(-1) == checked.path("parts").size();
                assertThat(whole).as(checked::toString).isTrue();
            }
        });
    }

    private JsonNode blobs(int node) throws IOException {
        JsonNode blobs = get(node, "?limit=1000").path("blobs");
        assertThat(blobs).isNotEmpty();
        return blobs;
    }

    /** Returns the body of the answer. That of an error has a status. */
    private JsonNode get(int node, String path) throws IOException {
        return JSON.readTree(processes.client(node).call("GET", "/v1/blobs" + path, new byte[0]).body());
    }

    /** Uploads whose node was killed leave complete parts that no blob needs. */
    private void awaitNoLeftOvers() throws IOException {
        int needed = 0;
        for (JsonNode blob : blobs(0)) {
            needed += get(0, "/" + blob.path("key").asText() + "/availability").path("parts").size();
        }
        int parts = needed;
        await().atMost(Patience.TIME).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> assertThat(IntStream.range(0, NODES).mapToObj(this::stored).flatMap(List::stream)).hasSize(parts));
    }

    private List<Path> stored(int node) {
        try {
            return files(node);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
