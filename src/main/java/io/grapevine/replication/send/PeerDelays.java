package io.grapevine.replication.send;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.replication.common.ReplicationCounters;
import io.grapevine.replication.common.ReplicationSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds the peers that keep delaying this node's writes much more than a majority does.
 *
 * <p>It samples the queues, so a write costs nothing. A peer is <b>late</b> while a change has waited for it more than
 * twice as long as for the median peer, and longer than the load explains. Under overload, the whole backlog forms at
 * the peer that is slowest by a hair, and that must not count. The time for which a peer was late decays exponentially,
 * and more slowly while this node is idle, so that rare writes add up too.
 */
public final class PeerDelays {

    private static final long SAMPLE_NANOS = 10_000_000L;
    /** A pause of this node adds no more than this to the lateness of its peers. */
    private static final long MAX_SAMPLE_NANOS = 50_000_000L;

    /** The delays of a new peer do not count for this long, because a cold JVM is slow. */
    private static final long COLD_NANOS = 15_000_000_000L;

    /** How long a change may take without any load. */
    private static final long ALLOWED_NANOS = 10_000_000L;
    /** The additional time for load, at the pace of a small and busy machine. */
    private static final long NANOS_PER_CHANGE = 200_000;

    private static final long NANOS_PER_BYTE = 100;
    private static final double LOAD_DECAY_NANOS = 100e6;

    private static final double DECAY_NANOS = 10e9;
    /** A node is idle from this time after its last change on. */
    private static final long IDLE_NANOS = 200_000_000L;

    private static final int IDLE_DIVISOR = 10;
    /** A peer turns slow above this lateness. A single outage adds less, because writes skip the peer after it. */
    private static final double SLOW_NANOS = 1.2e9;
    /** It stays slow down to this lateness. */
    private static final double RECOVERED_NANOS = 0.4e9;

    private static final double MAX_LATE_NANOS = 2e9;
    /** For how long a node has to have been active before it can say that no peer is slow. */
    private static final double EVIDENCE_NANOS = 3e9;
    /** A slow peer is this many times as late as each member of a majority. Half of that keeps it slow. */
    private static final int OUTLIER_FACTOR = 4;

    private final Regions regions;
    private final ReplicationCounters counters;
    private final List<PeerState> peers = new ArrayList<>();
    private long sampledNanos;
    private long sentCount;
    private long untilIdleNanos;
    private long seenCount;
    private long receivedBytes;
    private double loadNanos;
    /** For how long this node has been active lately. */
    private double activeNanos;

    PeerDelays(Regions regions, ReplicationCounters counters) {
        this.regions = regions;
        this.counters = counters;
    }

    /** Bytes have arrived over a stream, as large values and backlogs do. */
    public void onReceived(int bytes) {
        receivedBytes += bytes;
    }

    /**
     * Takes a sample if one is due, and returns whether it was.
     *
     * @param seenCount how many writes of all nodes this node has seen
     */
    public boolean trySample(Now now, long seenCount) {
        long passedNanos = Math.abs(now.nanos() - sampledNanos);
        if (passedNanos < SAMPLE_NANOS) {
            return false;
        }
        sampledNanos = now.nanos();
        listPeers();
        measureLoad(passedNanos, seenCount);
        long busyNanos = measureActivity(passedNanos);
        double kept = StrictMath.exp(-(busyNanos + (double) (passedNanos - busyNanos) / IDLE_DIVISOR) / DECAY_NANOS);
        activeNanos = activeNanos * StrictMath.exp(-passedNanos / DECAY_NANOS) + (double) busyNanos;
        peers.forEach(peer -> peer.waitNanos = measureWait(now, peer));
        long allowedNanos = ALLOWED_NANOS + (long) loadNanos + 2 * medianWaitNanos();
        for (PeerState peer : peers) {
            if (!peer.isLoading) {
                peer.warmSinceNanos = Deadlines.earlier(peer.warmSinceNanos, now.nanos() + COLD_NANOS);
            }
            boolean isLate = peer.waitNanos > allowedNanos && Deadlines.isDue(now.nanos(), peer.warmSinceNanos);
            long addedNanos = isLate ? Math.min(passedNanos, MAX_SAMPLE_NANOS) : 0;
            peer.lateNanos = Math.min(MAX_LATE_NANOS, peer.lateNanos * kept + (double) addedNanos);
        }
        return true;
    }

    /** Whether this node writes enough to have noticed a slow peer. */
    public boolean hasEvidence() {
        return activeNanos >= EVIDENCE_NANOS;
    }

    /** @param isMajority tells whether this node and the peers with these names are a majority */
    public List<PeerRecord> findSlow(Predicate<Set<String>> isMajority) {
        List<PeerRecord> slow = new ArrayList<>();
        for (PeerState peer : peers) {
            int factor = peer.isSlow ? OUTLIER_FACTOR / 2 : OUTLIER_FACTOR;
            peer.isSlow = peer.lateNanos > (peer.isSlow ? RECOVERED_NANOS : SLOW_NANOS)
                    && isMajority.test(namesBelow(peer.lateNanos / factor));
            if (peer.isSlow) {
                slow.add(peer.peer());
            }
        }
        return slow;
    }

    private void listPeers() {
        peers.clear();
        if (regions.nearCount() < ReplicationSettings.MAX_SYNCHRONOUS_MEMBERS) {
            for (PeerSummary summary : regions.near()) {
                PeerState peer = summary.peerStateIfAny();
                if (peer != null) {
                    peers.add(peer);
                }
            }
        }
    }

    /** Returns the part of the time since the last sample in which this node was not idle. */
    private long measureActivity(long passedNanos) {
        if (counters.deltasSent != sentCount || !peers.stream().allMatch(PeerState::isIdle)) {
            sentCount = counters.deltasSent;
            untilIdleNanos = IDLE_NANOS;
        }
        long busyNanos = Math.min(passedNanos, untilIdleNanos);
        untilIdleNanos -= busyNanos;
        return busyNanos;
    }

    /** The load is the same for all peers, or the one with the shortest queue would look worst. */
    private void measureLoad(long passedNanos, long newSeenCount) {
        long backlogNanos = 0;
        for (PeerState peer : peers) {
            DeltaQueue queue = peer.deltaQueue;
            if (queue != null && peer.isWaitedFor()) {
                long bytes = (long) queue.queuedBytes() + queue.inFlightBytes();
                backlogNanos = Math.max(backlogNanos, workNanos(queue.unacknowledgedCount(), bytes));
            }
        }
        long arrivedNanos = workNanos(Math.max(0, newSeenCount - seenCount), receivedBytes);
        seenCount = newSeenCount;
        receivedBytes = 0;
        double earlierNanos = loadNanos * StrictMath.exp(-passedNanos / LOAD_DECAY_NANOS);
        loadNanos = Math.max(earlierNanos, (double) (backlogNanos + arrivedNanos));
    }

    private static long workNanos(long changeCount, long bytes) {
        return changeCount * NANOS_PER_CHANGE + bytes * NANOS_PER_BYTE;
    }

    private static long measureWait(Now now, PeerState peer) {
        DeltaQueue queue = peer.deltaQueue;
        return queue == null || queue.isIdle() || !isCompared(peer) ? 0 : now.nanos() - queue.oldestNanos(now);
    }

    /** With this node, the peers that have kept it waiting no longer than this are a majority of the members. */
    private long medianWaitNanos() {
        long[] waits = new long[peers.size()];
        int count = 0;
        for (PeerState peer : peers) {
            if (isCompared(peer)) {
                waits[count++] = peer.waitNanos;
            }
        }
        Arrays.sort(waits, 0, count);
        return count == 0 ? 0 : waits[(count - 1) / 2];
    }

    /** A peer that is loading or cut off delays no write. One on standby would, if it returned. */
    private static boolean isCompared(PeerState peer) {
        return peer.isWaitedFor() || peer.isLeftOut;
    }

    private Set<String> namesBelow(double lateNanos) {
        Set<String> names = new TreeSet<>();
        for (PeerState peer : peers) {
            if (isCompared(peer) && !peer.hasEnded() && peer.lateNanos < lateNanos) {
                names.add(peer.peer().name());
            }
        }
        return names;
    }
}
