package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A new process gets the address of a member that has crashed. All nodes have the same cluster name and secret. */
final class ReusedAddressScenario {

    private static Address address(SimulatedCluster cluster, Member member) {
        return member.node().view(cluster.now()).self().gossip();
    }

    private static void setSeeds(Member member, List<Address> seeds) {
        member.input((node, now) -> node.onSeeds(now, seeds, 0));
    }

    /** The crashed member is still alive for the others, suspect, or dead. The stranger even has its name. */
    @Test
    void aNodeOfAnotherClusterJoinsNothing() {
        List.of(0, 300, 2_500, 20_000, 90_000).forEach(ReusedAddressScenario::reuseAddress);
    }

    private static void reuseAddress(int vacantMillis) {
        SimulatedCluster cluster = new SimulatedCluster(vacantMillis);
        List<Member> all = cluster.start(4);
        List<Member> production = all.subList(0, 3);
        cluster.await("ready", 30 * SECOND, cluster::allReady);
        cluster.setNamesKnown(false);
        Member staging = cluster.join("staging");
        List<Address> stagingSeeds = List.of(address(cluster, staging));
        setSeeds(staging, stagingSeeds);
        production.get(0).put("shared", "production");
        cluster.run(SECOND);
        staging.put("shared", "staging");
        all.get(3).put("large", new byte[100_000], VersionedEntry.FOREVER);

        all.get(3).crash();
        cluster.run(vacantMillis * MILLI);
        Member stranger = cluster.restart(all.get(3));
        setSeeds(stranger, stagingSeeds);
        for (int i = 0; i < 60; i++) {
            production.get(i % 3).put("production-" + i, "v");
            stranger.put("staging-" + i, "v");
            if (i % 20 == 0) {
                // After a pause, a node greets the members that it remembers.
                production.get(1).pause(2 * SECOND);
            }
            cluster.run(SECOND);
        }

        for (Member member : production) {
            assertThat(member.shown()).containsEntry("shared", "production").containsKey("production-59");
            assertThat(member.shown().keySet()).noneMatch(key -> key.startsWith("staging"));
            assertThat(member.node().members().living()).hasSize(3);
        }
        for (Member member : List.of(staging, stranger)) {
            assertThat(member.shown()).containsEntry("shared", "staging").hasSize(61);
            assertThat(member.node().members().living()).hasSize(2);
        }
    }

    @Test
    void aSeedThatHasNoSeedsItselfIsFoundAgainWithinSeconds() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        List<Member> members = cluster.start(3);
        cluster.await("ready", 30 * SECOND, cluster::allReady);
        members.get(1).put("kept", "v");
        cluster.run(30 * SECOND);
        members.get(0).crash();
        cluster.setNamesKnown(false);
        Member restarted = cluster.restart(members.get(0));
        setSeeds(restarted, List.of());
        cluster.await("the entry", 4 * SECOND, () -> restarted.shows("kept"));
    }
}
