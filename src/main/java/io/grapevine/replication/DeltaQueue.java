package io.grapevine.replication;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ByteBudget;
import io.grapevine.protocol.ReplicationMessage.Announcement;
import io.grapevine.protocol.ReplicationMessage.Deaths;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.DeltaAck;
import io.grapevine.protocol.ReplicationMessage.Edit;
import io.grapevine.protocol.ReplicationMessage.Item;
import io.grapevine.protocol.ReplicationMessage.Part;
import io.grapevine.protocol.ReplicationMessage.Touch;
import io.grapevine.store.block.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes that wait for one peer, and those that are in flight to it.
 *
 * <p>A change leaves at once if nothing is in flight; later changes share the next datagram (Nagle, RFC 896, for datagrams). The
 * window is counted in datagrams, as the receiver's socket buffer is. It grows with each acknowledgement and halves with each
 * loss (Jacobson, "Congestion Avoidance and Control", 1988; RFC 6298 for the time-out). Lost changes are read from the map again,
 * so the peer never gets an outdated value. A large entry is only announced then: perhaps just the acknowledgement was lost, and
 * the peer need not fetch it.
 *
 * <p>An entry that does not fit into a datagram goes whole over the peer's connection, where its bytes count in the
 * {@link StreamWindow} instead. Without a connection, it is cut into parts.
 *
 * <p>Correctness does not depend on this class: what does not fit is dropped and counted, and an exchange brings it.
 */
final class DeltaQueue {

    /** Changes that wait for one peer. Past it, they are dropped and counted, and an exchange brings them. Answers to writes wait long before. */
    static final int MAX_QUEUED_BYTES = 8 << 20;
    /** Datagrams in flight to one peer; further ones wait for an acknowledgement. Relays of other regions get more, as their answers take long. */
    static final int MAX_WINDOW_DATAGRAMS = 40;
    /** The same for a relay in another region. Most of them are on their way, and not in its buffer yet. */
    static final int MAX_FAR_WINDOW_DATAGRAMS = 1_024;
    /** The window for a relay is {@link #MAX_WINDOW_DATAGRAMS} for each so long part of the round trip. */
    private static final double FAR_STEP_NANOS = 5_000_000;
    /** The smallest backlog that goes over TCP, and the longest frame, both in datagrams' worth of bytes. */
    private static final int MIN_STREAMED_DATAGRAMS = 3;
    private static final int MAX_STREAMED_DATAGRAMS = 16;
    static final int MAX_TRIES = 12;
    private static final int PENDING_OVERHEAD_BYTES = 64;
    /** The heap that a waiting change takes besides the bytes of its key: its object, its dots, its key and its place in the queue. */
    private static final int PENDING_HEAP_BYTES = 256;
    /** The fewest bytes of a change in a datagram, besides its content and the dots that it replaces. */
    private static final int MIN_ITEM_BYTES = 16;
    /** Full datagrams leave together, once per millisecond: the peer wakes up and answers once for all of them. */
    static final long SPACING_NANOS = 1_000_000L;
    /** If the round trip is longer than this, full datagrams leave without this delay. */
    private static final long MAX_SPACED_NANOS = 10_000_000L;
    /**
     * What a relay has to hand on waits no longer than this for an acknowledgement of what was sent before, which comes from afar.
     */
    static final long RELAY_WAIT_NANOS = 20_000_000L;
    private static final int MAX_BACKOFF = 6;
    /** For so long, a change that is replaced goes to the end of the queue. Afterwards it keeps its place, or one that clients replace all the time would never leave. */
    private static final long MOVED_NANOS = 5_000_000L;
    /** A peer that was late has caught up when it acknowledges a change so soon. Longer than the round trip between any two places, and much shorter than answers wait. */
    static final long CAUGHT_UP_NANOS = 250_000_000L;
    private static final int REORDERING = 3;
    /** Time-outs are doubled up to this, so that a peer that returns soon gets its changes. */
    private static final long MAX_DOUBLED_NANOS = 1_000_000_000L;
    /** How many waiting changes are searched for the oldest one; the queue is nearly in the order of age. */
    private static final int MAX_LOOKS = 1_024;
    private static final long SILENCE_NANOS = 500_000_000L;
    /** The smallest window: if datagrams are lost at random, a smaller one does not help. */
    static final int MIN_WINDOW_DATAGRAMS = 4;
    /**
     * This many time-outs in a row may be chance: at 30 % loss one datagram in 14 has as many. Only more of them slow the sender
     * down.
     */
    private static final int CHANCE_TIMEOUTS = 3;

    private final Origin peer;
    private final int session;
    private final int payloadBytes;
    private final OrMap map;
    private final ReplicationCounters counters;
    private final RttEstimator roundTrip;
    private final DeltaItems items;
    private final FetchedEntries fetched;
    private final PendingMoves moves;

    private final LinkedHashMap<Key, PendingChange> pending = new LinkedHashMap<>();
    /** The changes whose turn has come, but which wait for {@link PendingMoves}. */
    private final LinkedHashMap<Key, PendingChange> withheld = new LinkedHashMap<>();
    private final MessageLane messages = new MessageLane(pending);
    /** What is left of an entry that is sent in parts, ahead of all other changes. */
    private final ArrayDeque<PendingPart> parts = new ArrayDeque<>();
    private final TreeMap<Long, SentDelta> inFlight = new TreeMap<>();
    private final OverdueDeltas overdue = new OverdueDeltas();
    private final QueueDelay delay = new QueueDelay();
    private final StreamWindow streamWindow = new StreamWindow();
    private long sequence;
    private int queuedBytes;
    /** The heap that the {@link #pending} changes take, and its limit. For small changes, that is several times {@link #queuedBytes}. */
    private long heapBytes;
    private LongSupplier maxHeapBytes = () -> Long.MAX_VALUE;
    /** How many of the {@link #pending} changes an exchange has queued. */
    private int repairs;
    /** How many of them have an entry that is longer than a datagram. */
    private int longCount;
    private int inFlightBytes;
    private int inFlightDatagrams;
    private int inFlightChanges;
    private double window = 10;
    /** The last delta that had been sent when the window was halved. */
    private long halvedAt;
    private long lastSentNanos;
    private int backoff;
    private boolean isOverdue;
    /** Whether the peer is a relay in another region. */
    private boolean isRelay;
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
     * @param cutNanos when the part had the ttl that it tells
     * @param change stands for the part: if it is lost, the peer fetches the entry
     */
    private record PendingPart(Part part, long cutNanos, PendingChange change) {}

    /**
     * @param overallRtt the round-trip time over all peers
     * @param items makes what is sent out of the changes
     * @param fetched waits for entries that were announced
     */
    DeltaQueue(Origin peer, int session, int payloadBytes, OrMap map, ReplicationCounters counters, RttEstimator overallRtt, DeltaItems items,
            FetchedEntries fetched, PendingMoves moves) {
        this.moves = moves;
        this.fetched = fetched;
        this.peer = peer;
        this.session = session;
        this.payloadBytes = payloadBytes;
        this.map = map;
        this.counters = counters;
        this.items = items;
        roundTrip = new RttEstimator(overallRtt);
    }

    /** Sets the most heap for the changes that wait. Past it, they are dropped, as past {@link #MAX_QUEUED_BYTES}. */
    DeltaQueue limitHeap(LongSupplier bytes) {
        maxHeapBytes = bytes;
        return this;
    }

    /** Sets the largest {@link StreamWindow}. */
    DeltaQueue limitStream(LongSupplier bytes) {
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
    boolean offer(Now now, PendingChange change) {
        change.sinceNanos = now.nanos();
        isRelay |= change.hops == Disseminator.HAND_ON;
        PendingChange older = pending.get(change.key);
        if (older != null && now.nanos() - older.sinceNanos < MOVED_NANOS) {
            // A script may have written other keys first, such as a job and then the list that names it.
            pending.remove(change.key);
            pending.put(change.key, older);
        }
        return enqueue(change);
    }

    private boolean enqueue(PendingChange change) {
        PendingChange older = pending.get(change.key);
        if (older != null) {
            onTaken(older);
            older.absorb(change);
            weigh(older);
            return true;
        }
        if ((queuedBytes >= MAX_QUEUED_BYTES || heapBytes >= maxHeapBytes.getAsLong()) && !messages.hasRoomFor(change)) {
            counters.changesDropped++;
            abandon(change);
            lose(change);
            return false;
        }
        pending.put(change.key, change);
        messages.onQueued(change);
        weigh(change);
        return true;
    }

    /** Queues a change again that the peer has not received. */
    private void requeue(PendingChange change) {
        PendingChange newer = pending.get(change.key);
        if (newer == null) {
            enqueue(change);
        } else {
            onTaken(newer);
            newer.addLost(change);
            weigh(newer);
        }
    }

    private void withhold(PendingChange change) {
        PendingChange first = withheld.putIfAbsent(change.key, change);
        if (first != null) {
            first.addLost(change);
        }
    }

    /** Queues the withheld changes whose moves have ended. Returns whether there were any. */
    boolean resumeWithheld() {
        return withheld.values().removeIf(change -> {
            boolean isFree = !moves.withholds(change.key.hash());
            if (isFree) {
                requeue(change);
            }
            return isFree;
        });
    }

    private void lose(PendingChange change) {
        lostCount++;
        lostSinceNanos = Deadlines.earlier(lostSinceNanos, change.sinceNanos);
    }

    private void weigh(PendingChange change) {
        int contentBytes = items.contentBytes(change);
        change.weightBytes = PENDING_OVERHEAD_BYTES + contentBytes + 4 * change.kills.size();
        change.isLong = contentBytes >= payloadBytes && !change.isLarge() && change.isFirstHop() && change.tries == 0
                && !items.expectsPatch(change);
        longCount += change.isLong ? 1 : 0;
        queuedBytes += change.weightBytes;
        heapBytes += PENDING_HEAP_BYTES + change.key.bytes().length;
        repairs += isRepair(change) ? 1 : 0;
    }

    /** A waiting change is taken out, or is about to get a new {@link #weigh weight}. */
    private void onTaken(PendingChange change) {
        queuedBytes -= change.weightBytes;
        heapBytes -= PENDING_HEAP_BYTES + change.key.bytes().length;
        repairs -= isRepair(change) ? 1 : 0;
        longCount -= change.isLong ? 1 : 0;
    }

    private static boolean isRepair(PendingChange change) {
        return change.hops == Disseminator.NOT_FORWARDED;
    }

    // ---- sending

    /** The next delta that may leave now in a datagram, or null. */
    @Nullable Delta next(Now now) {
        return next(now, false);
    }

    /** @param isStreamed whether the delta goes over the {@linkplain PeerConnections connection}, and may be longer */
    @Nullable Delta next(Now now, boolean isStreamed) {
        while (maySend(now)) {
            List<Item> taken = new ArrayList<>();
            List<PendingChange> told = new ArrayList<>();
            int maxDatagrams = isStreamed ? Math.min(MAX_STREAMED_DATAGRAMS, allowed() - inFlightDatagrams) : 1;
            ByteBudget budget = new ByteBudget(
                    map.self(), new Delta(session, sequence + 1, List.of()), maxDatagrams * payloadBytes);
            int frameBytes = isStreamed ? streamWindow.frameBytes() : 0;
            // A datagram takes changes or one part. A frame takes both in turn, until nothing more fits.
            for (int before = -1; before < taken.size() && (isStreamed || taken.isEmpty()); ) {
                before = taken.size();
                if (parts.isEmpty()) {
                    fillChanges(now, budget, frameBytes, told, taken);
                }
                if (isStreamed || taken.isEmpty()) {
                    takePart(now, budget, told, taken);
                }
            }
            int bytes = budget.takenBytes();
            if (!taken.isEmpty()) {
                boolean alone = inFlight.isEmpty() && backoff == 0;
                if (alone) {
                    lastAckNanos = now.nanos();
                }
                sequence++;
                lastSentNanos = now.nanos();
                isOverdue = false;
                int longBytes = budget.extraBytes();
                int datagrams = isStreamed ? Math.min(maxDatagrams, (bytes - longBytes) / payloadBytes + 1) : 1;
                streamWindow.onSent(longBytes);
                inFlight.put(sequence, new SentDelta(sequence, now.nanos(), alone, bytes, datagrams, longBytes,
                        streamWindow.transferNanos(), isStreamed, told));
                inFlightDatagrams += datagrams;
                inFlightBytes += bytes;
                inFlightChanges += told.size();
                counters.deltasSent++;
                return new Delta(session, sequence, taken, isStreamed || isUrgent(told));
            }
        }
        return null;
    }

    /** Adds the next part if it fits. For one that has expired, or fits into no delta, the entry is announced. */
    private void takePart(Now now, ByteBudget budget, List<PendingChange> told, List<Item> taken) {
        PendingPart part = parts.peek();
        Part item = part == null ? null : part.part.after(now.nanos() - part.cutNanos);
        if (part != null && item != null && budget.tryTake(item)) {
            taken.add(item);
            told.add(part.change);
        } else if (item != null && !taken.isEmpty()) {
            return;
        } else if (part != null) {
            // The peer still has to hear what the entry has replaced.
            requeue(part.change);
        }
        parts.poll();
    }

    /**
     * Whether the next delta should go over the connection, because a long entry or several datagrams are waiting.
     * While deltas are in flight, a backlog uses their transport, so that it does not overtake them. The peer accepts
     * a frame only soon after other deltas ({@link AckTracker#isContinuedBy}).
     */
    boolean wantsStream(Now now) {
        boolean hasBacklog = leastBytes() + parts.size() * payloadBytes >= MIN_STREAMED_DATAGRAMS * payloadBytes;
        return (longCount > 0 || (inFlight.isEmpty() ? hasBacklog : inFlight.lastEntry().getValue().isStreamed))
                && !isRelay
                && backoff == 0
                && streamUntilNanos != Deadlines.NEVER
                && now.nanos() - streamUntilNanos < 0;
    }

    /** Whether an entry waits that would go whole over the connection. */
    boolean hasLongEntries() {
        return longCount > 0;
    }

    /** Whether a delta that went over the connection has counted as lost since the last call. */
    boolean takeStreamLoss() {
        boolean isLost = isStreamedLost;
        isStreamedLost = false;
        return isLost;
    }

    /** Whether an answer waits for the acknowledgement, and no other delta follows that would bring it. */
    private boolean isUrgent(List<PendingChange> told) {
        if (pending.isEmpty() && parts.isEmpty() || inFlightDatagrams >= allowed()) {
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
        if (!parts.isEmpty()) {
            return inFlightDatagrams < allowed();
        }
        if (pending.isEmpty()) {
            return false;
        }
        return inFlightDatagrams < allowed() && (inFlight.isEmpty() || isOverdue || fillsDatagram() && isTimely(now) || isGroupBegun(now));
    }

    /** Whether the first of these changes left at this very moment. Where answers wait, the last ones follow at once, too: one acknowledgement serves all. */
    private boolean isGroupBegun(Now now) {
        return now.nanos() == lastSentNanos && pending.values().iterator().next().holdsBack();
    }

    /** Whether other datagrams left at this very moment, or long enough ago. If not, an acknowledgement is about to come. */
    private boolean isTimely(Now now) {
        long sinceNanos = now.nanos() - lastSentNanos;
        return sinceNanos == 0 || sinceNanos >= SPACING_NANOS || roundTrip.usualNanos() > MAX_SPACED_NANOS;
    }

    private boolean fillsDatagram() {
        return leastBytes() >= payloadBytes;
    }

    /** The fewest bytes that the waiting changes need in datagrams, which are fewer than in memory. */
    private int leastBytes() {
        return queuedBytes - (PENDING_OVERHEAD_BYTES - MIN_ITEM_BYTES) * pending.size();
    }

    /** Whether the peer may be dead. It then gets one datagram at a time, and only announcements of large entries. */
    private boolean isSlow() {
        return backoff > CHANCE_TIMEOUTS;
    }

    /** How many times as much may be in flight as to a near peer. A long way must not limit how much arrives in a second. */
    private double reach() {
        return isRelay ? Math.max(1, Math.min(MAX_FAR_WINDOW_DATAGRAMS / (double) MAX_WINDOW_DATAGRAMS, roundTrip.usualNanos() / FAR_STEP_NANOS)) : 1;
    }

    /** Datagrams were lost. On a long link, that happens to several in one round trip by chance; they count as one loss (RFC 6582). */
    private void slowDown(SentDelta lastLost) {
        if (!isRelay || lastLost.sequence > halvedAt) {
            halvedAt = sequence;
            window = Math.max(MIN_WINDOW_DATAGRAMS, window / 2);
        }
    }

    private int allowed() {
        return isSlow() ? 1 : (int) window;
    }

    /** When the acknowledgement is so late that waiting changes leave without it. */
    private long overdueAtNanos() {
        long usual = Math.min(roundTrip.usualNanos(), timeoutNanos());
        return inFlight.lastEntry().getValue().sentNanos + (isRelay ? Math.min(RELAY_WAIT_NANOS, usual) : usual);
    }

    /** @param frameBytes the most bytes of long entries in this delta */
    private void fillChanges(Now now, ByteBudget budget, int frameBytes, List<PendingChange> told, List<Item> all) {
        items.begin(isSlow(), frameBytes);
        List<PendingChange> rests = new ArrayList<>(0);
        List<PendingChange> successors = new ArrayList<>(0);
        Iterator<PendingChange> changes = messages.nextChanges(now);
        while (changes.hasNext()) {
            PendingChange change = changes.next();
            if (moves.withholds(change.key.hash(), all)) {
                changes.remove();
                onTaken(change);
                withhold(change);
                continue;
            }
            Item item = items.item(now, change);
            if (item instanceof Part whole) {
                changes.remove();
                onTaken(change);
                cut(now, change, whole);
                break;
            }
            boolean taken = item == null || tryTake(budget, frameBytes, item);
            while (!taken && all.isEmpty()) {
                change.forgetOldKills();
                item = items.item(now, change);
                taken = item == null || tryTake(budget, frameBytes, item);
            }
            Deaths removal = taken ? DeltaItems.removalToo(item, change) : null;
            if (removal != null && !budget.tryTake(removal)) {
                // Both leave with the next datagram. If this one has nothing else, they do not fit into any.
                removal = null;
                taken = all.isEmpty();
            }
            if (!taken) {
                break;
            }
            changes.remove();
            onTaken(change);
            PendingChange sent = change;
            if (item instanceof Edit edit && !edit.dot().equals(change.entry)) {
                sent = items.takeOut(now, change, edit);
                rests.add(change);
            }
            PendingChange touch = items.touchBehind(item, change);
            if (touch != null) {
                rests.add(touch);
            }
            if (item != null) {
                all.add(item);
                sent.told = sent.entry;
                sent.isAnnounced = item instanceof Announcement || item instanceof Touch && !sent.isTouch;
                sent.toldSince = sent.toldSince == 0 ? sequence + 1 : sent.toldSince;
                told.add(sent);
            }
            if (removal != null) {
                all.add(removal);
            }
            if (item == null && sent.isAwaited()) {
                if (successors.addAll(items.successors(now, sent)) || sent.entry == null) {
                    sent.release();
                } else {
                    abandon(sent);
                }
            }
        }
        for (PendingChange rest : rests) {
            // Behind all others: where clients write to a collection without a pause, there is always a rest, and the other keys would wait for it.
            pending.put(rest.key, rest);
            weigh(rest);
        }
        successors.forEach(this::requeue);
    }

    private boolean tryTake(ByteBudget budget, int frameBytes, Item item) {
        int longBytes = frameBytes == 0 ? 0 : items.longBytes(item);
        return budget.extraBytes() + longBytes <= frameBytes && budget.tryTake(item, longBytes);
    }

    private void cut(Now now, PendingChange change, Part whole) {
        for (Part part : items.cut(whole)) {
            parts.add(new PendingPart(part, now.nanos(), change.part()));
        }
        change.release();
    }

    // ---- acknowledgements and time

    void onAck(Now now, DeltaAck ack) {
        if (ack.session() != session) {
            return;
        }
        lastAckNanos = now.nanos();
        int arrived = 0;
        SentDelta newest = null;
        double reach = reach();
        Iterator<SentDelta> flights = inFlight.headMap(ack.highest(), true).values().iterator();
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
                window = Math.min(MAX_WINDOW_DATAGRAMS * reach, window + reach / Math.max(1, window / 4));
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
            backoff = 0;
            streamUntilNanos = newest.sentNanos + AckTracker.MAX_STREAM_GAP_NANOS / 2;
            delay.onArrival(now, arrived, newest.changes.get(0).sinceNanos, newest.sentNanos, newest.alone);
            isInSync |= now.nanos() - newest.changes.get(0).sinceNanos < CAUGHT_UP_NANOS;
        }
        if (!lost.isEmpty()) {
            double before = window;
            slowDown(lost.get(lost.size() - 1));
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
    void onGossip() {
        isInSync |= isIdle();
    }

    /**
     * The peer holds the same entries as this node. That acknowledges everything in flight, and waiting changes need not be sent. It says nothing about the
     * peer's clock, so a reply that waits for a clock update needs a real acknowledgement.
     */
    void onEqual(Now now) {
        backoff = 0;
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
        pending.clear();
        withheld.clear();
        messages.clear();
        parts.clear();
        queuedBytes = 0;
        heapBytes = 0;
        repairs = 0;
        longCount = 0;
    }

    void onWakeup(Now now) {
        isOverdue = !inFlight.isEmpty() && now.nanos() - overdueAtNanos() >= 0;
        if (inFlight.isEmpty() || now.nanos() - timeoutAtNanos() < 0) {
            return;
        }
        backoff = Math.min(backoff + 1, MAX_BACKOFF);
        double before = window;
        window = Math.max(MIN_WINDOW_DATAGRAMS, window / 2);
        long timeout = timeoutNanos();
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
        window = Math.max(window, Math.min(late.window(), 2 * window));
        streamWindow.onAcknowledged(late.sent().bytes);
        for (PendingChange change : late.sent().changes) {
            boolean isSame = change.toldSince > 0 && change.toldSince <= late.sent().sequence;
            if (isSame && pending.get(change.key) == change) {
                pending.remove(change.key);
                onTaken(change);
                onArrived(now, change);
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
        OverdueDeltas.Batch batch = new OverdueDeltas.Batch(window < before ? before : 0);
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
            requeue(change);
        }
    }

    private long timeoutNanos() {
        long base = roundTrip.timeoutNanos();
        return Math.max(base, Math.min(MAX_DOUBLED_NANOS, base << Math.max(0, backoff - CHANCE_TIMEOUTS)));
    }

    private long timeoutAtNanos() {
        SentDelta first = inFlight.firstEntry().getValue();
        return first.sentNanos + first.transferNanos + timeoutNanos();
    }

    // ---- answers to writes

    /** Whether answers to writes wait until this peer has them. If it was late once, they do not until it has caught up. */
    boolean isInSync() {
        return isInSync;
    }

    /** Whether the answer waits for this peer. */
    boolean holdsBack(SyncWait answer) {
        return fetched.holdsBack(peer, answer) || queued().anyMatch(change -> change.holdsBack(answer));
    }

    /** The changes that wait or are in flight. */
    Stream<PendingChange> queued() {
        Stream<PendingChange> waiting = Stream.concat(withheld.values().stream(), pending.values().stream());
        return Stream.concat(inFlight.values().stream().flatMap(sent -> sent.changes.stream()),
                Stream.concat(parts.stream().map(PendingPart::change), waiting));
    }

    /** The dots of a key that have died here, and whose end the peer has not acknowledged. */
    List<Dot> unacknowledgedKills(Key key) {
        PendingChange waiting = pending.get(key);
        List<Dot> kills = new ArrayList<>(waiting == null ? List.of() : waiting.kills);
        PendingChange held = withheld.get(key);
        if (held != null) {
            kills.addAll(held.kills);
        }
        for (SentDelta sent : inFlight.values()) {
            for (PendingChange change : sent.changes) {
                if (change.key.equals(key)) {
                    kills.addAll(change.kills);
                }
            }
        }
        return kills;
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
    void forEachUnacknowledged(Consumer<PendingChange> action) {
        queued().forEach(action);
        fetched.forEach(peer, action);
    }

    // ---- state

    /** When {@link #onWakeup} is due; {@link Deadlines#NEVER} if nothing is in flight. */
    long nextWakeupNanos() {
        if (inFlight.isEmpty()) {
            return Deadlines.NEVER;
        }
        boolean waits = !pending.isEmpty() && !isOverdue && inFlightDatagrams < allowed();
        long next = timeoutAtNanos();
        return waits ? Deadlines.earlier(next, overdueAtNanos()) : next;
    }

    /** Whether nothing waits or is in flight. */
    boolean isIdle() {
        return pending.isEmpty() && parts.isEmpty() && inFlight.isEmpty() && withheld.isEmpty();
    }

    /** Whether the peer has not acknowledged anything for long. It must not slow down writers then. */
    boolean isSilent(Now now) {
        return (backoff > 0 || !inFlight.isEmpty())
                && now.nanos() - lastAckNanos > Math.max(SILENCE_NANOS, roundTrip.timeoutNanos());
    }

    /** When the peer last acknowledged anything, or when the first datagram after an idle time was sent to it. */
    long lastAckNanos() {
        return lastAckNanos;
    }

    /** Resets the count of dropped changes: the peer has reported itself what it has. */
    void forgetLost() {
        lostCount = 0;
        lostSinceNanos = Deadlines.NEVER;
    }

    /** How many changes wait, are in flight, or were dropped since the peer last reported what it has. */
    long unacknowledgedCount() {
        return pending.size() + withheld.size() + inFlightChanges + lostCount;
    }

    /**
     * Since when the oldest unacknowledged change has waited: one that was dropped, is in flight, or is near the head of the
     * queue.
     */
    long oldestNanos(Now now) {
        long oldest = Deadlines.earlier(now.nanos(), lostSinceNanos);
        for (SentDelta sent : inFlight.values()) {
            for (PendingChange change : sent.changes) {
                oldest = Deadlines.earlier(oldest, change.sinceNanos);
            }
        }
        int looks = 0;
        for (PendingChange change : pending.values()) {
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
        return 2 * repairs > pending.size() ? 0 : delay.nanos(now, pending.size() + inFlightChanges);
    }

    int queuedBytes() {
        return queuedBytes;
    }

    /** How full the queue is by the nearer of its two limits, from 0 to about {@link #MAX_QUEUED_BYTES}. */
    int fillBytes() {
        return (int) Math.max(queuedBytes(), heapBytes * MAX_QUEUED_BYTES / maxHeapBytes.getAsLong());
    }

    int inFlightBytes() {
        return inFlightBytes;
    }

    int changeCount() {
        return pending.size();
    }
}
