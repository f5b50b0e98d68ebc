package io.grapevine.replication;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.crdt.Key;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ByteBudget;
import io.grapevine.protocol.EnvelopeCodec;
import io.grapevine.protocol.ReplicationMessage.Batch;
import io.grapevine.protocol.ReplicationMessage.BatchAck;
import io.grapevine.protocol.ReplicationMessage.Deaths;
import io.grapevine.protocol.ReplicationMessage.Item;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The changes that one peer has to get together: those of commands on keys with one writer. A job that moves from one list to another is then in exactly one of them on each
 * node, whenever this one ends.
 *
 * <p>A batch has all that waits at one moment, as the map is then, and the next one leaves when the peer has applied it. So the peer has what the first so many commands have
 * done, and never a part of one. What is lost goes back to what waits, and the next batch has it.
 *
 * <p>What does not fit into the queue or into a frame comes by an exchange, and what cannot be sent for lack of a connection in deltas. The peer may then have a part of a
 * command for some time.
 */
final class BatchQueue {

    /** Past it, changes are dropped and counted, and an exchange brings them. */
    static final int MAX_QUEUED_BYTES = DeltaQueue.MAX_QUEUED_BYTES;
    /** A batch that needs a connection waits no longer for one. */
    static final long MAX_UNCONNECTED_NANOS = 3_000_000_000L;
    /** TCP sends again what is lost, so this is for a peer that has thrown away what it got. */
    private static final long STREAM_TIMEOUT_NANOS = 3_000_000_000L;
    private static final long MAX_TIMEOUT_NANOS = 1_000_000_000L;
    /** By then, an exchange has brought what a peer has missed. */
    private static final long REPAIRED_NANOS = 5_000_000_000L;
    private static final int CHANGE_BYTES = 64;
    private static final long RETRY_NANOS = 1_000_000_000L;

    private final int session;
    private final int payloadBytes;
    private final OrMap map;
    private final ReplicationCounters counters;
    private final DeltaItems items;
    private final RttEstimator roundTrip;
    private final BooleanSupplier isReadByPeer;
    /** What waits, in the order of the first change of each key. */
    private final Map<Key, PendingChange> pending = new LinkedHashMap<>();
    private int queuedBytes;
    private @Nullable SentBatch inFlight;
    private long number;
    private int timeouts;
    /** Since when a batch waits for a connection; {@link Deadlines#NEVER} if none does. */
    private long unconnectedNanos = Deadlines.NEVER;
    /** The number of this node's last write before the first command of which something waits, and of which something is on its way. */
    private long beforePending;
    private long beforeInFlight;
    /** The same for what was dropped, and when that was last so; {@link Deadlines#NEVER} if nothing was. */
    private long beforeGap;
    private long gapNanos = Deadlines.NEVER;
    private boolean hasBegun;
    /** The last write before the first command that this queue got, and when that was. */
    private long firstBefore;
    private long firstNanos;
    /** When to try the next time to connect. */
    private long retryNanos;

    /**
     * @param inStream whether it went over the connection, and not in a datagram
     * @param keys those of the changes; empty until they are needed
     */
    private record SentBatch(long number, long sentNanos, boolean inStream, List<PendingChange> changes, Set<Key> keys) {}

    /**
     * @param items makes whole items, whatever their size
     * @param isReadByPeer whether the peer can apply batches
     */
    BatchQueue(int session, int payloadBytes, OrMap map, ReplicationCounters counters, DeltaItems items, RttEstimator overallRtt, BooleanSupplier isReadByPeer) {
        this.session = session;
        this.payloadBytes = payloadBytes;
        this.map = map;
        this.counters = counters;
        this.items = items;
        this.roundTrip = new RttEstimator(overallRtt);
        this.isReadByPeer = isReadByPeer;
    }

    boolean isReadByPeer() {
        return isReadByPeer.getAsBoolean();
    }

    // ---- what waits

    /** Queues a change. Returns false if the queue was full and the change was dropped. */
    boolean offer(Now now, PendingChange change) {
        change.sinceNanos = now.nanos();
        if (!hasBegun) {
            hasBegun = true;
            firstBefore = change.before;
            firstNanos = now.nanos();
        }
        beforePending = pending.isEmpty() ? change.before : beforePending;
        PendingChange older = pending.get(change.key);
        if (older != null) {
            queuedBytes -= older.weightBytes;
            older.absorb(change);
            weigh(older);
            return true;
        }
        if (queuedBytes >= MAX_QUEUED_BYTES) {
            onGap(now, change.before);
            drop(change);
            return false;
        }
        add(change);
        return true;
    }

    /** Whether the peer has not acknowledged the last change to a key. */
    boolean has(Key key) {
        return !isIdle() && (pending.containsKey(key) || isInFlight(key));
    }

    /** Takes an older change to a key that it {@link #has}. A delta would bring the entry as it is now, and so a part of a command. */
    void takeOver(PendingChange change) {
        beforePending = pending.isEmpty() ? beforeInFlight : beforePending;
        addOlder(change);
    }

    private boolean isInFlight(Key key) {
        SentBatch sent = inFlight;
        if (sent != null && sent.keys.isEmpty()) {
            sent.changes.forEach(change -> sent.keys.add(change.key));
        }
        return sent != null && sent.keys.contains(key);
    }

    private void addOlder(PendingChange change) {
        PendingChange newer = pending.get(change.key);
        if (newer == null) {
            add(change);
        } else {
            queuedBytes -= newer.weightBytes;
            newer.addLost(change);
            weigh(newer);
        }
    }

    private void add(PendingChange change) {
        pending.put(change.key, change);
        weigh(change);
    }

    private void weigh(PendingChange change) {
        change.weightBytes = CHANGE_BYTES + items.contentBytes(change) + 4 * change.kills.size();
        queuedBytes += change.weightBytes;
    }

    /** The peer lacks writes after this one until deltas or an exchange have brought them. */
    private void onGap(Now now, long before) {
        beforeGap = hasGap(now) ? beforeGap : before;
        gapNanos = now.nanos();
    }

    private void drop(PendingChange change) {
        counters.changesDropped++;
        change.release();
    }

    // ---- sending

    /** The next batch, if one can leave now. {@link #isShort} says how. */
    @Nullable Batch next(Now now, boolean isConnected) {
        if (inFlight != null || pending.isEmpty() || !isConnected && needsConnection()) {
            return null;
        }
        List<Item> taken = new ArrayList<>(pending.size());
        List<PendingChange> told = new ArrayList<>(pending.size());
        ByteBudget budget = new ByteBudget(map.self(), new Batch(session, number + 1, List.of()), EnvelopeCodec.MAX_FRAME_BYTES);
        for (PendingChange change : pending.values()) {
            Item item = items.item(now, change);
            Deaths removal = DeltaItems.removalToo(item, change);
            if (item != null && budget.tryTake(item) && (removal == null || budget.tryTake(removal))) {
                taken.add(item);
                told.add(change);
                if (removal != null) {
                    taken.add(removal);
                }
            } else if (item == null) {
                change.release();
            } else {
                onGap(now, beforePending);
                drop(change);
            }
        }
        boolean inStream = budget.takenBytes() > payloadBytes;
        if (inStream && !isConnected) {
            unconnectedNanos = now.nanos();
            retryNanos = now.nanos() + RETRY_NANOS;
            return null;
        }
        pending.clear();
        queuedBytes = 0;
        beforeInFlight = beforePending;
        unconnectedNanos = Deadlines.NEVER;
        if (taken.isEmpty()) {
            return null;
        }
        number++;
        inFlight = new SentBatch(number, now.nanos(), inStream, told, new LinkedHashSet<>());
        counters.deltasSent++;
        return new Batch(session, number, taken);
    }

    /** Whether the batch that has just been made fits into a datagram. */
    boolean isShort() {
        SentBatch sent = inFlight;
        return sent != null && !sent.inStream;
    }

    // ---- answers and time

    /**
     * The peer has answered. Returns since when the oldest change had waited that it has applied; {@link Deadlines#NEVER} if it has applied none.
     */
    long onAck(Now now, BatchAck ack) {
        SentBatch sent = inFlight;
        if (sent == null || ack.session() != session || ack.number() != sent.number) {
            return Deadlines.NEVER;
        }
        timeouts = 0;
        if (!ack.applied()) {
            sent.changes.forEach(PendingChange::needWhole);
            again(sent);
            return Deadlines.NEVER;
        }
        inFlight = null;
        if (!sent.inStream) {
            roundTrip.measure(now.nanos() - sent.sentNanos);
        }
        long oldest = Deadlines.NEVER;
        for (PendingChange change : sent.changes) {
            oldest = Deadlines.earlier(oldest, change.sinceNanos);
            change.release();
        }
        return oldest;
    }

    private void again(SentBatch sent) {
        inFlight = null;
        beforePending = beforeInFlight;
        counters.deltasResent++;
        sent.changes.forEach(this::addOlder);
    }

    void onWakeup(Now now) {
        SentBatch sent = inFlight;
        if (sent != null && now.nanos() - timeoutAtNanos(sent) >= 0) {
            timeouts++;
            again(sent);
        }
        if (needsConnection() && now.nanos() - retryNanos >= 0) {
            retryNanos = now.nanos() + RETRY_NANOS;
        }
    }

    boolean needsConnection() {
        return unconnectedNanos != Deadlines.NEVER;
    }

    /** The connection to the peer has ended, and with it what was on its way. */
    void onConnectionEnded() {
        SentBatch sent = inFlight;
        if (sent != null && sent.inStream) {
            again(sent);
        }
    }

    /** There is a connection to the peer. */
    void onConnected() {
        unconnectedNanos = Deadlines.NEVER;
    }

    /** Takes out what has waited too long for a connection. */
    List<PendingChange> takeUnsendable(Now now) {
        if (!needsConnection() || now.nanos() - unconnectedNanos < MAX_UNCONNECTED_NANOS) {
            return List.of();
        }
        List<PendingChange> all = List.copyOf(pending.values());
        onGap(now, beforePending);
        pending.clear();
        queuedBytes = 0;
        unconnectedNanos = Deadlines.NEVER;
        return all;
    }

    private long timeoutAtNanos(SentBatch sent) {
        long timeout = sent.inStream ? STREAM_TIMEOUT_NANOS : Math.max(roundTrip.timeoutNanos(), Math.min(MAX_TIMEOUT_NANOS, roundTrip.timeoutNanos() << Math.min(timeouts, 6)));
        return sent.sentNanos + timeout;
    }

    /** When {@link #onWakeup} or {@link #takeUnsendable} is due; {@link Deadlines#NEVER} if nothing waits for them. */
    long nextWakeupNanos() {
        long unconnected = needsConnection() ? retryNanos : Deadlines.NEVER;
        SentBatch sent = inFlight;
        return sent == null ? unconnected : Deadlines.earlier(unconnected, timeoutAtNanos(sent));
    }

    /** The peer has the same entries as this node, or is gone. */
    void clear() {
        releaseAll();
        gapNanos = Deadlines.NEVER;
        firstBefore = 0;
        inFlight = null;
        pending.clear();
        queuedBytes = 0;
        unconnectedNanos = Deadlines.NEVER;
    }

    // ---- answers to writes

    boolean holdsBack(SyncWait answer) {
        return changes().stream().anyMatch(change -> change.holdsBack(answer));
    }

    /** No answer waits for the peer any more. */
    void releaseAll() {
        changes().forEach(PendingChange::release);
    }

    /** The changes that wait or are in flight. */
    List<PendingChange> changes() {
        List<PendingChange> all = new ArrayList<>(pending.values());
        SentBatch sent = inFlight;
        if (sent != null) {
            all.addAll(sent.changes);
        }
        return all;
    }

    // ---- state

    /** The peer has all writes of commands up to the returned one; Long.MAX_VALUE if it has all. */
    long heldTo(Now now) {
        long held = inFlight != null ? beforeInFlight : pending.isEmpty() ? Long.MAX_VALUE : beforePending;
        return hasGap(now) ? Math.min(held, beforeGap) : held;
    }

    /** Whether the peer may lack writes that no batch will bring. */
    boolean hasGap(Now now) {
        return gapNanos != Deadlines.NEVER && now.nanos() - gapNanos < REPAIRED_NANOS;
    }

    /** {@link #heldTo} says nothing about writes up to this one. */
    long heldFrom(Now now) {
        return hasBegun && now.nanos() - firstNanos < REPAIRED_NANOS ? firstBefore : 0;
    }

    boolean isIdle() {
        return inFlight == null && pending.isEmpty();
    }

    /** Whether the peer has not answered a batch for longer than usual. */
    boolean isOverdue(Now now) {
        SentBatch sent = inFlight;
        return sent != null && now.nanos() - sent.sentNanos > roundTrip.timeoutNanos();
    }

    int count() {
        SentBatch sent = inFlight;
        return pending.size() + (sent == null ? 0 : sent.changes.size());
    }

    int queuedBytes() {
        return queuedBytes;
    }

    /** Since when the oldest change has waited; {@link Deadlines#NEVER} if there is none. */
    long oldestNanos() {
        long oldest = Deadlines.NEVER;
        SentBatch sent = inFlight;
        if (sent != null) {
            for (PendingChange change : sent.changes) {
                oldest = Deadlines.earlier(oldest, change.sinceNanos);
            }
        }
        return pending.isEmpty() ? oldest : Deadlines.earlier(oldest, pending.values().iterator().next().sinceNanos);
    }
}
