package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.crdt.VersionedEntry;
import io.grapevine.replication.MajorityRead;
import io.grapevine.testkit.Slow;
import io.grapevine.tools.sim.RegionLinks;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three regions with long links between them, and what happens when relays or whole regions are lost. */
final class RegionsScenario {

    private static final int REGIONS = 3;
    /** So long that a datagram with it cannot be mistaken for a probe. */
    private static final int VALUE_BYTES = 900;

    private final SimulatedCluster cluster = new SimulatedCluster(7, given -> SimulatedCluster.withLabels(given, List.of("region=r" + region(given.name()))));

    private static int region(String name) {
        return Integer.parseInt(name.substring(1)) % REGIONS;
    }

    private static boolean areApart(Member one, Member other) {
        return region(one.name) != region(other.name);
    }

    /** Forms a cluster, and waits until nothing is on its way. */
    private List<Member> formed(int count, long delay) {
        cluster.regions = new RegionLinks(REGIONS, delay, 0, 0, true);
        List<Member> members = cluster.start(count);
        cluster.await("ready", 60 * SECOND, () -> cluster.allReady() && cluster.equal());
        cluster.run(10 * SECOND);
        return members;
    }

    private static void put(Member member, String key) {
        member.put(key, new byte[VALUE_BYTES], VersionedEntry.FOREVER);
    }

    private boolean isEverywhere(String key) {
        return cluster.members.stream().allMatch(member -> member.shows(key));
    }

    /** How many dots were found by comparisons. */
    private long repaired() {
        return cluster.members.stream().mapToLong(member -> member.node().replication().counters().dotsRepaired()).sum();
    }

    /** Kills the members of other regions that get the next write, before they have read it, until so many are dead. */
    private Set<Member> killRelays(Member writer, int count) {
        Set<Member> relays = new LinkedHashSet<>();
        cluster.passage = (from, to, bytes) -> {
            if (from != writer || !areApart(from, to) || bytes.length < VALUE_BYTES || relays.size() == count && !relays.contains(to)) {
                return bytes;
            }
            relays.add(to);
            byte[] unreadable = bytes.clone();
            unreadable[bytes.length - 1] ^= 1;
            return unreadable;
        };
        cluster.afterEvent = () -> {
            relays.forEach(Member::crash);
            cluster.members.removeAll(relays);
        };
        return relays;
    }

    @Test
    void aWriteIsEverywhereAfterOneLongAndOneShortHop() {
        List<Member> members = formed(9, 80 * MILLI);
        long repaired = repaired();
        for (int i = 0; i < members.size(); i++) {
            String key = "k" + i;
            put(members.get(i), key);
            assertThat(cluster.await(key, SECOND, () -> isEverywhere(key))).isLessThan(83 * MILLI);
            cluster.run(SECOND);
        }
        members.get(4).remove("k1");
        cluster.await("removed", 83 * MILLI, () -> members.stream().allMatch(member -> !member.shows("k1")));
        cluster.run(SECOND);
        assertThat(cluster.equal()).isTrue();
        assertThat(repaired()).as("nothing was left to comparisons").isEqualTo(repaired);
    }

    @Test
    void theDeathOfARelayLosesNothing() {
        List<Member> members = formed(9, 80 * MILLI);
        Set<Member> dead = killRelays(members.get(0), 1);
        put(members.get(0), "k");
        cluster.await("everywhere", 100 * MILLI, () -> !dead.isEmpty() && isEverywhere("k"));
        assertThat(dead).hasSize(1);
    }

    @Test
    void ifAllRelaysDieComparisonsBringTheWrite() {
        List<Member> members = formed(12, 80 * MILLI);
        Set<Member> dead = killRelays(members.get(0), 4);
        put(members.get(0), "k");
        cluster.run(SECOND);
        assertThat(dead).hasSize(4);
        cluster.passage = (from, to, bytes) -> bytes;
        cluster.await("everywhere", 20 * SECOND, () -> isEverywhere("k"));
        put(members.get(0), "next");
        cluster.await("by the next relays", 100 * MILLI, () -> isEverywhere("next"));
    }

    @Test
    void aClusterIsUpgradedNodeByNode() {
        List<String> old = new ArrayList<>(List.of("n1", "n3", "n5"));
        cluster.isPrevious = old::contains;
        List<Member> members = formed(6, 80 * MILLI);
        while (true) {
            for (Member member : List.copyOf(cluster.members)) {
                String key = old.size() + member.name;
                put(member, key);
                cluster.await(key, 100 * MILLI, () -> isEverywhere(key));
            }
            if (old.isEmpty()) {
                return;
            }
            String next = old.remove(0);
            Member restarted = members.stream().filter(member -> member.name.equals(next)).findFirst().orElseThrow();
            restarted.crash();
            cluster.restart(restarted);
            cluster.await("ready", 30 * SECOND, () -> cluster.allReady() && cluster.equal());
            cluster.run(10 * SECOND);
        }
    }

    @Test
    void aRegionThatIsCutOffGoesOnAndMergesWhenItIsBack() {
        List<Member> members = formed(9, 80 * MILLI);
        members.get(0).put("both", "old");
        cluster.await("old", SECOND, () -> isEverywhere("both"));
        Member inside = members.get(0);
        Member outside = members.get(1);
        cluster.open = (from, to) -> region(from.name) == 0 == (region(to.name) == 0);
        for (int i = 0; i < 40; i++) {
            inside.put("in" + i, "v");
            outside.put("out" + i, "v");
            cluster.run(SECOND);
            assertThat(members).allMatch(Member::ready);
            assertThat(members.get(3).value("in" + i)).isEqualTo("v");
            assertThat(members.get(5).value("out" + i)).isEqualTo("v");
        }
        inside.remove("both");
        outside.put("both", "new");
        assertThat(read(inside, "in0", true)).as("from the region").isTrue();
        assertThat(read(inside, "in0", false)).as("from a majority of all").isFalse();
        assertThat(read(outside, "out0", false)).isTrue();
        cluster.open = (from, to) -> true;
        cluster.await("merged", 60 * SECOND, () -> cluster.equal() && cluster.allReady());
        assertThat(inside.shown()).hasSize(81).containsEntry("both", "new").isEqualTo(outside.shown());
    }

    /** Clients there would else have no node until everything has come over the long links. */
    @Slow
    @Test
    void mostOfARegionStaysReadyWhenItIsBackAndLacksMuch() {
        List<Member> members = formed(9, 80 * MILLI);
        for (int i = 0; i < 100; i++) {
            put(members.get(0), "both" + i);
        }
        cluster.await("both", SECOND, () -> isEverywhere("both99"));
        cluster.open = (from, to) -> region(from.name) == 0 == (region(to.name) == 0);
        cluster.run(40 * SECOND);
        for (int i = 0; i < 200; i++) {
            put(members.get(1), "out" + i);
        }
        cluster.run(SECOND);
        cluster.open = (from, to) -> true;
        int[] least = {REGIONS};
        cluster.afterEvent = () -> least[0] = Math.min(least[0], (int) members.stream().filter(member -> region(member.name) == 0 && member.ready()).count());
        for (int i = 0; i < 800; i++) {
            members.get(0).put("in", "v" + i);
            members.get(1).put("out", "v" + i);
            cluster.run(50 * MILLI);
        }
        assertThat(isEverywhere("out199")).isTrue();
        assertThat(least[0]).isEqualTo(2);
        List<String> reasons = new ArrayList<>();
        members.forEach(member -> member.input((node, now) -> reasons.add(node.readiness(now).reason())));
        assertThat(reasons).containsOnly("ready");
    }

    private boolean read(Member member, String key, boolean inRegion) {
        var name = member.node().map().key(key.getBytes(StandardCharsets.UTF_8));
        MajorityRead read = inRegion
                ? new MajorityRead(name.hash(), member.node().roster().regionMajority())
                : new MajorityRead(name.hash(), member.node().roster().majority());
        boolean[] confirmed = new boolean[1];
        for (int i = 0; i < 500 && !confirmed[0]; i++) {
            member.input((node, now) -> confirmed[0] = node.replication().queries().isConfirmed(now, read));
            cluster.run(MILLI);
        }
        member.input((node, now) -> node.replication().queries().end(read));
        return confirmed[0];
    }

    @ParameterizedTest
    @ValueSource(longs = {80, 300})
    void nobodyIsSuspectedBecauseItIsFar(long millis) {
        nobodyIsSuspected(millis * MILLI);
    }

    /** An answer takes longer than {@code gossip.probeInterval}. */
    @Test
    void nobodyIsSuspectedOverTheLongestLinks() {
        nobodyIsSuspected(600 * MILLI);
    }

    private void nobodyIsSuspected(long delay) {
        List<Member> members = formed(6, delay);
        cluster.run(120 * SECOND);
        assertThat(members.stream().flatMap(member -> member.events.stream()).filter(event -> event.kind().equals("member-suspect"))).isEmpty();
    }
}
