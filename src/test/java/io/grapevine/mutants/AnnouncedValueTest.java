package io.grapevine.mutants;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Part;
import io.grapevine.tools.sim.SimulatedCluster;
import org.junit.jupiter.api.Test;

/** Tests a value that is too large to be pushed in parts. The writer announces it, and the peers fetch it without waiting for anti-entropy. */
final class AnnouncedValueTest {

    @Test
    void reachesAllPeersWithoutARepair() {
        SimulatedCluster cluster = Stage.formed(1, 3);
        cluster.run(5 * SECOND);
        long repaired = Stage.repaired(cluster);
        cluster.members.get(0).put("large", new byte[Part.MAX_BLOCK_BYTES + 1], VersionedEntry.FOREVER);
        cluster.await("all nodes have the value", 60 * MILLI, () -> cluster.members.stream().allMatch(member -> member.shows("large")));
        assertThat(Stage.repaired(cluster)).isEqualTo(repaired);
    }
}
