package io.grapevine.replication.expiry;

import io.grapevine.base.Deadlines;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.ReplicationMessage.TouchAnswer;
import io.grapevine.replication.common.ReplicationOutput;
import io.grapevine.replication.common.ReplicationSettings;
import io.grapevine.replication.common.TouchRequest;
import io.grapevine.replication.common.WorkBudget;
import io.grapevine.replication.send.PeerSummary;
import io.grapevine.replication.send.PeerTable;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Frees expired entries on all members at once, so that their digests never differ for longer than a message takes
 * ("Expiry" in the package crdt).
 *
 * <p>The member with the lowest origin is the coordinator. About once a second it asks each peer whether that stores
 * the expired entries too: expired, and with the same touch. A peer that says so can never renew them. The coordinator
 * frees the entries on which all agree, and tells the peers. It asks about the others again in its next pass.
 *
 * <p>Nothing depends on there being exactly one coordinator, or on a particular message. An entry that is never
 * confirmed lapses after a while, and is left to the {@link ExpiryRounds}.
 */
public final class ExpiryConfirmation {

    /** The exchange number in these requests; no exchange uses it. */
    public static final int EXCHANGE = 0;

    /** With this many open requests, the pass waits for answers. */
    private static final int MAX_OPEN = 24;
    /** The gossip intervals between two passes. */
    private static final int PASS_INTERVALS = 5;
    /** The gossip intervals after which an unanswered request is left to the next pass. */
    private static final int TIMEOUT_INTERVALS = 10;

    /** A request to all peers, and what their answers have left of it. */
    private static final class OpenRequest {
        final TouchRequest request;
        final long sentNanos;
        final Set<Origin> awaited = new TreeSet<>();
        /** The numbers that each peer so far stores as expired, or has freed. */
        LongRangeSet agreed;
        /** The numbers that some peer has freed. */
        final LongRangeSet freed = new LongRangeSet();

        OpenRequest(TouchRequest request, long sentNanos) {
            this.request = request;
            this.sentNanos = sentNanos;
            agreed = request.query().numbers();
        }
    }

    private final ReplicationSettings settings;
    private final OrMap map;
    private final PeerTable peers;
    private final ExpiryRounds rounds;
    private final ExpiryPeers receivers;
    private final ReplicationOutput wire;
    private final WorkBudget budget;

    private final ArrayDeque<Dots> unasked = new ArrayDeque<>(0);
    private final Map<Integer, OpenRequest> open = new LinkedHashMap<>();
    private final ArrayDeque<OpenRequest> answered = new ArrayDeque<>(0);
    private boolean isScanning;
    private long passNanos;
    /** The version of the {@link ExpiryHorizon} for which the pass runs. Each change of the members raises it. */
    private long passVersion;

    private int lastRequest;

    public ExpiryConfirmation(
            ReplicationSettings settings,
            OrMap map,
            PeerTable peers,
            ExpiryRounds rounds,
            ExpiryPeers receivers,
            ReplicationOutput wire,
            WorkBudget budget,
            Now now) {
        this.settings = settings;
        this.map = map;
        this.peers = peers;
        this.rounds = rounds;
        this.receivers = receivers;
        this.wire = wire;
        this.budget = budget;
        passNanos = now.nanos();
    }

    // ---- inputs

    public void onTick(Now now) {
        boolean isPossible = receivers.canAllConfirm();
        map.expiry().allowUnusedMemory(isPossible ? settings.maxBytes() : 0);
        open.values().removeIf(each -> now.nanos() - each.sentNanos >= TIMEOUT_INTERVALS * settings.intervalNanos());
        if (!isPossible || !isPassDue(now) || !isCoordinator()) {
            return;
        }
        if (rounds.isHorizonCurrent()) {
            map.expiry().unconfirmed().beginScan();
            isScanning = true;
            passNanos = now.nanos();
            passVersion = rounds.horizon().version();
        } else if (!rounds.isRunning()) {
            rounds.request();
        }
    }

    /** @param membersHash of this node's member table. A peer with another one may have served a member that this
     *     node does not ask */
    public void onAnswer(Origin peer, TouchAnswer answer, int membersHash) {
        OpenRequest each = open.get(answer.request());
        if (each == null || !each.request.isAnsweredBy(answer) || !each.awaited.remove(peer)) {
            return;
        }
        // A dot that is dead on the peer may have a successor there, which an exchange has to fetch first.
        LongRangeSet agreed = each.request.equal(answer);
        agreed.addAll(answer.freed());
        each.agreed = answer.membersHash() == membersHash ? each.agreed.intersect(agreed) : new LongRangeSet();
        each.freed.addAll(answer.freed());
        if (each.awaited.isEmpty()) {
            open.remove(answer.request());
            answered.add(each);
        }
    }

    /** Continues the pass, as far as the budget allows. */
    public void advance(Now now) {
        if (isRunning() && (passVersion != rounds.horizon().version() || !rounds.isHorizonCurrent())) {
            isScanning = false;
            unasked.clear();
            open.clear();
            answered.clear();
        }
        while (hasWork() && budget.left(now) > 0) {
            if (!answered.isEmpty()) {
                free(now, answered.remove());
            } else if (!unasked.isEmpty()) {
                ask(now);
            } else {
                scan(now);
            }
        }
    }

    public long nextWakeupNanos() {
        return hasWork() ? budget.nextNanos() : Deadlines.NEVER;
    }

    // ---- steps

    private boolean isRunning() {
        return isScanning || !unasked.isEmpty() || !open.isEmpty() || !answered.isEmpty();
    }

    private boolean hasWork() {
        return !answered.isEmpty() || (open.size() < MAX_OPEN && (isScanning || !unasked.isEmpty()));
    }

    private boolean isPassDue(Now now) {
        return !isRunning()
                && now.nanos() - passNanos >= PASS_INTERVALS * settings.intervalNanos()
                && Deadlines.isDue(
                        now.nanos() - settings.intervalNanos(),
                        map.expiry().unconfirmed().oldestNanos());
    }

    private boolean isCoordinator() {
        return peers.all().stream().allMatch(peer -> map.self().compareTo(peer.origin) < 0);
    }

    /** Leaves out the entries of the last gossip interval, because deadlines differ by the delay of a message. */
    private void scan(Now now) {
        int limit = WorkBudget.WORK_PER_SLICE;
        UnsortedDots dots = new UnsortedDots();
        int count = map.expiry()
                .unconfirmed()
                .scan(passNanos - settings.intervalNanos(), limit, (of, number) -> dots.add(of.origin(), number));
        isScanning = count == limit;
        unasked.addAll(dots.sorted());
        budget.spendOnReads(now, count);
    }

    private void ask(Now now) {
        Dots dots = unasked.element();
        LongRangeSet numbers = TouchRequest.head(dots.numbers(), settings.payloadBytes());
        dots.numbers().remove(1, numbers.highest());
        if (dots.numbers().isEmpty()) {
            unasked.remove();
        }
        TouchRequest request = new TouchRequest(now, map.dots(), EXCHANGE, ++lastRequest, dots.origin(), numbers);
        OpenRequest each = new OpenRequest(request, now.nanos());
        for (PeerSummary peer : peers.all()) {
            each.awaited.add(peer.origin);
            wire.send(peer.address(), request.query());
        }
        open.put(lastRequest, each);
        budget.spendOnReads(now, numbers.size());
    }

    private void free(Now now, OpenRequest each) {
        Origin origin = each.request.query().origin();
        LongRangeSet dead = new LongRangeSet();
        LongRangeSet lapsed = new LongRangeSet();
        LongRangeSet confirmed = each.agreed.minus(each.request.changed(now, map.dots()));
        map.prefetch().expired(origin, confirmed);
        confirmed.forEach(number -> {
            switch (map.expiry()
                    .confirm(now, new Dot(origin, number), !each.freed.contains(number), rounds.horizon())) {
                case DEAD -> dead.add(number);
                case LAPSED -> lapsed.add(number);
                case UNCHANGED -> {}
            }
        });
        receivers.sendFreed(origin, true, dead);
        receivers.sendFreed(origin, false, lapsed);
        budget.spend(now, 1);
        budget.spendOnExpiry(now, (int) confirmed.size());
    }
}
