package io.grapevine.roster;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.RosterMessage;
import io.grapevine.roster.Row.Presence;
import io.grapevine.roster.Row.Run;
import io.grapevine.roster.Row.Seat;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Maintains one node's roster. Each node keeps its own row current and records the peers that it loses. The
 * <i>coordinator</i>, which is the first healthy name that votes, also makes the changes that need a majority.
 *
 * <p>The caller holds the node's lock, and calls {@link #advance} after each input. That includes the gossip ticks, so
 * the roster needs no timer of its own.
 */
public final class RosterKeeper {

    private static final long IDLE_STEP_NANOS = 1_000_000_000L;

    /** How long a stopping node waits for new members to get their votes, and again for peers to hear of its stop. */
    private static final long STOP_WAIT_NANOS = 2_000_000_000L;

    /** So many seats look for the restarts of the others. */
    private static final int WATCHER_COUNT = 3;

    private final Membership membership;
    private final RosterHost host;
    private final RosterGossip gossip;
    private final SeatPlanner planner;
    private final Handover handover;
    private final Absences absences;
    private final Reformation reformation;
    private final FormerPeers formerPeers;
    private final RosterView view;
    private final long startedNanos;

    /** The roster that the host was last told of. */
    private Roster announced = Roster.EMPTY;

    private long steppedNanos;
    private boolean hasNews = true;
    /** Whether the last step has found a change that waits for peers. */
    private boolean isWaiting;

    private boolean wasReady;
    private boolean isJoined;
    private long markedNanos;
    /** Since when the coordinator has wanted a change. Earlier reports do not prove that it has a majority. */
    private long proposedNanos = Deadlines.NEVER;

    /** When a peer without a seat became a suspect; {@code NEVER} once the seats have been probed. */
    private long suspectedNanos = Deadlines.NEVER;

    private long stoppingNanos = Deadlines.NEVER;
    private long stoppedNanos = Deadlines.NEVER;

    public RosterKeeper(RosterSettings settings, Membership membership, OrMap map, RosterHost host, Now now) {
        this.membership = membership;
        this.host = host;
        gossip = new RosterGossip(membership);
        planner = new SeatPlanner(membership);
        handover = new Handover(membership, map, gossip, planner, host);
        absences = new Absences(membership, map.hlc(), settings.forgetAfterNanos());
        reformation = new Reformation(membership, settings.reformsGeneratedNames());
        formerPeers = new FormerPeers(membership, map);
        view = new RosterView(membership, gossip, formerPeers);
        startedNanos = now.nanos();
        steppedNanos = now.nanos();
    }

    public RosterView view() {
        return view;
    }

    // ---- inputs

    /** @param saver begins to write a roster to disk. It is not called again before {@link #onSaved} */
    public void restore(@Nullable Roster loaded, @Nullable Consumer<Roster> saver) {
        gossip.restore(Objects.requireNonNullElse(loaded, Roster.EMPTY), saver);
    }

    /** This node had a roster, and cannot read it. Its cluster may still run, so it must not found one by itself. */
    public void onLost() {
        gossip.setLost(true);
    }

    public void onSnapshotLoaded() {
        formerPeers.onRestored(roster());
        hasNews = true;
    }

    public void onSaved(Now now) {
        gossip.onSaved(now);
    }

    /** @throws IOException if the message has a malformed roster. It then changes nothing */
    public void onMessage(Now now, Origin sender, RosterMessage message) throws IOException {
        MemberRecord member = membership.member(sender);
        if (member == null) {
            return;
        }
        gossip.onMessage(now, member, message);
        if (message.type() == RosterMessage.Type.HANDOVER_QUERY) {
            handover.onQuery(now, member, message.entriesDigest());
        } else if (message.type() == RosterMessage.Type.HANDOVER_DONE) {
            handover.onConfirmed(member);
        }
    }

    /** A peer has joined, or its record has changed. */
    public void onPeer(Now now, MemberRecord peer) {
        if (peer.state() == MemberState.SUSPECT
                && !roster().rowOrNew(peer.name()).isSeated()) {
            suspectedNanos = Deadlines.earlier(suspectedNanos, now.nanos());
        }
        if (membership.peerCount() <= RosterGossip.MAX_DIRECT && !gossip.hasRosterOf(peer)) {
            gossip.ask(now, peer);
        }
        hasNews = true;
    }

    /** A peer is dead or has left, or this node has disconnected from it. */
    public void onPeerGone(Now now, MemberRecord member) {
        gossip.onPeerGone(member.origin());
        if (!membership.isLiving(member.name())) {
            gossip.set(absences.onLost(now, roster(), member));
        }
        hasNews = true;
        host.onChange();
    }

    /** Removes a member for an operator. Without a majority it loses its seat at once, which is unsafe. */
    public void forget(String name) {
        Row row = roster().row(name);
        if (row != null && !membership.isLiving(name)) {
            Row forgotten = row.with(Presence.FORGOTTEN, 0, 0);
            gossip.set(roster().with(view.reachesMajority() ? forgotten : forgotten.with(Seat.OUT)));
        }
    }

    /** Takes the seats of lost members at once, which is unsafe if they still run. */
    public void recover(List<String> lost) {
        gossip.setLost(false);
        gossip.set(roster().with(roster().rows().stream()
                .filter(row -> lost.contains(row.name()) && !membership.isLiving(row.name()))
                .map(row -> row.with(Presence.FORGOTTEN, 0, 0).with(Seat.OUT))
                .toList()));
    }

    /**
     * Whether the roster lets a starting node become ready. To be called once nothing else holds the node back. If no
     * peer has a roster, this founds one.
     */
    public boolean tryJoin(Now now) {
        isJoined = isJoined || hasRostersOfPeers(now);
        boolean mayFound = isJoined && (!gossip.isLost() || membership.peerCount() > 0);
        if (mayFound && !roster().isFounded() && gossip.hasMergedAll()) {
            gossip.set(planner.found(roster()));
        }
        return isJoined;
    }

    /** Lets the nodes that stay fetch this node's data. To be called until it returns true. */
    public boolean tryHandOver(Now now) {
        if (!needsHandover()) {
            return true;
        }
        handover.ask(now);
        return !handover.isPending() && !handover.awaitsRestart();
    }

    /** Hands over this node's vote, after its data. To be called until it returns true, and then the node leaves. */
    public boolean tryStop(Now now) {
        stoppingNanos = Deadlines.earlier(stoppingNanos, now.nanos());
        if (stoppedNanos == Deadlines.NEVER && now.nanos() - stoppingNanos < STOP_WAIT_NANOS && awaitsSuccessor()) {
            return false;
        }
        stop(now);
        Row own = roster().rowOrNew(membership.self().name());
        if (!own.isSeated() || own.counts() || now.nanos() - stoppedNanos >= STOP_WAIT_NANOS) {
            return true;
        }
        Predicate<String> informed = poll(now, peer -> gossip.agrees(peer, stoppedNanos));
        return gossip.isSaved()
                && roster().seated().stream()
                        .allMatch(row -> !row.counts() || !isHealthy(row) || informed.test(row.name()));
    }

    /** Abstains if the {@link Handover} allows that. */
    public void stop(Now now) {
        stop(now, !needsHandover() || handover.isConfirmed());
    }

    /** For simulations that skip the handover: abstains if another node votes. */
    public void stopAtOnce(Now now) {
        stop(now, !isLastVoter());
    }

    private void stop(Now now, boolean abstains) {
        Row own = roster().row(membership.self().name());
        if (stoppedNanos == Deadlines.NEVER && own != null && abstains) {
            gossip.set(roster().with(own.with(Run.STOPPED)));
        }
        stoppedNanos = Deadlines.earlier(stoppedNanos, now.nanos());
    }

    /** Makes the changes that are due. Most calls take constant time. */
    public void advance(Now now) {
        boolean isReady = membership.self().ready();
        hasNews |= isReady != wasReady || !roster().equals(announced);
        wasReady = isReady;
        long busyNanos = membership.peerCount() > RosterGossip.MAX_DIRECT ? 2 * RosterGossip.RETRY_NANOS : 0;
        if (now.nanos() - steppedNanos >= (hasNews || isWaiting ? busyNanos : IDLE_STEP_NANOS)) {
            announce(now);
            step(now, isReady);
        }
        announce(now);
        gossip.flush(now, this::isSynced);
        membership.watchForRestarts(now, this::watchedSeats);
    }

    // ---- outputs

    /** The message that goes with each digest of entries, and with each reply that counts towards a majority. */
    public RosterMessage report() {
        return gossip.report();
    }

    /** Whether this node is stopping, and a peer that stays is still fetching its data. */
    public boolean awaitsHandover() {
        return needsHandover() && handover.isPending();
    }

    /** The seats that may run on, if this node has kept its vote and none of them is known to have its data. */
    public List<String> seatsWithoutHandover() {
        return roster().rowOrNew(membership.self().name()).counts() ? handover.lackingNames() : List.of();
    }

    public @Nullable AddressedMessage<RosterMessage> pollOutgoing() {
        return gossip.poll();
    }

    // ---- steps

    private void step(Now now, boolean isReady) {
        steppedNanos = now.nanos();
        hasNews = false;
        gossip.retry(now);
        probeSeats(now);
        isWaiting = false;
        formerPeers.observe(now, roster(), isReady);
        if (membership.connected() && stoppedNanos == Deadlines.NEVER) {
            updateOwnRow(now);
            if (isJoined && roster().isFounded()) {
                gossip.set(absences.observe(now, roster()));
                planner.observe(now, roster());
                reform(now);
                coordinate(now);
            }
        } else {
            reformation.reset();
        }
        membership.rememberSeats(roster().seated().stream()
                .filter(row -> !row.isForgotten())
                .map(Row::name)
                .toList());
        host.onChange();
    }

    /**
     * A suspect may be the first sign of a partition. The failure detector probes all peers in turn, so it would take
     * long to get to a few seats among many applications.
     */
    private void probeSeats(Now now) {
        if (suspectedNanos != Deadlines.NEVER && now.nanos() - suspectedNanos >= IDLE_STEP_NANOS) {
            if (roster().seated().size() <= RosterGossip.MAX_DIRECT) {
                roster().seated().forEach(row -> membership.probeIfSilent(now, row.name(), suspectedNanos));
            }
            suspectedNanos = Deadlines.NEVER;
        }
    }

    private void updateOwnRow(Now now) {
        if (roster().row(membership.self().name()) == null) {
            return;
        }
        Row own = roster().presentRow(membership.self());
        gossip.set(roster().with(own.run() == Run.STOPPED ? own.with(Run.RETURNING) : own));
        if (own.run() == Run.RETURNING) {
            Predicate<String> agreeing = poll(now, peer -> gossip.agrees(peer, startedNanos));
            if (isJoined
                    && gossip.isSaved()
                    && roster().mayReturn(own, agreeing)
                    && host.hasComparedSince(
                            startedNanos, peers -> roster().mayReturn(own, view.withSelf(peers::contains)))) {
                gossip.set(roster().with(own.with(Run.RUNNING)));
            }
        }
    }

    private void reform(Now now) {
        List<String> lost = reformation.poll(now, roster(), view.reachesMajority());
        if (!lost.isEmpty()) {
            gossip.set(roster().with(lost.stream()
                    .map(name -> roster().rowOrNew(name).with(Seat.OUT))
                    .toList()));
            host.onReformed(lost);
        }
    }

    private void coordinate(Now now) {
        long sinceNanos = Deadlines.earlier(proposedNanos, now.nanos());
        proposedNanos = Deadlines.NEVER;
        if (!isCoordinator()) {
            return;
        }
        gossip.set(absences.listLiving(roster()));
        if (!view.reachesMajority()) {
            return;
        }
        boolean commits = !marks(roster()).isEmpty();
        Roster next = commits
                ? roster().commit()
                : absences.age(now, planner.mark(now, roster().prune(), stoppingNanos != Deadlines.NEVER));
        if (next.equals(roster())) {
            return;
        }
        Predicate<String> agreeing = poll(now, commits ? gossip::isSynced : peer -> gossip.agrees(peer, sinceNanos));
        if (gossip.isSaved() && roster().isMajority(agreeing) && (!commits || isSynced())) {
            gossip.set(next);
        } else {
            proposedNanos = sinceNanos;
        }
    }

    /** Returns this node and the seated peers that have reported as required, and asks the others. */
    private Predicate<String> poll(Now now, Predicate<MemberRecord> hasReported) {
        Set<String> names = new TreeSet<>();
        for (Row row : roster().seated()) {
            MemberRecord peer = membership.peerNamed(row.name());
            if (peer != null && hasReported.test(peer)) {
                names.add(row.name());
            } else if (peer != null && gossip.isSaved()) {
                gossip.ask(now, peer);
            }
        }
        isWaiting = true;
        return view.withSelf(names::contains);
    }

    /** One peer is enough if there is a roster. Otherwise each of them may have one on its disk. */
    private boolean hasRostersOfPeers(Now now) {
        List<MemberRecord> peers = membership.peers().stream()
                .filter(peer -> peer.state() == MemberState.ALIVE)
                .limit(RosterGossip.MAX_DIRECT)
                .toList();
        List<MemberRecord> silent =
                peers.stream().filter(peer -> !gossip.hasRosterOf(peer)).toList();
        if (silent.isEmpty() || roster().isFounded() && silent.size() < peers.size()) {
            return true;
        }
        silent.forEach(peer -> gossip.ask(now, peer));
        return false;
    }

    /** Whether this node has fetched what majorities had acknowledged before the marks. */
    private boolean isSynced() {
        return !marks(roster()).isEmpty()
                && host.hasComparedSince(markedNanos, peers -> view.isMajority(peers::contains));
    }

    private boolean isCoordinator() {
        return roster().seated().stream()
                .filter(row -> row.counts() && isHealthy(row))
                .filter(row -> {
                    MemberRecord peer = membership.peerNamed(row.name());
                    return peer == null || peer.ready();
                })
                .min(Comparator.comparing(row -> !row.votes()))
                .map(row -> row.name().equals(membership.self().name()))
                .orElse(true);
    }

    private boolean isHealthy(Row row) {
        MemberRecord peer = membership.peerNamed(row.name());
        return peer == null ? row.name().equals(membership.self().name()) : peer.state() == MemberState.ALIVE;
    }

    private List<String> watchedSeats() {
        List<String> names = view.seats().names();
        boolean isWatcher = names.stream()
                .filter(membership::isLiving)
                .limit(WATCHER_COUNT)
                .anyMatch(membership.self().name()::equals);
        return isWatcher || membership.peerCount() < WATCHER_COUNT ? names : List.of();
    }

    private boolean needsHandover() {
        return stoppedNanos == Deadlines.NEVER
                && roster().rowOrNew(membership.self().name()).counts();
    }

    private boolean isLastVoter() {
        return roster().rowOrNew(membership.self().name()).votes()
                && handover.successors().stream()
                        .noneMatch(peer -> roster().rowOrNew(peer.name()).votes());
    }

    private boolean awaitsSuccessor() {
        boolean isLast = isLastVoter();
        return roster().rowOrNew(membership.self().name()).votes()
                && view.reachesMajority()
                && handover.successors().stream()
                        .anyMatch(peer -> (isLast || peer.ready()) && planner.awaitsVote(roster(), peer));
    }

    /** Tells the host what has changed. */
    private void announce(Now now) {
        Roster before = announced;
        if (roster().equals(before)) {
            return;
        }
        announced = roster();
        hasNews = true;
        if (!marks(announced).equals(marks(before))) {
            markedNanos = now.nanos();
        }
        if (!seatHolders(announced).equals(seatHolders(before))) {
            host.onSeats(seatHolders(announced));
        }
        for (Row row : before.rows()) {
            Row next = announced.rowOrNew(row.name());
            boolean isGivenUp =
                    next.isForgotten() || !next.mayHoldData() && next.status().goneSeconds() > 0;
            if (row.mayHoldData() && isGivenUp && !membership.isLiving(row.name())) {
                host.onForgotten(row.name());
            }
        }
        host.onChange();
    }

    private static List<String> marks(Roster roster) {
        return roster.seated().stream()
                .filter(Row::isMarked)
                .map(row -> row.name() + " " + row.seatCounter())
                .toList();
    }

    private static List<String> seatHolders(Roster roster) {
        return roster.seated().stream()
                .filter(row -> row.seat() != Seat.JOINING)
                .map(Row::name)
                .toList();
    }

    private Roster roster() {
        return gossip.roster();
    }
}
