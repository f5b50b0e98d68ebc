package io.grapevine.replication;

/**
 * The settings of replication.
 *
 * @param intervalNanos the gossip interval, which is also the unit of other waits
 * @param fanout how many random members get each gossip message and each new change
 * @param joinTimeoutNanos how long a starting node waits for seeds that do not answer
 * @param payloadBytes the most bytes of a message in a datagram, without the envelope
 * @param maxBytes the most bytes that all entries together may weigh
 * @param evictsTtlFirst whether entries without a ttl are evicted only when no others are left
 */
public record ReplicationSettings(long intervalNanos, int fanout, long joinTimeoutNanos, int payloadBytes, long maxBytes, boolean evictsTtlFirst) {

    /** Up to this many members, each write is sent to every member; above, it is gossiped. */
    public static final int MAX_DIRECT_MEMBERS = 16;

    boolean direct(int members) {
        return members <= MAX_DIRECT_MEMBERS;
    }

    /** Below this, a node is far from evicting anything. */
    long nearlyFullBytes() {
        return maxBytes / 4 * 3;
    }

    /** How far above {@code maxBytes} a node may go while it puts evictions off: half the way to the hard limit. */
    long slackBytes() {
        return maxBytes / 8;
    }

    /** Above this limit a node is full: it sheds, fetches nothing and is not ready (docs/CONCEPTS.md, "Eviction"). */
    long hardLimitBytes() {
        return maxBytes + maxBytes / 4;
    }
}
