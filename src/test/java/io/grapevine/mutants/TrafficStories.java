package io.grapevine.mutants;

import static io.grapevine.mutants.Stage.check;
import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;

import io.grapevine.crdt.Dot;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.lease.FreshnessLease;
import io.grapevine.protocol.ReplicationMessage.Item;
import io.grapevine.protocol.ReplicationMessage.Write;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.util.HashMap;
import java.util.Map;

/**
 * Traffic between nodes. Too much or too little of it would go unnoticed otherwise, because exchanges repair everything in
 * the end.
 */
final class TrafficStories {

    /** Large enough that a new change is pushed over two hops. */
    private static final int WIDE = 32;

    private TrafficStories() {}

    /** An idle cluster sends little, however much it holds. */
    static void idle(long seed) {
        SimulatedCluster cluster = Stage.formed(seed, 3);
        for (int i = 0; i < 200; i++) {
            cluster.members.get(i % 3).put("k" + i, "v");
        }
        cluster.run(FreshnessLease.IDLE_NANOS + 10 * SECOND);
        long exchanges = Stage.exchanges(cluster);
        long before = Stage.sentBytes(cluster);
        cluster.run(20 * SECOND);
        long perSecond = (Stage.sentBytes(cluster) - before) / 3 / 20;
        check(perSecond < 400, "idle", perSecond + " bytes per second and node");
        check(Stage.exchanges(cluster) == exchanges, "exchanges", "all were equal");
    }

    /**
     * Above 16 members, a change is pushed at first and announced later, so that each value is sent about once per node.
     * With odd seeds every datagram arrives twice, and known changes must not be forwarded.
     */
    static void wide(long seed) {
        SimulatedCluster cluster = Stage.formed(seed, WIDE);
        // A write whose reply waits goes directly to each member.
        cluster.syncWrites = false;
        cluster.run(10 * SECOND);
        long before = Stage.sentBytes(cluster);
        cluster.run(4 * SECOND);
        long idlePerSecond = (Stage.sentBytes(cluster) - before) / 4;
        cluster.duplication = seed % 2;
        cluster.passage = new WhatGoesBack();
        before = Stage.sentBytes(cluster);
        long began = cluster.nanos();
        int writes = 12;
        for (int i = 0; i < writes; i++) {
            byte[] value = new byte[900];
            value[0] = (byte) i;
            String key = "k" + i;
            Member writer = cluster.members.get(i);
            long sentBefore = writer.sentBytes;
            writer.put(key, value, VersionedEntry.FOREVER);
            long took = Stage.await(cluster, "stale", "a write is everywhere", 20 * SECOND,
                    () -> cluster.members.stream().allMatch(member -> member.shows(key)));
            check(took < 500 * MILLI, "stale", "a write took " + took / MILLI + " ms");
            check(writer.sentBytes - sentBefore < 15 * 902, "copies", "a writer sent " + (writer.sentBytes - sentBefore) + " bytes");
            cluster.run(100 * MILLI);
        }
        cluster.run(500 * MILLI);
        long idle = idlePerSecond * (cluster.nanos() - began) / SECOND;
        double copies = (Stage.sentBytes(cluster) - before - idle) / (writes * (WIDE - 1) * 902.0);
        check(copies < (cluster.duplication > 0 ? 3.2 : 2.3), "copies", copies + " payloads per node");
    }

    /** Up to 16 members, a write goes directly from the writer to each member, even if no reply waits. */
    static void straight(long seed) {
        SimulatedCluster cluster = Stage.formed(seed, 16);
        cluster.syncWrites = false;
        cluster.run(5 * SECOND);
        for (int i = 0; i < 16; i++) {
            String key = "k" + i;
            cluster.members.get(i).put(key, "v");
            cluster.run(cluster.maxDelay);
            check(Stage.shown(cluster, key, "v"), "stale", "a write took more than one hop");
        }
    }

    /**
     * All deltas are lost, so nothing is ever acknowledged, and only exchanges spread the writes. Exchanges must start all
     * the same. On a slow path, where an exchange takes several intervals, it must be allowed to finish.
     */
    static void paced(long seed) {
        SimulatedCluster cluster = Stage.formed(seed, 3);
        cluster.run(3 * SECOND);
        boolean slow = seed % 2 == 0;
        cluster.minDelay = slow ? 100 * MILLI : MILLI;
        cluster.maxDelay = slow ? 120 * MILLI : 10 * MILLI;
        cluster.passage = (from, to, bytes) -> Stage.items(bytes).isEmpty() ? bytes : new byte[0];
        Member writer = cluster.members.get(0);
        int patience = slow ? 250 : 100;
        for (int i = 0; i < 3 * patience; i++) {
            writer.put("k" + i, "v");
            cluster.run(20 * MILLI);
            String key = "k" + (i - patience);
            check(i < patience || Stage.shown(cluster, key, "v"), "stale", "what was written " + 20 * patience + " ms ago");
        }
    }

    /** Checks that a node does not send an entry back to the member from which it first got it. */
    private static final class WhatGoesBack implements SimulatedCluster.Passage {
        private final Map<Member, Map<Dot, Member>> firstFrom = new HashMap<>();

        @Override
        public byte[] pass(Member from, Member to, byte[] bytes) {
            for (Item item : Stage.items(bytes)) {
                if (item instanceof Write write) {
                    Dot dot = write.version().dot();
                    boolean back = firstFrom.getOrDefault(from, Map.of()).get(dot) == to;
                    check(!back, "sent back", dot + " from " + from.name + " to " + to.name + ", from whom it came");
                    firstFrom.computeIfAbsent(to, any -> new HashMap<>()).putIfAbsent(dot, from);
                }
            }
            return bytes;
        }
    }
}
