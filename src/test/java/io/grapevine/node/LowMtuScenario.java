package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.crdt.VersionedEntry;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The network drops all datagrams above some size, while TCP works. */
final class LowMtuScenario {

    private static final byte[] DROPPED = {};

    private final SimulatedCluster cluster = new SimulatedCluster(1);
    private final List<Member> members = cluster.start(3);
    private final Member writer = members.get(0);

    private void limitDatagrams(int bytes) {
        cluster.passage = (from, to, datagram) -> datagram.length > bytes ? DROPPED : datagram;
    }

    private void write(String key, int bytes) {
        writer.put(key, new byte[bytes], VersionedEntry.FOREVER);
    }

    private List<String> events() {
        return writer.events.stream().map(NodeEvent::kind).filter(kind -> kind.startsWith("datagrams-")).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {512, 800, 1_128, 1_199})
    void allChangesArriveAndSoonAsFastAsEver(int limit) {
        limitDatagrams(limit);
        cluster.await("ready", 30 * SECOND, cluster::allReady);
        for (int bytes = 400; bytes < 1_400; bytes += 20) {
            write("value-" + bytes, bytes);
        }
        // Many removals with gaps make the messages of repair large, too.
        for (int i = 0; i < 2_000; i++) {
            write("small-" + i, 10);
        }
        for (int i = 0; i < 2_000; i += 2) {
            writer.remove("small-" + i);
        }
        cluster.await("equal", 20 * SECOND, cluster::equal);
        for (int i = 0; i < 30; i++) {
            write("busy", 1_060);
            cluster.run(SECOND);
        }
        assertThat(writer.node().lowMtuPaths()).hasSize(2);
        assertThat(events()).containsExactly("datagrams-dropped", "datagrams-dropped");

        cluster.run(60 * SECOND);
        write("after a quiet time", 1_060);
        cluster.await("equal", 20 * MILLI, cluster::equal);

        limitDatagrams(1_200);
        for (int i = 0; i < 15; i++) {
            write("busy", 1_060);
            cluster.run(SECOND);
        }
        assertThat(writer.node().lowMtuPaths()).isEmpty();
    }

    /** Only datagrams of exactly these sizes are lost, so that probes notice nothing, as with a peer of d1f46f1d. */
    @Test
    void repairFetchesOverTcpWhatDatagramsDoNotBring() {
        cluster.await("ready", 30 * SECOND, cluster::allReady);
        cluster.passage = (from, to, bytes) -> bytes.length > 1_000 && bytes.length < 1_200 ? DROPPED : bytes;
        write("value", 1_000);
        cluster.await("equal", 20 * SECOND, cluster::equal);
        assertThat(events()).isEmpty();
    }

    @Test
    void randomLossIsNotTakenForALowMtu() {
        cluster.await("ready", 30 * SECOND, cluster::allReady);
        cluster.loss = 0.3;
        for (int i = 0; i < 300; i++) {
            write("busy", 1_060);
            cluster.run(SECOND);
        }
        assertThat(events()).isEmpty();
    }
}
