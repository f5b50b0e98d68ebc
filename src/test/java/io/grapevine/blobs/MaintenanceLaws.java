package io.grapevine.blobs;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.blobs.SimulatedBlobs.Live;
import io.grapevine.blobs.SimulatedBlobs.SimulatedNode;
import io.grapevine.testkit.TestSize;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Repair and clean-up in simulated clusters. After every round, {@link SimulatedBlobs} checks that each blob can still be read. */
final class MaintenanceLaws {

    private static final int HOUR = 60;
    private static final int DAY = 24 * HOUR;

    private static List<Live> upload(SimulatedBlobs cluster, int count) {
        List<Live> blobs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            blobs.add(cluster.upload("blob-" + i));
        }
        return blobs;
    }

    private static void expectComplete(SimulatedBlobs cluster, String what) {
        assertThat(cluster.live.values()).allSatisfy(each ->
                assertThat(cluster.isComplete(each.blob().manifest())).as("%s, %s", what, each.blob()).isTrue());
    }

    /** Each node is away for eight minutes, one after the other. */
    @Test
    void rollingRestartMovesNothing() {
        for (int size = 2; size <= 12; size++) {
            SimulatedBlobs cluster = new SimulatedBlobs(size, size);
            upload(cluster, 30);
            cluster.run(3);
            for (SimulatedNode node : cluster.nodes.values()) {
                node.stop();
                cluster.run(8);
                node.start();
                cluster.run(2);
            }
            assertThat(cluster.repairs).isZero();
            expectComplete(cluster, size + " nodes");
        }
    }

    /** Of twenty nodes, one dies for good every 40 minutes with its disk, and a new one comes. */
    @Test
    void nothingIsLostWhileNodesDieOneAfterTheOther() {
        for (int seed = 0; seed < TestSize.of(1, 2); seed++) {
            SimulatedBlobs cluster = new SimulatedBlobs(seed, 20);
            upload(cluster, 60);
            for (int death = 0; death < 20; death++) {
                cluster.run(1 + cluster.random.nextInt(20));
                List<String> names = new ArrayList<>(cluster.nodes.keySet());
                cluster.nodes.remove(names.get(cluster.random.nextInt(names.size())));
                cluster.nodes.put("new-" + death, cluster.new SimulatedNode("new-" + death));
                cluster.run(30);
            }
            expectComplete(cluster, "seed " + seed);
            cluster.run(2 * HOUR);
            assertThat(cluster.columns()).as("no column is there twice").isEqualTo(60 * 9);
        }
    }

    /** Restarts, long absences, emptied disks, damage, uploads and removals in any order, but never more at once than the blobs bear. */
    @Test
    void clustersAreCompleteAgainAfterAnyHistory() {
        for (int seed = 0; seed < TestSize.of(3, 8); seed++) {
            SimulatedBlobs cluster = new SimulatedBlobs(seed, 4 + seed % 8);
            List<Live> blobs = upload(cluster, 20);
            for (int step = 0; step < 40; step++) {
                List<SimulatedNode> nodes = new ArrayList<>(cluster.nodes.values());
                SimulatedNode node = nodes.get(cluster.random.nextInt(nodes.size()));
                switch (cluster.random.nextInt(6)) {
                    case 0 -> {
                        node.stop();
                        cluster.run(1 + cluster.random.nextInt(40));
                        node.start();
                    }
                    case 1 -> node.emptyDisk();
                    case 2 -> List.copyOf(node.columns.keySet()).forEach(id -> {
                        if (cluster.random.nextBoolean()) {
                            node.damage(id);
                        }
                    });
                    case 3 -> cluster.remove(blobs.remove(cluster.random.nextInt(blobs.size())));
                    default -> blobs.add(cluster.upload("seed-" + seed + "-" + step));
                }
                cluster.run(15);
            }
            // The simulated nodes delete nothing when a blob is removed, so clean-up has to find it all.
            cluster.run(3 * HOUR);
            expectComplete(cluster, "seed " + seed);
            int needed = cluster.live.values().stream().mapToInt(each -> each.blob().manifest().columns()).sum();
            assertThat(cluster.columns()).as("seed %s: no column is left over", seed).isEqualTo(needed);
        }
    }

    /** Otherwise the node would never repair anything again. */
    @Test
    void aRepairThatThrowsDoesNotEndTheOthers() {
        SimulatedBlobs cluster = new SimulatedBlobs(1, 5);
        upload(cluster, 10);
        requireNonNull(cluster.nodes.get("node-0")).emptyDisk();
        cluster.brokenRepairs = 3;
        cluster.run(5);
        assertThat(cluster.brokenRepairs).isZero();
        expectComplete(cluster, "after broken repairs");
    }

    @Test
    void columnWithAnUnknownManifestIsKeptForADay() {
        SimulatedBlobs cluster = new SimulatedBlobs(1, 5);
        upload(cluster, 10);
        cluster.run(5);
        cluster.forgetManifests();
        cluster.run(DAY - 5);
        assertThat(cluster.columns()).isEqualTo(50);
        cluster.run(10);
        assertThat(cluster.columns()).isZero();
    }

    @Test
    void columnOfABrokenUploadIsDeletedAfterAnHourUnlessAMemberIsAway() {
        SimulatedBlobs cluster = new SimulatedBlobs(1, 5);
        SimulatedNode node = requireNonNull(cluster.nodes.get("node-0"));
        SimulatedNode other = requireNonNull(cluster.nodes.get("node-1"));
        cluster.upload("blob");
        BlobManifest never = cluster.live.values().iterator().next().blob().manifest();
        ColumnId id = new ColumnId(new Origin(9, 9), 0);
        node.store(id);
        cluster.run(HOUR - 1);
        assertThat(node.isGood(id)).isTrue();
        other.stop();
        cluster.run(5 * HOUR);
        assertThat(node.isGood(id)).as("the other member may know the manifest").isTrue();
        other.start();
        cluster.run(2);
        assertThat(node.isGood(id)).isFalse();
        assertThat(cluster.good(never)).isEqualTo(never.columns());
    }
}
