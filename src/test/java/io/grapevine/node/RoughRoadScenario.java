package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.crdt.VersionedEntry;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import io.grapevine.tools.sim.LeaseBudget;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters with a slow network, little CPU time, and clients that write without pause. */
@Slow
final class RoughRoadScenario {

    private static SimulatedCluster ready(long seed, int count) {
        SimulatedCluster cluster = new SimulatedCluster(seed);
        cluster.start(count);
        cluster.await("all ready", 15 * SECOND, cluster::allReady);
        return cluster;
    }

    private static long exchangesDone(SimulatedCluster cluster) {
        return cluster.members.stream().mapToLong(member -> member.node().replication().counters().exchangesDone()).sum();
    }

    /** Writes 2,000 entries a second, to each node in turn, with values of up to 200 bytes under 1,000 keys. */
    private static void write(SimulatedCluster cluster, SplittableRandom random, int members, long nanos) {
        for (long written = 0; written < nanos; written += SECOND / 2_000) {
            cluster.members.get(random.nextInt(members))
                    .put("k" + random.nextInt(1_000), new byte[random.nextInt(200)], VersionedEntry.FOREVER);
            cluster.run(SECOND / 2_000);
        }
    }

    private record Outcome(long exchangeCount, long joinNanos) {}

    /** A few lost datagrams can hold up one exchange for seconds, so the limits apply to the median run. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void exchangesFinishUnderWritesOnASlowNetwork(int count) {
        List<Outcome> outcomes = IntStream.rangeClosed(1, TestSize.of(7, 41))
                .mapToObj(run -> writeAndJoin(TestSize.seed(run), count))
                .toList();
        assertThat(median(outcomes, Outcome::exchangeCount)).as("%s", outcomes).isGreaterThanOrEqualTo(3L * count);
        assertThat(median(outcomes, Outcome::joinNanos)).as("%s", outcomes).isLessThan(5 * SECOND);
    }

    private static long median(List<Outcome> outcomes, ToLongFunction<Outcome> figure) {
        return outcomes.stream().mapToLong(figure).sorted().toArray()[outcomes.size() / 2];
    }

    private static Outcome writeAndJoin(long seed, int count) {
        SimulatedCluster cluster = ready(seed, count);
        cluster.minDelay = 45 * MILLI;
        cluster.maxDelay = 55 * MILLI;
        cluster.loss = 0.1;
        SplittableRandom random = new SplittableRandom(seed);
        write(cluster, random, count, 5 * SECOND);
        long doneBefore = exchangesDone(cluster);
        write(cluster, random, count, 10 * SECOND);
        long done = exchangesDone(cluster) - doneBefore;
        Member late = cluster.join("late");
        long began = cluster.nanos();
        while (!late.ready() && cluster.nanos() - began < 30 * SECOND) {
            write(cluster, random, count, 100 * MILLI);
        }
        assertThat(late.ready()).as("seed %s", seed).isTrue();
        Outcome outcome = new Outcome(done, cluster.nanos() - began);
        cluster.loss = 0;
        cluster.await("equal", 10 * SECOND, cluster::equal);
        return outcome;
    }

    /** Nodes with timeouts that suit such a slow network. */
    private static NodeSettings patient(NodeSettings given) {
        return new NodeSettings(given.name(), given.cluster(), given.keyring(), given.labels(), given.advertised(), given.http(),
                given.connect(), given.gossipIntervalNanos(), given.fanout(), 10 * SECOND, 5 * SECOND, 30 * SECOND,
                given.maxClockDriftMillis(), given.maxDatagramBytes(), given.maxBytes());
    }

    @Test
    void deltasReplicateOverAVerySlowNetwork() {
        SimulatedCluster cluster = new SimulatedCluster(52, RoughRoadScenario::patient);
        cluster.start(3);
        cluster.await("all ready", 60 * SECOND, cluster::allReady);
        cluster.minDelay = 750 * MILLI;
        cluster.maxDelay = 750 * MILLI;
        cluster.run(20 * SECOND);
        long before = cluster.members.stream().mapToLong(member -> member.sentBytes).sum();
        SplittableRandom random = new SplittableRandom(52);
        for (int i = 0; i < 600; i++) {
            cluster.members.get(random.nextInt(3)).put("k" + i, new byte[1_000], VersionedEntry.FOREVER);
            cluster.run(50 * MILLI);
        }
        cluster.await("all everywhere", 10 * SECOND, cluster::equal);
        double copies = (cluster.members.stream().mapToLong(member -> member.sentBytes).sum() - before) / (600.0 * 2 * 1_004);
        assertThat(copies).isLessThan(1.55 + LeaseBudget.copies(3, 20 * 1_004, 0));
    }

    @Test
    void newNodeWithLittleCpuTimeBecomesReady() {
        SimulatedCluster cluster = ready(53, 3);
        for (int i = 0; i < 20_000; i++) {
            cluster.members.get(i % 3).put("key-" + i, new byte[500], VersionedEntry.FOREVER);
            if (i % 10 == 0) {
                cluster.run(MILLI);
            }
        }
        cluster.await("equal", 10 * SECOND, cluster::equal);
        cluster.minDelay = 2 * MILLI;
        cluster.maxDelay = 4 * MILLI;
        Member late = cluster.join("late");
        long began = cluster.nanos();
        while (!late.ready() && cluster.nanos() - began < 60 * SECOND) {
            late.pause(1_200 * MILLI);
            long until = cluster.nanos() + 2 * SECOND;
            while (!late.ready() && cluster.nanos() < until) {
                cluster.run(10 * MILLI);
            }
        }
        assertThat(late.ready()).isTrue();
        assertThat(cluster.nanos() - began).isLessThan(5 * SECOND);
        assertThat(late.shown()).hasSize(20_000);
    }
}
