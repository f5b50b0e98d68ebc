package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.crdt.Entry;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Some nodes prolong entries, while others change and remove them, or do not hear of it in time. */
final class TouchScenario {

    private static final int ENTRIES = 200;
    private static final long HOUR = 3_600 * SECOND;
    private static final byte[] VALUE = {'v'};

    private static void touch(Member member, String key, long ttl) {
        member.input((node, now) -> {
            Entry entry = node.map().peek(node.map().key(key.getBytes(StandardCharsets.UTF_8)), now.nanos());
            if (entry != null) {
                node.writes().touch(now, entry, ttl);
            }
        });
    }

    private static SimulatedCluster started(int nodes) {
        SimulatedCluster cluster = new SimulatedCluster(7);
        cluster.start(nodes);
        cluster.await("all ready", 30 * SECOND, cluster::allReady);
        return cluster;
    }

    private static void cut(SimulatedCluster cluster, Member alone) {
        cluster.open = (from, to) -> from == alone == (to == alone);
    }

    private static void heal(SimulatedCluster cluster) {
        cluster.open = (from, to) -> true;
        cluster.await("equal again", 60 * SECOND, cluster::equal);
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"3, 0", "3, 0.1", "24, 0.1"})
    void putsAndRemovesWin(int nodes, double loss) {
        int entries = nodes > 3 ? TestSize.atMost(40, ENTRIES) : ENTRIES;
        SimulatedCluster cluster = started(nodes);
        SplittableRandom random = new SplittableRandom(8);
        for (int i = 0; i < entries; i++) {
            cluster.members.get(0).put("changed-" + i, "old");
            cluster.members.get(0).put("ended-" + i, "old");
        }
        cluster.run(10 * SECOND);
        cluster.loss = loss;
        for (int i = 0; i < entries; i++) {
            int from = random.nextInt(nodes);
            Member writer = cluster.members.get(from);
            Member toucher = cluster.members.get((from + 1 + random.nextInt(nodes - 1)) % nodes);
            boolean touchesFirst = random.nextBoolean();
            if (touchesFirst) {
                touch(toucher, "changed-" + i, HOUR);
                touch(toucher, "ended-" + i, HOUR);
                cluster.run(random.nextLong(MILLI));
            }
            writer.put("changed-" + i, "new");
            writer.remove("ended-" + i);
            if (!touchesFirst) {
                cluster.run(random.nextLong(MILLI));
                touch(toucher, "changed-" + i, HOUR);
                touch(toucher, "ended-" + i, HOUR);
            }
            cluster.run(10 * MILLI);
        }
        cluster.loss = 0;
        cluster.run(20 * SECOND);
        for (Member member : cluster.members) {
            Map<String, String> shown = member.shown();
            for (int i = 0; i < entries; i++) {
                assertThat(shown.remove("changed-" + i)).as(member.name).isEqualTo("new");
            }
            assertThat(shown).as(member.name).isEmpty();
        }
    }

    /** With equal timestamps, each node would keep its own TTL, and the digests would not show it. */
    @Test
    void allNodesAgreeWhichOfSimultaneousTouchesWins() {
        SimulatedCluster cluster = started(3);
        for (int i = 0; i < 5 * ENTRIES; i++) {
            String key = "session-" + i;
            cluster.members.get(0).put(key, VALUE, HOUR);
            cluster.run(10 * MILLI);
            for (int node = 0; node < 3; node++) {
                touch(cluster.members.get(node), key, node == i % 3 ? HOUR : SECOND);
            }
        }
        cluster.run(10 * SECOND);
        Set<String> kept = cluster.members.get(0).shown().keySet();
        assertThat(kept).hasSizeBetween(1, 4 * ENTRIES);
        cluster.members.forEach(member -> assertThat(member.shown().keySet()).isEqualTo(kept));
    }

    /** A user logs out on one side of a cut network, and the other side goes on prolonging the session. */
    @Test
    void aRemoveEndsWhatTheOtherSideOfACutHasTouched() {
        SimulatedCluster cluster = started(3);
        Member alone = cluster.members.get(2);
        cluster.members.get(0).put("session", VALUE, HOUR);
        cluster.run(SECOND);
        cut(cluster, alone);
        for (int i = 0; i < 60; i++) {
            touch(cluster.members.get(i % 2), "session", HOUR);
            cluster.run(SECOND);
        }
        alone.remove("session");
        heal(cluster);
        assertThat(cluster.members).allMatch(member -> member.shown().isEmpty());
    }

    /** The side that has missed the touches does not end the entry for the others. */
    @Test
    void aTouchedEntryOutlivesACutThatIsLongerThanItsTtl() {
        SimulatedCluster cluster = started(3);
        Member alone = cluster.members.get(2);
        cluster.members.get(0).put("session", VALUE, 30 * SECOND);
        cluster.members.get(0).put("idle", VALUE, 30 * SECOND);
        cluster.run(SECOND);
        cut(cluster, alone);
        for (int i = 0; i < 12; i++) {
            touch(cluster.members.get(i % 2), "session", 30 * SECOND);
            cluster.run(10 * SECOND);
        }
        assertThat(alone.shown()).isEmpty();
        heal(cluster);
        assertThat(cluster.members).allMatch(member -> member.shown().keySet().equals(Set.of("session")));
    }

    @Test
    void aRepairBringsAMissedTouch() {
        SimulatedCluster cluster = started(3);
        cluster.members.get(0).put("session", VALUE, 100 * SECOND);
        cluster.run(SECOND);
        cut(cluster, cluster.members.get(2));
        touch(cluster.members.get(0), "session", HOUR);
        cluster.run(40 * SECOND);
        cluster.open = (from, to) -> true;
        cluster.run(61 * SECOND);
        assertThat(cluster.members).allMatch(member -> member.shows("session"));
    }

    @Test
    void aNodeThatWasPausedDoesNotEndWhatOthersHaveTouched() {
        SimulatedCluster cluster = started(3);
        cluster.members.get(0).put("heartbeat", VALUE, 3 * SECOND);
        cluster.run(SECOND);
        cluster.members.get(2).pause(60 * SECOND);
        for (int i = 0; i < 62; i++) {
            touch(cluster.members.get(i % 2), "heartbeat", 3 * SECOND);
            cluster.run(SECOND);
        }
        cluster.await("equal again", 60 * SECOND, cluster::equal);
        touch(cluster.members.get(0), "heartbeat", HOUR);
        cluster.run(20 * SECOND);
        assertThat(cluster.members).allMatch(member -> member.shown().size() == 1);
    }

    @Test
    void anEntryThatNobodyTouchesEndsOnTimeAndLeavesNothingBehind() {
        SimulatedCluster cluster = started(3);
        cluster.members.get(0).put("k", VALUE, SECOND);
        cluster.run(SECOND + 100 * MILLI);
        assertThat(cluster.members).allMatch(member -> member.shown().isEmpty());
        cluster.run(20 * SECOND);
        for (Member member : cluster.members) {
            assertThat(member.node().map().dots().hasLive(cluster.members.get(0).node().map().self(), 1, 1)).isFalse();
        }
    }

    /** The entries themselves are sent once, and each touch takes a few bytes. */
    @Test
    void aTouchSendsNoValue() {
        SimulatedCluster cluster = started(2);
        // Touches that replies wait for would each leave in a datagram of their own, and its header would count too.
        cluster.syncWrites = false;
        Member writer = cluster.members.get(0);
        for (int i = 0; i < ENTRIES; i++) {
            writer.put("k" + i, new byte[i % 2 == 0 ? 10_000 : 1_000], HOUR);
        }
        cluster.run(10 * SECOND);
        long idle = writer.sentBytes;
        cluster.run(SECOND);
        idle = writer.sentBytes - idle;
        long before = writer.sentBytes;
        for (int i = 0; i < ENTRIES; i++) {
            touch(writer, "k" + i, 2 * HOUR);
        }
        cluster.run(SECOND);
        long each = (writer.sentBytes - before - idle) / ENTRIES;
        System.out.println("bytes for each touch: " + each);
        assertThat(each).isLessThan(40);
        assertThat(cluster.equal()).isTrue();
    }
}
