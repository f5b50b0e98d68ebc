package io.grapevine.replication.expiry;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.LapsedDots;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RetainedVersions;
import io.grapevine.replication.common.EvictionMode;
import io.grapevine.replication.common.ReplicationSettings;
import io.grapevine.replication.common.WorkBudget;
import io.grapevine.replication.repair.AntiEntropy;
import io.grapevine.replication.repair.DigestExchange;
import io.grapevine.replication.send.PeerRecord;
import io.grapevine.replication.send.PeerState;
import io.grapevine.replication.send.PeerTable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Confirms that lapsed dots and expired hash fields were not renewed on another node ("Expiry" in the package crdt).
 *
 * <p>A round is one exchange with each peer, started after the round began. An exchange fetches every entry that is unknown
 * here, so no peer has a dot that stays {@linkplain LapsedDots lapsed} throughout. Such a dot dies, unless an
 * {@linkplain ExpiryHorizon absent replica} may have it. A silent peer delays the round until it answers
 * or counts as absent:
 * no timeout confirms an expiry. Rounds run only while something waits for one, and use the exchanges that run anyway.
 *
 * <p>A round also releases the {@linkplain RetainedVersions retained entries} that no peer has lacked, and that no absent replica may need.
 */
public final class ExpiryRounds {

    /** A node remembers the key and touch of one lapsed dot for this much of {@code cache.maxBytes}. */
    private static final int CACHE_BYTES_PER_RECORD = 512;
    /** The gossip intervals between two rounds, for each peer. So a larger cluster costs a node no more exchanges. Hash fields wait for only one. */
    private static final int INTERVALS_PER_PEER = 2;

    /** The units of the {@link WorkBudget} for one dot: it is freed here, and on each peer. */
    private static final int SETTLE_WORK = 4;

    /** The most absent members that an error message names. */
    private static final int MAX_REPORTED_NAMES = 5;

    private enum Step {
        IDLE,
        EXCHANGE,
        SETTLE
    }

    private final ReplicationSettings settings;
    private final OrMap map;
    private final LapsedDots lapsed;
    private final RetainedVersions retained;
    private final PeerTable peers;
    private final AntiEntropy antiEntropy;
    private final ExpiryPeers receivers;
    private final WorkBudget budget;
    private final ExpiryHorizon absent;
    private final Set<Origin> pending = new LinkedHashSet<>();
    private Step step = Step.IDLE;
    private long begunNanos;
    private long begunVersion = -1;
    /** The number of the last exchange that started before the round. */
    private int earlierExchange;

    private boolean isRequested;
    private boolean hasHadPeer;
    private volatile List<String> absentNames = List.of();
    private BooleanSupplier isRosterCurrent = () -> true;
    /** When the last complete round began. */
    private long confirmedNanos = Deadlines.NEVER;

    private long horizonTimestamp = Long.MAX_VALUE;

    public ExpiryRounds(
            ReplicationSettings settings,
            OrMap map,
            PeerTable peers,
            AntiEntropy antiEntropy,
            ExpiryPeers receivers,
            WorkBudget budget,
            Now now) {
        this.settings = settings;
        this.map = map;
        this.peers = peers;
        this.antiEntropy = antiEntropy;
        this.receivers = receivers;
        this.budget = budget;
        lapsed = map.lapsed();
        retained = map.expiry().retained();
        absent = new ExpiryHorizon(map, peers);
        begunNanos = now.nanos();
        setMemoryLimit(settings.maxBytes(), settings.eviction());
        antiEntropy.setFetchedListener(this::onFetched);
    }

    /** Sets what tells whether this node knows of all absences that its peers know of. Rounds wait for that. */
    public void setRosterCheck(BooleanSupplier isCurrent) {
        isRosterCurrent = isCurrent;
    }

    public void setMemoryLimit(long maxBytes, EvictionMode mode) {
        retained.setLimit(maxBytes, mode != EvictionMode.NONE);
        lapsed.limitRecords(maxBytes / CACHE_BYTES_PER_RECORD);
    }

    // ---- hash fields, whose deadlines are Unix times

    /** Asks for a round, which advances {@link #confirmedMillis}. */
    public void request() {
        isRequested = true;
    }

    /** Whether this node has fetched what each of its peers had at this time. */
    public boolean hasCompletedRoundSince(long nanos) {
        return confirmedNanos != Deadlines.NEVER && confirmedNanos - nanos > 0;
    }

    /**
     * The Unix time before which this node has all renewals of its peers.
     *
     * @param unixMillis the current time, on the clock that the deadlines refer to
     */
    public long confirmedMillis(Now now, long unixMillis) {
        if (isOnlyReplica()) {
            return unixMillis;
        } else if (confirmedNanos == Deadlines.NEVER) {
            return 0;
        }
        return unixMillis - (now.nanos() - confirmedNanos) / 1_000_000 - 1;
    }

    /** Whether this node has fetched what each peer had at a time. A round brings that about. */
    public boolean hasComparedWithAll(long sinceNanos) {
        return peers.met()
                        .filter(peer -> peer.comparisons.hasFetchedSince(sinceNanos))
                        .count()
                == peers.size();
    }

    /** An absent replica may have renewed what was written up to this timestamp. It is -1 if none is absent. */
    public long horizonTimestamp() {
        return isOnlyReplica() ? -1 : horizonTimestamp;
    }

    /** Whether no other replica has this node's values, so that an expiry needs no confirmation. */
    public boolean isOnlyReplica() {
        return peers.size() == 0 && (!absent.isAnyAbsent() || hasSharedNothing());
    }

    /** Whether this run has written all its entries itself, and never had a peer to give them to. */
    private boolean hasSharedNothing() {
        return !hasHadPeer && map.dots().origins().stream().allMatch(map.self()::equals);
    }

    /** Whether the roster has an absent member. Takes constant time. */
    public boolean isAnyAbsent() {
        return absent.isAnyAbsent();
    }

    /** The first few members for which expiries wait. Thread-safe. */
    public List<String> absentNames() {
        return absentNames;
    }

    /** Whether the {@link #horizon} holds for the present members. A round brings that about. */
    boolean isHorizonCurrent() {
        return absent.isCurrent() && isRosterCurrent.getAsBoolean();
    }

    boolean isRunning() {
        return step != Step.IDLE;
    }

    ExpiryHorizon horizon() {
        return absent;
    }

    // ---- inputs

    /** Takes the absent members and their horizon from the roster. */
    public void setAbsent(List<String> names, long horizon) {
        absentNames = names.stream().limit(MAX_REPORTED_NAMES).toList();
        absent.set(horizon);
    }

    public void onJoined(PeerRecord peer) {
        hasHadPeer = true;
        absent.onMembersChanged();
        lapsed.setEnabled(true);
        if (step != Step.IDLE) {
            pending.add(peer.origin());
            step = Step.EXCHANGE;
        }
    }

    public void onGone(PeerRecord peer) {
        absent.onMembersChanged();
        pending.remove(peer.origin());
        if (step != Step.IDLE) {
            step = Step.EXCHANGE;
        }
    }

    /** @param mayExchange false while this node is full, or streams all entries from a peer */
    public void onTick(Now now, boolean mayExchange) {
        lapsed.setEnabled(peers.size() > 0 || absent.isAnyAbsent());
        if (step == Step.IDLE && isRoundDue(now)) {
            begin(now);
        }
        if (step == Step.EXCHANGE && mayExchange) {
            startExchanges(now);
        }
    }

    public void onWakeup(Now now, int membersHash) {
        if (step != Step.IDLE && pending.isEmpty() && (step == Step.SETTLE || isHorizonKnown(membersHash))) {
            complete();
        }
        if (step == Step.SETTLE) {
            settle(now);
        }
    }

    public long nextWakeupNanos() {
        return step == Step.SETTLE ? budget.nextNanos() : Deadlines.NEVER;
    }

    // ---- steps

    private boolean isRoundDue(Now now) {
        boolean isWanted = isRequested
                || lapsed.awaitsRound()
                || retained.awaitsRound()
                || begunVersion != absent.version()
                        && (lapsed.count() > 0 || retained.bytes() > 0 || peers.size() == 0);
        return isWanted
                && now.nanos() - begunNanos
                        >= settings.intervalNanos() * (isRequested ? 1 : INTERVALS_PER_PEER) * peers.size();
    }

    private void begin(Now now) {
        lapsed.beginRound(begunVersion != absent.version());
        retained.beginRound(begunVersion != absent.version());
        begunVersion = absent.version();
        begunNanos = now.nanos();
        earlierExchange = antiEntropy.lastNumber();
        isRequested = false;
        peers.chooseRandom(peers.size()).forEach(peer -> pending.add(peer.origin));
        step = Step.EXCHANGE;
    }

    /** Takes the pending peers in turn, and leaves half of the exchanges to repairs. */
    private void startExchanges(Now now) {
        for (Origin origin : pending.stream()
                .limit(Math.max(0, AntiEntropy.MAX_RUNNING / 2 - antiEntropy.runningCount()))
                .toList()) {
            pending.remove(origin);
            pending.add(origin);
            PeerState peer = Objects.requireNonNull(peers.get(origin));
            // A peer that is not ready is loading entries, and an exchange would send them twice. Anti-entropy gets to
            // it later.
            if (peer.isReady() || peer.hasGossiped() && !peer.differs) {
                antiEntropy.begin(now, peer);
            }
        }
    }

    private void onFetched(PeerState peer, DigestExchange exchange) {
        if (peer.comparisons.hasLastFetched() && exchange.number() - earlierExchange > 0) {
            pending.remove(peer.origin);
        }
    }

    /** A peer that has not lost an absent member yet may still send it writes, and will raise its horizon. */
    private boolean isHorizonKnown(int membersHash) {
        // In a large cluster, the last gossip of most peers is old.
        return isRosterCurrent.getAsBoolean()
                && (!absent.isAnyAbsent()
                        || !settings.direct(peers.size() + 1)
                        || peers.met().allMatch(peer -> peer.membersHash() == membersHash));
    }

    /** Judges a slice of the dots of a complete round, and tells the peers, so that their digests change too. */
    private void settle(Now now) {
        int limit = budget.left(now) / SETTLE_WORK;
        UnsortedDots died = new UnsortedDots();
        UnsortedDots released = new UnsortedDots();
        int done = lapsed.settle(absent::mayHave, dot -> died.add(dot.origin(), dot.number()), limit);
        done += retained.settle(absent::mayHaveValue, dot -> released.add(dot.origin(), dot.number()), limit - done);
        died.sorted().forEach(dots -> receivers.sendFreed(dots.origin(), true, dots.numbers()));
        released.sorted().forEach(dots -> receivers.sendFreed(dots.origin(), false, dots.numbers()));
        budget.spend(now, done * SETTLE_WORK);
        step = done < limit ? Step.IDLE : Step.SETTLE;
    }

    private void complete() {
        absent.onRoundComplete();
        confirmedNanos = begunNanos;
        horizonTimestamp = absent.timestamp();
        step = Step.SETTLE;
    }
}
