package io.grapevine.replication.send;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.protocol.ReplicationMessage.Gossip;
import org.jspecify.annotations.Nullable;

/**
 * The state of the communication with one peer: what the peer last reported, how far it is behind, and what is queued or in
 * flight. It is created with the first message to or from the peer.
 */
public final class PeerState {

    /** The last datagrams of a process may arrive this long after its host has refused a connection. */
    private static final long LAST_DATAGRAM_NANOS = 25_000_000L;

    public final Origin origin;
    private final PeerSummary row;
    /** Changes to send to the peer. {@link ActivePeers} creates it when there is a change, and drops it when it is idle. */
    public @Nullable DeltaQueue deltaQueue;
    /** Tracks which deltas of the peer have arrived; null if none came lately. */
    public @Nullable AckTracker ackTracker;
    /** The last one; null if no answer has waited for the peer. */
    PeerConnections.@Nullable PeerConnection connection;
    /** A second one that carries no deltas; null until the first has carried some. */
    PeerConnections.@Nullable PeerConnection watch;

    public long toldNanos;
    public long differsSinceNanos;
    public final Comparisons comparisons = new Comparisons();
    /** The {@linkplain PendingReply#serial serial} of the last reply that has not waited for the peer. */
    long lastMissedWait;
    /** Whether {@link ReplyWaits#listPeers} has promised that writes wait for the peer. */
    boolean isListed;
    /** The age of the oldest unacknowledged change at the last sample of {@link PeerDelays}. */
    long waitNanos;
    /** For how long the peer has delayed writes lately, and whether that makes it slow. */
    double lateNanos;
    boolean isSlow;
    /** When {@link PeerDelays} begins to count its delays; {@code NEVER} until it has loaded its data. */
    long warmSinceNanos = Deadlines.NEVER;
    /** Whether writes skip the peer however well it keeps up ({@link ReplyWaits#leaveOut}). */
    boolean isLeftOut;
    /** Whether the peer has announced the end of its process. */
    public boolean hasStopped;
    /** When its host closed an open connection and refused a new one; {@code NEVER} if it accepts them. */
    long refusedNanos = Deadlines.NEVER;
    /** From the peer's last gossip message, as the fields below. */
    private long liveBytes;
    private long firstSeenCount;
    private int membersHash;

    private boolean gossiped;
    private boolean full;
    private boolean busy;
    private boolean hasSaidDigest;
    public boolean told;
    public boolean differs;
    /** This node's last exchange with the peer found nothing new, so what differs has to be found by the peer. */
    public boolean repairLeftToPeer;
    /** The peer holds more than this node, which is behind, so clients should rather ask the peer ({@code CatchUp}). */
    public boolean holdsMore;
    /**
     * Whether the peer is in its {@code Bootstrap}. Writers do not wait for it then: it is slow, and lacks most entries anyway. It has to compare itself with this
     * node before it is ready, and writers wait for it again from the start of that exchange.
     */
    public boolean isLoading;
    /** Whether the member is dead or has left. */
    public boolean gone;
    /**
     * What {@code LagTracker} has noted: the peer's last digest and since when it has reported it; how many dots the peer lacked
     * at its last gossip message, and for how long.
     */
    private long saidDigest;
    private long saidDigestWallMillis;
    private long saidDigestSinceNanos;
    private long lackedNanos;
    private long lackedCount;

    /** Whether the peer is in the list of {@link PeerTable#differing}, and in each list of {@link ActivePeers}. */
    boolean isListedDiffering;
    boolean isScheduled;
    boolean isUnacknowledged;
    boolean isKept;

    PeerState(PeerSummary row) {
        this.row = row;
        origin = row.origin;
    }

    public void onGossip(Gossip said) {
        if (!gossiped) {
            gossiped = true;
            firstSeenCount = said.seenCount();
        }
        row.ready = said.ready();
        full = said.full();
        busy = said.busy();
        liveBytes = said.liveBytes();
        membersHash = said.membersHash();
    }

    /** Marks what the peer reported as outdated. */
    public void markStale() {
        gossiped = false;
        comparisons.onPause();
    }

    public PeerRecord peer() {
        return row.peer();
    }

    public Address address() {
        return row.address();
    }

    /** As {@link PeerSummary#needsExchange}. */
    public boolean needsExchange() {
        return row.needsExchange;
    }

    /** As {@link PeerSummary#metReady}. */
    public boolean wasMetReady() {
        return row.metReady;
    }

    public void setNeedsExchange(boolean stranger) {
        row.needsExchange = stranger;
    }

    public boolean answers(Now now) {
        return row.answers(now);
    }

    public boolean isReady() {
        return row.ready;
    }

    /** Notes that a message of the peer has arrived. */
    public void onMessage(Now now) {
        row.heardNanos = now.nanos();
    }

    long heardNanos() {
        return row.heardNanos;
    }

    /** Whether there is a gossip message of the peer that is not outdated. */
    public boolean hasGossiped() {
        return gossiped;
    }

    public boolean isFull() {
        return full;
    }

    public boolean isBusy() {
        return busy;
    }

    public long liveBytes() {
        return liveBytes;
    }

    /** How many writes the peer had seen by its first gossip message that is not outdated. */
    public long firstSeenCount() {
        return firstSeenCount;
    }

    /** As the peer last said it, for its member table. */
    public int membersHash() {
        return membersHash;
    }

    /** Whether the peer has acknowledged all changes. */
    public boolean isIdle() {
        return deltaQueue == null || deltaQueue.isIdle();
    }

    /** Whether replies to writes wait for this peer: it is neither loading nor lagging. */
    boolean isWaitedFor() {
        return !isLoading && !isSkipped();
    }

    /** Whether its process has ended. A peer that still sends datagrams is only behind a firewall. */
    boolean hasEnded() {
        return hasStopped || refusedNanos != Deadlines.NEVER && row.heardNanos - refusedNanos < LAST_DATAGRAM_NANOS;
    }

    /** Whether writes have given up waiting for the peer, and it has not caught up since or is on standby. */
    public boolean isSkipped() {
        return isLeftOut || deltaQueue != null && !deltaQueue.isInSync();
    }

    /** Whether this node has to acknowledge deltas of the peer. */
    boolean hasPendingAck() {
        return ackTracker != null && ackTracker.hasPendingAck();
    }

    // ---- how far the peer is behind, for LagTracker

    /**
     * Notes the digest that the peer reports.
     *
     * @param wallMillis the wall clock of the peer when it did so
     */
    public void saysDigest(Now now, long digest, long wallMillis) {
        hasSaidDigest = true;
        saidDigest = digest;
        saidDigestWallMillis = wallMillis;
        saidDigestSinceNanos = now.nanos();
    }

    /** Whether the peer's last reported digest is this one. */
    public boolean hasDigest(long digest) {
        return hasSaidDigest && saidDigest == digest;
    }

    /** What the wall clock of the peer showed when it reported its digest, mostly for the last time. */
    public long digestWallMillis() {
        return saidDigestWallMillis;
    }

    /** For how long the peer has reported the same digest, different from this node's. */
    public long digestForNanos(Now now) {
        return now.nanos() - saidDigestSinceNanos;
    }

    /** Notes how many dots the peer lacked at its last gossip message, and for how long it had lacked them. */
    public void setLacked(long count, long nanos) {
        lackedCount = count;
        lackedNanos = nanos;
    }

    public long lackedCount() {
        return lackedCount;
    }

    public long lackedNanos() {
        return lackedNanos;
    }

    public int queuedBytes() {
        return deltaQueue == null ? 0 : deltaQueue.queuedBytes();
    }

    /** As {@link DeltaQueue#fillBytes}. */
    int fillBytes() {
        return deltaQueue == null ? 0 : deltaQueue.fillBytes();
    }

    public int inFlightBytes() {
        return deltaQueue == null ? 0 : deltaQueue.inFlightBytes();
    }

    public int changeCount() {
        return deltaQueue == null ? 0 : deltaQueue.changeCount();
    }
}
