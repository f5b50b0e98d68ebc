package io.grapevine.replication.repair;

import io.grapevine.base.Address;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.ReplicationMessage.Item;
import io.grapevine.protocol.ReplicationMessage.Touch;
import io.grapevine.protocol.ReplicationMessage.TouchAnswer;
import io.grapevine.protocol.ReplicationMessage.TouchState;
import io.grapevine.replication.common.FreedDotsSender;
import io.grapevine.replication.common.ReplicationCounters;
import io.grapevine.replication.common.ReplicationOutput;
import io.grapevine.replication.common.TouchRequest;
import io.grapevine.replication.common.WorkBudget;
import io.grapevine.replication.receive.DeltaReceiver;
import io.grapevine.replication.send.Disseminator;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares single entries with the peer of an exchange where the state of a range leaves a doubt, and repairs them
 * without sending their values.
 *
 * <pre>
 * here            on the peer          what happens
 * an entry        another touch        the later touch is applied on both nodes
 * expired         freed                it lapses here, unless the peer may need it
 * expired         unknown              the peer gets it
 * freed           expired              it lapses on the peer, unless this node may need it
 * freed           not expired          this node fetches it
 * </pre>
 */
public final class TouchComparison {

    /** An upper bound for the bytes of a {@link Touch} in a delta. */
    private static final int TOUCH_BYTES = 56;

    /** What all comparisons of a node use. */
    public record Parts(
            OrMap map,
            DeltaReceiver deltaReceiver,
            FreedDotsSender freedDots,
            ReplicationOutput wire,
            WorkBudget budget,
            ReplicationCounters counters,
            int payloadBytes) {}

    /** Gets the entries that have to travel whole. */
    interface Transfers {

        /** This node has to fetch an entry. */
        void wants(Dot dot);

        /** The peer has to get these entries. */
        void lacks(Origin origin, LongRangeSet numbers);
    }

    private final Parts parts;
    private final OrMap map;
    private final int exchange;
    private final Address peer;
    private final ExchangeQuestions questions;
    private final Transfers transfers;
    private final ArrayDeque<Dots> unasked = new ArrayDeque<>(0);
    private final Map<Integer, TouchRequest> open = new LinkedHashMap<>();
    private int lastRequest;
    private boolean hasLearned;

    TouchComparison(Parts parts, int exchange, Address peer, ExchangeQuestions questions, Transfers transfers) {
        this.parts = parts;
        this.map = parts.map();
        this.exchange = exchange;
        this.peer = peer;
        this.questions = questions;
        this.transfers = transfers;
    }

    /** @param numbers the comparison consumes this set */
    void add(Origin origin, LongRangeSet numbers) {
        if (!numbers.isEmpty()) {
            unasked.add(new Dots(origin, numbers));
        }
    }

    /** Whether there are entries that wait for the budget or for an answer before they are asked about. */
    boolean hasUnasked() {
        return !unasked.isEmpty();
    }

    /** Whether only the budget delays the next question. */
    boolean awaitsBudget() {
        return hasUnasked() && open.size() < ExchangeQuestions.MAX_IN_FLIGHT;
    }

    /** Whether the peer had a later touch of any entry. */
    boolean hasLearned() {
        return hasLearned;
    }

    /** Adds questions to those of the exchange, as far as the budget allows. */
    void ask(Now now) {
        while (awaitsBudget() && parts.budget().left(now) > 0) {
            Dots dots = unasked.element();
            LongRangeSet numbers = TouchRequest.head(dots.numbers(), parts.payloadBytes());
            dots.numbers().remove(1, numbers.highest());
            if (dots.numbers().isEmpty()) {
                unasked.remove();
            }
            TouchRequest request = new TouchRequest(now, map.dots(), exchange, ++lastRequest, dots.origin(), numbers);
            open.put(lastRequest, request);
            questions.addFirst(request.query());
            parts.budget().spendOnReads(now, numbers.size());
        }
    }

    void onAnswer(Now now, TouchAnswer answer) {
        TouchRequest request = open.get(answer.request());
        if (request == null || !request.isAnsweredBy(answer) || !questions.isAnswered(now, request.query())) {
            return;
        }
        open.remove(answer.request());
        add(answer.origin(), request.undescribed(answer).minus(request.equal(answer)));
        repairDiffering(now, answer);
        LongRangeSet lacking = answer.unknown().copy();
        answer.freed().forEach(number -> {
            Dot dot = new Dot(answer.origin(), number);
            Entry entry = map.dots().entry(dot);
            if (entry != null && entry.isExpired(now.nanos()) && !entry.mayHavePredecessor()) {
                map.expiry().onLapsedAtPeer(now, dot);
            } else {
                lacking.add(number);
            }
        });
        transfers.lacks(answer.origin(), lacking);
        parts.budget()
                .spend(now, answer.differing().size() + (int) answer.freed().size());
    }

    private void repairDiffering(Now now, TouchAnswer answer) {
        List<Item> newerHere = new ArrayList<>();
        LongRangeSet freedHere = new LongRangeSet();
        for (TouchState there : answer.differing()) {
            Dot dot = new Dot(answer.origin(), there.number());
            Entry entry = map.dots().entry(dot);
            if (entry != null) {
                mergeTouch(now, entry, there, newerHere);
            } else if (isFreedOnBoth(dot, there)) {
                map.lapsed().adoptTouch(dot, there.touch());
                freedHere.add(there.number());
            } else if (map.dots().state(dot) == OrMap.State.UNKNOWN) {
                transfers.wants(dot);
            }
        }
        parts.freedDots().send(List.of(peer), answer.origin(), false, freedHere);
        // These bypass the queue of the clients' writes. If one is lost, the next exchange finds it again.
        int perDatagram = Math.max(1, parts.payloadBytes() / TOUCH_BYTES - 1);
        for (int from = 0; from < newerHere.size(); from += perDatagram) {
            List<Item> items = newerHere.subList(from, Math.min(newerHere.size(), from + perDatagram));
            parts.wire().send(peer, new Delta(Delta.UNACKNOWLEDGED, 1, items));
        }
    }

    /** A dot that had expired in the snapshot has not lapsed, so this node may still need the entry. */
    private boolean isFreedOnBoth(Dot dot, TouchState there) {
        return there.leftNanos() == 0
                && map.dots().state(dot) == OrMap.State.UNKNOWN
                && (there.mayHavePredecessor()
                        ? map.lapsed().contains(dot)
                        : map.lapsed().wasFreed(dot));
    }

    /** If the two entries of one dot differ in their content, each node fetches that of the other. */
    private void mergeTouch(Now now, Entry entry, TouchState there, List<Item> newerHere) {
        boolean isConflict = there.contentTag() != entry.contentTag();
        if (isConflict || entry.touch() > there.touch()) {
            newerHere.add(touch(entry, entry.touch(), entry.leftNanos(now.nanos()), entry.contentTag()));
        }
        if (isConflict || there.touch() > entry.touch()) {
            parts.deltaReceiver().onItem(now, peer, touch(entry, there.touch(), there.leftNanos(), there.contentTag()));
            parts.counters().dotsRepaired++;
            hasLearned = true;
        }
    }

    private static Touch touch(Entry of, long touch, long leftNanos, int contentTag) {
        return new Touch(of.dot(), touch, leftNanos, of.wholeBytes(), contentTag, Disseminator.NOT_FORWARDED);
    }
}
