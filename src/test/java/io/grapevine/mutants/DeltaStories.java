package io.grapevine.mutants;

import static io.grapevine.mutants.Stage.check;
import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;

import io.grapevine.base.Address;
import io.grapevine.base.ClusterKey;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.node.NodeSettings;
import io.grapevine.protocol.Envelope;
import io.grapevine.protocol.EnvelopeCodec;
import io.grapevine.protocol.MembershipMessage.Updates;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.Write;
import io.grapevine.replication.Replication;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;

/**
 * What deltas have to do without the help of exchanges: latency, traffic and queue sizes. An exchange would hide their
 * faults in the end.
 */
final class DeltaStories {

    private static final long MAX_QUEUED_BYTES = (8L << 20) + 4_096;
    private static final long MAX_IN_FLIGHT_BYTES = 40 * 1_200;

    private DeltaStories() {}

    /** Without packet loss, deltas alone make all nodes equal, quickly, and send each change once. */
    static void calm(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SimulatedCluster cluster = Stage.formed(seed, 2 + random.nextInt(3));
        // Changes that replies wait for leave at once, so they would not meet in a queue.
        cluster.syncWrites = false;
        // Datagrams that overtake several others count as lost.
        cluster.minDelay = cluster.maxDelay;
        cluster.run(5 * SECOND);
        long exchanges = Stage.exchanges(cluster);
        long repaired = Stage.repaired(cluster);
        long resent = resent(cluster);
        for (int burst = 0; burst < 8; burst++) {
            brief(cluster.members.get(0), burst);
            int writes = 1 + random.nextInt(30);
            for (int i = 0; i < writes; i++) {
                Member member = cluster.members.get(random.nextInt(cluster.members.size()));
                String key = "k" + random.nextInt(4);
                if (random.nextInt(5) == 0) {
                    // Let the network settle: if a put and a remove cross, the result depends on which arrives first.
                    cluster.run(10 * MILLI);
                    member.remove(key);
                    cluster.run(10 * MILLI);
                } else {
                    member.put(key, "v" + burst + "." + i);
                }
                if (random.nextInt(3) == 0) {
                    cluster.run(random.nextLong(MILLI));
                }
            }
            Stage.await(cluster, "stale", "all equal by deltas alone", 60 * MILLI, cluster::equal);
            cluster.run(700 * MILLI);
            check(Stage.repaired(cluster) == repaired, "repaired", "an exchange had to repair what a delta left out");
            check(Stage.exchanges(cluster) == exchanges, "exchanges", "there was nothing to compare");
            check(resent(cluster) == resent, "resent", "nothing was lost");
        }
    }

    /**
     * The first of several writes to a key is sent at once. The later ones share the next delta, which contains only the
     * last, and ends all before it.
     */
    private static void brief(Member member, int burst) {
        for (int i = 0; i < 3; i++) {
            member.put("brief", "v" + burst + "." + i);
        }
        member.remove("brief");
        // A large value is announced and fetched. The first one is dead by then, and the announcement of the second says so.
        member.put("large", new byte[3_000 + 2 * burst], VersionedEntry.FOREVER);
        member.put("large", new byte[3_001 + 2 * burst], VersionedEntry.FOREVER);
    }

    private static long resent(SimulatedCluster cluster) {
        return cluster.members.stream().mapToLong(m -> m.node().replication().counters().deltasResent()).sum();
    }

    /** Lost deltas are resent long before an exchange would notice. */
    static void lossy(long seed) {
        SimulatedCluster cluster = Stage.formed(seed, 3);
        cluster.run(2 * SECOND);
        cluster.loss = 0.2;
        long total = 0;
        int writes = 30;
        for (int i = 0; i < writes; i++) {
            String value = "v" + i;
            cluster.members.get(i % 3).put("k" + i, value);
            String key = "k" + i;
            total += Stage.await(cluster, "stale", "a write is everywhere", 10 * SECOND, () -> Stage.shown(cluster, key, value));
            cluster.run(100 * MILLI);
        }
        check(total / writes < 300 * MILLI, "stale", "a write took " + total / writes / MILLI + " ms on average");
    }

    /** Writes that are much faster than a slow network path. */
    static void flood(long seed) {
        SimulatedCluster cluster = Stage.formed(seed, 2);
        // Writes whose replies wait would be held back long before the queue is full.
        cluster.syncWrites = false;
        cluster.minDelay = 90 * MILLI;
        cluster.maxDelay = 100 * MILLI;
        Member writer = cluster.members.get(0);
        byte[] value = new byte[1_000];
        for (int i = 0; i < 9_500; i++) {
            writer.put("k" + i, value, VersionedEntry.FOREVER);
            if (i % 100 == 0) {
                cluster.run(5 * MILLI);
                for (Replication.Queue queue : writer.node().view(cluster.now()).queues()) {
                    check(queue.inFlightBytes() <= MAX_IN_FLIGHT_BYTES, "in flight", queue.toString());
                    check(queue.queuedBytes() <= MAX_QUEUED_BYTES, "queued", queue.toString());
                    check(queue.queuedBytes() < 6 << 20 || writer.node().replication().writes().writeDelayNanos(cluster.now()) > 0, "dropped",
                            "three quarters of the queue are full, and writes are not held back: " + queue);
                }
            }
        }
    }

    /** Datagrams arrive from another cluster with the same secret, and from a cluster of the same name with another secret. */
    static void strangers(long seed) {
        SimulatedCluster cluster = Stage.formed(new SimulatedCluster(seed, given -> withSecret(given, "hidden")), 2);
        Member member = cluster.members.get(0);
        member.put("k", "v");
        long digest = member.node().map().digest();
        stranger(cluster, new EnvelopeCodec("other", new ClusterKey("hidden")));
        check(member.node().counters().foreign() == 1, "foreign", "is not counted");
        stranger(cluster, new EnvelopeCodec("sim", new ClusterKey("sim")));
        check(member.node().counters().forged() == 1, "not forged", "the cluster's name was accepted as the key");
        // The same run and the same write give another digest with another secret. So nobody can predict digests without it.
        Member same = Stage.formed(new SimulatedCluster(seed, given -> withSecret(given, "other")), 2).members.get(0);
        same.put("k", "v");
        check(member.node().map().self().equals(same.node().map().self()), "failed", "the same seed gave another run");
        check(same.node().map().digest() != digest, "digests tell otherwise", "the digest does not depend on the secret");
    }

    private static void stranger(SimulatedCluster cluster, EnvelopeCodec codec) {
        byte[] block = EntryBlock.pack("stranger".getBytes(StandardCharsets.UTF_8), new byte[0], new byte[3]);
        VersionedEntry version = new VersionedEntry(new Dot(new Origin(3, 3), 1), 5, VersionedEntry.FOREVER, block);
        // A node ignores unknown senders unless they name it.
        Updates introduction = new Updates(List.of(cluster.members.get(0).node().members().self()));
        byte[] bytes = codec.encode(new Envelope(new Origin(9, 9), 1, List.of(introduction,
                new Delta(Delta.UNACKNOWLEDGED, 1, List.of(new Write(version, List.of(), 0))))));
        cluster.members.get(0).node().onDatagram(cluster.now(), new Address("10.9.9.9", 9), bytes);
        cluster.run(100 * MILLI);
        check(!cluster.members.get(0).shows("stranger"), "nothing is shown that nobody wrote", "an entry of another cluster");
    }

    private static NodeSettings withSecret(NodeSettings given, String secret) {
        return new NodeSettings(given.name(), given.cluster(), secret, given.advertised(), given.http(), given.connect(),
                given.gossipIntervalNanos(), given.fanout(), given.probeIntervalNanos(), given.probeTimeoutNanos(),
                given.joinTimeoutNanos(), given.maxClockDriftMillis(), given.maxDatagramBytes(), given.maxBytes());
    }
}
