package io.grapevine.replication.send;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.base.WriteTimeline;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ByteBudget;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.DeltaAck;
import io.grapevine.protocol.ReplicationMessage.Item;
import io.grapevine.replication.common.ReplicationCounters;
import io.grapevine.store.block.Key;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends the changes for one peer, and repeats them until they are acknowledged. They wait in a {@link ChangeBuffer},
 * the {@link DeltaFiller} makes deltas of them, and the {@link CongestionWindow} limits what is in flight.
 *
 * <p>A change leaves at once if nothing is in flight; later changes share the next datagram (Nagle, RFC 896). Those
 * that a reply waits for are pipelined instead ({@link GroupCommit}), so that a write takes one round trip. Lost
 * changes are read from the map again, so the peer never gets an outdated value. A large entry is only announced then:
 * perhaps just the acknowledgement was lost, and the peer need not fetch it.
 *
 * <p>An entry that does not fit into a datagram goes whole over the peer's connection, where its bytes count in the
 * {@link StreamWindow} instead. Without a connection, it is cut into parts.
 *
 * <p>What does not fit is dropped, and an exchange brings it. If a reply waits for it, the peer is {@link #skip}ped.
 */
public final class DeltaQueue {

    /** Changes that wait for one peer. Past it, they are dropped and counted, and an exchange brings them. Writes are delayed long before. */
    public static final int MAX_QUEUED_BYTES = 8 << 20;
    /** The smallest backlog that goes over TCP, and the longest frame, both in datagrams' worth of bytes. */
    private static final int MIN_STREAMED_DATAGRAMS = 3;

    private static final int MAX_STREAMED_DATAGRAMS = 16;
    static final int MAX_TRIES = 12;
    /** Full datagrams leave together, once per millisecond: the peer wakes up and answers once for all of them. */
    static final long SPACING_NANOS = 1_000_000L;
    /** If the round trip is longer than this, full datagrams leave without this delay. */
    private static final long MAX_SPACED_NANOS = 10_000_000L;
    /** The longest time for which long entries wait to share a frame. */
    private static final long MAX_CORK_NANOS = 10_000_000L;
    /**
     * What a relay has to hand on waits no longer than this for an acknowledgement of what was sent before, which comes from afar.
     */
    static final long RELAY_WAIT_NANOS = 20_000_000L;

    private static final int REORDERING = 3;
    /** How many waiting changes are searched for the oldest one; the queue is nearly in the order of age. */
    private static final int MAX_LOOKS = 1_024;

    private static final long SILENCE_NANOS = 500_000_000L;

    private final Origin peer;
    private final int session;
    private final int payloadBytes;
    private final OrMap map;
    private final ReplicationCounters counters;
    private final RttEstimator roundTrip;
    private final FetchedEntries fetched;
    private final PendingMoves moves;
    private final ChangeBuffer buffer;
    private final DeltaFiller filler;
    private final CongestionWindow window;

    private final TreeMap<Long, SentDelta> inFlight = new TreeMap<>();
    private final OverdueDeltas overdue = new OverdueDeltas();
    private final QueueDelay delay = new QueueDelay();
    private final StreamWindow streamWindow = new StreamWindow();
    private final GroupCommit groupCommit = new GroupCommit();
    /** Whether a change that a reply waits for was queued since the buffer was last empty. */
    private boolean hasAwaited;

    private long sequence;
    private int inFlightBytes;
    private int inFlightDatagrams;
    private int inFlightChanges;
    private long lastSentNanos;
    private boolean isOverdue;
    /** Whether answers to writes wait for this peer. */
    private boolean isInSync = true;

    private Runnable skipListener = () -> {};
    private long lastAckNanos;
    /** Until when the peer surely accepts a delta over TCP; {@code NEVER} before its first acknowledgement. */
    private long streamUntilNanos = Deadlines.NEVER;

    private boolean isStreamedLost;
    /** How many changes were dropped since the peer last reported what it has, because the queue was full or no answer came. */
    private long lostCount;

    private long lostSinceNanos = Deadlines.NEVER;

    /**
     * A delta that was sent, and what it told of: at least one change.
     *
     * @param alone whether nothing else was on its way to the peer
     * @param datagrams how much of the window it takes
     * @param longBytes how much of the {@link StreamWindow} it takes
     * @param transferNanos how much later than usual its acknowledgement may come, because of long entries
     */
    record SentDelta(
            long sequence,
            long sentNanos,
            boolean alone,
            int bytes,
            int datagrams,
            int longBytes,
            long transferNanos,
            boolean isStreamed,
            List<PendingChange> changes) {}

    /**
     * @param overallRtt the round-trip time over all peers
     * @param items makes what is sent out of the changes
     * @param fetched waits for entries that were announced
     */
    public DeltaQueue(
            Origin peer,
            int session,
            int payloadBytes,
            OrMap map,
            ReplicationCounters counters,
            RttEstimator overallRtt,
            DeltaItems items,
            FetchedEntries fetched,
            PendingMoves moves) {
        this.moves = moves;
        this.fetched = fetched;
        this.peer = peer;
        this.session = session;
        this.payloadBytes = payloadBytes;
        this.map = map;
        this.counters = counters;
        buffer = new ChangeBuffer(payloadBytes, items, this::onOverflow);
        filler = new DeltaFiller(buffer, items, moves, this::abandon);
        roundTrip = new RttEstimator(overallRtt);
        window = new CongestionWindow(roundTrip);
    }

    /** Sets the most heap for the changes that wait. Past it, they are dropped, as past {@link #MAX_QUEUED_BYTES}. */
    public DeltaQueue limitHeap(LongSupplier bytes) {
        buffer.limitHeap(bytes);
        return this;
    }

    /** Sets the largest {@link StreamWindow}. */
    public DeltaQueue limitStream(LongSupplier bytes) {
        streamWindow.setLimit(bytes);
        return this;
    }

    /** Sets who hears that replies stop waiting for the peer. */
    DeltaQueue onSkip(Runnable listener) {
        skipListener = listener;
        return this;
    }

    // ---- queueing

    /** Queues a change. Returns false if the queue was full and the change was dropped. */
    public boolean offer(Now now, PendingChange change) {
        change.sinceNanos = now.nanos();
        if (change.hops == Disseminator.HAND_ON) {
            window.onRelay();
        }
        hasAwaited = change.holdsBack() || hasAwaited && !buffer.isEmpty();
        return buffer.offer(now, change);
    }

    void requeue(PendingChange change) {
        buffer.requeue(change);
    }

    /** Queues the withheld changes whose moves have ended. Returns whether there were any. */
    boolean resumeWithheld() {
        return buffer.resume(moves::withholds);
    }

    private void onOverflow(PendingChange change) {
        counters.changesDropped++;
        abandon(change);
        lose(change);
    }

    private void lose(PendingChange change) {
        lostCount++;
        lostSinceNanos = Deadlines.earlier(lostSinceNanos, change.sinceNanos);
    }

    // ---- sending

    /** The next delta that may leave now in a datagram, or null. */
    public @Nullable Delta next(Now now) {
        return next(now, false);
    }

    /** @param isStreamed whether the delta goes over the {@linkplain PeerConnections connection}, and may be longer */
    public @Nullable Delta next(Now now, boolean isStreamed) {
        while (maySend(now)) {
            List<PendingChange> told = new ArrayList<>();
            int maxDatagrams = isStreamed ? Math.min(MAX_STREAMED_DATAGRAMS, window.allowed() - inFlightDatagrams) : 1;
            ByteBudget budget = new ByteBudget(
                    map.self(), new Delta(session, sequence + 1, List.of()), maxDatagrams * payloadBytes);
            int frameBytes = isStreamed ? streamWindow.frameBytes() : 0;
            List<Item> taken = filler.fill(now, sequence + 1, budget, frameBytes, window.isSlow(), told);
            int bytes = budget.takenBytes();
            if (!taken.isEmpty()) {
                boolean alone = inFlight.isEmpty() && !window.isBackingOff();
                if (alone) {
                    lastAckNanos = now.nanos();
                }
                sequence++;
                lastSentNanos = now.nanos();
                isOverdue = false;
                int longBytes = budget.extraBytes();
                int datagrams = isStreamed ? Math.min(maxDatagrams, (bytes - longBytes) / payloadBytes + 1) : 1;
                if (datagrams == 1 && isPaced(now)) {
                    datagrams = 0;
                }
                groupCommit.onSent(now);
                streamWindow.onSent(longBytes);
                inFlight.put(
                        sequence,
                        new SentDelta(
                                sequence,
                                now.nanos(),
                                alone,
                                bytes,
                                datagrams,
                                longBytes,
                                streamWindow.transferNanos(),
                                isStreamed,
                                told));
                inFlightDatagrams += datagrams;
                inFlightBytes += bytes;
                inFlightChanges += told.size();
                counters.deltasSent++;
                return new Delta(session, sequence, taken, isStreamed || isUrgent(told));
            }
        }
        return null;
    }

    /**
     * Whether the next delta should go over the connection, because a long entry or several datagrams are waiting.
     * While deltas are in flight, a backlog uses their transport, so that it does not overtake them. The peer accepts
     * a frame only soon after other deltas ({@link AckTracker#isContinuedBy}).
     */
    boolean wantsStream(Now now) {
        boolean hasBacklog =
                buffer.leastBytes() + filler.partCount() * payloadBytes >= MIN_STREAMED_DATAGRAMS * payloadBytes;
        boolean isStreaming =
                inFlight.isEmpty() ? hasBacklog : inFlight.lastEntry().getValue().isStreamed;
        return (buffer.hasLongEntries() || isStreaming)
                && !window.isRelay()
                && !window.isBackingOff()
                && streamUntilNanos != Deadlines.NEVER
                && now.nanos() - streamUntilNanos < 0;
    }

    /** Whether an entry waits that would go whole over the connection. */
    boolean hasLongEntries() {
        return buffer.hasLongEntries();
    }

    /** Whether a delta that went over the connection has counted as lost since the last call. */
    boolean takeStreamLoss() {
        boolean isLost = isStreamedLost;
        isStreamedLost = false;
        return isLost;
    }

    /** Whether an answer waits for the acknowledgement, and no other delta follows that would bring it. */
    private boolean isUrgent(List<PendingChange> told) {
        if (buffer.isEmpty() && filler.partCount() == 0 || inFlightDatagrams >= window.allowed()) {
            for (PendingChange change : told) {
                if (change.holdsBack()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether waiting changes may leave now. */
    boolean maySend(Now now) {
        if (!streamWindow.hasRoom()) {
            return false;
        }
        if (filler.partCount() > 0) {
            return inFlightDatagrams < window.allowed();
        }
        if (buffer.isEmpty() || isCorked(now)) {
            return false;
        }
        return inFlightDatagrams < window.allowed()
                && (inFlight.isEmpty() || isOverdue || fillsDatagram() && isTimely(now) || isGroupDue(now));
    }

    /** All frames that are due leave at one moment. */
    private boolean isCorked(Now now) {
        return mayCork() && now.nanos() != lastSentNanos && now.nanos() - corkedUntilNanos() < 0;
    }

    private boolean mayCork() {
        return !isOverdue && buffer.hasLongEntries() && !streamWindow.isEmpty();
    }

    /**
     * Long entries that would only queue behind earlier frames wait here instead, and share a frame, as with TCP's
     * autocorking. Without a queue they leave at once, however long the link is.
     */
    private long corkedUntilNanos() {
        return lastSentNanos + Math.min(MAX_CORK_NANOS, delay.queuedNanos() / 2);
    }

    /** On any link, the rest of a group follows at once, because only its last delta is acknowledged without delay. */
    private boolean isGroupDue(Now now) {
        return (now.nanos() == lastSentNanos || groupCommit.isDue(now) && isPipelined()) && isAwaited();
    }

    private boolean isPipelined() {
        return !GroupCommit.isClockedByAcks(delay.baseNanos(), roundTrip.smoothedNanos());
    }

    /** Whether a reply waits for a change in the buffer, which must not be empty. */
    private boolean isAwaited() {
        return hasAwaited || buffer.pending().iterator().next().holdsBack();
    }

    /**
     * Whether the delta just filled is the last of a group. The rate of those is limited already, and on a long link
     * they would use up the window although the peer has no backlog.
     */
    private boolean isPaced(Now now) {
        return hasAwaited
                && buffer.isEmpty()
                && filler.partCount() == 0
                && groupCommit.isDue(now)
                && !window.isCongested();
    }

    /** Whether other datagrams left at this very moment, or long enough ago. If not, an acknowledgement is about to come. */
    private boolean isTimely(Now now) {
        long sinceNanos = now.nanos() - lastSentNanos;
        return sinceNanos == 0 || sinceNanos >= SPACING_NANOS || roundTrip.usualNanos() > MAX_SPACED_NANOS;
    }

    private boolean fillsDatagram() {
        return buffer.leastBytes() >= payloadBytes;
    }

    /** When the acknowledgement is so late that waiting changes leave without it. */
    private long overdueAtNanos() {
        long usual = Math.min(roundTrip.usualNanos(), window.timeoutNanos());
        return inFlight.lastEntry().getValue().sentNanos
                + (window.isRelay() ? Math.min(RELAY_WAIT_NANOS, usual) : usual);
    }

    // ---- acknowledgements and time

    public void onAck(Now now, DeltaAck ack) {
        if (ack.session() != session) {
            return;
        }
        lastAckNanos = now.nanos();
        int arrived = 0;
        SentDelta newest = null;
        double reach = window.reach();
        Iterator<SentDelta> flights =
                inFlight.headMap(ack.highest(), true).values().iterator();
        List<SentDelta> lost = new ArrayList<>();
        while (flights.hasNext()) {
            SentDelta sent = flights.next();
            long behind = ack.highest() - sent.sequence;
            if (isArrived(ack, sent.sequence)) {
                flights.remove();
                takeOff(sent);
                roundTrip.measure(now.nanos() - sent.sentNanos);
                arrived += sent.changes.size();
                for (PendingChange change : sent.changes) {
                    onArrived(now, change);
                }
                newest = sent;
                streamWindow.onAcknowledged(sent.bytes);
                window.onArrival(reach);
            } else if (behind >= REORDERING) {
                flights.remove();
                takeOff(sent);
                lost.add(sent);
            }
        }
        roundTrip.onTime(now);
        for (OverdueDeltas.Late late : overdue.take(ack)) {
            onLate(now, late, ack);
            arrived += late.sent().changes.size();
            newest = newest == null || newest.sequence < late.sent().sequence ? late.sent() : newest;
        }
        if (newest != null) {
            window.resetBackoff();
            streamUntilNanos = newest.sentNanos + AckTracker.MAX_STREAM_GAP_NANOS / 2;
            delay.onArrival(now, arrived, newest.changes.get(0).sinceNanos, newest.sentNanos, newest.alone);
            isInSync |= now.nanos() - newest.changes.get(0).sinceNanos < WriteTimeline.CAUGHT_UP_NANOS;
        }
        if (!lost.isEmpty()) {
            double before = window.size();
            window.onLoss(lost.get(lost.size() - 1).sequence, sequence);
            again(lost, before);
        }
    }

    private void onArrived(Now now, PendingChange change) {
        Dot announced = change.isAnnounced && (change.holdsBack() || change.isMessage()) ? change.told : null;
        if (announced == null) {
            change.release();
        } else if (!fetched.tryAwait(now, peer, change, announced)) {
            abandon(change);
        }
    }

    /** The peer has sent its digest, so it runs. If nothing is queued for it, writes wait for it again. */
    public void onGossip() {
        isInSync |= isIdle();
    }

    /**
     * The peer holds the same entries as this node. That acknowledges everything in flight, and waiting changes need not be sent. It says nothing about the
     * peer's clock, so a reply that waits for a clock update needs a real acknowledgement.
     */
    void onEqual(Now now) {
        window.resetBackoff();
        if (isIdle() || queued().anyMatch(change -> change.isClockUpdate && change.isAwaited())) {
            return;
        }
        lastAckNanos = now.nanos();
        isOverdue = false;
        OverdueDeltas.Batch batch = new OverdueDeltas.Batch(0);
        inFlight.values().forEach(sent -> overdue.add(sent, batch));
        releaseAll();
        isInSync = true;
        inFlight.clear();
        inFlightBytes = 0;
        inFlightDatagrams = 0;
        inFlightChanges = 0;
        streamWindow.clear();
        buffer.clear();
        filler.clear();
    }

    public void onWakeup(Now now) {
        isOverdue = !inFlight.isEmpty() && now.nanos() - overdueAtNanos() >= 0;
        if (inFlight.isEmpty() || now.nanos() - timeoutAtNanos() < 0) {
            return;
        }
        double before = window.size();
        window.onTimeout();
        long timeout = window.timeoutNanos();
        Iterator<SentDelta> flights = inFlight.values().iterator();
        List<SentDelta> lost = new ArrayList<>();
        while (flights.hasNext()) {
            SentDelta sent = flights.next();
            if (now.nanos() - sent.sentNanos >= timeout / 2) {
                flights.remove();
                takeOff(sent);
                lost.add(sent);
            }
        }
        again(lost, before);
    }

    /**
     * Undoes what was done because a datagram counted as lost that has arrived: its changes need not be sent again, and the window is halved once less (RFC 4015) if
     * all that counted as lost with it have arrived. Measures its round trip if it is the last one, which alone is acknowledged at once. Otherwise a round trip
     * longer than the first time-out would never be measured.
     */
    private void onLate(Now now, OverdueDeltas.Late late, DeltaAck ack) {
        window.restore(late.window());
        streamWindow.onAcknowledged(late.sent().bytes);
        for (PendingChange change : late.sent().changes) {
            boolean isSame = change.toldSince > 0 && change.toldSince <= late.sent().sequence;
            if (isSame && buffer.remove(change)) {
                onArrived(now, change);
            } else if (isSame && late.sent().sequence < change.announcedSince) {
                // The peer has the change, so its replies need not wait for the ack of the retransmission.
                change.release();
            }
        }
        if (late.sent().sequence == ack.highest()) {
            roundTrip.measureLate(now, now.nanos() - late.sent().sentNanos);
        }
    }

    private void takeOff(SentDelta sent) {
        inFlightBytes -= sent.bytes;
        inFlightDatagrams -= sent.datagrams;
        inFlightChanges -= sent.changes.size();
        streamWindow.onSettled(sent.longBytes);
    }

    /** Whether the acknowledgement says that this delta has arrived. */
    static boolean isArrived(DeltaAck ack, long sequence) {
        long behind = ack.highest() - sequence;
        return behind == 0 || behind > 0 && behind <= AckTracker.MAX_NAMED && (ack.before() >>> behind - 1 & 1) == 1;
    }

    /** @param before the window before the deltas counted as lost */
    private void again(List<SentDelta> lost, double before) {
        OverdueDeltas.Batch batch = new OverdueDeltas.Batch(window.size() < before ? before : 0);
        lost.forEach(sent -> again(sent, batch));
        if (lost.stream().anyMatch(sent -> sent.longBytes > 0)) {
            streamWindow.onLoss();
        }
    }

    private void again(SentDelta sent, OverdueDeltas.Batch batch) {
        overdue.add(sent, batch);
        counters.deltasResent++;
        isStreamedLost |= sent.isStreamed;
        for (PendingChange change : sent.changes) {
            if (++change.tries > MAX_TRIES && !change.isAwaited() && !change.isLiveMessage(map)) {
                counters.changesGivenUp++;
                change.release();
                lose(change);
                continue;
            }
            buffer.requeue(change);
        }
    }

    private long timeoutAtNanos() {
        SentDelta first = inFlight.firstEntry().getValue();
        return first.sentNanos + first.transferNanos + window.timeoutNanos();
    }

    // ---- answers to writes

    /** Whether answers to writes wait until this peer has them. If it was late once, they do not until it has caught up. */
    public boolean isInSync() {
        return isInSync;
    }

    /** Whether the answer waits for this peer. */
    boolean holdsBack(PendingReply answer) {
        return fetched.holdsBack(peer, answer) || queued().anyMatch(change -> change.holdsBack(answer));
    }

    /** The changes that wait or are in flight. */
    Stream<PendingChange> queued() {
        return Stream.concat(
                inFlight.values().stream().flatMap(sent -> sent.changes.stream()),
                Stream.concat(filler.partChanges(), buffer.all()));
    }

    /** The changes of a key that wait or are in flight. */
    List<PendingChange> unacknowledged(Key key) {
        List<PendingChange> changes = new ArrayList<>(0);
        buffer.allOf(key).forEach(changes::add);
        filler.partChanges().filter(part -> part.key.equals(key)).forEach(changes::add);
        for (SentDelta sent : inFlight.values()) {
            for (PendingChange change : sent.changes) {
                if (change.key.equals(key)) {
                    changes.add(change);
                }
            }
        }
        return changes;
    }

    /** The dots of a key that have died here, and whose end the peer has not acknowledged. */
    List<Dot> unacknowledgedKills(Key key) {
        return unacknowledged(key).stream()
                .flatMap(change -> change.kills.stream())
                .toList();
    }

    /** The peer is late, or gone: no reply waits for it any more. */
    void skip() {
        isInSync = false;
        skipListener.run();
        forEachUnacknowledged(change -> counters.changesNotSynced += change.isAwaited() ? 1 : 0);
        releaseAll();
    }

    /** A change cannot be delivered. If a reply waits for it, the peer is skipped. */
    private void abandon(PendingChange change) {
        if (change.isAwaited()) {
            counters.changesNotSynced++;
            skip();
        }
        change.release();
    }

    private void releaseAll() {
        queued().forEach(PendingChange::release);
        fetched.release(peer);
    }

    /** Visits the queued changes, and those whose entries the peer is known to be fetching. */
    public void forEachUnacknowledged(Consumer<PendingChange> action) {
        queued().forEach(action);
        fetched.forEach(peer, action);
    }

    // ---- state

    /** When {@link #onWakeup} is due; {@link Deadlines#NEVER} if nothing is in flight. */
    public long nextWakeupNanos() {
        if (inFlight.isEmpty()) {
            return Deadlines.NEVER;
        }
        boolean waits = !buffer.isEmpty() && !isOverdue && inFlightDatagrams < window.allowed();
        long next = timeoutAtNanos();
        if (waits && streamWindow.hasRoom() && isPipelined() && isAwaited()) {
            long dueNanos = groupCommit.dueNanos();
            next = Deadlines.earlier(next, mayCork() ? Deadlines.later(dueNanos, corkedUntilNanos()) : dueNanos);
        }
        return waits ? Deadlines.earlier(next, overdueAtNanos()) : next;
    }

    /** Whether nothing waits or is in flight. */
    boolean isIdle() {
        return buffer.isEmpty() && filler.partCount() == 0 && inFlight.isEmpty() && buffer.withheldCount() == 0;
    }

    /** Whether the peer has not acknowledged anything for long. It must not slow down writers then. */
    public boolean isSilent(Now now) {
        return (window.isBackingOff() || !inFlight.isEmpty())
                && now.nanos() - lastAckNanos > Math.max(SILENCE_NANOS, roundTrip.timeoutNanos());
    }

    /** When the peer last acknowledged anything, or when the first datagram after an idle time was sent to it. */
    long lastAckNanos() {
        return lastAckNanos;
    }

    /** Resets the count of dropped changes: the peer has reported itself what it has. */
    public void forgetLost() {
        lostCount = 0;
        lostSinceNanos = Deadlines.NEVER;
    }

    /** How many changes wait, are in flight, or were dropped since the peer last reported what it has. */
    public long unacknowledgedCount() {
        return buffer.size() + buffer.withheldCount() + inFlightChanges + lostCount;
    }

    /**
     * Since when the oldest unacknowledged change has waited: one that was dropped, is in flight, or is near the head of the
     * queue.
     */
    public long oldestNanos(Now now) {
        long oldest = Deadlines.earlier(now.nanos(), lostSinceNanos);
        for (SentDelta sent : inFlight.values()) {
            for (PendingChange change : sent.changes) {
                oldest = Deadlines.earlier(oldest, change.sinceNanos);
            }
        }
        int looks = 0;
        for (PendingChange change : buffer.pending()) {
            if (looks++ == MAX_LOOKS) {
                break;
            }
            oldest = Deadlines.earlier(oldest, change.sinceNanos);
        }
        return oldest;
    }

    /**
     * How long a change that is written now will probably take to reach the peer, as {@link QueueDelay#nanos}. 0 while most of what waits comes from an exchange:
     * that takes as long if clients write less.
     */
    long delayNanos(Now now) {
        return buffer.isMostlyRepairs() ? 0 : delay.nanos(now, buffer.size() + inFlightChanges);
    }

    int queuedBytes() {
        return buffer.queuedBytes();
    }

    /** How full the queue is by the nearer of its two limits, from 0 to about {@link #MAX_QUEUED_BYTES}. */
    int fillBytes() {
        return buffer.fillBytes();
    }

    int inFlightBytes() {
        return inFlightBytes;
    }

    public int changeCount() {
        return buffer.size();
    }
}
